//! The report for people: every finding with the lines that it is about.
//!
//! The only file that knows miette, together with the excerpt beside it. miette sees nothing but short excerpts that
//! were made for it: it hides a label at the end of a text, panics behind it, and prints a line however long it is.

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
use group::{Alike, Found, alike};
use miette::{Diagnostic, GraphicalReportHandler, GraphicalTheme, LabeledSpan};

use super::common::priorities::first;
use super::common::summary::{left_out, total, verdict};
use crate::linter::suppress::review::Review;
use crate::report::not_checked::lines;
use crate::report::{Location, Report, ReportedFinding, ReportedFix, help, hints};
use crate::text::sanitize::plain;

/// What the terminal can show.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[doc(alias = "Look")]
pub struct TerminalOptions {
    /// Whether there are colours.
    pub color: bool,
    /// How many columns a line has.
    pub width: usize,
}

/// Writes every finding with its lines, and a summary. `sources` are those of the report's files, in their order.
pub fn fancy(
    report: &Report,
    sources: &[SourceFile],
    look: TerminalOptions,
    out: &mut dyn Write,
) -> io::Result<()> {
    findings(report, sources, look, out)?;
    summary(report, &total(report), None, out)
}

/// Writes what there is to do as [`fancy`] does, how much is accepted, and what was not checked.
pub fn fancy_review(
    review: &Review,
    sources: &[SourceFile],
    look: TerminalOptions,
    out: &mut dyn Write,
) -> io::Result<()> {
    findings(&review.report, sources, look, out)?;
    let mut lines = vec![verdict(review)];
    lines.extend(lines::unread(review.unreported()));
    lines.extend(lines::unjudged(&review.not_checked));
    summary(&review.report, &lines.join("\n"), left_out(review), out)
}

fn findings(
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
    for group in alike(report) {
        let Found { home, finding } = group.first;
        let mut text = String::new();
        // Writing to a string does not fail.
        let _ = handler.render_report(&mut text, &Shown::new(finding, home, &sources));
        write!(out, "{text}")?;
        // miette would break it into lines, and nobody could copy it.
        let help = finding.help.as_deref().unwrap_or_default();
        if let Some(command) = help::split(help).1 {
            writeln!(out, "  run: {}", plain(command))?;
        }
        if let Some(ReportedFix { title, safety, .. }) = &finding.fix {
            writeln!(out, "  fix: {} ({safety})", plain(title))?;
        }
        if !group.others.is_empty() {
            writeln!(out, "  also: {}", places_of(report, &group))?;
        }
        writeln!(out)?;
    }
    Ok(())
}

/// "`db` (line 31), `app` (line 40) and 4 more"
fn places_of(report: &Report, Alike { first, others }: &Alike<'_>) -> String {
    const MOST: usize = 5;
    let places = others.iter().map(|other| {
        let line = other.finding.primary.start.line;
        let name = plain(other.name_beside(*first));
        let file = report.files.get(other.home);
        match file.filter(|_| other.home != first.home) {
            Some(file) => format!("`{name}` ({}:{line})", plain(&file.name)),
            None => format!("`{name}` (line {line})"),
        }
    });
    truncated_list(places, MOST)
}

fn summary(
    report: &Report,
    verdict: &str,
    left_out: Option<String>,
    out: &mut dyn Write,
) -> io::Result<()> {
    if report.files.is_empty() {
        return Ok(());
    }
    writeln!(out, "{verdict}")?;
    let first = first(report);
    if !first.is_empty() {
        writeln!(out, "fix first:")?;
        for line in first {
            writeln!(out, "  {line}")?;
        }
    }
    let hints = hints::fixable(report).into_iter().chain(left_out);
    for hint in hints.chain(hints::explain(report)) {
        writeln!(out, "{hint}")?;
    }
    Ok(())
}

/// A finding as miette wants it.
struct Shown<'a> {
    finding: &'a ReportedFinding,
    excerpt: Excerpt,
}

impl<'a> Shown<'a> {
    fn new(finding: &'a ReportedFinding, home: usize, sources: &Sources<'_>) -> Self {
        let excerpt = sources.excerpt(home, places(finding));
        Self { finding, excerpt }
    }
}

/// The places of a finding, the primary one first.
fn places(finding: &ReportedFinding) -> impl Iterator<Item = &Location> {
    std::iter::once(&finding.primary).chain(&finding.related)
}

impl Diagnostic for Shown<'_> {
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
        for (place, range) in places(self.finding).zip(self.excerpt.labels()) {
            let text = plain(&place.text);
            // miette would draw one behind the other.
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

impl std::error::Error for Shown<'_> {}

impl fmt::Display for Shown<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&plain(&self.finding.message))
    }
}

impl fmt::Debug for Shown<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}
