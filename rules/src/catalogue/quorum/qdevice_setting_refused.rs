//! `qdevice-setting-refused`: a quorum device setting is invalid or missing

use cib_model::corosync::Entry;
use cib_model::internal::{DeviceFault, device_faults};

use crate::prelude::*;
use crate::shared::corosync::{
    ConfFile, allowed_values_help, corosync_confs, entry_path, host_help,
};

pub(crate) const RULE: Rule = Rule {
    id: "qdevice-setting-refused",
    area: Area::Quorum,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A quorum device setting is invalid or missing",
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

const TIE_BREAKER_HELP: &str = "set `tie_breaker` to `lowest`, `highest` or a node's `nodeid`";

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
    let invalid = format!("{path} has invalid value {}", quote_value(entry.value));
    let (problem, help): (String, String) = match fault {
        DeviceFault::InvalidValue => {
            let help = allowed_values_help(conf, name, &conf.known_key(entry)?.kind);
            (invalid, help)
        }
        DeviceFault::OutOfRange(..) if name == "port" => (
            invalid,
            "set `port` to the port that `corosync-qnetd` listens on, or remove the setting".into(),
        ),
        DeviceFault::OutOfRange(least, most) => (
            format!("`{name}` must be between {least} and {most} ms"),
            format!("specify `{name}` in milliseconds, or remove it"),
        ),
        DeviceFault::ZeroTimeout => (
            invalid,
            "specify `timeout` in milliseconds, or remove it".into(),
        ),
        DeviceFault::NoHost => (
            "the quorum device has no `net.host`".into(),
            "set `net.host` to the host that runs `corosync-qnetd`".into(),
        ),
        DeviceFault::InvalidHost => (invalid, host_help(name)),
        DeviceFault::NoClusterName => (
            "the quorum device needs `totem.cluster_name`, which is not set".into(),
            "set `cluster_name` in the `totem` section".into(),
        ),
        DeviceFault::WrongIpVersion => (
            "`force_ip_version` does not match the address in `host`".into(),
            "remove `force_ip_version`".into(),
        ),
        DeviceFault::EmptyCommand => (
            format!("{path} is empty"),
            format!("set {} to a command, or remove it", quote_value(name)),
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
        "the quorum device's tie breaker {} does not match any node id",
        quote_value(entry.value)
    );
    Some(Finding::for_corosync_value(conf, entry, message).help(TIE_BREAKER_HELP))
}
