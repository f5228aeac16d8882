//! A summary in Markdown, for a pull request or a ticket.

use std::io::{self, Write};

use super::common::fragments::Fragments;
use super::common::problems::{Problem, by_urgency, problems};
use super::common::result_line::result_line;
use super::common::{core_rows, fleet};
use crate::linter::review::Review;
use crate::report::ReportedFinding;
use crate::text::markdown::{MAX_COMMENT_BYTES, inline, shorten};

/// Writes the outcome as a heading, a table with each cause and its consequences, and a list of the core checks and
/// of what was not checked. The text is cut to the length of a comment on GitHub.
pub fn markdown_review(review: &Review, out: &mut dyn Write) -> io::Result<()> {
    let problems = problems(&review.report);
    let mut findings = Vec::new();
    write(
        &result_line(review),
        &fleet::rows(review),
        problems,
        &mut findings,
    )?;
    let mut ending = Vec::new();
    write_ending(review, &mut ending)?;

    shorten(&mut ending, MAX_COMMENT_BYTES / 2);
    shorten(&mut findings, MAX_COMMENT_BYTES - ending.len());
    out.write_all(&[findings, ending].concat())
}

fn write_ending(review: &Review, out: &mut dyn Write) -> io::Result<()> {
    let fragments = Fragments::of(review);
    let rows = core_rows::rows(review);
    let summary = fragments.summary(review);
    let mut entries = review.unreported();
    entries.retain(|entry| !fragments.cover_entry(entry));
    if !rows.is_empty() || !entries.is_empty() || summary.is_some() {
        writeln!(out)?;
    }

    for row in rows {
        writeln!(
            out,
            "- {}: **{}**: {}",
            row.name,
            row.outcome.label(),
            inline(&row.text)
        )?;
    }

    if let Some(summary) = summary {
        writeln!(out, "- {}", inline(&summary.text()))?;
    }

    for entry in entries {
        writeln!(out, "- {}", inline(&entry.to_string()))?;
    }
    write_accepted(review, out)
}

fn write_accepted(review: &Review, out: &mut dyn Write) -> io::Result<()> {
    let accepted = review.report.accepted();
    if !accepted.is_empty() {
        writeln!(out, "\n| place | accepted risk | reason |\n|---|---|---|")?;
    }
    for (file, finding, reason) in accepted {
        writeln!(
            out,
            "| {}:{} | {} ({}) | {} |",
            inline(&file.name),
            finding.primary.start.line,
            inline(&finding.message),
            finding.rule.id,
            inline(reason)
                + &finding
                    .accepted_until()
                    .map_or_default(|day| format!(" (until {day})"))
        )?;
    }
    Ok(())
}

fn write(
    heading: &str,
    clusters: &[[String; 6]],
    problems: Vec<Problem<'_>>,
    out: &mut dyn Write,
) -> io::Result<()> {
    writeln!(out, "### cib-lint: {}", inline(heading))?;
    if !clusters.is_empty() {
        writeln!(
            out,
            "\n| {} |\n|{}",
            fleet::HEADINGS.join(" | "),
            "---|".repeat(6)
        )?;
    }

    for row in clusters {
        writeln!(
            out,
            "| {} |",
            row.each_ref().map(|cell| inline(cell)).join(" | ")
        )?;
    }

    if problems.is_empty() {
        return Ok(());
    }

    writeln!(
        out,
        "\n| | place | problem | what to do |\n|---|---|---|---|"
    )?;

    for problem in by_urgency(problems) {
        let finding = problem.first.finding;
        writeln!(
            out,
            "| {} | {}:{} | {} ({}) | {} |",
            problem.severity,
            inline(problem.first.file_name),
            finding.primary.start.line,
            inline(&problem.text("; ")),
            finding.rule.id,
            help_in_one_line(finding).unwrap_or_default(),
        )?;
    }
    Ok(())
}

/// Returns the help of a finding. Its list of steps is HTML, because a table cell cannot have further lines.
pub(super) fn help_in_one_line(finding: &ReportedFinding) -> Option<String> {
    let Some(list) = finding.help_list() else {
        return finding.help.as_deref().map(inline);
    };
    let mut text = inline(list.introduction.unwrap_or_default()) + "<ol>";
    for step in list.steps {
        text.extend(["<li>", &inline(step), "</li>"]);
    }
    Some(text + "</ol>" + &inline(list.remark.unwrap_or_default()))
}
