//! Reads the settings that a table has conditions on, such as `operations.monitor.interval`.

use cib_model::facts;
use cib_model::internal::StableSort as _;
use cib_model::value::{Role, Scalar as _};

use super::condition::{self, COMPARISONS, MODIFIERS};
use super::entry::{Entry, Mistake};
use super::names::{self, Known};
use crate::linter::checks::Requirement;
use crate::linter::checks::selection::Selection;
use crate::linter::checks::setting::{Section, Setting};

pub(super) const SECTIONS: [(&str, Section); 10] = [
    ("params", Section::Params),
    ("meta", Section::Meta),
    ("operations", Section::Operations),
    ("object", Section::Object),
    ("options", Section::Options),
    ("rsc-defaults", Section::ResourceDefaults),
    ("op-defaults", Section::OperationDefaults),
    ("corosync", Section::Corosync),
    ("sbd", Section::Sbd),
    ("count", Section::Count),
];

/// Reads the requirements of a check. A setting of objects selects all primitives, unless there is a selection.
pub(super) fn read(
    table: Entry<'_>,
    selection: &mut Option<Selection>,
) -> Result<Vec<Requirement>, Mistake> {
    let mut requirements = Vec::new();
    for (mut setting, entry) in settings(table)? {
        if setting.is_of_object() || setting.section == Section::Count {
            let selection = selection.get_or_insert_with(|| Selection::of("resource"));
            let has_setting = |kind: &&str| match setting.section {
                Section::Operations => *kind == "primitive",
                Section::Params => matches!(*kind, "primitive" | "node" | "alert"),
                Section::Meta => selection.family == "resource",
                _ => true,
            };
            if let Some(kind) = selection.kinds.iter().find(|it| !has_setting(it)) {
                return Err(entry.key_mistake(format!("a {kind} has no `{}`", key(&setting))));
            }

            if setting.section == Section::Count {
                selection.family.clone_into(&mut setting.name);
                entry
                    .is_table()
                    .then(|| entry.reject_other_keys(&COMPARISONS))
                    .transpose()?;
            }
        }
        let known = match names::look_up(&setting, selection.as_ref()) {
            Ok(known) => known,
            Err(message) if setting.section == Section::Object => {
                return Err(entry.key_mistake(message));
            }
            Err(_) if entry.get("custom").map(Entry::flag).transpose()? == Some(true) => {
                Known::default()
            }
            Err(message) => {
                return Err(entry.key_mistake(format!(
                    "{message} (for a name of your own, add `custom = true` to the condition)"
                )));
            }
        };
        let condition = condition::read(entry, &known)?;
        requirements.push(Requirement { setting, condition });
    }
    Ok(requirements)
}

/// Returns each setting of a table with the entry of its condition.
pub(super) fn settings(table: Entry<'_>) -> Result<Vec<(Setting, Entry<'_>)>, Mistake> {
    let mut found = Vec::new();
    for (key, section) in SECTIONS {
        let Some(entry) = table.get(key) else {
            continue;
        };

        let setting = |name: &str| Setting {
            section,
            name: name.to_owned(),
            role: None,
            field: None,
        };
        match section {
            Section::Count => found.push((setting(""), entry)),
            Section::Corosync => {
                let mut open: Vec<_> = entry
                    .entries()?
                    .into_iter()
                    .map(|it| (it.key().to_owned(), it))
                    .collect();

                while let Some((path, entry)) = open.pop() {
                    let is_section = facts::corosync_section(&path).is_some()
                        || (entry.is_table() && !is_condition(entry) && !is_key(&path));
                    if is_section {
                        open.extend(
                            entry
                                .entries()?
                                .into_iter()
                                .map(|it| (format!("{path}.{}", it.key()), it)),
                        );
                    } else {
                        found.push((setting(&path), entry));
                    }
                }
            }
            Section::Operations => {
                for operation in entry.entries()? {
                    found.extend(operation_settings(operation, setting(operation.key()))?);
                }
            }
            _ => found.extend(
                entry
                    .entries()?
                    .into_iter()
                    .map(|it| (setting(it.key()), it)),
            ),
        }
    }

    found.stable_sort_by_key(|(_, entry)| entry.span().start);
    Ok(found)
}

fn operation_settings(
    operation: Entry<'_>,
    mut setting: Setting,
) -> Result<Vec<(Setting, Entry<'_>)>, Mistake> {
    if let Some((name, role)) = operation.key().split_once(':') {
        let role = Role::read(role)
            .map_err(|it| operation.key_mistake(format!("expected {} after `:`", it.expected)))?;
        setting.role = Some(if role == Role::Started {
            Role::Unpromoted
        } else {
            role
        });
        name.clone_into(&mut setting.name);
    }
    if !operation.is_table() || is_condition(operation) {
        let result = operation.reject_other_keys(&["absent", "custom"]);
        let advice = format!(
            "name an option of the operation, as in `operations.{}.timeout`, or require it with `{{ absent = false }}`",
            setting.name
        );
        result.map_err(|mistake| Mistake {
            message: advice,
            ..mistake
        })?;
        return Ok(vec![(setting, operation)]);
    }

    let fields = operation.entries()?.into_iter();
    Ok(fields
        .map(|field| {
            (
                Setting {
                    field: Some(field.key().to_owned()),
                    ..setting.clone()
                },
                field,
            )
        })
        .collect())
}

fn is_condition(entry: Entry<'_>) -> bool {
    COMPARISONS
        .iter()
        .chain(&MODIFIERS)
        .any(|key| entry.get(key).is_some())
}

fn is_key(path: &str) -> bool {
    let (section, key) = path.rsplit_once('.').unwrap_or_default();
    facts::corosync_section(section).is_some_and(|it| it.key(key).is_some())
}

/// Returns the key of a setting, as in the file.
pub(super) fn key(setting: &Setting) -> String {
    let sections = SECTIONS
        .iter()
        .filter(|(_, section)| *section == setting.section);
    let name = (setting.section != Section::Count).then_some(setting.name.as_str());
    let parts = sections
        .map(|(key, _)| *key)
        .chain(name)
        .chain(setting.field.as_deref());
    parts.collect::<Vec<_>>().join(".")
}
