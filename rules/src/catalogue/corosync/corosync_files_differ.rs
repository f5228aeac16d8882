//! `corosync-files-differ`: corosync.conf differs between nodes

use std::collections::BTreeMap;
use std::path::Path;

use cib_model::corosync::{CorosyncConf, Entry, Member};
use foldhash::HashSet;

use crate::prelude::*;
use crate::shared::corosync::{
    ConfFile, NODE_ADDRESS, corosync_confs, entry_path, has_effective_value,
};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-files-differ",
    area: Area::Corosync,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "corosync.conf differs between nodes",
    why: "All nodes must use the same timeouts, nodes and votes, otherwise the behavior is \
          undefined: if nodes count different votes, both partitions can have quorum after a \
          split. Corosync does not compare the files. The usual cause is a change that was not \
          copied to all nodes.",
    remedy: "Copy the correct file to all nodes. If only one node differs from the running nodes, only that node \
          needs a restart. Otherwise stop the whole cluster to change its name, the transport, encryption, or \
          the name, id or address of a node. If sbd runs without a disk, do that for `two_node` and the quorum \
          device too.",
    references: &[references::COROSYNC_CONF, references::VOTEQUORUM],
    bad: &[Example::with_files(
        "Different token timeouts",
        "",
        &[
            (
                "node1.conf",
                "totem {
  version: 2
  token: 5000
}
",
            ),
            (
                "node2.conf",
                "totem {
  version: 2
  token: «3000»
}
",
            ),
        ],
    )],
    good: &[Example::with_files(
        "The files have no section in common",
        "",
        &[
            (
                "node1.conf",
                "totem {
  version: 2
  token: 5000
}
",
            ),
            (
                "node2.conf",
                "quorum {
  two_node: 1
}
",
            ),
        ],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Quorum, FencingEffect::None);

/// Sections that must be the same on all nodes.
const SHARED_SECTIONS: [&str; 3] = ["totem", "quorum", "nodelist"];

fn check(cx: &mut Context<'_>) {
    let corosync_confs = corosync_confs(cx);
    for (at, conf) in corosync_confs.iter().enumerate() {
        let mut earlier = corosync_confs[..at].iter();
        let Some(first) = earlier.find(|other| may_be_one_cluster(other, conf)) else {
            continue;
        };
        let expected = shared_settings(first);
        if let Some(finding) = first_difference(first, &expected, conf) {
            let found = shared_settings(conf);
            let mut settings = changed_node_settings(first, conf);
            for key @ (name, _) in expected.keys().chain(found.keys()) {
                let [one, other] = [&expected, &found].map(|all| all.get(key).map(|it| it.value));
                let is_same = match (one, other) {
                    (Some(value), None) => has_effective_value(conf, name, value),
                    (None, Some(value)) => has_effective_value(first, name, value),
                    _ => one == other,
                };
                if is_same {
                    continue;
                }
                // An added or removed node also shifts the entries of the others.
                settings.push(if name.starts_with("nodelist") {
                    "nodelist"
                } else {
                    name
                });
            }
            let finding = finding.needs_fencing_if(first.is_two_node() != conf.is_two_node());
            cx.report(finding.edits_settings(&settings).may_concern_one_node());
        }
    }
}

/// Returns the settings in which a node differs that both files have. A further node or link is no such difference.
fn changed_node_settings<'s>(one: &ConfFile<'_>, other: &ConfFile<'_>) -> Vec<&'s str> {
    let mut settings = Vec::new();
    let others = other.members();
    for member in one.members() {
        let by_id = others
            .iter()
            .find(|other| member.id().is_some() && other.id() == member.id());
        let by_name = || others.iter().find(|other| other.label() == member.label());
        let Some(same) = by_id.or_else(by_name) else {
            continue;
        };

        if same.id() != member.id() {
            settings.push("nodelist.node.nodeid");
        }
        if same.name().map(|name| name.value) != member.name().map(|name| name.value) {
            settings.push("nodelist.node.name");
        }
        let links = same.links();
        for link in member.links() {
            if links.iter().any(|other| {
                other.number == link.number && other.address.value != link.address.value
            }) {
                settings.push(NODE_ADDRESS);
            }
        }
    }
    settings
}

/// Returns false for files with different names whose nodes share no address: they are variants, not copies.
fn may_be_one_cluster<'c>(one: &ConfFile<'c>, other: &ConfFile<'c>) -> bool {
    if Path::new(one.source.name()).file_name() == Path::new(other.source.name()).file_name() {
        return true;
    }
    let [one, other] = [one, other].map(|conf| {
        let members = conf.members();
        let links = members.iter().flat_map(Member::links);
        links.map(|link| link.address.value).collect::<HashSet<_>>()
    });
    one.is_empty() || other.is_empty() || !one.is_disjoint(&other)
}

/// Returns the settings that must match on all nodes, keyed by name and by the index of their `node` or `interface`
/// section.
fn shared_settings<'a, 'c>(conf: &'a ConfFile<'c>) -> BTreeMap<(String, usize), &'a Entry<'c>> {
    let mut settings = BTreeMap::new();
    for entry in conf.entries() {
        let Some(section) = conf.section_of(entry) else {
            continue;
        };

        let top = section.path.split('.').next().unwrap_or_default();
        // These settings are specific to one node.
        let is_own = matches!(entry.key, "bindnetaddr" | "ringnumber")
            || (top == "totem" && entry.key == "nodeid");
        if !SHARED_SECTIONS.contains(&top) || is_own {
            continue;
        }

        let is_listed = matches!(section.path.as_str(), "nodelist.node" | "totem.interface");
        let same = conf.sections_at(&section.path).filter(|_| is_listed);
        let place = same.take_while(|(id, _)| *id != entry.section).count();
        settings.insert((entry_path(conf, entry), place), entry);
    }
    settings
}

fn first_difference(
    first: &ConfFile<'_>,
    expected: &BTreeMap<(String, usize), &Entry<'_>>,
    conf: &ConfFile<'_>,
) -> Option<Finding> {
    let found = shared_settings(conf);
    for (key, entry) in &found {
        let Some(other) = expected.get(key) else {
            if has_section(first, &key.0) {
                let message = format!(
                    "{} is missing in the other corosync.conf",
                    quote_value(&key.0)
                );
                return Some(difference_finding(conf, entry, message));
            }
            continue;
        };
        if other.value != entry.value {
            // The value may be the cluster key, so the message does not show it.
            let message = format!(
                "the two corosync.conf files have different values of {}",
                quote_value(&key.0)
            );
            let finding = difference_finding(conf, entry, message);
            return Some(finding.related_in(first.file, other.value_span, "the other value"));
        }
    }

    let missing =
        |(key, _): &(&(String, usize), _)| !found.contains_key(*key) && has_section(conf, &key.0);
    let (key, entry) = expected.iter().find(missing)?;
    let message = format!(
        "{} is missing in the other corosync.conf",
        quote_value(&key.0)
    );
    Some(difference_finding(first, entry, message))
}

/// Returns whether the file has the top-level section of a setting. A file without it may be a fragment.
fn has_section(conf: &CorosyncConf<'_>, name: &str) -> bool {
    let top = name.split('.').next().unwrap_or_default();
    conf.section(top).is_some()
}

fn difference_finding(conf: &ConfFile<'_>, entry: &Entry<'_>, message: String) -> Finding {
    let span = if entry.value.is_empty() {
        entry.key_span
    } else {
        entry.value_span
    };
    Finding::new(Subject::new("file", ""), span, message)
        .involves([entry_path(conf, entry)])
        .in_file(conf.file)
        .help("decide which file is right for all nodes")
}
