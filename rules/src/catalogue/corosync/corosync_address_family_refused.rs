//! `corosync-address-family-refused`: an address of a family that `ip_version` excludes

use std::net::IpAddr;

use cib_model::corosync::{CorosyncConf, Entry, Member};

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-address-family-refused",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "An address does not match `ip_version`",
    why: "With `ip_version: ipv4` corosync uses only IPv4 addresses, with `ipv6` only IPv6 \
          addresses. It refuses to start if a node has another address. Without `ip_version`, the \
          transport `udp` uses only IPv4 addresses; `knet` and `udpu` use both.",
    remedy: "Remove `ip_version`, or set it to the family of the addresses. If other nodes run with another \
          `ip_version`, stop the whole cluster to change it.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "An IPv4 address with `ip_version: ipv6`",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  transport: udp
  ip_version: ipv6
  interface {
    bindnetaddr: «10.0.0.0»
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "An IPv4 address with `ip_version: ipv4`",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  ip_version: ipv4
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

pub(crate) const TRAITS: Traits = Traits::STOPS_COROSYNC;

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let Some(allowed) = Family::only_allowed_family(conf) else {
            continue;
        };

        let addresses = used_address_entries(conf).into_iter();
        let mut refused = addresses.filter(|address| {
            let family = address.value.parse().map(Family::from_address);
            family.is_ok_and(|family| family != allowed)
        });
        let Some(first) = refused.next() else {
            continue;
        };

        let written = conf.value("totem.ip_version");
        let reason = if written.is_some() {
            "`ip_version`"
        } else {
            "the transport `udp`"
        };
        let (allowed, other) = match allowed {
            Family::V4 => ("IPv4", "ipv6"),
            Family::V6 => ("IPv6", "ipv4"),
        };
        let message = format!(
            "{reason} allows only {allowed} addresses, not {}: corosync refuses to start",
            quote_value(first.value)
        );
        let mut finding = Finding::for_corosync_value(conf, first, message).help(format!(
            "set `ip_version` to `{other}`, or write {allowed} addresses"
        ));
        if let Some(written) = written {
            finding = finding.related(written.value_span, "the allowed IP version");
        }
        cx.report(
            finding
                .edits_settings(&["totem.ip_version"])
                .may_concern_one_node(),
        );
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Family {
    V4,
    V6,
}

impl Family {
    fn from_address(address: IpAddr) -> Self {
        if address.is_ipv4() {
            Self::V4
        } else {
            Self::V6
        }
    }

    /// Returns the only address family that corosync allows, or `None` if it allows both (`exec/totemconfig.c`,
    /// `totem_config_get_ip_version`).
    fn only_allowed_family(conf: &CorosyncConf<'_>) -> Option<Self> {
        let value = |name| conf.value(name).map(|entry| entry.value);
        match value("totem.ip_version") {
            Some("ipv4") => Some(Self::V4),
            Some("ipv6") => Some(Self::V6),
            None if value("totem.transport") == Some("udp") => Some(Self::V4),
            _ => None,
        }
    }
}

/// Returns the addresses that corosync uses: those in the `nodelist`, or else the `bindnetaddr` entries.
fn used_address_entries<'a, 'c>(conf: &'a CorosyncConf<'c>) -> Vec<&'a Entry<'c>> {
    let members = conf.members();
    let links = members.iter().flat_map(Member::links);
    let of_nodes: Vec<_> = links.map(|link| link.address).collect();
    if !of_nodes.is_empty() {
        return of_nodes;
    }
    let entries = conf.entries().iter();
    let binds = entries.filter(|entry| {
        let section = conf.section_of(entry);
        entry.key == "bindnetaddr"
            && section.is_some_and(|section| section.path == "totem.interface")
    });
    binds.collect()
}
