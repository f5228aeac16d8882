//! Annotations for GitHub Actions, which appear next to the lines of a pull request.
//!
//! <https://docs.github.com/en/actions/reference/workflows-and-actions/workflow-commands>

use std::fmt::Write as _;
use std::io::{self, Write};
use std::path::Path;

use cib_rules::Severity;

use super::common::fragments;
use super::common::problems::{Problem, by_urgency, problems};
use super::common::repository_path;
use crate::linter::review::Review;
use crate::text::sanitize::plain;

/// Writes a workflow command for each cause with its consequences, an error for input that could not be read, a warning
/// for each of the [`Review::regressions`], and a notice for anything else that was not checked. Absolute paths below the
/// `root` of the repository become relative.
pub fn github_review(review: &Review, root: Option<&Path>, out: &mut dyn Write) -> io::Result<()> {
    // GitHub shows only the first ten annotations of each level.
    for problem in by_urgency(problems(&review.report)) {
        writeln!(out, "{}", command(&problem, root))?;
    }
    for entry in fragments::skipped(review) {
        let level = level(entry.cause.severity());
        let title = entry.cause.rule_id();
        let file = escape_property(&plain(repository_path(&entry.file, root)));
        let line = entry.position.map_or(1, |it| it.line);
        let text = escape_data(&entry.text());
        writeln!(
            out,
            "::{level} file={file},line={line},title={title}::{text}"
        )?;
    }
    Ok(())
}

fn level(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Info => "notice",
    }
}

fn command(problem: &Problem<'_>, root: Option<&Path>) -> String {
    let finding = problem.first.finding;
    let level = level(problem.severity);
    let start = finding.primary.start;
    let end = finding.primary.end;
    let mut place = format!("line={},endLine={}", start.line, end.line);
    // GitHub ignores columns in a multi-line annotation, and warns about them.
    if start.line == end.line {
        let _ = write!(place, ",col={},endColumn={}", start.column, end.column);
    }

    let mut message = plain(&problem.message()).into_owned();
    let help = finding.help.clone().map(|help| ("help", help));
    for (label, note) in problem.notes().into_iter().chain(help) {
        let _ = write!(message, "\n{label}: {}", plain(&note));
    }

    format!(
        "::{level} file={},{place},title={}::{}",
        escape_property(&plain(repository_path(problem.first.file_name, root))),
        escape_property(finding.rule.id),
        escape_data(&message),
    )
}

/// Escapes the message of a workflow command, which follows the second `::`.
fn escape_data(text: &str) -> String {
    text.replace('%', "%25")
        .replace('\r', "%0D")
        .replace('\n', "%0A")
}

/// Escapes the value of a workflow command property.
fn escape_property(text: &str) -> String {
    escape_data(text).replace(':', "%3A").replace(',', "%2C")
}
