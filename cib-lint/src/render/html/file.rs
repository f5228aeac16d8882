//! A source with the findings at their lines. Lines far from all findings are folded.

mod line;

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use cib_model::SourceFile;
use cib_model::secrets::{is_line_withheld, masked_text};
use cib_model::text::Position;
use line::Line;
use maud::{Markup, PreEscaped, html};

use super::card::card;
use super::counts;
use crate::fencing::{self, FencingReport};
use crate::report::{FileReport, Location, Report, ReportedFinding};
use crate::text::sanitize::plain;

/// So many lines are shown before and behind one with a finding.
const NEAR: u32 = 2;
/// How many bytes all sources may have for the folded lines to be in the report.
const MOST_FOLDED: usize = 2 << 20;

/// The files of a report.
pub(crate) struct Files<'r> {
    report: &'r Report,
    sources: &'r [SourceFile],
    fencing: &'r [Option<FencingReport>],
    /// The lines of each file that a finding names besides its own.
    related: Vec<BTreeSet<u32>>,
    /// Whether the report has the lines that are folded.
    is_whole: bool,
}

/// One file with its text, which has no secrets any more.
struct File<'r> {
    at: usize,
    source: &'r SourceFile,
    text: Cow<'r, str>,
    last: u32,
    findings: BTreeMap<u32, Vec<&'r ReportedFinding>>,
    files: &'r Files<'r>,
}

impl<'r> Files<'r> {
    pub(crate) fn new(
        report: &'r Report,
        sources: &'r [SourceFile],
        fencing: &'r [Option<FencingReport>],
    ) -> Self {
        let size: usize = sources.iter().map(|source| source.text().len()).sum();
        let mut files = Self {
            report,
            sources,
            fencing,
            related: vec![BTreeSet::new(); report.files.len()],
            is_whole: size <= MOST_FOLDED,
        };
        for (home, file) in report.files.iter().enumerate() {
            for place in file.findings.iter().flat_map(|finding| &finding.related) {
                let home = files.home_of(place, home);
                if let Some(lines) = home.and_then(|home| files.related.get_mut(home)) {
                    lines.insert(place.start.line);
                }
            }
        }
        files
    }

    /// The file that a place of a finding is in, by its number; the finding is in the file `home`.
    pub(crate) fn home_of(&self, place: &Location, home: usize) -> Option<usize> {
        let Some(name) = &place.elsewhere else {
            return Some(home);
        };
        let mut files = self.report.files.iter().enumerate();
        // Two sources that are parts of one file have its name.
        files
            .find(|(at, file)| *at != home && file.name == *name)
            .map(|(at, _)| at)
    }

    /// Every file that there is something to say about.
    pub(crate) fn all(&self) -> impl Iterator<Item = Markup> {
        let files = self.report.files.iter().zip(self.sources).enumerate();
        files.map(|(at, (report, source))| self.file(at, report, source))
    }

    fn file(&self, at: usize, report: &FileReport, source: &SourceFile) -> Markup {
        let has_lines = !report.findings.is_empty() || !self.related[at].is_empty();
        html! {
            section.file id={ "file-" (at) } {
                h2 { (plain(&report.name)) small { (counts(report.findings.iter())) } }
                @if has_lines {
                    div.source { (File::new(at, report, source, self).hunks()) }
                }
                @if let Some(Some(fencing)) = self.fencing.get(at) {
                    // Who cannot point at it can still scroll it.
                    div.fencing id={ "fencing-" (at) } tabindex="0" role="region" aria-label=(fencing::summary(fencing)) {
                        (PreEscaped(fencing::svg(fencing)))
                    }
                }
            }
        }
    }
}

impl<'r> File<'r> {
    fn new(
        at: usize,
        report: &'r FileReport,
        source: &'r SourceFile,
        files: &'r Files<'r>,
    ) -> Self {
        let end = source.position(u32::MAX);
        // Behind a line end at the end of a file stands no line.
        let last = (end.line - u32::from(end.column == 1)).max(1);
        let mut findings: BTreeMap<u32, Vec<_>> = BTreeMap::new();
        for finding in &report.findings {
            let line = finding.primary.start.line.min(last);
            findings.entry(line).or_default().push(finding);
        }
        Self {
            at,
            source,
            text: masked_text(source),
            last,
            findings,
            files,
        }
    }

    /// The lines that are shown, each stretch behind the folded lines before it.
    fn hunks(&self) -> Markup {
        let mut next = 1;
        html! {
            @for lines in self.shown() {
                section.hunk {
                    (self.folded(next..=lines.start() - 1))
                    ({ next = lines.end() + 1; self.stretch(lines) })
                }
            }
            (self.folded(next..=self.last))
        }
    }

    /// The stretches of lines that are near a finding or named by one.
    fn shown(&self) -> Vec<RangeInclusive<u32>> {
        let near = |line: &u32| line.saturating_sub(NEAR).max(1)..=(line + NEAR).min(self.last);
        let related = self.files.related[self.at].iter();
        let related = related.filter(|line| **line <= self.last).copied();
        let lines: BTreeSet<u32> = self.findings.keys().flat_map(near).chain(related).collect();
        let mut stretches: Vec<RangeInclusive<u32>> = Vec::new();
        for line in lines {
            match stretches.last_mut() {
                Some(last) if *last.end() + 1 == line => *last = *last.start()..=line,
                _ => stretches.push(line..=line),
            }
        }
        stretches
    }

    fn folded(&self, lines: RangeInclusive<u32>) -> Markup {
        let (first, last) = (*lines.start(), *lines.end());
        html! {
            @if first <= last {
                @let name = if first == last { format!("line {first}") } else { format!("lines {first} to {last}") };
                @if self.files.is_whole && lines.clone().any(|number| !self.is_withheld(number)) {
                    details.folded { summary { (name) } (self.plain(lines)) }
                } @else {
                    p.folded { (name) }
                }
            }
        }
    }

    /// Lines without findings.
    fn plain(&self, lines: RangeInclusive<u32>) -> Markup {
        let related = &self.files.related[self.at];
        let lines = lines.filter(|number| related.contains(number) || !self.is_withheld(*number));
        let lines: Vec<_> = lines.collect();
        html! {
            @if !lines.is_empty() {
                pre { @for number in lines { (self.line(number).shown(&[], true)) } }
            }
        }
    }

    /// Lines, and below each its findings.
    fn stretch(&self, lines: RangeInclusive<u32>) -> Markup {
        let mut next = *lines.start();
        html! {
            @for (number, findings) in self.findings.range(lines.clone()) {
                (self.plain(next..=number - 1))
                ({ next = number + 1; self.with_findings(*number, findings) })
            }
            (self.plain(next..=*lines.end()))
        }
    }

    /// A line with its findings. Of a long line, each finding has its own part: a whole document may be on one line.
    fn with_findings(&self, number: u32, findings: &[&ReportedFinding]) -> Markup {
        let line = self.line(number);
        let cards = |findings: &[&ReportedFinding]| {
            html! { @for finding in findings { (card(finding, self.at, self.files)) } }
        };
        html! {
            @if line.is_long() {
                @for (at, finding) in findings.chunks(1).enumerate() {
                    pre { (line.shown(finding, at == 0)) }
                    (cards(finding))
                }
            } @else {
                pre { (line.shown(findings, true)) }
                (cards(findings))
            }
        }
    }

    /// Returns whether a line of a script or guide is not configuration, so that it is left out.
    fn is_withheld(&self, line: u32) -> bool {
        is_line_withheld(
            self.source,
            self.source.offset(Position { line, column: 1 }),
        )
    }

    fn line(&self, number: u32) -> Line<'_> {
        let start = self.source.offset(Position {
            line: number,
            column: 1,
        });
        Line {
            file: self.at,
            number,
            text: &self.text,
            range: self.source.line_span(start).range(),
        }
    }
}
