//! `corosync-node-id-repeated`: two nodes with the same id

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-node-id-repeated",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Two nodes in corosync.conf have the same `nodeid`",
    why: "Corosync counts votes by node id, and Pacemaker identifies a node by it. Corosync \
          refuses to start if two nodes have the same id.",
    remedy: "Give every node a unique `nodeid`, and use the same file on all nodes. Change the id of a running \
          node only while the whole cluster is stopped.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "Two nodes with the same id",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
}
nodelist {
  node {
    name: node1
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
  node {
    name: node2
    nodeid: «1»
    ring0_addr: 10.0.0.2
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "Unique ids",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
}
nodelist {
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
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::STOPS_COROSYNC;

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let members = conf.members();
        for (at, member) in members.iter().enumerate() {
            let Some(id) = member.value("nodeid").filter(|_| member.id().is_some()) else {
                continue;
            };

            let mut before = members.iter().take(at);
            let Some(other) = before.find(|other| other.id() == member.id()) else {
                continue;
            };

            let message = format!(
                "the node {} has the same `nodeid` as {}: corosync refuses to start",
                quote_value(member.label()),
                quote_value(other.label())
            );
            let mut finding = Finding::for_corosync_node(conf, member, id.value_span, message)
                .help("give every node a unique `nodeid`")
                .edits_settings(&["nodelist.node.nodeid"])
                .may_concern_one_node();
            if let Some(first) = other.value("nodeid") {
                finding = finding.related(first.value_span, "also used here");
            }
            cx.report(finding);
        }
    }
}
