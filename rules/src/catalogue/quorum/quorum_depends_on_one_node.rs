//! `quorum-depends-on-one-node`: a single failure can leave the cluster without quorum

use cib_model::cluster::NoQuorumPolicy;
use cib_model::corosync::Member;

use crate::prelude::*;
use crate::shared::corosync::{ConfFile, corosync_confs};
use crate::shared::quorum_advice::two_node_advice;

pub(crate) const RULE: Rule = Rule {
    id: "quorum-depends-on-one-node",
    area: Area::Quorum,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A single failure can leave the cluster without quorum",
    why: "A node with half of the votes or more is a single point of failure: without it, the other nodes have \
          no quorum and stop all resources. With two nodes, `auto_tie_breaker` has the same effect, because \
          only the node that it selects can run alone. If `auto_tie_breaker_node` names no existing node, no \
          partition wins a tie.",
    remedy: "Give each node one vote. For two nodes with fence devices, use `two_node: 1` instead of \
          `auto_tie_breaker`. With watchdog fencing alone, use a quorum device.",
    references: &[references::VOTEQUORUM],
    bad: &[Example::with_files(
        "Two nodes with `auto_tie_breaker`",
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
  auto_tie_breaker: «1»
}
",
        )],
    )],
    good: &[Example::with_files(
        "Two nodes with `two_node`",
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

pub(crate) const TRAITS: Traits = Traits::LOST_QUORUM;

fn check(cx: &mut Context<'_>) {
    let policy = cx.cluster.no_quorum_policy_at(cx.now);
    if matches!(policy, Some((NoQuorumPolicy::Ignore, _))) {
        return;
    }

    for conf in corosync_confs(cx) {
        let members = conf.members();
        if members.len() < 2 || members.iter().any(|member| member.id().is_none()) {
            continue;
        }

        let essential = conf.essential_members().unwrap_or_default();
        cx.report_if(check_tie_breaker_node(conf).or_else(|| {
            let member = essential.iter().rev().max_by_key(|member| member.votes())?;
            check_node_votes(cx, conf, member).or_else(|| check_auto_tie_breaker(cx, conf, member))
        }));
    }
}

fn check_tie_breaker_node(conf: &ConfFile<'_>) -> Option<Finding> {
    let entry = conf.value("quorum.auto_tie_breaker_node")?;
    (conf.is_on("quorum.auto_tie_breaker") && conf.tie_breaker_id().is_none()).then(|| {
        let message = "`auto_tie_breaker_node` does not match any node: if the votes split evenly, neither side keeps quorum";
        Finding::for_corosync_value(conf, entry, message).help("set `auto_tie_breaker_node` to `lowest`, `highest` or a node's `nodeid`")
    })
}

fn check_node_votes(
    cx: &Context<'_>,
    conf: &ConfFile<'_>,
    member: &Member<'_, '_>,
) -> Option<Finding> {
    // With the votes 1, 1 and 0, the wrong entry is that of another node.
    let members = conf.members();
    let mut weighted = std::iter::once(member).chain(&members);
    let entry = weighted
        .find(|weighted| weighted.votes() != 1)?
        .value("quorum_votes")?;
    let message = format!(
        "{} holds {} of {} votes: if it fails, the other nodes lose quorum",
        quote_value(member.label()),
        member.votes(),
        conf.counted_votes()?
    );
    let finding = Finding::for_corosync_node(conf, member, entry.value_span, message);
    Some(if members.len() == 2 && conf.quorum_device().is_none() {
        finding
            .help(format!(
                "remove `quorum_votes`, and {}",
                two_node_advice(cx.cluster)
            ))
            .advises_two_node(cx.cluster, &[])
    } else {
        finding
            .help("remove `quorum_votes` so that every node has one vote")
            .edits_settings(&["nodelist"])
    })
}

/// Returns a finding if `auto_tie_breaker` makes the node essential. `two-node-missing` reports two nodes with neither
/// `two_node` nor `auto_tie_breaker`.
fn check_auto_tie_breaker(
    cx: &Context<'_>,
    conf: &ConfFile<'_>,
    member: &Member<'_, '_>,
) -> Option<Finding> {
    let entry = conf.value("quorum.auto_tie_breaker");
    let entry =
        entry.filter(|_| conf.is_on("quorum.auto_tie_breaker") && conf.members().len() == 2)?;
    let message = format!(
        "`auto_tie_breaker` lets only {} keep quorum on its own: if it fails, the other node stops all resources",
        quote_value(member.label())
    );
    let node_setting = match conf.value("quorum.auto_tie_breaker_node") {
        Some(_) => ", and remove `auto_tie_breaker_node`",
        None => "",
    };
    let help = format!(
        "remove `auto_tie_breaker`{node_setting}, and {}",
        two_node_advice(cx.cluster)
    );
    let finding = Finding::for_corosync_value(conf, entry, message).help(help);
    Some(finding.advises_two_node(cx.cluster, &["quorum.auto_tie_breaker"]))
}
