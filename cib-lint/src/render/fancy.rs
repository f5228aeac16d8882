//! The terminal format: each finding with its source lines.
//!
//! Only this file and `excerpt` use miette. It gets only short, prepared excerpts, because it hides a label at the end
//! of a text, panics on one past the end, and never shortens a line.

mod excerpt;
#[cfg(feature = "cli")]
mod group;

use std::fmt;
use std::io::{self, Write};
use std::ops::Range;

use cib_model::SourceFile;
use cib_model::text::truncated_list;
use cib_rules::Severity;
use excerpt::{Excerpt, Sources};
use group::{FileFinding, FindingGroup, group_similar};
use miette::{Diagnostic, GraphicalReportHandler, GraphicalTheme, LabeledSpan};

use super::common::priorities::most_urgent;
use super::common::summary::{suppressed_note, total, verdict};
use crate::linter::suppress::review::Review;
use crate::report::not_checked::lines;
use crate::report::{Location, Report, ReportedFinding, ReportedFix, help, hints};
use crate::text::sanitize::plain;

/// The capabilities of the terminal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[doc(alias = "Look")]
pub struct TerminalOptions {
    /// Whether to use colours.
    pub color: bool,
    /// The line width in columns.
    pub width: usize,
}

/// Writes each finding with its source lines, and a summary. `sources` must be in the order of the report's files.
pub fn fancy(
    report: &Report,
    sources: &[SourceFile],
    look: TerminalOptions,
    out: &mut dyn Write,
) -> io::Result<()> {
    findings(report, sources, look, out)?;
    summary(report, &total(report), None, out)
}

/// Writes the open findings like [`fancy`], the number of accepted ones, and what was not checked.
pub fn fancy_review(
    review: &Review,
    sources: &[SourceFile],
    look: TerminalOptions,
    out: &mut dyn Write,
) -> io::Result<()> {
    findings(&review.report, sources, look, out)?;
    let mut lines = vec![verdict(review)];
    lines.extend(lines::unread_lines(review.unreported()));
    lines.extend(lines::unchecked_lines(&review.not_checked));
    summary(
        &review.report,
        &lines.join("\n"),
        suppressed_note(review),
        out,
    )
}

/// Writes each finding with its source lines, without a summary.
pub(crate) fn findings(
    report: &Report,
    sources: &[SourceFile],
    look: TerminalOptions,
    out: &mut dyn Write,
) -> io::Result<()> {
    let theme = if look.color {
        GraphicalTheme::unicode()
    } else {
        GraphicalTheme::unicode_nocolor()
    };
    let handler = GraphicalReportHandler::new_themed(theme)
        .with_width(look.width.max(40))
        .with_urls(false);
    let sources = Sources::new(sources);
    for group in group_similar(report) {
        let FileFinding {
            file_index,
            finding,
        } = group.first;
        let mut text = String::new();
        // Writing to a string does not fail.
        let _ = handler.render_report(
            &mut text,
            &FindingDiagnostic::new(finding, file_index, &sources),
        );
        write!(out, "{text}")?;
        // Print the command directly: miette would wrap it, so that it could not be copied.
        let help = finding.help.as_deref().unwrap_or_default();
        if let Some(command) = help::split(help).1 {
            writeln!(out, "  run: {}", plain(command))?;
        }
        if let Some(ReportedFix { title, safety, .. }) = &finding.fix {
            writeln!(out, "  fix: {} ({safety})", plain(title))?;
        }
        if !group.others.is_empty() {
            writeln!(out, "  also: {}", list_similar(report, &group))?;
        }
        writeln!(out)?;
    }
    Ok(())
}

/// Lists the other findings of a group: "`db` (line 31), `app` (line 40) and 4 more".
fn list_similar(report: &Report, FindingGroup { first, others }: &FindingGroup<'_>) -> String {
    const MAX_LISTED: usize = 5;
    let locations = others.iter().map(|other| {
        let line = other.finding.primary.start.line;
        let name = plain(other.distinguishing_name(*first));
        let file = report.files.get(other.file_index);
        match file.filter(|_| other.file_index != first.file_index) {
            Some(file) => format!("`{name}` ({}:{line})", plain(&file.name)),
            None => format!("`{name}` (line {line})"),
        }
    });
    truncated_list(locations, MAX_LISTED)
}

fn summary(
    report: &Report,
    verdict: &str,
    suppressed_note: Option<String>,
    out: &mut dyn Write,
) -> io::Result<()> {
    if report.files.is_empty() {
        return Ok(());
    }
    writeln!(out, "{verdict}")?;
    let first = most_urgent(report);
    if !first.is_empty() {
        writeln!(out, "fix first:")?;
        for line in first {
            writeln!(out, "  {line}")?;
        }
    }
    let hints = hints::fixable(report).into_iter().chain(suppressed_note);
    for hint in hints.chain(hints::explain(report)) {
        writeln!(out, "{hint}")?;
    }
    Ok(())
}

/// A finding as a miette [`Diagnostic`].
struct FindingDiagnostic<'a> {
    finding: &'a ReportedFinding,
    excerpt: Excerpt,
}

impl<'a> FindingDiagnostic<'a> {
    fn new(finding: &'a ReportedFinding, file_index: usize, sources: &Sources<'_>) -> Self {
        let excerpt = sources.excerpt(file_index, locations(finding));
        Self { finding, excerpt }
    }
}

/// Returns the locations of a finding, the primary one first.
fn locations(finding: &ReportedFinding) -> impl Iterator<Item = &Location> {
    std::iter::once(&finding.primary).chain(&finding.related)
}

impl Diagnostic for FindingDiagnostic<'_> {
    fn code<'s>(&'s self) -> Option<Box<dyn fmt::Display + 's>> {
        Some(Box::new(self.finding.rule.id))
    }

    fn severity(&self) -> Option<miette::Severity> {
        Some(match self.finding.severity {
            Severity::Error => miette::Severity::Error,
            Severity::Warning => miette::Severity::Warning,
            Severity::Info => miette::Severity::Advice,
        })
    }

    fn help<'s>(&'s self) -> Option<Box<dyn fmt::Display + 's>> {
        let help = plain(help::split(self.finding.help.as_deref()?).0);
        Some(Box::new(help))
    }

    fn source_code(&self) -> Option<&dyn miette::SourceCode> {
        Some(&self.excerpt)
    }

    fn labels(&self) -> Option<Box<dyn Iterator<Item = LabeledSpan> + '_>> {
        let mut labels: Vec<(Range<usize>, String)> = Vec::new();
        for (place, range) in locations(self.finding).zip(self.excerpt.labels()) {
            let text = plain(&place.text);
            // Merge labels with the same range, which miette would draw separately.
            match labels.iter_mut().find(|(other, _)| *other == range) {
                Some((_, words)) if words.is_empty() => words.push_str(&text),
                Some((_, words)) => words.extend(["; ", &*text]),
                None => labels.push((range, text.into_owned())),
            }
        }
        let labels = labels.into_iter().enumerate().map(|(at, (range, text))| {
            let text = Some(text).filter(|text| !text.is_empty());
            match at {
                0 => LabeledSpan::new_primary_with_span(text, range),
                _ => LabeledSpan::new_with_span(text, range),
            }
        });
        Some(Box::new(labels))
    }
}

impl std::error::Error for FindingDiagnostic<'_> {}

impl fmt::Display for FindingDiagnostic<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&plain(&self.finding.message))
    }
}

impl fmt::Debug for FindingDiagnostic<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}
