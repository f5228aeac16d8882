//! `host-setting-invalid`: SBD, DRBD, LVM or systemd ignores or refuses a setting

use cib_model::host::{LvmSetting, UnitSetting};
use cib_model::input::FileId;
use cib_model::internal::sbd_variable_at;
use foldhash::HashMap;

use crate::prelude::*;
use crate::shared::host::CLUSTER_UNITS;

pub(crate) const RULE: Rule = Rule {
    id: "host-setting-invalid",
    area: Area::Nodes,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "SBD, DRBD, LVM or systemd ignores or refuses a setting",
    why: "sbd, LVM and systemd ignore a setting that is misspelt, in the wrong section or has an invalid value, and use \
          the default instead. DRBD refuses its whole configuration. Either way the mistake shows only at the next \
          start. cib-lint checks the variables and options of sbd, the keywords of DRBD and the types of their values, \
          and those settings of LVM and systemd that matter in a cluster.",
    remedy: "Correct the setting on all nodes.",
    references: &[
        references::SBD,
        references::DRBD_CONF,
        references::LVM_CONF,
        references::SYSTEMD_UNIT,
    ],
    bad: &[Example::with_files(
        "SBD disks separated by a comma",
        "",
        &[(
            "sbd",
            r#"SBD_DEVICE="«/dev/mapper/sbd1,/dev/mapper/sbd2»"
"#,
        )],
    )],
    good: &[Example::with_files(
        "SBD disks separated by a semicolon",
        "",
        &[(
            "sbd",
            r#"SBD_DEVICE="/dev/mapper/sbd1;/dev/mapper/sbd2"
"#,
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::core(CoreCheck::Fencing, FencingEffect::Unreliable)
};

/// The LVM settings that matter in a cluster, with their sections.
const LVM_SETTINGS: [(&str, &str); 7] = [
    ("auto_activation_volume_list", "activation"),
    ("volume_list", "activation"),
    ("global_filter", "devices"),
    ("locking_type", "global"),
    ("system_id_source", "global"),
    ("use_lvmetad", "global"),
    ("use_lvmlockd", "global"),
];

/// The unit settings that matter in a cluster, with their sections.
const UNIT_SETTINGS: [(&str, &str); 8] = [
    ("After", "[Unit]"),
    ("Before", "[Unit]"),
    ("Requires", "[Unit]"),
    ("Wants", "[Unit]"),
    ("Restart", "[Service]"),
    ("TimeoutSec", "[Service]"),
    ("TimeoutStartSec", "[Service]"),
    ("TimeoutStopSec", "[Service]"),
];

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let hosts = cx.hosts;
    if hosts.is_empty() {
        return;
    }
    let mut found = Vec::new();
    if cluster.uses_sbd(hosts) {
        for config in &hosts.sbd {
            for error in config.invalid_settings() {
                let finding = Finding::for_host_error(config.file, &error);
                found.push(match sbd_variable_at(config, error.span) {
                    Some(variable) => finding.edits_sbd(cluster, variable),
                    None => finding,
                });
            }
        }
    }
    found.extend(other_settings(cx).into_iter().map(Finding::not_core));
    cx.report_distinct(found);
}

/// Returns the findings about DRBD, LVM and systemd.
fn other_settings(cx: &Context<'_>) -> Vec<Finding> {
    let cluster = cx.cluster;
    let hosts = cx.hosts;
    let mut found = Vec::new();
    for conf in &hosts.drbd {
        for error in conf.invalid_settings() {
            found.push(Finding::for_host_error(conf.file, &error));
        }
    }

    for conf in &hosts.drbd {
        let doubts = conf.release_dependent_settings().into_iter();
        found.extend(
            doubts.map(|it| Finding::for_host_error(conf.file, &it).severity(Severity::Info)),
        );
    }

    found.extend(drbd_conflicts(cx));
    if !cluster.volume_groups().is_empty() {
        for conf in hosts.lvm.iter().chain(&hosts.lvm_local) {
            found.extend(
                conf.settings()
                    .iter()
                    .filter_map(|it| lvm_setting(conf.file, it)),
            );
        }
    }
    let managed = cluster.managed_units();
    let names = managed.keys().map(String::as_str).chain(CLUSTER_UNITS);

    let units = names.flat_map(|name| hosts.units_named(name));
    for unit in units.filter(|it| !it.name.contains(".mount") && !it.name.contains(".socket")) {
        for file in &unit.files {
            found.extend(
                file.settings
                    .iter()
                    .filter_map(|it| unit_setting(&unit.name, file.file, it)),
            );
        }
    }
    found
}

/// Finds the devices, disks and addresses that two DRBD resources use on the same host.
fn drbd_conflicts(cx: &Context<'_>) -> Vec<Finding> {
    let mut users = HashMap::default();
    let mut found = Vec::new();
    for resource in cx.hosts.drbd_resources() {
        // Resources on other hosts may use the same devices.
        let Some(hosts) = resource.section.hosts() else {
            continue;
        };

        let mut hosts: Vec<_> = hosts.iter().map(|it| it.text).collect();
        hosts.sort_unstable();
        let minors = resource
            .section
            .volumes()
            .into_iter()
            .filter_map(|it| it.minor)
            .map(|(minor, word)| (hosts.clone(), format!("/dev/drbd{minor}"), word));
        let addresses = resource
            .section
            .addresses()
            .chain(resource.section.disks())
            .map(|(host, word)| (vec![host], word.text.to_owned(), word));

        for (hosts, thing, word) in minors.chain(addresses).filter(|it| !it.2.is_unknown()) {
            let key = (resource.host, hosts, thing.clone());
            let (other, file, span) =
                *users
                    .entry(key)
                    .or_insert((resource.name(), resource.file, word.span));
            if other != resource.name() {
                let message = format!(
                    "the DRBD resources {} and {} both use {}: drbdadm refuses the configuration",
                    quote_value(other),
                    quote_value(resource.name()),
                    quote_value(&thing)
                );
                let finding =
                    Finding::on_host(resource.name(), (resource.file, word.span), message);
                found.push(
                    finding
                        .related_in(file, span, "the first use")
                        .help("give each resource its own device, disk and port"),
                );
            }
        }
    }
    found
}

fn lvm_setting(file: FileId, setting: &LvmSetting<'_>) -> Option<Finding> {
    let (key, section) = LVM_SETTINGS
        .iter()
        .find(|it| it.0 == setting.key.text && it.1 != setting.section)?;
    let message = format!("`{key}` is outside of the section `{section}`: LVM ignores it");
    Some(
        Finding::on_host(key, (file, setting.key.span), message)
            .help(format!("move `{key}` to the section `{section}`")),
    )
}

fn unit_setting(unit: &str, file: FileId, setting: &UnitSetting<'_>) -> Option<Finding> {
    let UnitSetting { key, value, .. } = *setting;
    let (span, reason, help) = match UNIT_SETTINGS.iter().find(|it| it.0 == key.text) {
        Some((_, section)) if *section != setting.section => (
            key.span,
            format!("it is not in the section `{section}`"),
            format!("put the line below `{section}`"),
        ),
        Some(_)
            if key.text.starts_with("Timeout")
                && !value.text.is_empty()
                && !value.is_unknown()
                && setting.timeout().is_none() =>
        {
            (
                value.span,
                format!("{} is not a time", quote_value(value.text)),
                "write a time such as `90s` or `5min`, without quotes or a comment".to_owned(),
            )
        }
        None if key.text.to_lowercase().starts_with("timeout") && !is_other_timeout(key.text) => {
            let known = if key.text.to_lowercase().contains("stop") {
                "TimeoutStopSec"
            } else {
                "TimeoutStartSec"
            };
            (
                key.span,
                "there is no such setting".to_owned(),
                format!("rename {} to `{known}`", quote_value(key.text)),
            )
        }
        _ => return None,
    };
    let message = format!(
        "systemd ignores {} of {}: {reason}",
        quote_value(key.text),
        quote_value(unit)
    );
    Some(Finding::on_host(unit, (file, span), message).help(help))
}

fn is_other_timeout(key: &str) -> bool {
    matches!(
        key,
        "TimeoutAbortSec" | "TimeoutCleanSec" | "TimeoutIdleSec"
    ) || key.ends_with("FailureMode")
}
