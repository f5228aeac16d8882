//! `corosync-setting-removed`: settings that corosync no longer supports

use cib_model::facts;
use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::Finding;
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;
use crate::shared::corosync::{corosync_confs, entry_path};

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
    remedy: "Remove the line. If cib-lint names a replacement, use it.",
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

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        for (_, section) in conf.it.sections().skip(1) {
            let known = facts::corosync_section(&section.path);
            let Some((known, until)) = known.and_then(|known| Some((known, known.until?))) else {
                continue;
            };
            let path = section.path.as_str();
            let message = format!(
                "the section {} has no effect: corosync {until} removed it",
                quote_value(path)
            );
            let finding = Finding::for_corosync_setting(conf.file, path, section.span, message);
            cx.report(finding.help(known.instead.unwrap_or("remove the section")));
        }
        for entry in conf.it.entries() {
            let Some(key) = conf.it.known_key(entry) else {
                continue;
            };
            let Some(until) = key.until else { continue };
            let name = entry_path(conf, entry);
            // A section without `linknumber` is for the first link.
            let is_for_other_link = name == "totem.interface.ringnumber" && entry.value != "0";
            let then = if is_for_other_link {
                ", and the section applies to link 0"
            } else {
                ""
            };
            let message = format!(
                "{} has no effect: corosync {until} removed it{then}",
                quote_value(&name)
            );
            let mut finding = Finding::for_corosync_key(conf, entry, message);
            if is_for_other_link {
                finding = finding.severity(Severity::Warning);
            }
            cx.report(finding.help(key.instead.unwrap_or("remove the line")));
        }
    }
}
