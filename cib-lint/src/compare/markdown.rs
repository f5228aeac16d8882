//! Writes a diff report as Markdown, for a pull request.

use std::io::{self, Write};

use super::{ChangeKind, DiffReport, rows};
use crate::text::markdown::inline;

/// The longest list. Code hosts limit a comment to about 65,000 characters.
const MAX_LINES: usize = 100;

/// Writes the report as Markdown.
pub fn markdown(report: &DiffReport, out: &mut dyn Write) -> io::Result<()> {
    with_title("cib-lint diff", report, out)
}

pub(crate) fn with_title(title: &str, report: &DiffReport, out: &mut dyn Write) -> io::Result<()> {
    writeln!(
        out,
        "### {}\n\n**{}**",
        inline(title),
        rows::summary(report)
    )?;
    list("Caution", report.warnings.iter().cloned(), out)?;
    list("Afterwards", rows::outages(report).into_iter(), out)?;
    if !report.changes.is_empty() {
        changes(report, out)?;
    }
    if report.has_effect() {
        for section in rows::action_sections(report) {
            actions(&section, out)?;
        }
    }
    list("Hidden side effects", rows::traps(report).into_iter(), out)?;
    rows::lists(report).try_for_each(|(heading, _, items)| list(heading, items.into_iter(), out))
}

/// Writes the changes in a block that is closed at first.
pub(crate) fn folded_changes(report: &DiffReport, out: &mut dyn Write) -> io::Result<()> {
    if report.changes.is_empty() {
        return Ok(());
    }
    writeln!(out, "\n<details><summary>The changed settings</summary>")?;
    changes(report, out)?;
    writeln!(out, "\n</details>")
}

/// Writes one line after a bold label, or several as a list below it.
pub(crate) fn labelled(label: &str, lines: &[String], out: &mut dyn Write) -> io::Result<()> {
    labelled_markup(
        label,
        &Vec::from_iter(lines.iter().map(|line| inline(line))),
        out,
    )
}

/// Like [`labelled`], for lines that are Markdown already.
pub(crate) fn labelled_markup(
    label: &str,
    lines: &[String],
    out: &mut dyn Write,
) -> io::Result<()> {
    match lines {
        [] => Ok(()),
        [line] => writeln!(out, "\n**{label}:** {line}"),
        _ => {
            writeln!(out, "\n**{label}:**\n")?;
            let omitted = write_limited(lines.iter().map(|line| format!("- {line}")), out)?;
            write_omitted(omitted, out)
        }
    }
}

/// Writes the changes in a code block. No line can close it, because each one starts with a sign or is indented by four spaces.
fn changes(report: &DiffReport, out: &mut dyn Write) -> io::Result<()> {
    let lines = rows::change_lines(report).into_iter().map(|line| {
        let prefix = match line.kind {
            _ if line.is_property => "   ".to_owned(),
            // In the `diff` syntax, `!` marks a changed line.
            ChangeKind::Modified | ChangeKind::Renamed => "!".to_owned(),
            kind => kind.sign().to_string(),
        };
        let effect = if line.effect.is_empty() {
            String::new()
        } else {
            format!("  # {}", line.effect)
        };
        format!("{prefix} {}{effect}", line.text)
    });
    writeln!(out, "\n```diff")?;
    let omitted = write_limited(lines, out)?;
    writeln!(out, "```")?;
    write_omitted(omitted, out)
}

fn actions(section: &rows::ActionSection, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\n#### {}\n", inline(&section.heading))?;
    let mut lines = Vec::new();
    for group in &section.groups {
        let step = group
            .step
            .as_ref()
            .map_or_default(|step| format!("(line {}) ", inline(step)));

        for row in &group.rows {
            let kind = if step.is_empty() && row.is_side_effect {
                "side effect: "
            } else {
                &step
            };
            let verb = if row.is_disruptive {
                format!("**{}**", row.verb)
            } else {
                row.verb.to_owned()
            };
            lines.push(format!(
                "| {verb} | {} | {kind}{} |",
                inline(&row.subject),
                inline(&row.reason)
            ));
        }
    }

    if lines.is_empty() {
        return writeln!(out, "- {}", inline(&section.if_empty));
    }

    writeln!(out, "| action | resource | why |\n|---|---|---|")?;
    let omitted = write_limited(lines.into_iter(), out)?;
    write_omitted(omitted, out)
}

fn list(
    heading: &str,
    lines: impl ExactSizeIterator<Item = String>,
    out: &mut dyn Write,
) -> io::Result<()> {
    if lines.len() == 0 {
        return Ok(());
    }
    writeln!(out, "\n#### {heading}\n")?;
    let omitted = write_limited(lines.map(|line| format!("- {}", inline(&line))), out)?;
    write_omitted(omitted, out)
}

/// Writes the first lines, and returns the number of the others.
fn write_limited(
    mut lines: impl Iterator<Item = String>,
    out: &mut dyn Write,
) -> io::Result<usize> {
    for line in lines.by_ref().take(MAX_LINES) {
        writeln!(out, "{line}")?;
    }
    Ok(lines.count())
}

fn write_omitted(omitted: usize, out: &mut dyn Write) -> io::Result<()> {
    if omitted == 0 {
        return Ok(());
    }
    writeln!(out, "\n{omitted} more; the text and JSON formats have all.")
}
