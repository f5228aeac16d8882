//! `corosync-debug-left-on`: a debug log that was left on

use crate::prelude::*;
use crate::shared::corosync::{confs_and_excerpts, entry_path};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-debug-left-on",
    area: Area::Corosync,
    category: Category::State,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "The debug log of corosync is on",
    why: "With `debug: on` corosync logs every message between the nodes, several per second; \
          `trace` logs even more. The debug log is often switched on to find a problem and then \
          forgotten. It fills the disk and hides important messages.",
    remedy: "Remove the line, or set `debug: off`.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "The debug log is on",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
}
logging {
  debug: «on»
}
",
        )],
    )],
    good: &[Example::with_files(
        "The debug log is off",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
}
logging {
  debug: off
}
",
        )],
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for conf in confs_and_excerpts(cx) {
        for entry in conf.entries() {
            let section = conf.section_of(entry).map(|section| section.path.as_str());
            let is_log = matches!(section, Some("logging" | "logging.logger_subsys"));
            if is_log && entry.key == "debug" && matches!(entry.value, "on" | "trace") {
                let name = entry_path(conf, entry);
                let message = format!(
                    "{} is {}: corosync logs every message",
                    quote_value(&name),
                    quote_value(entry.value)
                );
                cx.report(
                    Finding::for_corosync_value(conf, entry, message).help("set `debug: off`"),
                );
            }
        }
    }
}
