//! `corosync-node-without-id`: a node in corosync.conf has no valid `nodeid`

use std::net::Ipv6Addr;

use cib_model::corosync::Transport;

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-node-without-id",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A node in corosync.conf has no valid `nodeid`",
    why: "With the transport `knet`, corosync refuses to start if a node has no id or the id 0. \
          With `udp` and `udpu` it derives a missing id from the IPv4 address, which is \
          impossible with an IPv6 address.",
    remedy: "Give every node a unique `nodeid`, starting at 1. In a running cluster, use the ids that \
          `corosync-quorumtool -l` shows. To use other ids, stop the whole cluster first.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "An IPv6 address without an id",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  transport: udpu
}
nodelist {
  «node» {
    name: node1
    ring0_addr: 2001:db8::1
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "Corosync derives the id from the IPv4 address",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  transport: udpu
}
nodelist {
  node {
    name: node1
    ring0_addr: 10.0.0.1
  }
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::STOPS_COROSYNC
};

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let transport = conf.transport();
        for member in conf.members() {
            let address = member.value("ring0_addr");
            let is_ipv6 = address.is_some_and(|address| address.value.parse::<Ipv6Addr>().is_ok());
            let needs = transport == Transport::Knet || is_ipv6;
            let id = member.value("nodeid");
            // Another rule reports a value that is not a number.
            if !needs || member.id().is_some() || id.is_some_and(|id| id.number().is_none()) {
                continue;
            }

            let span = id.map_or(member.span(), |id| id.value_span);
            let message = format!(
                "the node {} has no valid `nodeid`: {} refuses to start",
                quote_value(member.label()),
                if is_ipv6 { "corosync" } else { "corosync 3" }
            );
            let finding = Finding::for_corosync_node(conf, &member, span, message)
                .help("set `nodeid` to a unique number, starting at 1")
                .edits_settings(&["nodelist.node.nodeid"])
                .may_concern_one_node();
            if is_ipv6 {
                cx.report(finding);
            } else {
                cx.report_for_corosync_3(conf, finding);
            }
        }
    }
}
