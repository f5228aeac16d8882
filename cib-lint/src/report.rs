//! What was found, with every place worked out.

mod fix;
pub(crate) mod help;
#[cfg(feature = "html")]
pub(crate) mod hints;
pub(crate) mod identity;
pub(crate) mod not_checked;

use cib_model::input::FileId;
use cib_model::secrets::Secrets;
use cib_model::text::Position;
use cib_model::{SourceFile, Span};
use cib_rules::finding::Finding;
use cib_rules::{Rule, Severity, Subject};
pub use fix::ReportedFix;

/// What was found in one or several files.
#[derive(Debug, Default)]
pub struct Report {
    /// The files, in the order in which they were linted.
    pub files: Vec<FileReport>,
    /// The rules that ran.
    pub rules: Vec<&'static Rule>,
}

/// What was found in one file.
#[derive(Debug)]
pub struct FileReport {
    /// The name of the source.
    pub name: String,
    /// The findings, ordered by place, then by rule.
    pub findings: Vec<ReportedFinding>,
}

/// One finding.
#[derive(Debug)]
pub struct ReportedFinding {
    /// The rule that found it.
    pub rule: &'static Rule,
    /// How bad it is.
    pub severity: Severity,
    /// What is wrong.
    pub message: String,
    /// Where.
    pub primary: Location,
    /// Other places that have to do with it.
    pub related: Vec<Location>,
    /// What to do.
    pub help: Option<String>,
    /// What it is about.
    pub subject: Subject,
    /// What would mend it.
    pub fix: Option<ReportedFix>,
}

/// A place with a few words about it.
#[derive(Debug)]
pub struct Location {
    /// The name of the file, where it is not the one that the finding is in.
    pub elsewhere: Option<String>,
    /// The bytes of the source.
    pub span: Span,
    /// Where they begin.
    pub start: Position,
    /// Where they end; the column is that behind the last character.
    pub end: Position,
    /// The words, or none.
    pub text: String,
}

/// How many findings there are of each severity.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Counts {
    /// Errors.
    pub errors: usize,
    /// Warnings.
    pub warnings: usize,
    /// Advice.
    pub infos: usize,
}

impl Report {
    /// All findings of all files.
    pub fn findings(&self) -> impl Iterator<Item = &ReportedFinding> {
        self.files.iter().flat_map(|file| &file.findings)
    }

    /// The worst severity among the findings; none where nothing was found.
    pub fn worst(&self) -> Option<Severity> {
        self.findings().map(|finding| finding.severity).max()
    }

    /// How many findings there are of each severity.
    pub fn counts(&self) -> Counts {
        let count = |severity| {
            self.findings()
                .filter(|finding| finding.severity == severity)
                .count()
        };
        Counts {
            errors: count(Severity::Error),
            warnings: count(Severity::Warning),
            infos: count(Severity::Info),
        }
    }

    /// Adds the files of another report.
    pub fn append(&mut self, other: Self) {
        let known: foldhash::HashSet<_> = self.rules.iter().map(|rule| rule.id).collect();
        let rules = other.rules.into_iter();
        self.rules
            .extend(rules.filter(|rule| !known.contains(rule.id)));
        self.files.extend(other.files);
    }
}

impl ReportedFinding {
    /// `source` is the file that the finding is in, `source_of` tells those that its other places are in. What a rule
    /// quotes of them is shown without `secrets`.
    pub(crate) fn new<'s>(
        rule: &'static Rule,
        mut finding: Finding,
        secrets: &Secrets<'_>,
        source: &'s SourceFile,
        source_of: impl Fn(FileId) -> Option<&'s SourceFile>,
    ) -> Self {
        hide(&mut finding, secrets);
        let home = finding.primary.file;
        let related = finding.related.into_iter().filter_map(|label| {
            let file = label.file;
            let other = source_of(file)?;
            let mut location = Location::new(label.span, label.text, other);
            location.elsewhere = (file != home).then(|| other.name().to_owned());
            Some(location)
        });
        // By itself a list makes room for four places, and most findings have one.
        let mut places = Vec::with_capacity(related.size_hint().1.unwrap_or_default());
        places.extend(related);
        Self {
            rule,
            severity: finding.severity.unwrap_or(rule.severity),
            message: finding.message,
            primary: Location::new(finding.primary.span, finding.primary.text, source),
            related: places,
            help: finding.help,
            subject: bounded(finding.subject),
            fix: finding
                .fix
                .map(|fix| ReportedFix::new(fix, source, secrets)),
        }
    }
}

/// Takes the secrets out of all that a finding says. Only the edits of its fix keep them.
fn hide(finding: &mut Finding, secrets: &Secrets<'_>) {
    if secrets.is_empty() {
        return;
    }
    let command = |finding: &Finding| {
        let help = finding.help.as_deref();
        help.and_then(|help| help::split(help).1.map(str::to_owned))
    };
    let before = command(finding);
    let labels = std::iter::once(&mut finding.primary).chain(&mut finding.related);
    let labels = labels.map(|label| &mut label.text);
    let title = finding.fix.iter_mut().map(|fix| &mut fix.title);
    let texts = [&mut finding.message].into_iter().chain(&mut finding.help);
    for text in texts.chain(labels).chain(title) {
        secrets.hide_in_message(text);
    }
    if command(finding) != before
        && let Some(help) = &mut finding.help
    {
        // A command with a masked value would do harm.
        *help = help::split(help).0.to_owned();
    }
    secrets.hide_in_value(&mut finding.subject.id);
}

/// A document may give an object an id of any length; a report is no place to copy it to.
fn bounded(mut subject: Subject) -> Subject {
    const LONGEST: usize = 200;
    if let Some((end, _)) = subject.id.char_indices().nth(LONGEST) {
        subject.id.truncate(end);
        subject.id.push('…');
    }
    subject
}

impl Location {
    fn new(span: Span, text: String, source: &SourceFile) -> Self {
        Self {
            elsewhere: None,
            span,
            start: source.position(span.start()),
            end: source.position(span.end()),
            text,
        }
    }
}
