//! `corosync-too-many-links`: more links than the transport supports

use cib_model::corosync::{Generation, Transport};

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-too-many-links",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "corosync.conf has more links than the transport supports",
    why: "The transport `knet` supports eight links, numbered 0 to 7. `udp` and `udpu` support \
          one link since corosync 3, which removed redundant rings. Corosync refuses to start \
          with more links.",
    remedy: "Use the transport `knet`, and number the links from 0. Change the transport or the number of a link \
          only while the whole cluster is stopped.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "A ninth link",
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
    «ring8_addr»: 10.0.8.1
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "Two links over `knet`",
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
  node {
    name: node2
    nodeid: 2
    ring0_addr: 10.0.0.2
    ring1_addr: 10.0.1.2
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

/// The highest link number that knet supports.
const LAST_LINK: u32 = 7;

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let last = match (conf.transport(), conf.generation()) {
            (Transport::Knet, _) => LAST_LINK,
            (_, Generation::Older) => 1,
            _ => 0,
        };
        let message = |number: u64| match last {
            LAST_LINK => {
                format!("the link {number} is not supported: corosync has the links 0 to 7")
            }
            0 => "`udp` and `udpu` support only one link: corosync 3 refuses to start".to_owned(),
            _ => "corosync 2 supports only two rings".to_owned(),
        };
        let help = match last {
            LAST_LINK => "number the links from 0 to 7",
            _ => "use the transport `knet`",
        };

        let mut beyond: Option<(u32, Finding)> = None;
        for member in conf.members() {
            let links = member.links();
            let Some(link) = links.iter().find(|link| link.number > last) else {
                continue;
            };

            let span = link.address.key_span;
            // All nodes have the same links, so this is one mistake.
            beyond = Some(match beyond {
                Some((number, first)) if number == link.number => {
                    (number, first.related(span, "the same link"))
                }
                Some(first) => first,
                None => {
                    let message = message(link.number.into());
                    let finding = Finding::for_corosync_node(conf, &member, span, message);
                    (link.number, finding.help(help))
                }
            });
        }

        if let Some((_, mut finding)) = beyond {
            if last != LAST_LINK {
                finding = finding
                    .edits_settings(&["totem.transport"])
                    .may_concern_one_node();
            }
            // Without `rrp_mode`, corosync 2 ignores the addresses of a ring that has no `interface`.
            if last == 0 && conf.section("totem.interface").is_some() {
                cx.report_for_corosync_3(conf, finding);
            } else {
                cx.report(finding);
            }
        }

        for (id, _) in conf.sections_at("totem.interface") {
            let number = conf.link_number(id);
            let Some(entry) = conf.value_in(id, "linknumber") else {
                continue;
            };
            let is_read = number <= u8::MAX.into() && conf.has_settings(id);
            if number > last.into() && is_read {
                cx.report(Finding::for_corosync_value(conf, entry, message(number)).help(help));
            }
        }
    }
}
