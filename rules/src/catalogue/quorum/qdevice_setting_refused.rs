//! `qdevice-setting-refused`: a setting that corosync-qdevice rejects

use cib_model::corosync::Entry;
use cib_model::internal::{DeviceFault, device_faults};

use crate::prelude::*;
use crate::shared::corosync::{
    ConfFile, HOST_HELP, allowed_values_help, corosync_confs, entry_path,
};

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
    votes: 1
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

pub(crate) const TRAITS: Traits = Traits::LOST_QUORUM;

const TIE_BREAKER_HELP: &str = "write `lowest`, `highest` or the `nodeid` of a node";

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        for (fault, entry) in device_faults(conf) {
            cx.report_if(finding(conf, fault, entry));
        }
        cx.report_if(unknown_tie_breaker(conf));
    }
}

fn finding(conf: &ConfFile<'_>, fault: DeviceFault, entry: &Entry<'_>) -> Option<Finding> {
    let name = entry.key;
    let path = quote_value(&entry_path(conf, entry));
    let invalid = format!("{path} cannot be {}", quote_value(entry.value));
    let (problem, help): (String, String) = match fault {
        DeviceFault::InvalidValue => (invalid, allowed_values_help(&conf.known_key(entry)?.kind)),
        DeviceFault::OutOfRange(..) if name == "port" => (
            invalid,
            "write the port of `corosync-qnetd`, or remove `port`".into(),
        ),
        DeviceFault::OutOfRange(least, most) => (
            format!("`{name}` must be {least} to {most} ms"),
            format!("write the time in milliseconds, or remove `{name}`"),
        ),
        DeviceFault::ZeroTimeout => (
            invalid,
            "write the time in milliseconds, or remove `timeout`".into(),
        ),
        DeviceFault::NoHost => (
            "the quorum device has no `net.host`".into(),
            "set `net.host` to the host that runs `corosync-qnetd`".into(),
        ),
        DeviceFault::InvalidHost => (invalid, HOST_HELP.into()),
        DeviceFault::NoClusterName => (
            "the quorum device needs `totem.cluster_name`".into(),
            "set `cluster_name` in `totem`".into(),
        ),
        DeviceFault::WrongIpVersion => (
            "`force_ip_version` excludes the address in `host`".into(),
            "remove `force_ip_version`".into(),
        ),
        DeviceFault::EmptyCommand => (
            format!("{path} is empty"),
            format!("write a command, or remove {}", quote_value(name)),
        ),
        DeviceFault::InvalidTieBreaker => (invalid, TIE_BREAKER_HELP.into()),
        // `qdevice-votes-mismatch` and `qdevice-algorithm-unsuitable` report these.
        DeviceFault::DeviceVotes | DeviceFault::NodeVotes | DeviceFault::Algorithm => return None,
    };
    let consequence = match fault {
        DeviceFault::NoHost | DeviceFault::InvalidHost | DeviceFault::WrongIpVersion => {
            "cannot connect"
        }
        _ => "refuses to start",
    };
    let message = format!("{problem}: `corosync-qdevice` {consequence}");
    let missing = match fault {
        DeviceFault::NoHost => Some("net.host"),
        DeviceFault::NoClusterName => Some("totem.cluster_name"),
        _ => None,
    };
    Some(
        Finding::for_corosync_value(conf, entry, message)
            .involves(missing)
            .help(help),
    )
}

/// Reports a number that the daemon accepts, but that breaks no tie.
fn unknown_tie_breaker(conf: &ConfFile<'_>) -> Option<Finding> {
    let entry = conf.quorum_device()?.net("tie_breaker")?;
    let id = entry.number().filter(|id| *id > 0)?;
    let members = conf.members();
    if members.is_empty() || members.iter().any(|member| member.id() == Some(id)) {
        return None;
    }
    let message = format!(
        "the tie breaker {} is not the id of a node",
        quote_value(entry.value)
    );
    Some(Finding::for_corosync_value(conf, entry, message).help(TIE_BREAKER_HELP))
}
