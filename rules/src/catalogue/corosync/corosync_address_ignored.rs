//! `corosync-address-ignored`: addresses that corosync ignores

use cib_model::corosync::{CorosyncConf, Entry, Generation, Transport};

use crate::prelude::*;
use crate::shared::corosync::{corosync_confs, entry_path};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-address-ignored",
    area: Area::Corosync,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "An address in `totem` has no effect",
    why: "Only the transport `udp` uses multicast: with other transports, `mcastaddr` and \
          `broadcast` have no effect. `broadcast: yes` replaces `mcastaddr`. If there is a \
          `nodelist`, corosync uses its addresses, and logs that it ignores those in `interface`. \
          Changes to such a line have no effect.",
    remedy: "Remove the line, and write the addresses into the `nodelist`. Change the address of a node only \
          while the whole cluster is stopped.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "`mcastaddr` with the transport `knet`",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  interface {
    «mcastaddr»: 239.255.1.1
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
        "`bindnetaddr` without a `nodelist`",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  transport: udpu
  interface {
    bindnetaddr: 10.0.0.0
  }
}
",
        )],
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let addresses = AddressMode::from_conf(conf);
        for entry in conf.entries() {
            let Some(reason) = addresses.reason_ignored(conf, entry) else {
                continue;
            };

            let is_certain = conf.generation() != Generation::Unknown;
            let scope = if is_certain { "" } else { " with corosync 3" };
            let message = format!(
                "{} has no effect{scope}: {reason}",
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

/// The settings that decide which addresses corosync uses.
struct AddressMode {
    is_multicast: bool,
    is_listed: bool,
    broadcasts: bool,
}

impl AddressMode {
    fn from_conf(conf: &CorosyncConf<'_>) -> Self {
        let broadcast = conf.value("totem.interface.broadcast");
        Self {
            // Corosync 1 and 2 use multicast by default, and some files set the address regardless of the transport.
            is_multicast: conf.transport() == Transport::Udp
                || conf.generation() == Generation::Older,
            // Corosync 2 uses `bindnetaddr` to find its own node in the `nodelist`.
            is_listed: !conf.members().is_empty() && conf.generation() != Generation::Older,
            broadcasts: broadcast.is_some_and(|it| it.value == "yes"),
        }
    }

    fn reason_ignored(&self, conf: &CorosyncConf<'_>, entry: &Entry<'_>) -> Option<&'static str> {
        let path = conf.section_of(entry)?.path.as_str();
        match (path, entry.key) {
            ("totem.interface", "mcastaddr") if !self.is_multicast => {
                Some("the transport is not `udp`")
            }
            ("totem.interface", "broadcast") if !self.is_multicast && entry.value == "yes" => {
                Some("the transport is not `udp`")
            }
            ("totem.interface", "mcastaddr") if self.broadcasts => Some("`broadcast` replaces it"),
            ("totem.interface", "bindnetaddr") | ("totem.interface.member", "memberaddr")
                if self.is_listed =>
            {
                Some("corosync uses the addresses of the `nodelist`")
            }
            _ => None,
        }
    }
}
