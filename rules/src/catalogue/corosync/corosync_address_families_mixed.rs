//! `corosync-address-families-mixed`: IPv4 and IPv6 on one link

use std::net::IpAddr;

use cib_model::corosync::Member;

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-address-families-mixed",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Nodes use IPv4 and IPv6 addresses on the same link",
    why: "All nodes must use the same IP version on a link, otherwise corosync refuses to start. \
          Host names can cause the same problem if some nodes resolve them to IPv4 and others to \
          IPv6. The file does not show this.",
    remedy: "Use only IPv4 or only IPv6 addresses on each link. Change the address of a node only while the whole \
          cluster is stopped.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "IPv4 and IPv6 on one link",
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
    ring0_addr: «2001:db8::2»
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "One IP version on each link",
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
    ring1_addr: 2001:db8::1
  }
  node {
    name: node2
    nodeid: 2
    ring0_addr: 10.0.0.2
    ring1_addr: 2001:db8::2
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
            for link in member.links() {
                let address = link.address;
                let Ok(own) = address.value.parse::<IpAddr>() else {
                    continue;
                };

                let mut before = members
                    .iter()
                    .take(at)
                    .flat_map(Member::links)
                    .filter(|other| other.number == link.number);
                let Some((first, known)) = before.find_map(|other| {
                    Some((other.address, other.address.value.parse::<IpAddr>().ok()?))
                }) else {
                    continue;
                };
                if own.is_ipv4() == known.is_ipv4() {
                    continue;
                }

                let message = format!(
                    "the addresses {} and {} mix IPv4 and IPv6 on one link: corosync refuses to \
                     start",
                    quote_value(address.value),
                    quote_value(first.value)
                );
                cx.report(
                    Finding::for_corosync_node(conf, member, address.value_span, message)
                        .related(first.value_span, "the first address of this link")
                        .help("use only IPv4 or only IPv6 addresses on this link")
                        .edits_node_address(),
                );
            }
        }
    }
}
