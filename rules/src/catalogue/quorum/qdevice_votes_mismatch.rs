//! `qdevice-votes-mismatch`: the votes of the quorum device do not suit its algorithm

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "qdevice-votes-mismatch",
    area: Area::Quorum,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The votes of the quorum device do not fit its algorithm",
    why: "`ffsplit` gives one vote to the preferred half of a split, so the device needs exactly \
          one vote. The default is the number of nodes minus one: a single node that reaches the \
          device then outvotes all others. `lms` needs this default, and does not work with one \
          vote in a cluster of more than two nodes.",
    remedy: "With `ffsplit`, set `votes: 1` for the device. With `lms`, remove `votes`.",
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

pub(crate) const TRAITS: Traits = Traits::LOST_QUORUM;

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let (Some(device), Some(nodes)) = (conf.quorum_device(), conf.node_votes()) else {
            continue;
        };

        let default = nodes.saturating_sub(1);
        let votes = device.votes().unwrap_or(default);
        let (fitting, help) = match device.algorithm() {
            "ffsplit" => (1, "set `votes: 1` for the quorum device"),
            "lms" => (default, "remove `votes` from the quorum device"),
            _ => continue,
        };
        if votes == fitting {
            continue;
        }

        let message = format!(
            "the quorum device has {votes} votes, but `{}` needs {fitting} in this cluster",
            device.algorithm()
        );
        let entry = conf.value("quorum.device.votes").unwrap_or(device.model);
        cx.report(Finding::for_corosync_value(conf, entry, message).help(help));
    }
}
