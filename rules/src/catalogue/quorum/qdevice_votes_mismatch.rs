//! `qdevice-votes-mismatch`: the votes do not suit the quorum device's algorithm

use cib_model::internal::{DeviceFault, device_faults};

use crate::prelude::*;
use crate::shared::corosync::{ConfFile, corosync_confs};

pub(crate) const RULE: Rule = Rule {
    id: "qdevice-votes-mismatch",
    area: Area::Quorum,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The votes do not suit the quorum device's algorithm",
    why: "With `ffsplit`, the default algorithm, `corosync-qdevice` exits unless the device has `votes: 1` and \
          each node has one vote. Corosync still expects the votes of the device, so the loss of one node can \
          end quorum. `lms` needs the default, which is the number of nodes minus one.",
    remedy: "With `ffsplit`, set `votes: 1` for the device, and remove `quorum_votes`. With `lms`, remove `votes`.",
    references: &[references::QDEVICE],
    bad: &[Example::with_files(
        "`ffsplit` with two votes",
        "",
        &[(
            "corosync.conf",
            "nodelist {
  node {
    name: node1
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
  node {
    name: node2
    nodeid: 2
    ring0_addr: 10.0.0.2
  }
}
quorum {
  provider: corosync_votequorum
  device {
    model: net
    votes: «2»
    net {
      algorithm: ffsplit
    }
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "`ffsplit` with one vote",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  device {
    model: net
    votes: 1
    net {
      algorithm: ffsplit
    }
  }
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Error],
    ..Traits::LOST_QUORUM
};

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        for (fault, entry) in device_faults(conf) {
            let (need, help) = match fault {
                DeviceFault::DeviceVotes => (
                    "the quorum device to have `votes: 1`",
                    "set `votes: 1` for the quorum device",
                ),
                DeviceFault::NodeVotes => (
                    "every node to have exactly one vote",
                    "remove `quorum_votes` from all nodes",
                ),
                _ => continue,
            };
            let message = format!(
                "the `ffsplit` algorithm requires {need}, so `corosync-qdevice` refuses to start"
            );
            cx.report(
                Finding::for_corosync_value(conf, entry, message)
                    .severity(Severity::Error)
                    .help(help)
                    .edits_settings(&["quorum.device.votes"]),
            );
        }
        cx.report_if(check_lms(conf));
    }
}

fn check_lms(conf: &ConfFile<'_>) -> Option<Finding> {
    let entry = conf.value("quorum.device.votes")?;
    let votes = entry.number()?;
    let default = conf.node_votes()?.saturating_sub(1);
    if conf.quorum_device()?.algorithm() != "lms" || votes == default {
        return None;
    }
    let message = format!(
        "the quorum device's vote count is {votes}, but the `lms` algorithm needs {default} in this cluster"
    );
    Some(
        Finding::for_corosync_value(conf, entry, message)
            .help("remove `votes` from the quorum device"),
    )
}
