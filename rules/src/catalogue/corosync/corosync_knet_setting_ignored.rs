//! `corosync-knet-setting-ignored`: settings of a transport that is not used

use cib_model::corosync::Transport;

use crate::prelude::*;
use crate::shared::corosync::{corosync_confs, entry_path};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-knet-setting-ignored",
    area: Area::Corosync,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A `knet` setting has no effect with another transport",
    why: "`link_mode` and all settings whose names start with `knet_` work only with the \
          transport `knet`. With `udp` or `udpu`, corosync ignores them.",
    remedy: "Remove the line, or change to `transport: knet` while the cluster is stopped.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "`link_mode` with the transport `udpu`",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  transport: udpu
  «link_mode»: passive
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
        "`link_mode` with the transport `knet`",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  link_mode: passive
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
        if conf.transport() == Transport::Knet {
            continue;
        }

        for entry in conf.entries() {
            // `knet_link_priority` prevents corosync from starting, which another rule reports.
            let is_own = entry.key.starts_with("knet_") || entry.key == "link_mode";
            let is_known = conf.known_key(entry).is_some();
            if !is_own || !is_known || entry.key == "knet_link_priority" {
                continue;
            }

            let message = format!(
                "{} has no effect: the transport is not `knet`",
                quote_value(&entry_path(conf, entry))
            );
            cx.report(
                Finding::for_corosync_key(conf, entry, message)
                    .help(format!("remove {}", quote_value(entry.key)))
                    // The line has no effect.
                    .edits_settings(&[]),
            );
        }
    }
}
