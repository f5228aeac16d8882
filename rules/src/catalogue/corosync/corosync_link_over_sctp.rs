//! `corosync-link-over-sctp`: a link over SCTP

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-link-over-sctp",
    area: Area::Corosync,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A corosync link uses SCTP, which is deprecated",
    why: "Kronosnet will remove SCTP, and pcs warns about it. SCTP has very few users, and the \
          link does not come up if the kernel module is missing.",
    remedy: "Remove `knet_transport` on all nodes while the cluster is stopped. The default is UDP.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "A link over SCTP",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  interface {
    linknumber: 0
    knet_transport: «sctp»
  }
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
    good: &[Example::with_files(
        "A link over UDP",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  interface {
    linknumber: 0
    knet_transport: udp
  }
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
    for conf in corosync_confs(cx) {
        for (id, _) in conf.sections_at("totem.interface") {
            let transport = conf.value_in(id, "knet_transport");
            if let Some(entry) = transport.filter(|entry| entry.value == "sctp") {
                let message = "a corosync link uses SCTP, which is deprecated";
                let help = "remove `knet_transport`: the default is UDP";
                cx.report(Finding::for_corosync_value(conf, entry, message).help(help));
            }
        }
    }
}
