//! The lint report: findings with their lines and columns.

pub(crate) mod core_outcome;
pub(crate) mod core_reason;
pub(crate) mod effect;
mod fix;
#[cfg(feature = "html")]
pub(crate) mod hints;
pub(crate) mod identity;
pub(crate) mod mistake;
pub(crate) mod not_checked;
pub(crate) mod objects;
pub(crate) mod outcome;
pub(crate) mod period;
pub(crate) mod profile_hint;
pub(crate) mod record;
pub(crate) mod suggestion;

use cib_model::input::FileId;
use cib_model::secrets::Secrets;
use cib_model::text::Position;
use cib_model::{SourceFile, Span};
use cib_rules::finding::Finding;
use cib_rules::{Rule, Severity, Subject};
pub use fix::ReportedFix;

/// The findings for one or several files.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Report {
    /// The files, in the order in which they were linted.
    pub files: Vec<FileReport>,
    /// The rules that ran.
    pub rules: Vec<&'static Rule>,
}

/// The findings for one file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FileReport {
    /// The name of the source.
    pub name: String,
    /// The findings, sorted by span, then by rule.
    pub findings: Vec<ReportedFinding>,
}

/// A finding with resolved positions and redacted secrets.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReportedFinding {
    /// The rule that produced the finding.
    pub rule: &'static Rule,
    /// The severity of the finding.
    pub severity: Severity,
    /// The description of the problem.
    pub message: String,
    /// The location of the problem.
    pub primary: Location,
    /// Other locations that are involved.
    pub related: Vec<Location>,
    /// Advice on how to correct the problem.
    pub help: Option<String>,
    /// The object that the finding is about.
    pub subject: Subject,
    /// The fix that the rule offers, if any.
    pub fix: Option<ReportedFix>,
}

/// A span in a source, with its positions and a label.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Location {
    /// The name of the file, if it differs from the file of the finding.
    pub elsewhere: Option<String>,
    /// The byte range in the source.
    pub span: Span,
    /// The position of the first character.
    pub start: Position,
    /// The position just after the last character.
    pub end: Position,
    /// The label, which may be empty.
    pub text: String,
}

/// The number of findings for each severity.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Counts {
    /// The number of errors.
    pub errors: usize,
    /// The number of warnings.
    pub warnings: usize,
    /// The number of findings of severity `info`.
    pub infos: usize,
}

impl Counts {
    pub(crate) fn of(severities: impl Iterator<Item = Severity>) -> Self {
        let mut counts = Self::default();
        for severity in severities {
            match severity {
                Severity::Error => counts.errors += 1,
                Severity::Warning => counts.warnings += 1,
                Severity::Info => counts.infos += 1,
            }
        }
        counts
    }
}

impl Report {
    /// Returns the findings of all files.
    pub fn findings(&self) -> impl Iterator<Item = &ReportedFinding> {
        self.files.iter().flat_map(|file| &file.findings)
    }

    /// Returns the highest severity among the findings, or `None` if there are none.
    pub fn worst(&self) -> Option<Severity> {
        self.findings().map(|finding| finding.severity).max()
    }

    /// Counts the findings by severity.
    pub fn counts(&self) -> Counts {
        Counts::of(self.findings().map(|finding| finding.severity))
    }

    /// Adds the files of another report.
    pub(crate) fn append(&mut self, other: Self) {
        let known: foldhash::HashSet<_> = self.rules.iter().map(|rule| rule.id).collect();
        let rules = other.rules.into_iter();
        self.rules
            .extend(rules.filter(|rule| !known.contains(rule.id)));
        self.files.extend(other.files);
    }
}

impl ReportedFinding {
    /// Resolves the positions of a finding, and redacts `secrets` from it. `source` is the file of the finding, and
    /// `source_of` looks up the files of its related locations.
    pub(crate) fn new<'s>(
        rule: &'static Rule,
        mut finding: Finding,
        secrets: &Secrets<'_>,
        source: &'s SourceFile,
        source_of: impl Fn(FileId) -> Option<&'s SourceFile>,
    ) -> Self {
        redact(&mut finding, secrets);
        let home = finding.primary.file;
        let related = finding.related.into_iter().filter_map(|label| {
            let file = label.file;
            let other = source_of(file)?;
            let mut location = Location::new(label.span, label.text, other);
            location.elsewhere = (file != home).then(|| other.name().to_owned());
            Some(location)
        });
        // A growing `Vec` would allocate room for four locations, and most findings have one.
        let mut places = Vec::with_capacity(related.size_hint().1.unwrap_or_default());
        places.extend(related);
        Self {
            rule,
            severity: finding.severity.unwrap_or(rule.severity),
            message: finding.message,
            primary: Location::new(finding.primary.span, finding.primary.text, source),
            related: places,
            help: finding.help,
            subject: truncate_id(finding.subject),
            fix: finding
                .fix
                .map(|fix| ReportedFix::new(fix, source, secrets)),
        }
    }
}

/// Redacts secrets from all texts of a finding. Only the edits of its fix keep them.
fn redact(finding: &mut Finding, secrets: &Secrets<'_>) {
    if secrets.is_empty() {
        return;
    }
    let labels = std::iter::once(&mut finding.primary)
        .chain(&mut finding.related)
        .map(|label| &mut label.text);
    let title = finding.fix.iter_mut().map(|fix| &mut fix.title);
    let texts = [&mut finding.message].into_iter().chain(&mut finding.help);
    for text in texts.chain(labels).chain(title) {
        secrets.hide_in_message(text);
    }
    secrets.hide_in_value(&mut finding.subject.id);
}

/// Truncates the id of a subject, which can have any length in a document.
fn truncate_id(mut subject: Subject) -> Subject {
    const LONGEST: usize = 200;
    if let Some((end, _)) = subject.id.char_indices().nth(LONGEST) {
        subject.id.truncate(end);
        subject.id.push('…');
    }
    subject
}

impl Location {
    pub(crate) fn new(span: Span, text: String, source: &SourceFile) -> Self {
        Self {
            elsewhere: None,
            span,
            start: source.position(span.start()),
            end: source.position(span.end()),
            text,
        }
    }
}
