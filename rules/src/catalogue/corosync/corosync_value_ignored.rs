//! `corosync-value-ignored`: a value that corosync silently ignores

use cib_model::facts::{CorosyncValue, Otherwise};

use crate::prelude::*;
use crate::shared::corosync::{allowed_values_help, corosync_confs, entry_path};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-value-ignored",
    area: Area::Corosync,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Corosync silently ignores an invalid value",
    why: "For some settings, corosync accepts only certain words and ignores all others: \
          `secauth: yes` does not turn on encryption, only `on` does. Nothing is logged.",
    remedy: "Write a word that corosync accepts, in the same case.",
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
                    .help(allowed_values_help(&key.kind)),
            );
        }
    }
}
