//! `qdevice-setting-refused`: a setting that corosync-qdevice rejects

use std::net::IpAddr;

use cib_model::corosync::{CorosyncConf, Entry, Member, QuorumDevice};
use cib_model::facts::CorosyncValue;

use crate::prelude::*;
use crate::shared::corosync::{ConfFile, allowed_values_help, corosync_confs, entry_path};

pub(crate) const RULE: Rule = Rule {
    id: "qdevice-setting-refused",
    area: Area::Quorum,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`corosync-qdevice` refuses to start because of an invalid setting",
    why: "`corosync-qdevice` reads its own part of corosync.conf when it starts, so neither \
          corosync nor `corosync -t` reports the mistake. Without it, the votes of the quorum \
          device are missing, and the cluster may not survive the loss of a node.",
    remedy: "Correct the setting, then check the quorum device with `corosync-qdevice-tool -s` on \
          every node.",
    references: &[references::QDEVICE],
    bad: &[Example::with_files(
        "An unknown model",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  device {
    model: «disk»
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "The model `net` with its host",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  device {
    model: net
    net {
      host: qnetd.example.com
    }
  }
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Quorum, FencingEffect::None);

/// The times in milliseconds below `quorum.device`, each with its maximum (`qdevice-config.h`, 2.90.0 and later).
const TIMES: [(&str, u64); 4] = [
    ("net.connect_timeout", 120_000),
    ("heuristics.timeout", 120_000),
    ("heuristics.sync_timeout", 120_000),
    ("heuristics.interval", 3_600_000),
];
const MIN_TIME: u64 = 1000;

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let Some(device) = conf.quorum_device() else {
            continue;
        };

        for entry in conf.entries().iter().filter(|entry| !entry.is_hidden()) {
            if let Some(finding) = check_value(conf, entry) {
                cx.report(finding);
            }
        }

        if let Some(finding) = check_required_settings(conf, &device) {
            cx.report(finding);
        }

        for (key, most) in TIMES {
            cx.report_if(check_time(conf, key, most));
        }

        cx.report_if(check_ip_version(conf, &device));
        if let Some((entry, message, help)) = check_tie_breaker(conf, &device) {
            cx.report(Finding::for_corosync_value(conf, entry, message).help(help));
        }
    }
}

/// Returns a finding if `corosync-qdevice` rejects the value of the entry.
fn check_value(conf: &ConfFile<'_>, entry: &Entry<'_>) -> Option<Finding> {
    let section = conf.known_section(entry)?;
    let key = section.key(entry.key)?;
    let is_model = section.path == "quorum.device" && entry.key == "model";
    let is_read = is_model || section.reader.is_some();
    if !is_read || key.kind.allows(entry.value) || key.kind == CorosyncValue::Text {
        return None;
    }
    let message = format!(
        "{} cannot be {}: `corosync-qdevice` refuses to start",
        quote_value(&entry_path(conf, entry)),
        quote_value(entry.value)
    );
    Some(Finding::for_corosync_value(conf, entry, message).help(allowed_values_help(&key.kind)))
}

/// Returns a finding if a setting that the model `net` requires is missing.
fn check_required_settings(conf: &ConfFile<'_>, device: &QuorumDevice<'_, '_>) -> Option<Finding> {
    if device.model.value != "net" {
        return None;
    }

    let has_host = device
        .net("host")
        .is_some_and(|host| !host.value.is_empty());
    let is_named = conf.value("totem.cluster_name").is_some();
    // A file without a `totem` section may be a fragment, so its cluster name is unknown.
    let (message, help) = if !has_host {
        (
            "the quorum device has no `net.host`",
            "set `net.host` to the host that runs `corosync-qnetd`",
        )
    } else if !is_named && conf.section("totem").is_some() {
        (
            "the quorum device needs `totem.cluster_name`",
            "set `cluster_name` in `totem`",
        )
    } else {
        return None;
    };
    let message = format!("{message}: `corosync-qdevice` refuses to start");
    Some(Finding::for_corosync_value(conf, device.model, message).help(help))
}

fn check_time(conf: &ConfFile<'_>, key: &str, most: u64) -> Option<Finding> {
    let entry = conf.value(&format!("quorum.device.{key}"))?;
    if (MIN_TIME..=most).contains(&entry.number()?) {
        return None;
    }
    let name = entry.key;
    let message =
        format!("`{name}` must be {MIN_TIME} to {most} ms: `corosync-qdevice` refuses to start");
    let help = format!("write the time in milliseconds, or remove `{name}`");
    Some(Finding::for_corosync_value(conf, entry, message).help(help))
}

/// Returns a finding if `force_ip_version` excludes the address of the host.
fn check_ip_version(conf: &ConfFile<'_>, device: &QuorumDevice<'_, '_>) -> Option<Finding> {
    let entry = device.net("force_ip_version")?;
    let excluding = match device.net("host")?.value.parse().ok()? {
        IpAddr::V4(_) => "6",
        IpAddr::V6(_) => "4",
    };
    let message =
        "`force_ip_version` excludes the address in `host`: `corosync-qdevice` cannot connect";
    (entry.value == excluding).then(|| {
        Finding::for_corosync_value(conf, entry, message).help("remove `force_ip_version`")
    })
}

fn check_tie_breaker<'a, 'c>(
    conf: &CorosyncConf<'c>,
    device: &QuorumDevice<'a, 'c>,
) -> Option<(&'a Entry<'c>, String, &'static str)> {
    let entry = device.net("tie_breaker")?;
    if matches!(entry.value, "lowest" | "highest") || entry.is_hidden() {
        return None;
    }

    let id = entry.number().filter(|id| *id > 0);
    let members = conf.members();
    let is_node = id.is_some()
        && (members.is_empty() || members.iter().any(|it: &Member<'_, '_>| it.id() == id));
    (!is_node).then(|| {
        let message = format!(
            "the tie breaker {} is not the id of a node",
            quote_value(entry.value)
        );
        (
            entry,
            message,
            "write `lowest`, `highest` or the `nodeid` of a node",
        )
    })
}
