//! `corosync-address-loopback`: a node that the others cannot reach

use cib_model::corosync::{Link, Member};
use cib_model::libvirt::is_loopback;

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-address-loopback",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A node in corosync.conf has a loopback address",
    why: "A loopback address such as `127.0.0.1` leads to the machine that uses it, so the other nodes cannot reach \
          this node there. Without another link, it never joins the cluster. The `corosync.conf` that Debian installs \
          has such an address. A test cluster whose nodes are all on loopback is not reported.",
    remedy: "Set the address at which the other nodes reach this node. Change the address of a node only while the \
          whole cluster is stopped.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "`node1` still has the address from the packaged file",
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
    ring0_addr: «127.0.0.1»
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
    good: &[Example::with_files(
        "A single node",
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
    ring0_addr: 127.0.0.1
  }
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::STOPS_COROSYNC
};

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let members = conf.members();
        let mut all_links = members.iter().flat_map(Member::links);
        if !all_links.any(|link| is_on_network(&link)) {
            continue;
        }

        for member in &members {
            let links = member.links();
            for link in links.iter().filter(|link| is_loopback(link.address.value)) {
                let has_other_link = links.iter().any(is_on_network);
                let message = format!(
                    "{} has the loopback address {}: the other nodes cannot reach it{}",
                    quote_value(member.label()),
                    quote_value(link.address.value),
                    if has_other_link { " on this link" } else { "" }
                );
                let help = format!(
                    "set `{}` to the address at which the other nodes reach this node",
                    link.address.key
                );
                let finding =
                    Finding::for_corosync_node(conf, member, link.address.value_span, message)
                        .help(help)
                        .edits_node_address();
                if !has_other_link {
                    cx.report(finding);
                } else if members.len() > 1 {
                    cx.report(finding.severity(Severity::Warning).not_core());
                }
            }
        }
    }
}

fn is_on_network(link: &Link<'_, '_>) -> bool {
    let address = link.address;
    !address.value.is_empty() && !is_loopback(address.value)
}
