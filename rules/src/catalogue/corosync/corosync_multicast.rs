//! `corosync-multicast`: nodes that communicate by multicast

use cib_model::corosync::Transport;

use crate::prelude::*;
use crate::shared::corosync::confs_after_corosync_1;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-multicast",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "The nodes communicate by multicast or broadcast",
    why: "Many switches and bridges drop multicast after some minutes if no device on the network \
          queries for its receivers, and clouds do not support it at all. The nodes then lose \
          each other without a visible cause. It was the default of corosync 1 and 2; the default \
          of corosync 3 does not need it.",
    remedy: "Use the transport `knet` (`udpu` with corosync 2) and a `nodelist` with the addresses of all nodes. \
          Change the transport only while the whole cluster is stopped: nodes with different transports cannot \
          communicate.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "Multicast, the default of corosync 1",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  rrp_mode: none
  interface {
    bindnetaddr: 192.0.2.0
    mcastaddr: «226.94.1.1»
    mcastport: 5405
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "The transport `udpu` with a `nodelist`",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  transport: udpu
  rrp_mode: none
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

fn check(cx: &mut Context<'_>) {
    for conf in confs_after_corosync_1(cx) {
        let is_default = conf.value("totem.transport").is_none();
        if conf.transport() != Transport::Udp || !is_default {
            continue;
        }
        let broadcast = conf.value("totem.interface.broadcast");
        let broadcast = broadcast.filter(|entry| entry.value == "yes");
        let Some(entry) = broadcast.or_else(|| conf.value("totem.interface.mcastaddr")) else {
            continue;
        };
        let message = "the nodes communicate by multicast or broadcast, which many networks drop";
        let help = "use the transport `knet` (`udpu` with corosync 2) and a `nodelist` with the `name`, `nodeid` and address of each node";
        cx.report(
            Finding::for_corosync_value(conf, entry, message)
                .help(help)
                .edits_settings(&["totem.transport"]),
        );
    }
}
