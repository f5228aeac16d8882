//! `corosync-transport-outdated`: a transport of corosync 2

use cib_model::corosync::{Generation, Transport};

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-transport-outdated",
    area: Area::Corosync,
    category: Category::Security,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "The transport `udp` or `udpu` supports only one link and no encryption",
    why: "Since corosync 3 only `knet` supports encryption and several links; `udp` and `udpu` \
          remain for existing clusters. Corosync 2 does not have `knet`.",
    remedy: "Change to `transport: knet` while the cluster is stopped, with the same key on all \
          nodes. Each node needs a `nodeid` from 1 to 65535.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "The transport `udpu`",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  transport: «udpu»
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
        "The transport `knet`",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  transport: knet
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
        let Some(entry) = conf.value("totem.transport") else {
            continue;
        };
        let is_old = conf.generation() == Generation::Older;
        if is_old || conf.transport() == Transport::Knet {
            continue;
        }
        let message = format!(
            "the transport {} supports only one link and no encryption",
            quote_value(entry.value)
        );
        let members = conf.members();
        let help = if members.is_empty() || members.iter().any(|member| member.id().is_none()) {
            "list each node in `nodelist` with a `name` and a `nodeid` from 1 to 65535, and set `transport: knet`"
        } else if members
            .iter()
            .any(|member| member.id() > Some(u16::MAX.into()))
        {
            "give each node a `nodeid` from 1 to 65535, and set `transport: knet`"
        } else {
            "set `transport: knet`"
        };
        cx.report(Finding::for_corosync_value(conf, entry, message).help(help));
    }
}
