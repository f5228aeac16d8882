//! `heuristics-without-command`: quorum device heuristics are enabled but have no command

use cib_model::internal::{heuristics_commands, heuristics_mode};

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "heuristics-without-command",
    area: Area::Quorum,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Quorum device heuristics are enabled but have no command",
    why: "Heuristics are commands that each node runs to check its own health, and the result \
          decides a tie. Without a command there is no result, and only the number of nodes \
          decides between the partitions.",
    remedy: "Add a command, for example `exec_ping: /bin/ping -q -c 1 192.0.2.1`, or remove the \
          section.",
    references: &[references::QDEVICE],
    bad: &[Example::with_files(
        "Heuristics without a command",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  device {
    model: net
    votes: 1
    heuristics {
      mode: «sync»
    }
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "Heuristics with a command",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  device {
    model: net
    votes: 1
    heuristics {
      mode: sync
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
        let Some(mode) = heuristics_mode(conf) else {
            continue;
        };
        let has_command = heuristics_commands(conf).next().is_some();
        if !has_command {
            let message =
                "the quorum device's heuristics have no command to run, so they cannot break a tie";
            let help = "add a command (`exec_NAME: /path arguments`) to the `heuristics` section, or set `mode: off`";
            cx.report(Finding::for_corosync_value(conf, mode, message).help(help));
        }
    }
}
