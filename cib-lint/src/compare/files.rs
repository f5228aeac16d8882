//! Compares the related files of two configurations: `corosync.conf` by value, the others by line.

use std::collections::BTreeSet;

use cib_model::SourceFile;
use cib_model::corosync::CorosyncConf;
use cib_model::diff::PropertyKind;
use cib_model::secrets::Secrets;
use foldhash::HashMap;

use super::side::Side;
use super::{Change, ChangeKind, Object, Property};

/// Returns the related files that differ. A side without any keeps those of the other.
pub(super) fn changed_files(old: &Side<'_, '_>, new: &Side<'_, '_>) -> Vec<Change> {
    let secrets = &new.project.secrets;
    let mut changes = Vec::new();
    if !old.has_own_files || !new.has_own_files {
        return changes;
    }

    let is_generated = new.has_generated_file();
    let is_mixed = old.has_generated_file() != is_generated;
    let mut old = old.related_files();
    let mut new = new.related_files();
    // A file and the commands that write one have nothing but the votes in common.
    if is_mixed && !old.is_empty() && !new.is_empty() {
        return changes;
    }

    // Both sides can use the very same file, whose path from their CIBs differs.
    let [in_old, in_new] = [&old, &new].map(|files| {
        files
            .values()
            .map(|file| (file.name(), file.text()))
            .collect::<BTreeSet<_>>()
    });
    old.retain(|_, file| !in_new.contains(&(file.name(), file.text())));
    new.retain(|_, file| !in_old.contains(&(file.name(), file.text())));

    for name in old.keys().chain(new.keys()).collect::<BTreeSet<_>>() {
        let mut properties = Vec::new();
        if let (Some(old), Some(new)) = (old.get(name), new.get(name)) {
            let is_corosync = name.ends_with("corosync.conf");
            if is_corosync {
                properties = changed_settings(old, new, secrets);
                for property in properties.iter_mut().filter(|_| is_generated) {
                    property.line = None;
                }
            }
            if (is_corosync && properties.is_empty())
                || old.content().lines().eq(new.content().lines())
            {
                continue;
            }
        }
        changes.push(Change {
            change: kind(old.get(name), new.get(name)),
            object: Object::File,
            id: (*name).to_owned(),
            old_id: None,
            summary: String::new(),
            line: None,
            properties,
        });
    }
    changes
}

fn kind<T>(old: Option<&T>, new: Option<&T>) -> ChangeKind {
    match (old, new) {
        (None, _) => ChangeKind::Added,
        (_, None) => ChangeKind::Removed,
        _ => ChangeKind::Modified,
    }
}

fn changed_settings(old: &SourceFile, new: &SourceFile, secrets: &Secrets<'_>) -> Vec<Property> {
    let old = settings(old);
    let new = settings(new);
    let mut properties = Vec::new();
    for name in old.keys().chain(new.keys()).collect::<BTreeSet<_>>() {
        let before = old.get(name);
        let after = new.get(name);
        let mut values = [before, after].map(|setting| Some(setting?.0.to_owned()));
        if values[0] == values[1] {
            continue;
        }

        values
            .iter_mut()
            .flatten()
            .for_each(|value| secrets.hide_in_value(value));
        let secret = name == "totem.key";
        let [old, new] = if secret { [None, None] } else { values };
        properties.push(Property {
            change: kind(before, after),
            kind: PropertyKind::Parameter,
            name: name.clone(),
            old,
            new,
            secret,
            line: after.or(before).map(|(_, line)| *line),
        });
    }
    properties
}

/// Returns the value and line of each setting, by a name such as `totem.token` or `nodelist.node[1].ring0_addr`.
fn settings(file: &SourceFile) -> HashMap<String, (&str, u32)> {
    const KEYS_OF_SECTIONS: [&str; 6] = [
        "nodeid",
        "name",
        "ring0_addr",
        "linknumber",
        "ringnumber",
        "subsys",
    ];

    let conf = CorosyncConf::parse(file);
    let mut settings = HashMap::default();
    for entry in conf.entries() {
        let path = conf.section_of(entry).map_or("", |section| &section.path);
        let key = KEYS_OF_SECTIONS
            .iter()
            .find_map(|key| conf.value_in(entry.section, key));
        let key = key.map_or_default(|it| format!("[{}]", it.value));

        let mut name = format!("{path}{key}.{}", entry.key);
        while settings.contains_key(&name) {
            name.push('\'');
        }

        settings.insert(
            name,
            (entry.value, file.position(entry.value_span.start()).line),
        );
    }
    settings
}
