//! `corosync-address-repeated`: two nodes with one address

use cib_model::corosync::{Link, Member};

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-address-repeated",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Two nodes or links in corosync.conf have the same address",
    why: "Corosync reaches a node by its addresses. If two nodes have the same address, one of \
          them cannot join. If a node has the same address for two links, the second link is \
          useless: it fails together with the first.",
    remedy: "Give every node a different address for every link. Change the address of a node only while the \
          whole cluster is stopped.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "Two links with the same address",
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
    ring1_addr: «10.0.0.1»
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "A different address for each node",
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

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let members = conf.members();
        let mut known: Vec<(&Member<'_, '_>, Link<'_, '_>)> = Vec::new();
        for member in &members {
            for link in member.links() {
                let address = link.address;
                let is_same = |other: &&(_, Link<'_, '_>)| {
                    other.1.address.value.eq_ignore_ascii_case(address.value)
                };
                if let Some((owner, first)) = known.iter().find(is_same) {
                    let address_shown = quote_value(address.value);
                    let message = if std::ptr::eq(*owner, member) {
                        format!(
                            "two links of a node have the same address {address_shown}: both fail together"
                        )
                    } else {
                        format!(
                            "two nodes have the same address {address_shown}: one of them cannot join"
                        )
                    };
                    cx.report(
                        Finding::for_corosync_node(conf, member, address.value_span, message)
                            .related(first.address.value_span, "also used here")
                            .help("give every node a different address for every link")
                            .edits_node_address(),
                    );
                } else if !address.value.is_empty() && !address.is_hidden() {
                    known.push((member, link));
                }
            }
        }
    }
}
