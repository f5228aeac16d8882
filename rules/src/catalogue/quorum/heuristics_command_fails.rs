//! `heuristics-command-fails`: a heuristics command never exits or needs a shell

use crate::prelude::*;
use crate::shared::corosync::{active_heuristics, corosync_confs};

pub(crate) const RULE: Rule = Rule {
    id: "heuristics-command-fails",
    area: Area::Quorum,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A heuristics command never exits or needs a shell",
    why: "`corosync-qdevice` runs each command without a shell, and kills it after a timeout. The command receives \
          `|`, `&&`, `>` and single quotes as part of its arguments, and `ping` without a count never ends. The \
          heuristics then give the same result on all nodes, and cannot decide a tie.",
    remedy: "Limit `ping` with `-c 1`. Put anything that needs a shell into a script, and name the script.",
    references: &[references::QDEVICE],
    bad: &[Example::with_files(
        "`ping` without a count",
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
      exec_ping: «/bin/ping 192.0.2.1»
    }
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "One packet",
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
        for entry in active_heuristics(conf) {
            let (problem, help) = if needs_shell(entry.value) {
                (
                    "uses shell syntax, but `corosync-qdevice` runs it without a shell",
                    format!(
                        "move the command into a script, and set {} to the script's absolute path",
                        quote_value(entry.key)
                    ),
                )
            } else if is_endless_ping(entry.value) {
                (
                    "runs `ping` without a count, so it times out on every node",
                    format!(
                        "add `-c 1` to the `ping` command in {}",
                        quote_value(entry.key)
                    ),
                )
            } else {
                continue;
            };
            let message = format!("heuristics command {} {problem}", quote_value(entry.key));
            cx.report(Finding::for_corosync_value(conf, entry, message).help(help));
        }
    }
}

/// Returns whether a command has an operator or a single quote outside of double quotes. `dynar-simple-lex.c` knows only
/// double quotes and backslashes.
fn needs_shell(command: &str) -> bool {
    let unquoted = command.split('"').step_by(2);
    unquoted.flat_map(str::split_whitespace).any(|word| {
        matches!(word, "|" | "||" | "&&") || word.starts_with(['>', '\'']) || word.starts_with("2>")
    })
}

/// Returns whether a command is `ping` with neither a count (`-c`) nor a deadline (`-w`).
fn is_endless_ping(command: &str) -> bool {
    let mut words = command.split_whitespace();
    let program = words.next().and_then(|path| path.rsplit('/').next());
    matches!(program, Some("ping" | "ping4" | "ping6"))
        && !words.any(|word| word.starts_with('-') && word.contains(['c', 'w']))
}
