//! Findings as diagnostics that the caller's miette renders.

use std::ops::Range;
use std::sync::Arc;

use cib_model::SourceFile;
use cib_model::text::is_printable;
use cib_rules::Severity;
use miette::{LabeledSpan, MietteDiagnostic, NamedSource};

use crate::report::{Location, Report, ReportedFinding};
use crate::text::mask::MaskedText;
use crate::text::sanitize::plain;

/// Returns a diagnostic for each finding, in the order of [`Report::findings`]. It has the effective severity, and its
/// source has the secrets masked.
///
/// `sources` must be in the order of the report's files. Related locations in other files are left out.
pub fn diagnostics(report: &Report, sources: &[SourceFile]) -> Vec<miette::Report> {
    let mut all = Vec::new();
    for (file, source) in report.files.iter().zip(sources) {
        let masked = MaskedText::of(source);
        let code = Arc::new(NamedSource::new(
            plain(source.name()),
            printable(masked.text()),
        ));
        for finding in file.findings() {
            all.push(
                miette::Report::new(diagnostic(finding, source, &masked))
                    .with_source_code(Arc::clone(&code)),
            );
        }
    }
    all
}

fn diagnostic(
    finding: &ReportedFinding,
    source: &SourceFile,
    masked: &MaskedText<'_>,
) -> MietteDiagnostic {
    let mut labels = Vec::new();
    for place in std::iter::once(&finding.primary).chain(&finding.related) {
        let range = masked.map(range_in(source, place));
        if place.elsewhere.is_none() && range.end <= masked.text().len() {
            let text = (!place.text.is_empty()).then(|| plain(&place.text).into_owned());
            labels.push(LabeledSpan::new_with_span(text, range));
        }
    }

    let severity = match finding.effective_severity {
        Severity::Error => miette::Severity::Error,
        Severity::Warning => miette::Severity::Warning,
        Severity::Info => miette::Severity::Advice,
    };
    let mut diagnostic = MietteDiagnostic::new(plain(&finding.message))
        .with_code(finding.rule.id)
        .with_severity(severity)
        .with_labels(labels);
    diagnostic.help = finding
        .help
        .as_deref()
        .map(|help| printable(help).trim_end().to_owned());
    diagnostic
}

/// Returns the bytes of a location. Where crm files were joined, its span does not count their byte order marks.
fn range_in(source: &SourceFile, place: &Location) -> Range<usize> {
    if source.text().starts_with('\u{feff}') {
        return source.offset(place.start) as usize..source.offset(place.end) as usize;
    }
    place.span.range()
}

/// Replaces control characters without moving any offset. Adds a line break, because miette hides a label at the very end.
fn printable(text: &str) -> String {
    let mut shown = String::with_capacity(text.len() + 1);
    for character in text.chars() {
        if is_printable(character) || matches!(character, '\n' | '\t') {
            shown.push(character);
        } else {
            shown.extend(std::iter::repeat_n(' ', character.len_utf8()));
        }
    }
    shown + "\n"
}
