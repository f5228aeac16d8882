//! Renders the examples of a rule, annotated with its findings.

use cib_model::internal::StableSort as _;
use cib_model::text::{Language, Position};
use cib_model::{SourceFile, Span, facts};
use cib_rules::{Example, Rule};

use super::syntax::Rewritten;
use crate::linter::{Config, LintOptions, Linter};
use crate::report::{FileReport, Location, Report};

/// The file name of a CIB in the syntax of crm or pcs.
const REWRITTEN_NAME: &str = "cib.txt";

/// One file of an example.
pub(super) struct ExampleFile {
    /// The file name, if the example has several files.
    pub(super) name: Option<&'static str>,
    /// The contents, ending with a newline.
    pub(super) text: String,
}

impl ExampleFile {
    /// Returns the language tag for a Markdown code block.
    pub(super) fn language(&self) -> &'static str {
        if self.text.starts_with('<') {
            "xml"
        } else {
            "text"
        }
    }
}

/// Returns the CIB of an example in the syntax of crm or pcs. `None` unless the rule has as many findings in the result
/// as in the XML.
pub(super) fn rewritten(
    rule: &'static Rule,
    example: &Example,
    language: Language,
) -> Option<Rewritten> {
    let rewritten = Rewritten::new(&without_markers(example.xml), language)?;
    let before = lint(rule, example, None, None);
    let after = lint(rule, example, Some(&rewritten), None);
    let is_shown = |mark: Annotation<'_>| mark.sign != '^' || mark.in_text(&rewritten).is_some();
    let is_same = before.findings().count() == after.findings().count()
        && after.files.iter().flat_map(Annotation::all).all(is_shown);
    is_same.then_some(rewritten)
}

/// Returns the files of a bad example, with each finding marked under its line. `cib` replaces its XML.
pub(super) fn with_findings(
    rule: &'static Rule,
    example: &Example,
    cib: Option<&Rewritten>,
) -> Vec<ExampleFile> {
    let report = lint(rule, example, cib, None);
    let mut marks: Vec<_> = report
        .files
        .iter()
        .flat_map(Annotation::all)
        .filter_map(|mark| cib.map_or(Some(mark), |cib| mark.in_text(cib)))
        .collect();
    marks.stable_sort_by_key(|mark| (mark.start, mark.sign));
    let marked = |source: &SourceFile| {
        let mut text = String::new();
        for (line, number) in with_final_newline(source.text()).lines().zip(1..) {
            text.push_str(line);
            text.push('\n');
            let is_here =
                |mark: &&Annotation<'_>| mark.file == source.name() && mark.start.line == number;
            for mark in marks.iter().filter(is_here) {
                mark.draw(line, &mut text);
            }
        }
        text
    };
    files(example, cib, marked)
}

/// Returns the files of a good example. `cib` replaces its XML.
pub(super) fn texts(example: &Example, cib: Option<&Rewritten>) -> Vec<ExampleFile> {
    files(example, cib, |source| with_final_newline(source.text()))
}

/// Returns the commands that fix a bad example, for the tool of `language`, or for both tools if that is XML.
pub(super) fn commands(
    rule: &'static Rule,
    example: &Example,
    cib: Option<&Rewritten>,
    language: Language,
) -> Vec<String> {
    let command = |tool| {
        let report = lint(rule, example, cib, Some(tool));
        let suggestion = report.findings().next()?.suggestion.as_ref()?;
        suggestion.command.clone()
    };
    let mut commands: Vec<_> = [Language::Crm, Language::Pcs]
        .into_iter()
        .filter(|tool| language == Language::Xml || language == *tool)
        .filter_map(command)
        .collect();
    // Pacemaker's own commands are the same for crm and pcs.
    commands.dedup();
    commands
}

/// Runs one rule on an example. `cib` replaces its XML.
pub(super) fn lint(
    rule: &'static Rule,
    example: &Example,
    cib: Option<&Rewritten>,
    commands: Option<Language>,
) -> Report {
    let profiles = example.profiles.iter();
    let linter = Linter::new(Config {
        profiles: profiles.filter_map(|name| facts::profile(name)).collect(),
        pacemaker: example.pacemaker,
        target: example.target,
        platform: example.platform.and_then(facts::platform),
        now: example.now,
        commands,
        rules: vec![rule],
        ..Config::default()
    });
    let sources = sources(example, cib.map(|it| it.xml.as_str()));
    linter.lint(&sources, None, LintOptions::SUGGESTIONS).report
}

/// Renders each file of an example. A lone configuration needs no name.
fn files(
    example: &Example,
    cib: Option<&Rewritten>,
    render: impl Fn(&SourceFile) -> String,
) -> Vec<ExampleFile> {
    let sources = sources(example, cib.map(|it| it.text.text()));
    let mut renamed = cib.map(|_| REWRITTEN_NAME);
    let file = |(source, (name, _))| ExampleFile {
        name: (!example.files.is_empty()).then_some(renamed.take().unwrap_or(name)),
        text: render(source),
    };
    sources.iter().zip(example.texts()).map(file).collect()
}

/// Returns the files of an example. `cib` replaces the text of the first one.
fn sources(example: &Example, cib: Option<&str>) -> Vec<SourceFile> {
    let source = |(name, text): (&str, &str)| SourceFile::new(name, without_markers(text));
    let mut sources: Vec<_> = example.texts().map(source).collect();
    if let Some((first, cib)) = sources.first_mut().zip(cib) {
        *first = SourceFile::new(REWRITTEN_NAME, cib);
    }
    sources
}

fn without_markers(text: &str) -> String {
    text.replace(['«', '»'], "")
}

/// Returns the text with exactly one trailing newline.
fn with_final_newline(text: &str) -> String {
    format!("{}\n", text.trim_end())
}

/// An underlined location and its message.
#[derive(Clone, Copy)]
struct Annotation<'r> {
    file: &'r str,
    span: Span,
    start: Position,
    end: Position,
    sign: char,
    words: &'r str,
}

impl<'r> Annotation<'r> {
    /// Returns the marks for the findings of a file. Some may point into other files.
    fn all(report: &'r FileReport) -> impl Iterator<Item = Self> {
        let mark = |place: &'r Location, sign, words| Self {
            file: place.elsewhere.as_ref().unwrap_or(&report.name),
            span: place.span,
            start: place.start,
            end: place.end,
            sign,
            words,
        };
        report.findings().flat_map(move |finding| {
            let primary = mark(&finding.primary, '^', &*finding.message);
            let related = finding
                .related
                .iter()
                .map(move |place| mark(place, '-', &*place.text));
            std::iter::once(primary).chain(related)
        })
    }

    /// Moves a mark from the XML of a rewritten CIB to its text. `None` if the text only implies what is marked.
    fn in_text(self, cib: &Rewritten) -> Option<Self> {
        if self.file != REWRITTEN_NAME {
            return Some(self);
        }
        let span = cib.original(self.span)?;
        Some(Self {
            span,
            start: cib.text.position(span.start()),
            end: cib.text.position(span.end()),
            ..self
        })
    }

    fn draw(&self, line: &str, text: &mut String) {
        let before = self.start.column as usize - 1;
        let blank = |c: char| if c == '\t' { c } else { ' ' };
        text.extend(line.chars().take(before).map(blank));
        let rest = line.chars().count().saturating_sub(before);
        let width = if self.end.line == self.start.line {
            self.end.column.saturating_sub(self.start.column) as usize
        } else {
            rest
        };
        text.extend(std::iter::repeat_n(self.sign, width.clamp(1, rest.max(1))));
        text.push(' ');
        text.push_str(self.words);
        text.truncate(text.trim_end().len());
        text.push('\n');
    }
}
