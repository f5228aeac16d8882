//! `heuristics-command-relative`: a heuristics command of the quorum device has no absolute path

use crate::prelude::*;
use crate::shared::corosync::{active_heuristics, corosync_confs, entry_path};

pub(crate) const RULE: Rule = Rule {
    id: "heuristics-command-relative",
    area: Area::Quorum,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A heuristics command has no absolute path",
    why: "`corosync-qdevice` does not search `PATH` for commands. A command without an absolute \
          path always fails, and the node loses every tie because its heuristics have failed.",
    remedy: "Write the absolute path: `/bin/ping` instead of `ping`.",
    references: &[references::QDEVICE],
    bad: &[Example::with_files(
        "`ping` without a path",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  device {
    model: net
    votes: 1
    heuristics {
      mode: on
      exec_ping: «ping» -q -c 1 192.0.2.1
    }
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "`ping` with its path",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  device {
    model: net
    votes: 1
    heuristics {
      mode: on
      exec_ping: /bin/ping -q -c 1 192.0.2.1
    }
  }
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Quorum, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        for entry in active_heuristics(conf) {
            let command = entry.value.split([' ', '\t']).next().unwrap_or_default();
            let is_whole = command.starts_with(['/', '"', '\\']) || command.is_empty();
            if is_whole {
                continue;
            }
            let message = format!(
                "{} in {} is not an absolute path, so `corosync-qdevice` cannot find it",
                quote_value(command),
                quote_value(&entry_path(conf, entry))
            );
            let mut finding = Finding::for_corosync_value(conf, entry, message);
            finding.primary.span = entry.value_span.part(&(0..command.len()));
            let help = format!(
                "use the command's absolute path in {}",
                quote_value(entry.key)
            );
            cx.report(finding.help(help));
        }
    }
}
