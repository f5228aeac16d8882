//! Annotations for GitHub Actions, which appear next to the lines of a pull request.
//!
//! <https://docs.github.com/en/actions/reference/workflows-and-actions/workflow-commands>

use std::fmt::Write as _;
use std::io::{self, Write};

use cib_rules::Severity;

use super::NOT_CHECKED;
use crate::linter::suppress::review::Review;
use crate::report::{FileReport, Report, ReportedFinding};
use crate::text::sanitize::plain;

/// Writes one workflow command for every finding.
pub fn github(report: &Report, out: &mut dyn Write) -> io::Result<()> {
    for file in &report.files {
        for finding in &file.findings {
            writeln!(out, "{}", command(file, finding))?;
        }
    }
    Ok(())
}

/// Writes the open findings like [`github`], an error for input that could not be read, and a notice for anything else
/// that was not checked.
pub fn github_review(review: &Review, out: &mut dyn Write) -> io::Result<()> {
    github(&review.report, out)?;
    for entry in review.unreported() {
        let level = if entry.cause.is_unread() {
            "error"
        } else {
            "notice"
        };
        let file = escape_property(&plain(&entry.file));
        let line = entry.position.map_or(1, |it| it.line);
        let text = escape_data(&entry.text());
        writeln!(
            out,
            "::{level} file={file},line={line},title={NOT_CHECKED}::{text}"
        )?;
    }
    Ok(())
}

fn command(file: &FileReport, finding: &ReportedFinding) -> String {
    let level = match finding.severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Info => "notice",
    };
    let (start, end) = (finding.primary.start, finding.primary.end);
    let mut place = format!("line={},endLine={}", start.line, end.line);
    // GitHub ignores columns in a multi-line annotation, and warns about them.
    if start.line == end.line {
        let _ = write!(place, ",col={},endColumn={}", start.column, end.column);
    }
    let mut message = plain(&finding.message).into_owned();
    if let Some(help) = &finding.help {
        let _ = write!(message, "\nhelp: {}", plain(help));
    }
    format!(
        "::{level} file={},{place},title={}::{}",
        escape_property(&plain(&file.name)),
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
