//! `corosync-setting-removed`: settings that corosync no longer supports

use cib_model::corosync::Transport;
use cib_model::{Version, facts};

use crate::prelude::*;
use crate::shared::corosync::{confs_after_corosync_1, entry_path};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-setting-removed",
    area: Area::Corosync,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "corosync.conf has a setting or section that corosync no longer supports",
    why: "Corosync 3 silently ignores removed settings, so their effect is lost. Links of the \
          transport `knet` replace redundant rings, and Pacemaker has not been a corosync plugin \
          since corosync 2.",
    remedy: "Remove the line. If cib-lint names a replacement, use it. If this changes the transport, encryption \
          or an address, stop the whole cluster first. A change in `quorum` can need a restart of the whole \
          cluster too, above all if sbd runs without a disk.",
    references: &[references::COROSYNC_CONF],
    bad: &[
        Example::with_files(
            "`rrp_mode` for redundant rings",
            "",
            &[(
                "corosync.conf",
                "totem {
  version: 2
  «rrp_mode»: passive
}
",
            )],
        ),
        Example::with_files(
            "Pacemaker as a corosync plugin",
            "",
            &[(
                "corosync.conf",
                "totem {
  version: 2
}
«service» {
  name: pacemaker
  ver: 0
}
quorum {
  provider: corosync_votequorum
}
",
            )],
        ),
    ],
    good: &[Example::with_files(
        "A link of the transport `knet`",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  transport: knet
  interface {
    linknumber: 1
  }
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for conf in confs_after_corosync_1(cx) {
        let is_corosync_3 = conf.is_read_by_corosync_3();
        // Returns whether the cluster's release lacks what `until` removed. Corosync 1 is too rare to assume.
        let is_removed = |until: Version| match conf.release() {
            Some(release) => Some(release >= until),
            None if until.major < 3 => Some(true),
            None => is_corosync_3,
        };

        for (_, section) in conf.sections().skip(1) {
            let known = facts::corosync_section(&section.path);
            let Some((known, until)) = known.and_then(|known| Some((known, known.until?))) else {
                continue;
            };

            let path = section.path.as_str();
            let subject = format!("the section {}", quote_value(path));
            let help = known.instead;
            if let Some((message, help)) = describe(&subject, until, is_removed(until), help) {
                cx.report(
                    Finding::for_corosync_setting(conf.file, path, section.span, message)
                        .help(help),
                );
            }
        }

        for entry in conf.entries() {
            let key = conf.known_key(entry);
            let Some((key, until)) = key.and_then(|key| Some((key, key.until?))) else {
                continue;
            };

            let name = entry_path(conf, entry);
            let is_replaced = entry.key == "crypto_type"
                && conf.value("totem.crypto_cipher").is_some()
                && conf.value("totem.crypto_hash").is_some();
            let help = key.instead.filter(|_| !is_replaced);
            let is_removed = is_removed(until);
            let Some((mut message, help)) = describe(&quote_value(&name), until, is_removed, help)
            else {
                continue;
            };

            let mut severity = Severity::Info;
            // A section without `linknumber` is for the first link.
            if is_removed == Some(true)
                && name == "totem.interface.ringnumber"
                && entry.value != "0"
            {
                message.push_str(", and the section applies to link 0");
                severity = Severity::Warning;
            }
            let finding = Finding::for_corosync_key(conf, entry, message)
                .severity(severity)
                .help(help);
            cx.report(match entry.key {
                "crypto_type" if !is_replaced => finding.edits_settings(&["totem.crypto_cipher"]),
                "rrp_mode" if conf.transport() != Transport::Knet => {
                    finding.edits_settings(&["totem.transport"])
                }
                _ => finding,
            });
        }
    }
}

/// Returns the message and the help for a setting, or `None` if the cluster's release still reads it.
fn describe(
    subject: &str,
    until: Version,
    is_removed: Option<bool>,
    instead: Option<&str>,
) -> Option<(String, String)> {
    let help = instead.map_or_else(|| format!("remove {subject}"), str::to_owned);
    match is_removed {
        Some(true) => Some((
            format!("{subject} has no effect: corosync {until} removed it"),
            help,
        )),
        Some(false) => None,
        None => Some((
            format!(
                "{subject} works only before corosync {until}, and the cluster's release is not known"
            ),
            format!("name the release with `cib-lint --corosync-version`; with corosync 3, {help}"),
        )),
    }
}
