//! `expected-votes-differ`: `expected_votes` does not match the total number of votes

use std::cmp::Ordering;

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;
use crate::shared::quorum_advice::two_node_suffix;

pub(crate) const RULE: Rule = Rule {
    id: "expected-votes-differ",
    area: Area::Quorum,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`expected_votes` does not match the total number of votes",
    why: "Corosync uses the written number, not the list. If it is too low, a minority can have \
          quorum: with `expected_votes: 1`, one of four nodes has quorum. Corosync \
          raises the number when it sees more votes, so the problem appears only when the cluster \
          starts in parts. If it is too high, the cluster loses quorum when a few nodes fail, or \
          never has it.",
    remedy: "Remove `expected_votes`: corosync counts the nodes in the list and the votes of a \
          quorum device. If two nodes remain after a quorum device was removed, also set `two_node: 1`.",
    references: &[references::VOTEQUORUM],
    bad: &[Example::with_files(
        "Five expected votes, three nodes",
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
  node {
    name: node3
    nodeid: 3
    ring0_addr: 10.0.0.3
  }
}
quorum {
  provider: corosync_votequorum
  expected_votes: «5»
}
",
        )],
    )],
    good: &[Example::with_files(
        "No `nodelist` to compare",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  expected_votes: 3
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::LOST_QUORUM
};

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let (Some(entry), Some(expected)) = (
            conf.value("quorum.expected_votes"),
            conf.positive_number("quorum.expected_votes"),
        ) else {
            continue;
        };

        // The sum is known only if the quorum device's votes are explicit, since their default depends on the nodes'
        // votes.
        let device = conf.quorum_device().map(|device| device.votes());
        let (Some(counted), false) = (conf.counted_votes(), device == Some(None)) else {
            continue;
        };

        let sum = format!("`expected_votes` is {expected}, but the votes add up to {counted}");
        let finding = match expected.cmp(&counted) {
            Ordering::Equal => continue,
            Ordering::Less => {
                let message = format!("{sum}: a minority can have quorum");
                Finding::for_corosync_value(conf, entry, message)
            }
            Ordering::Greater => {
                let needed = expected / 2 + 1;
                let message = match needed.cmp(&counted) {
                    Ordering::Less => format!("{sum}: quorum needs {needed} of them"),
                    Ordering::Equal => {
                        format!("{sum}: quorum needs all of them, so it is lost on any failure")
                    }
                    Ordering::Greater => {
                        format!(
                            "{sum}: the cluster can never reach the {needed} needed for a majority"
                        )
                    }
                };
                Finding::for_corosync_value(conf, entry, message).severity(Severity::Warning)
            }
        };
        // `expected_votes: 3` for two nodes usually remains from a quorum device.
        let two_node = match device {
            Some(_) => String::new(),
            None => two_node_suffix(cx, conf, conf.members().len()),
        };
        let mut finding = if two_node.is_empty() {
            finding.help("remove `expected_votes` and let corosync count the nodes")
        } else {
            finding
                .help(format!("remove `expected_votes`{two_node}"))
                .advises_two_node(cx.cluster, &[])
        };
        if let Some(list) = conf.section("nodelist") {
            finding = finding.related(list.span, "the nodes that corosync counts");
        }
        cx.report(finding);
    }
}
