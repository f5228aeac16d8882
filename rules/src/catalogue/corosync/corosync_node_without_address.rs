//! `corosync-node-without-address`: a node without an address

use cib_model::corosync::{Member, Transport};

use crate::prelude::*;
use crate::shared::corosync::{ConfFile, corosync_confs};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-node-without-address",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A node in corosync.conf has no usable address",
    why: "If a node has no address at all, corosync starts without it: the node is not a member, and its vote does \
          not count. If an address is empty, corosync refuses to start. With the transport `knet`, any link will do for \
          a node that has a `name`. Otherwise, and in corosync 2, the node needs `ring0_addr`.",
    remedy: "Set `ring0_addr` to the address at which the other nodes reach this node, or remove the node from \
          the list. Change the address of a node only while the whole cluster is stopped.",
    references: &[references::COROSYNC_CONF, references::VOTEQUORUM],
    bad: &[Example::with_files(
        "`node2` has no address",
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
  «node» {
    name: node2
    nodeid: 2
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "All nodes have an address",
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

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Error],
    ..Traits::STOPS_COROSYNC
};

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        for member in conf.members() {
            let links = member.links();
            for link in links.iter().filter(|link| link.address.value.is_empty()) {
                let message = format!(
                    "the `{}` of the node {} is empty: corosync refuses to start",
                    link.address.key,
                    quote_value(member.label())
                );
                cx.report(
                    Finding::for_corosync_value(conf, link.address, message)
                        .severity(Severity::Error)
                        .edits_node_address()
                        .help(format!(
                            "set `{}` to the address of the node",
                            link.address.key
                        )),
                );
            }

            if member.value("ring0_addr").is_some() {
                continue;
            }
            // `corosync-links-uneven` reports a link that only some nodes have.
            if conf.transport() == Transport::Knet && !links.is_empty() {
                if member.name().is_none() {
                    cx.report(unidentified_node(conf, &member));
                }
                continue;
            }

            let message = format!(
                "the node {} has no `ring0_addr`: its vote does not count",
                quote_value(member.label())
            );
            cx.report(
                Finding::for_corosync_node(conf, &member, member.span(), message)
                    .help("set `ring0_addr` to the address of the node")
                    .edits_node_address(),
            );
        }
    }
}

/// Reports a node that cannot find itself in the list (`find_local_node` in corosync's `exec/totemconfig.c`).
fn unidentified_node(conf: &ConfFile<'_>, member: &Member<'_, '_>) -> Finding {
    let message = format!(
        "the node {} has neither `name` nor `ring0_addr`: corosync refuses to start on it",
        quote_value(member.label())
    );
    Finding::for_corosync_node(conf, member, member.span(), message)
        .severity(Severity::Error)
        .help("set `name` to the output of `uname -n` on the node")
        .edits_settings(&["nodelist.node.name"])
}
