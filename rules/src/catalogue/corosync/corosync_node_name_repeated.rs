//! `corosync-node-name-repeated`: two nodes with the same name

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-node-name-repeated",
    area: Area::Corosync,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Two nodes in corosync.conf have the same `name`",
    why: "Corosync accepts this, but Pacemaker treats the two as one node that changed its id. It \
          forgets one of them, and an action for one node, such as fencing, can hit the other. \
          Names that differ only in case are the same name.",
    remedy: "Give every node its own name. Rename a running node only while the whole cluster is stopped.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "Two nodes with the same name",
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
    name: «node1»
    nodeid: 2
    ring0_addr: 10.0.0.2
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "Unique names",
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
    is_about_node_list: true,
    ..Traits::core(CoreCheck::Quorum, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let members = conf.members();
        let names: Vec<_> = members
            .iter()
            .filter_map(|member| Some((member, member.name().filter(|name| !name.is_hidden())?)))
            .collect();

        for (at, (member, name)) in names.iter().enumerate() {
            let mut before = names.iter().take(at);
            let Some((_, first)) =
                before.find(|(_, other)| other.value.eq_ignore_ascii_case(name.value))
            else {
                continue;
            };

            let message = format!(
                "two nodes have the name {}: Pacemaker treats them as one node",
                quote_value(name.value)
            );
            cx.report(
                Finding::for_corosync_node(conf, member, name.value_span, message)
                    .related(first.value_span, "also used here")
                    .help("give every node its own name")
                    .edits_settings(&["nodelist.node.name"])
                    .may_concern_one_node(),
            );
        }
    }
}
