//! A summary in Markdown, for a pull request or a ticket.

use std::io::{self, Write};

use super::common::summary::{total, verdict};
use crate::linter::suppress::review::Review;
use crate::report::{Report, ReportedFinding};
use crate::text::markdown::inline;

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
        writeln!(out, "- {}", inline(&entry.to_string()))?;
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
    writeln!(out, "### cib-lint: {}", inline(heading))?;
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
            inline(name),
            finding.primary.start.line,
            inline(&finding.message),
            finding.rule.id,
            inline(finding.help.as_deref().unwrap_or_default()),
        )?;
    }
    Ok(())
}
