//! `corosync-value-ignored`: a value that corosync silently ignores

use cib_model::corosync::Entry;
use cib_model::facts::{CorosyncValue, Otherwise};

use crate::prelude::*;
use crate::shared::corosync::{ConfFile, allowed_values_help, corosync_confs, entry_path};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-value-ignored",
    area: Area::Corosync,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Corosync silently ignores or misreads a value",
    why: "For some settings, corosync accepts only certain words and ignores all others: \
          `secauth: yes` does not turn on encryption, only `on` does. A comment after a name becomes \
          part of that name. Nothing is logged.",
    remedy: "Write a word that corosync accepts, in the same case, and put comments on their own lines. If this \
          changes the transport, encryption or an address, stop the whole cluster first. A change in `quorum` \
          can need a restart of the whole cluster too, above all if sbd runs without a disk.",
    references: &[references::COROSYNC_CONF],
    bad: &[
        Example::with_files(
            "`secauth: yes` does not encrypt",
            "",
            &[(
                "corosync.conf",
                "totem {
  version: 2
  secauth: «yes»
}
",
            )],
        ),
        Example::with_files(
            "`broadcast: on` does not broadcast",
            "",
            &[(
                "corosync.conf",
                "totem {
  version: 2
  transport: udp
  interface {
    broadcast: «on»
  }
}
",
            )],
        ),
    ],
    good: &[Example::with_files(
        "Words that corosync accepts",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  secauth: on
  block_unlisted_ips: no
}
",
        )],
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        for entry in conf.entries().iter().filter(|entry| !entry.is_hidden()) {
            cx.report_if(comment_after_name(conf, entry));

            let Some(key) = conf.known_key(entry) else {
                continue;
            };
            let CorosyncValue::Choice {
                otherwise: Otherwise::Default,
                ..
            } = key.kind
            else {
                continue;
            };
            if key.kind.allows(entry.value) {
                continue;
            }

            let default = key.default.unwrap_or_default();
            let message = format!(
                "{} cannot be {}: corosync uses the default, {}",
                quote_value(&entry_path(conf, entry)),
                quote_value(entry.value),
                quote_value(default)
            );
            cx.report(
                Finding::for_corosync_value(conf, entry, message)
                    .help(allowed_values_help(conf, entry.key, &key.kind)),
            );
        }
    }
}

/// Reports `name: node2 # rack B`.
fn comment_after_name(conf: &ConfFile<'_>, entry: &Entry<'_>) -> Option<Finding> {
    let (name, _) = entry.value.split_once('#')?;
    let path = entry_path(conf, entry);
    if !matches!(&*path, "nodelist.node.name" | "totem.cluster_name")
        || !name.ends_with([' ', '\t'])
    {
        return None;
    }

    let message = format!(
        "the comment after {} is part of the name in {}",
        quote_value(name.trim_end()),
        quote_value(&path)
    );
    let help = format!(
        "move the comment after `{}` to its own line, which changes the name",
        entry.key
    );
    Some(Finding::for_corosync_value(conf, entry, message).help(help))
}
