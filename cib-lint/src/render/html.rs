//! The report as a self-contained HTML file, which needs and allows no network access.
//!
//! The page works without JavaScript; the script only adds filters.

mod card;
mod file;
mod policy;
mod side;

use std::io::{self, Write};

use cib_model::SourceFile;
use cib_rules::Severity;
use file::Files;
use maud::{DOCTYPE, Markup, PreEscaped, html as markup};

use super::common::summary::{suppressed_note, verdict};
use crate::explain;
use crate::fencing::FencingReport;
use crate::linter::suppress::review::Review;
use crate::report::{Report, ReportedFinding, hints};
pub(crate) use crate::text::html::inline_markup;
use crate::text::sanitize::{TOOL, plain};

const STYLE: &str = include_str!("html/report.css");
const SCRIPT: &str = include_str!("html/report.js");

/// Writes a page with the sources and the findings at their lines, filters, and the pages of the rules.
///
/// `sources` and `fencing` must be in the order of the report's files. Use [`of_files`](crate::fencing::of_files) to
/// compute `fencing`; a file without a fencing report gets no picture.
pub fn html(
    review: &Review,
    sources: &[SourceFile],
    fencing: &[Option<FencingReport>],
    out: &mut dyn Write,
) -> io::Result<()> {
    let document = markup! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta http-equiv="Content-Security-Policy" content=(policy::policy());
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="referrer" content="no-referrer";
                meta name="generator" content={ (TOOL.0) " " (TOOL.1) };
                title { "cib-lint: " (verdict(review)) }
                style { (PreEscaped(STYLE)) }
            }
            body {
                a.skip href="#files" { "Skip to the findings" }
                (body(review, sources, fencing))
                script type="module" { (PreEscaped(SCRIPT)) }
            }
        }
    };
    out.write_all(document.into_string().as_bytes())?;
    out.write_all(b"\n")
}

/// Writes only the body of the report, for a page that already has the styles and the script.
pub fn html_body(
    review: &Review,
    sources: &[SourceFile],
    fencing: &[Option<FencingReport>],
    out: &mut dyn Write,
) -> io::Result<()> {
    let body = body(review, sources, fencing);
    out.write_all(body.into_string().as_bytes())
}

fn body(review: &Review, sources: &[SourceFile], fencing: &[Option<FencingReport>]) -> Markup {
    let report = &review.report;
    let files = Files::new(report, sources, fencing);
    markup! {
        (head(review))
        div.columns {
            (side::sidebar(report, fencing))
            main #files {
                @for file in files.all() { (file) }
                (rules(report))
            }
        }
    }
}

fn head(review: &Review) -> Markup {
    let report = &review.report;
    let notes = hints::fixable(report)
        .into_iter()
        .chain(suppressed_note(review));
    markup! {
        header.head {
            h1 {
                @if report.worst().is_none() {
                    (verdict(review))
                } @else {
                    (counts(report.findings())) " in "
                    @match &report.files[..] {
                        [file] => (plain(&file.name)),
                        files => { (files.len()) " files" }
                    }
                }
            }
            @for note in notes { p { (note) } }
            @for entry in review.unreported() { p { (inline_markup(&entry.to_string())) } }
            p { (TOOL.0) " " (TOOL.1) }
        }
    }
}

/// Renders the counts, such as "2 errors, 1 warning", each in its colour.
fn counts<'r>(findings: impl Iterator<Item = &'r ReportedFinding>) -> Markup {
    let findings: Vec<_> = findings.collect();
    let counted = by_severity(&findings);
    markup! {
        @if counted.is_empty() { "no problems" }
        @for (at, (severity, count)) in counted.iter().enumerate() {
            @if at > 0 { ", " }
            span class=(severity.name()) {
                (count) " " (severity.name()) @if *count != 1 { "s" }
            }
        }
    }
}

/// Counts the findings for each severity that occurs, worst first.
fn by_severity(findings: &[&ReportedFinding]) -> Vec<(Severity, usize)> {
    let counted = [Severity::Error, Severity::Warning, Severity::Info].map(|severity| {
        let findings = findings.iter();
        let count = findings.filter(|it| it.severity == severity).count();
        (severity, count)
    });
    counted
        .into_iter()
        .filter(|(_, count)| *count > 0)
        .collect()
}

/// Renders the pages of the rules that have findings.
fn rules(report: &Report) -> Markup {
    let mut rules: Vec<_> = report.findings().map(|finding| finding.rule).collect();
    rules.sort_by_key(|rule| rule.id);
    rules.dedup_by_key(|rule| rule.id);
    markup! {
        @if !rules.is_empty() {
            section.rules #rules {
                h2 { "Rules" }
                @for rule in rules { (explain::html(rule)) }
            }
        }
    }
}
