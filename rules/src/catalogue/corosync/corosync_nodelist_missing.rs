//! `corosync-nodelist-missing`: corosync.conf has no node list, which corosync 3 requires

use cib_model::corosync::Generation;
use cib_model::internal::GENERATED_COROSYNC;

use crate::prelude::*;
use crate::shared::corosync::confs_after_corosync_1;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-nodelist-missing",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "corosync.conf has no node list, which corosync 3 requires",
    why: "Corosync 3 must find its own node in the `nodelist`, whatever the transport. Otherwise \
          it stops with \"No interfaces defined\" or \"No valid name found for local host\". \
          Older releases found the nodes by multicast and needed no list, so a cluster can also \
          fail this way after an upgrade.",
    remedy: "Add a `nodelist` with a `node` for every cluster node, each with `name`, `nodeid` and `ring0_addr`. \
          If this changes the transport, or the name, id or address of a node, stop the whole cluster first.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "No `nodelist`",
        "",
        &[(
            "corosync.conf",
            "«totem» {
  version: 2
  transport: udp
  interface {
    bindnetaddr: 192.0.2.0
    mcastport: 5405
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "A `nodelist` with a node",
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
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    is_about_node_list: true,
    ..Traits::STOPS_COROSYNC
};

fn check(cx: &mut Context<'_>) {
    for conf in confs_after_corosync_1(cx) {
        // pcs always writes the list, even if the commands do not show the nodes.
        if conf.file == GENERATED_COROSYNC {
            continue;
        }
        let (Some(totem), true) = (conf.section("totem"), conf.members().is_empty()) else {
            continue;
        };
        let list = conf.section("nodelist");
        let span = list.map_or(totem.span, |list| list.span);
        let message = "the `nodelist` is missing or empty: corosync 3 refuses to start";
        let finding = Finding::new(Subject::new("nodelist", ""), span, message)
            .in_file(conf.file)
            .help("add a `nodelist` with the `name`, `nodeid` and `ring0_addr` of every node");
        // Corosync 1 and 2 accept an `interface` instead.
        if conf.section("totem.interface").is_some() || conf.generation() == Generation::Older {
            cx.report_for_corosync_3(conf, finding);
        } else {
            cx.report(finding);
        }
    }
}
