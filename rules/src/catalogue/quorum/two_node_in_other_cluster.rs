//! `two-node-in-other-cluster`: `two_node` is on, but the cluster does not have two nodes

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;
use crate::shared::quorum_advice::unless_entries_are_stale;

pub(crate) const RULE: Rule = Rule {
    id: "two-node-in-other-cluster",
    area: Area::Quorum,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`two_node` is on, but the cluster does not have two nodes",
    why: "With `two_node: 1`, every partition of one or two nodes has quorum. In a cluster of \
          three, a node that lost its network continues beside the other two: both partitions run \
          the same services and fence each other. Corosync 3.1 gives one of three nodes \
          quorum. The usual cause is a third node that was added by hand.",
    remedy: "Remove `two_node` from corosync.conf on all nodes, and reload it with \
          `corosync-cfgtool -R`. If sbd runs without a disk, restart the whole cluster instead.",
    references: &[references::VOTEQUORUM],
    bad: &[Example::with_files(
        "`two_node` with three votes",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  expected_votes: 3
  two_node: «1»
}
",
        )],
    )],
    good: &[Example::with_files(
        "`two_node` with two nodes",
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
  two_node: 1
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::core(CoreCheck::Quorum, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let Some(entry) = conf.value("quorum.two_node").filter(|_| conf.is_two_node()) else {
            continue;
        };

        let listed = conf.members().len() as u64;
        let expected = conf.positive_number("quorum.expected_votes").unwrap_or(0);
        let count = if listed > 0 { listed } else { expected };
        let finding = match count {
            0 | 2 => continue,
            1 => {
                let message = "`two_node` is on, but the cluster has only one node";
                Finding::for_corosync_value(conf, entry, message).severity(Severity::Info)
            }
            _ => {
                let message = format!(
                    "`two_node` is on, but the cluster has {count} nodes: even a single isolated node keeps quorum"
                );
                Finding::for_corosync_value(conf, entry, message)
            }
        };
        let help = "remove `two_node`";
        cx.report(finding.help(unless_entries_are_stale(cx, conf, |nodes| nodes == 2, help)));
    }
}
