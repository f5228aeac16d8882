//! `corosync-links-uneven`: nodes with different links

use std::collections::BTreeSet;

use cib_model::corosync::{Member, Transport};

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-links-uneven",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "The nodes in corosync.conf do not have the same links",
    why: "Every link connects all nodes. Corosync refuses to start if a node has no address for a \
          link that another node has, or if an `interface` belongs to a link for which no node \
          has an address.",
    remedy: "Give every node a `ringX_addr` for every link. Unless the transport is already `knet`, stop the \
          whole cluster to add a link.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "`node2` has no second address",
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
    ring1_addr: 10.0.1.1
  }
  «node» {
    name: node2
    nodeid: 2
    ring0_addr: 10.0.0.2
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "All nodes have one link",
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
        if conf.transport() != Transport::Knet {
            continue;
        }

        let members = conf.members();
        let numbers = |member: &Member<'_, '_>| -> BTreeSet<u32> {
            member.links().iter().map(|link| link.number).collect()
        };
        let all: BTreeSet<u32> = members.iter().flat_map(numbers).collect();
        if all.len() > 1 {
            for member in &members {
                let own = numbers(member);
                let Some(missing) = all.iter().find(|number| !own.contains(number)) else {
                    continue;
                };

                let message = format!(
                    "the node {} has no `ring{missing}_addr`, but other nodes have one: corosync \
                     refuses to start",
                    quote_value(member.label())
                );
                let help = "give every node an address for every link";
                cx.report(
                    Finding::for_corosync_node(conf, member, member.span(), message)
                        .involves(all.difference(&own).map(|link| format!("ring{link}_addr")))
                        .help(help),
                );
            }
        }

        for (id, _) in conf.sections_at("totem.interface") {
            let number = conf.link_number(id);
            let is_known = all.iter().any(|link| u64::from(*link) == number);
            // Another rule reports a link number that is too high.
            if is_known || all.is_empty() || number > 7 || !conf.has_settings(id) {
                continue;
            }
            let Some(entry) = conf.value_in(id, "linknumber") else {
                continue;
            };

            let message = format!(
                "no node has a `ring{number}_addr` for this link: corosync refuses to start"
            );
            let help = "give every node an address for this link, or remove the `interface`";
            cx.report(Finding::for_corosync_value(conf, entry, message).help(help));
        }
    }
}
