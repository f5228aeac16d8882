//! `host-files-differ`: SBD, DRBD, LVM or systemd settings differ between nodes

use std::collections::BTreeMap;

use cib_model::Span;
use cib_model::host::Word;
use cib_model::input::{FileId, HostFiles};

use crate::prelude::*;
use crate::shared::host::CLUSTER_UNITS;
use crate::shared::sbd_advice::header_steps;

pub(crate) const RULE: Rule = Rule {
    id: "host-files-differ",
    area: Area::Nodes,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "SBD, DRBD, LVM or systemd settings differ between nodes",
    why: "Nothing copies these files between the nodes. With different SBD disks or timeouts, a node can count as fenced \
          while it still runs. With different DRBD settings the nodes do not connect, and with different LVM or unit \
          settings a resource works on one node and fails after a failover.",
    remedy: "Find the correct value, and set it on all nodes.",
    references: &[references::SBD_TIMEOUTS, references::DRBD_CONF],
    bad: &[Example::with_files(
        "Different watchdog timeouts",
        "",
        &[
            (
                "node1/sbd",
                "SBD_WATCHDOG_TIMEOUT=5
",
            ),
            (
                "node2/sbd",
                "SBD_WATCHDOG_TIMEOUT=«30»
",
            ),
        ],
    )],
    good: &[Example::with_files(
        "The same timeout, once by default",
        "",
        &[
            (
                "node1/sbd",
                "SBD_WATCHDOG_TIMEOUT=5
",
            ),
            (
                "node2/sbd",
                "SBD_PACEMAKER=yes
",
            ),
        ],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_uncertain_warnings: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::SbdFails)
};

const HELP: &str = "set the same value everywhere";

/// The DRBD options that the peers must agree on, with their defaults.
const DRBD_OPTIONS: [(&str, &str); 10] = [
    ("protocol", "c"),
    ("fencing", "dont-care"),
    ("fence-peer", ""),
    ("allow-two-primaries", "no"),
    ("quorum", "off"),
    ("cram-hmac-alg", ""),
    ("shared-secret", ""),
    ("after-sb-0pri", "disconnect"),
    ("after-sb-1pri", "disconnect"),
    ("after-sb-2pri", "disconnect"),
];

/// The settings that must be equal, by their name in messages. Each copy has its effective value and its location.
#[derive(Default)]
struct Copies(BTreeMap<String, Vec<(String, Origin)>>);

/// The file and span of a setting.
type Origin = (FileId, Span);

impl Copies {
    /// Adds a copy. Values are compared by their debug form, and never shown: one may be a secret.
    fn add(
        &mut self,
        name: impl Into<String>,
        value: impl std::fmt::Debug,
        location: (FileId, Span),
    ) {
        self.0
            .entry(name.into())
            .or_default()
            .push((format!("{value:?}"), location));
    }
}

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let hosts = cx.hosts;
    if hosts.is_empty() {
        return;
    }

    let mut of_reset = Copies::default();
    let mut copies = Copies::default();
    if cluster.uses_sbd(hosts) {
        add_sbd_reset(hosts, &mut of_reset);
        add_sbd_start(hosts, &mut copies);
    }
    add_drbd(hosts, &mut copies);
    if !cluster.volume_groups().is_empty() {
        add_lvm(hosts, &mut copies);
    }

    let managed = cluster.managed_units();
    for unit in hosts
        .units
        .iter()
        .filter(|it| CLUSTER_UNITS.contains(&&*it.name) || managed.contains_key(&it.name))
    {
        for (action, timeout) in [
            ("start", unit.start_timeout()),
            ("stop", unit.stop_timeout()),
        ] {
            if let Some((timeout, file, setting)) = timeout {
                let name = format!("the {action} timeout of {}", quote_value(&unit.name));
                copies.add(name, timeout, (file, setting.value.span));
            }
        }
    }

    for finding in differences(of_reset) {
        let mut headers = hosts.sbd_headers.iter();
        cx.report(
            if headers.any(|header| header.file == finding.primary.file) {
                finding.help(format!("{HELP}: {}", header_steps(None, None)))
            } else {
                let variable = finding.subject.id.clone();
                finding.edits_sbd(cluster, &variable)
            },
        );
    }
    for finding in differences(copies) {
        cx.report(finding.not_core());
    }
}

fn differences(copies: Copies) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (name, all) in copies.0 {
        let Some(((value, (file, span)), others)) = all.split_first() else {
            continue;
        };

        for (_, location) in others.iter().filter(|it| it.0 != *value) {
            let finding = Finding::on_host(
                &name.replace('`', ""),
                *location,
                format!("the copies of {name} differ"),
            );
            findings.push(
                finding
                    .related_in(*file, *span, "the other value")
                    .help(HELP),
            );
        }
    }
    findings
}

fn add_sbd_start(hosts: &HostFiles<'_>, copies: &mut Copies) {
    for config in &hosts.sbd {
        let at = |name| {
            (
                config.file,
                config.value(name).map_or(config.start, |word| word.span),
            )
        };
        copies.add(
            "`SBD_DELAY_START`",
            config.start_delay(),
            at("SBD_DELAY_START"),
        );
        copies.add(
            "`SBD_STARTMODE`",
            config.clean_start().is_some(),
            at("SBD_STARTMODE"),
        );
    }
}

/// Adds the settings that decide whether and when SBD resets a node.
fn add_sbd_reset(hosts: &HostFiles<'_>, copies: &mut Copies) {
    for config in &hosts.sbd {
        let at = |word: Option<Word<'_>>| (config.file, word.map_or(config.start, |it| it.span));
        let mut devices: Vec<_> = config.devices().iter().map(|it| it.text).collect();
        devices.sort_unstable();
        // The timeout on the disk overrides the variable.
        if let Some((timeout, word)) = config.watchdog_timeout().filter(|_| devices.is_empty()) {
            copies.add("`SBD_WATCHDOG_TIMEOUT`", timeout, at(word));
        }
        copies.add("`SBD_DEVICE`", devices, at(config.value("SBD_DEVICE")));
        copies.add(
            "`SBD_PACEMAKER`",
            config.pacemaker_off().is_some(),
            at(config.value("SBD_PACEMAKER")),
        );
    }

    for header in &hosts.sbd_headers {
        for (name, time) in [
            ("the watchdog timeout", header.watchdog),
            ("`msgwait`", header.msgwait),
        ] {
            if let Some((time, span)) = time {
                copies.add(
                    format!("{name} on the SBD disks"),
                    time,
                    (header.file, span),
                );
            }
        }
    }
}

fn add_drbd(hosts: &HostFiles<'_>, copies: &mut Copies) {
    for resource in hosts.drbd_resources() {
        let of = format!("the DRBD resource {}", quote_value(resource.name()));
        for (keyword, default) in DRBD_OPTIONS {
            let (value, location) = match resource.option(keyword) {
                Some((file, option)) => (
                    option.values.first().map_or("yes", |it| it.text),
                    (file, option.keyword.span),
                ),
                None => (default, (resource.file, resource.section.span())),
            };
            // Support tools mask the secret in some copies.
            if !value.starts_with("***") {
                let value = if keyword == "protocol" {
                    value.to_lowercase()
                } else {
                    value.to_owned()
                };
                copies.add(format!("`{keyword}` of {of}"), value, location);
            }
        }

        for (host, address) in resource.section.addresses() {
            copies.add(
                format!("the address of {} in {of}", quote_value(host)),
                address.text,
                (resource.file, address.span),
            );
        }

        let volumes = resource.section.volumes();
        let minors: BTreeMap<_, _> = volumes.iter().filter_map(|it| it.minor).collect();
        if let Some(first) = minors.values().next() {
            copies.add(
                format!("the devices of {of}"),
                minors.keys(),
                (resource.file, first.span),
            );
        }
    }
}

/// Compares only the mechanisms: the lists of volume groups contain the local ones of each node.
fn add_lvm(hosts: &HostFiles<'_>, copies: &mut Copies) {
    for conf in &hosts.lvm {
        for (key, default) in [
            ("system_id_source", "none"),
            ("use_lvmlockd", "0"),
            ("locking_type", "1"),
        ] {
            if let Some((file, setting)) = hosts.lvm_setting(conf, "global", key) {
                copies.add(format!("`{key}`"), setting.text(), (file, setting.span()));
            } else if let Some(span) = conf.place_for("global", key) {
                copies.add(format!("`{key}`"), default, (conf.file, span));
            }
        }
    }
}
