//! `qdevice-algorithm-unsuitable`: the quorum device's algorithm does not suit the cluster

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;
use crate::shared::quorum_advice::unless_entries_are_stale;

pub(crate) const RULE: Rule = Rule {
    id: "qdevice-algorithm-unsuitable",
    area: Area::Quorum,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The quorum device's algorithm does not suit the cluster",
    why: "`ffsplit`, the default, decides between two equal halves. With an odd number of nodes, its vote only \
          raises the quorum: the cluster survives no further failure, and one less while the device is down. \
          `2nodelms` refuses a cluster that does not have two nodes, and `test` is only for developers.",
    remedy: "With an odd number of nodes, remove the quorum device, or use `lms` without `votes`. With an even \
          number, use `ffsplit`.",
    references: &[references::QDEVICE],
    bad: &[Example::with_files(
        "`ffsplit` with three nodes",
        "",
        &[(
            "corosync.conf",
            "nodelist {
  node {
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
  node {
    nodeid: 2
    ring0_addr: 10.0.0.2
  }
  node {
    nodeid: 3
    ring0_addr: 10.0.0.3
  }
}
quorum {
  provider: corosync_votequorum
  device {
    model: net
    votes: 1
    net {
      algorithm: «ffsplit»
    }
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "`ffsplit` with two nodes",
        "",
        &[(
            "corosync.conf",
            "nodelist {
  node {
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
  node {
    nodeid: 2
    ring0_addr: 10.0.0.2
  }
}
quorum {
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

/// Sources: corosync-qdevice(8), `qnetd-algo-2nodelms.c` and `qdevice-net-instance.c`.
fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let Some(device) = conf.quorum_device() else {
            continue;
        };

        let nodes = conf.members().len();
        let has_odd_votes = conf.node_votes().is_some_and(|votes| votes % 2 == 1);
        let (severity, message) = match device.algorithm() {
            "ffsplit" if has_odd_votes && nodes > 2 => (
                Severity::Warning,
                format!(
                    "`ffsplit` needs an even number of nodes, but the cluster has {nodes}: the quorum device only raises the number of votes needed"
                ),
            ),
            "2nodelms" if nodes > 2 => (
                Severity::Error,
                format!(
                    "`2nodelms` needs exactly two nodes, but the cluster has {nodes}: the quorum device will not vote"
                ),
            ),
            "test" => (
                Severity::Error,
                "the `test` algorithm is for developers only, so `corosync-qdevice` refuses to start"
                    .to_owned(),
            ),
            _ => continue,
        };
        let help = if has_odd_votes {
            "remove the quorum device, or set `algorithm: lms` and remove `votes`"
        } else {
            "set `algorithm: ffsplit` and `votes: 1` for the quorum device"
        };
        let fits = |nodes: usize| device.algorithm() == "ffsplit" && nodes.is_multiple_of(2);
        let help = unless_entries_are_stale(cx, conf, fits, help);
        let entry = device.net("algorithm").unwrap_or(device.model);
        cx.report(
            Finding::for_corosync_value(conf, entry, message)
                .severity(severity)
                .help(help),
        );
    }
}
