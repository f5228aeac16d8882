//! `corosync-malformed`: a corosync.conf that corosync cannot read

use cib_model::corosync::{Generation, ProblemKind};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-malformed",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "corosync.conf has a syntax error",
    why: "Corosync reads the file line by line: a section starts with its name and `{`, and ends \
          with `}` on its own line; all other lines are `key: value`. A comment needs its own \
          line. At the first error corosync stops reading, and the node cannot join the cluster \
          at its next start.",
    remedy: "Write one statement per line, then check the file with `corosync -t -c FILE`.",
    references: &[references::COROSYNC_CONF],
    bad: &[
        Example::with_files(
            "A section on one line",
            "",
            &[(
                "corosync.conf",
                "totem { «version: 2 }»
",
            )],
        ),
        Example::with_files(
            "A comment after a brace",
            "",
            &[(
                "corosync.conf",
                "totem { «# the ring»
  version: 2
}
",
            )],
        ),
    ],
    good: &[Example::with_files(
        "One statement per line",
        "",
        &[(
            "corosync.conf",
            "# The ring
totem {
  version: 2
  token: 5000
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::STOPS_COROSYNC
};

fn check(cx: &mut Context<'_>) {
    let companions = cx.companions;
    for conf in &companions.corosync {
        // A missing brace leaves all sections around it open, too: only the innermost is reported.
        let unclosed = conf
            .problems()
            .iter()
            .rfind(|it| it.kind == ProblemKind::Unclosed);

        for problem in conf.problems() {
            if problem.kind == ProblemKind::Unclosed && Some(problem) != unclosed {
                continue;
            }

            let is_tolerated = conf.generation() == Generation::Older
                && matches!(
                    problem.kind,
                    ProblemKind::BehindBrace | ProblemKind::BesideBrace | ProblemKind::Neither
                );
            let (severity, consequence) = if is_tolerated {
                (
                    Severity::Warning,
                    "corosync 2 ignores such text, and corosync 3 refuses to start",
                )
            } else {
                (Severity::Error, "corosync refuses to start")
            };
            let message = format!("{}: {consequence}", problem.kind);
            let finding =
                Finding::new(Subject::new("file", ""), problem.span, message).severity(severity);
            cx.report(finding.in_file(conf.file).help(help(problem.kind)));
        }
    }
}

fn help(kind: ProblemKind) -> &'static str {
    match kind {
        ProblemKind::Mark => "save the file without a byte order mark",
        ProblemKind::Utf16 => "save the file as UTF-8, without a byte order mark",
        ProblemKind::Unclosed => "add a `}` on its own line after the last line of the section",
        ProblemKind::StrayBrace => {
            "remove the `}`, or check whether a section above is closed too early"
        }
        ProblemKind::BehindBrace => "start a new line after the `{`, even for a comment",
        ProblemKind::BesideBrace => "put the `}` on its own line, without a comment",
        ProblemKind::NoName => "put the section name and the `{` on the same line",
        ProblemKind::NoKey | ProblemKind::Neither => "write `key: value`",
        ProblemKind::LongLine => "shorten the line, even if it is a comment",
        ProblemKind::NoSubsys => "add the name of the subsystem, such as `subsys: QUORUM`",
        ProblemKind::NoDaemon => "add the name of the daemon, such as `name: corosync`",
        _ => "correct the name",
    }
}
