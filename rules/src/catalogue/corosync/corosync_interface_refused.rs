//! `corosync-interface-refused`: an `interface` setting is invalid for the transport

use std::net::IpAddr;

use cib_model::corosync::{Generation, Transport};

use crate::prelude::*;
use crate::shared::corosync::{ConfFile, corosync_confs, entry_path};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-interface-refused",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "An `interface` setting is invalid for the transport",
    why: "`ttl` works only with the transport `udp`, and `knet_link_priority` only with `knet`. \
          With another transport, corosync refuses to start if the value is not 1. The transport \
          `udp` also needs a multicast address, which corosync takes from `mcastaddr` or derives \
          from `cluster_name`.",
    remedy: "Remove the setting, or use the transport that supports it. Change the transport, a port or an \
          address only while the whole cluster is stopped.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "`ttl` with the transport `knet`",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  interface {
    ttl: «5»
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
        "Both settings have their default",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  interface {
    ttl: 1
    knet_link_priority: 1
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

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::STOPS_COROSYNC
};

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        // Older releases have other defaults and are not as strict.
        if conf.generation() == Generation::Older {
            continue;
        }

        let transport = conf.transport();
        let owners = [
            ("ttl", Transport::Udp),
            ("knet_link_priority", Transport::Knet),
        ];

        for (key, _) in owners.into_iter().filter(|(_, owner)| *owner != transport) {
            for (id, _) in conf.sections_at("totem.interface") {
                let Some(entry) = conf.value_in(id, key) else {
                    continue;
                };

                if entry.number().is_some_and(|number| number != 1) {
                    let message = format!(
                        "{} does not work with this transport: corosync 3 refuses to start",
                        quote_value(&entry_path(conf, entry))
                    );
                    let finding = Finding::for_corosync_value(conf, entry, message)
                        .help(format!("remove `{key}`"));
                    // The default transport of corosync 2 supports `ttl`.
                    if conf.value("totem.transport").is_none() {
                        cx.report_for_corosync_3(conf, finding);
                    } else {
                        cx.report(finding);
                    }
                }
            }
        }

        if let (Transport::Udp, Some(finding)) = (transport, check_multicast(conf)) {
            cx.report(finding.may_concern_one_node());
        }
    }
}

/// Returns a finding if the multicast settings prevent corosync from starting.
fn check_multicast(conf: &ConfFile<'_>) -> Option<Finding> {
    let value = |key: &str| conf.value(&format!("totem.interface.{key}"));
    if value("broadcast").is_some_and(|entry| entry.value == "yes") {
        return None;
    }
    if let Some(entry) = value("mcastaddr") {
        let address = entry.value.parse::<IpAddr>().ok()?;
        let message = format!(
            "{} is not a multicast address: corosync refuses to start",
            quote_value(entry.value)
        );
        let finding = Finding::for_corosync_value(conf, entry, message);
        return (!address.is_multicast())
            .then(|| finding.help("write an address from 224.0.0.0/4, or remove `mcastaddr`"));
    }

    let named = conf.value("totem.cluster_name");
    if named.is_some() {
        return None;
    }

    let transport = conf.value("totem.transport")?;
    let message =
        "the transport `udp` needs `cluster_name` or `mcastaddr`: corosync refuses to start";
    let help = "use the transport `knet`, or set `cluster_name`";
    Some(Finding::for_corosync_value(conf, transport, message).help(help))
}
