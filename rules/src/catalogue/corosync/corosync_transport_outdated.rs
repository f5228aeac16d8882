//! `corosync-transport-outdated`: a transport of corosync 2

use cib_model::corosync::{Generation, Transport};

use crate::prelude::*;
use crate::shared::corosync::{corosync_confs, knet_advice};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-transport-outdated",
    area: Area::Corosync,
    category: Category::Security,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "The transport `udp` or `udpu` supports only one link and no encryption",
    why: "Since corosync 3 only `knet` supports encryption and several links; `udp` and `udpu` \
          remain for existing clusters, until the standard build of corosync 3.2 drops them. Corosync 2 does not have `knet`.",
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
        // `corosync-crypto-refused` reports a release that is known to refuse the transport.
        let is_refused = conf.requires_encryption();
        if conf.generation() == Generation::Older
            || conf.transport() == Transport::Knet
            || is_refused == Some(true)
        {
            continue;
        }
        let mut message = format!(
            "the transport {} supports only one link and no encryption",
            quote_value(entry.value)
        );
        if is_refused.is_none() {
            message.push_str(": corosync 3.2 and later refuse it");
        }
        cx.report(Finding::for_corosync_value(conf, entry, message).help(knet_advice(conf)));
    }
}
