//! `corosync-link-half-tuned`: a link with a ping interval or a ping timeout, but not both

use crate::prelude::*;
use crate::shared::corosync::{corosync_confs, entry_path};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-link-half-tuned",
    area: Area::Corosync,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "`knet_ping_interval` or `knet_ping_timeout` is set without the other",
    why: "Corosync pings each link at the interval, and considers it down if no answer arrives \
          within the timeout. It derives a missing value from the token timeout, and this value \
          may not fit the other one: if the timeout is shorter than the interval, a working link \
          goes up and down.",
    remedy: "Set both, or remove both.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "An interval without a timeout",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  interface {
    linknumber: 0
    «knet_ping_interval»: 500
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
        "An interval and a timeout",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  interface {
    linknumber: 0
    knet_ping_interval: 500
    knet_ping_timeout: 1000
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
    let pair = ["knet_ping_interval", "knet_ping_timeout"];
    for conf in corosync_confs(cx) {
        for (id, _) in conf.sections_at("totem.interface") {
            let (entry, other) = match pair.map(|key| conf.value_in(id, key)) {
                [Some(entry), None] => (entry, pair[1]),
                [None, Some(entry)] => (entry, pair[0]),
                _ => continue,
            };
            let message = format!(
                "{} is set without {}: a working link can go up and down",
                quote_value(&entry_path(conf, entry)),
                quote_value(other)
            );
            cx.report(
                Finding::for_corosync_key(conf, entry, message).help(format!(
                    "set {} too, or remove {}",
                    quote_value(other),
                    quote_value(entry.key)
                )),
            );
        }
    }
}
