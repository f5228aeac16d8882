//! A summary in Markdown, for a pull request or a ticket.

use std::fmt::Write as _;
use std::io::{self, Write};

use super::common::summary::{total, verdict};
use crate::linter::suppress::review::Review;
use crate::report::{Report, ReportedFinding};
use crate::text::sanitize::plain;

/// Writes a heading with the numbers, and a table with the findings, the worst first.
pub fn markdown(report: &Report, out: &mut dyn Write) -> io::Result<()> {
    write(report, &total(report), out)
}

/// Writes the open findings like [`markdown`], and a list of what was not checked.
pub fn markdown_review(review: &Review, out: &mut dyn Write) -> io::Result<()> {
    write(&review.report, &verdict(review), out)?;
    let entries = review.unreported();
    if !entries.is_empty() {
        writeln!(out)?;
    }
    for entry in entries {
        writeln!(out, "- {}", cell(&entry.to_string()))?;
    }
    Ok(())
}

fn write(report: &Report, heading: &str, out: &mut dyn Write) -> io::Result<()> {
    let mut rows: Vec<(&str, &ReportedFinding)> = Vec::new();
    for file in &report.files {
        let name = file.name.as_str();
        rows.extend(file.findings.iter().map(|finding| (name, finding)));
    }
    // The sort is stable, so the report order is kept within a severity.
    rows.sort_by_key(|(_, finding)| std::cmp::Reverse(finding.severity));
    writeln!(out, "### cib-lint: {}", escaped(heading))?;
    if rows.is_empty() {
        return Ok(());
    }
    writeln!(
        out,
        "\n| | place | problem | what to do |\n|---|---|---|---|"
    )?;
    for (name, finding) in rows {
        writeln!(
            out,
            "| {} | {}:{} | {} ({}) | {} |",
            finding.severity,
            escaped(name),
            finding.primary.start.line,
            cell(&finding.message),
            finding.rule.id,
            cell(finding.help.as_deref().unwrap_or_default()),
        )?;
    }
    Ok(())
}

/// Escapes a text for a table cell, and turns text in backticks into `<code>`.
fn cell(text: &str) -> String {
    let mut cell = String::new();
    for (at, part) in text.split('`').enumerate() {
        let part = escaped(part);
        match at % 2 {
            1 if !part.is_empty() => cell.extend(["<code>", &part, "</code>"]),
            _ => cell.push_str(&part),
        }
    }
    cell
}

/// Replaces every character that is special in Markdown or HTML with a character reference.
fn escaped(text: &str) -> String {
    let mut escaped = String::new();
    for c in plain(text).chars() {
        match c {
            '<' | '>' | '&' | '|' | '*' | '_' | '[' | ']' | '\\' | '~' | '@' | '#' | '$' | '!'
            | '`' => {
                let _ = write!(escaped, "&#{};", u32::from(c));
            }
            c => escaped.push(c),
        }
    }
    // Keep code hosts from turning URIs into links.
    escaped.replace("://", "&#58;//")
}
