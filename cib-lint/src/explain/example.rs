//! Renders the examples of a rule, annotated with its findings.

use cib_model::text::Language;
use cib_model::{SourceFile, facts};
use cib_rules::{Example, Rule};

use crate::linter::{Config, Linter};
use crate::report::{FileReport, Location, help};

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

/// Returns the files of a bad example, with each finding marked under its line.
pub(super) fn with_findings(rule: &'static Rule, example: &Example) -> Vec<ExampleFile> {
    let sources = sources(example);
    let report = linter(rule, example, None).lint_cluster(&sources);
    let marks: Vec<Annotation<'_>> = report.files.iter().flat_map(Annotation::all).collect();
    let marked = |(source, name): (&SourceFile, _)| {
        let mut marks: Vec<_> = marks
            .iter()
            .filter(|mark| mark.file == source.name())
            .collect();
        marks.sort_by_key(|mark| (mark.place.start, mark.sign));
        let mut text = String::new();
        for (line, number) in with_final_newline(source.text()).lines().zip(1..) {
            text.push_str(line);
            text.push('\n');
            for mark in marks.iter().filter(|mark| mark.place.start.line == number) {
                mark.draw(line, &mut text);
            }
        }
        ExampleFile { name, text }
    };
    sources.iter().zip(names(example)).map(marked).collect()
}

/// Returns the commands that fix a bad example, one for each tool that has one.
pub(super) fn commands(rule: &'static Rule, example: &Example) -> Vec<String> {
    let sources = sources(example);
    let command = |tool| {
        let report = linter(rule, example, Some(tool)).lint_cluster(&sources);
        let help = report.findings().next()?.help.as_deref()?;
        help::split(help).1.map(str::to_owned)
    };
    let mut commands: Vec<_> = [Language::Crm, Language::Pcs]
        .into_iter()
        .filter_map(command)
        .collect();
    // Pacemaker's own commands are the same for crm and pcs.
    commands.dedup();
    commands
}

fn sources(example: &Example) -> Vec<SourceFile> {
    let source = |(name, text): (&str, &str)| SourceFile::new(name, text.replace(['«', '»'], ""));
    example.texts().map(source).collect()
}

fn linter(rule: &'static Rule, example: &Example, commands: Option<Language>) -> Linter {
    let profiles = example.profiles.iter();
    Linter::new(Config {
        profiles: profiles.filter_map(|name| facts::profile(name)).collect(),
        pacemaker: example.pacemaker,
        target: example.target,
        platform: example.platform.and_then(facts::platform),
        now: example.now,
        commands,
        rules: vec![rule],
        ..Config::default()
    })
}

/// Returns the files of a good example.
pub(super) fn texts(example: &Example) -> Vec<ExampleFile> {
    let text = |((_, text), name): ((&str, &str), _)| ExampleFile {
        name,
        text: with_final_newline(text),
    };
    example.texts().zip(names(example)).map(text).collect()
}

/// Returns the name to show for each file. A lone configuration needs none.
fn names(example: &Example) -> impl Iterator<Item = Option<&'static str>> {
    let has_files = !example.files.is_empty();
    example
        .texts()
        .map(move |(name, _)| has_files.then_some(name))
}

/// Returns the text with exactly one trailing newline.
fn with_final_newline(text: &str) -> String {
    format!("{}\n", text.trim_end())
}

/// An underlined location and its message.
struct Annotation<'r> {
    file: &'r str,
    place: &'r Location,
    sign: char,
    words: &'r str,
}

impl<'r> Annotation<'r> {
    /// Returns the marks for the findings of a file. Some may point into other files.
    fn all(report: &'r FileReport) -> impl Iterator<Item = Self> {
        let mark = |place: &'r Location, sign, words| Self {
            file: place.elsewhere.as_ref().unwrap_or(&report.name),
            place,
            sign,
            words,
        };
        report.findings.iter().flat_map(move |finding| {
            let primary = mark(&finding.primary, '^', &*finding.message);
            let related = finding.related.iter();
            let related = related.map(move |place| mark(place, '-', &*place.text));
            std::iter::once(primary).chain(related)
        })
    }

    fn draw(&self, line: &str, text: &mut String) {
        let before = self.place.start.column as usize - 1;
        let blank = |c: char| if c == '\t' { c } else { ' ' };
        text.extend(line.chars().take(before).map(blank));
        let rest = line.chars().count().saturating_sub(before);
        let width = if self.place.end.line == self.place.start.line {
            self.place
                .end
                .column
                .saturating_sub(self.place.start.column) as usize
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
