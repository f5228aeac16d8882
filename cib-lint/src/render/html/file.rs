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

/// The number of context lines before and after a line with a finding.
const CONTEXT_LINES: u32 = 2;
/// The maximum total size of the sources, in bytes, for which folded lines are included in the report.
const MAX_FOLDED_BYTES: usize = 2 << 20;

/// The files of a report.
pub(crate) struct Files<'r> {
    report: &'r Report,
    sources: &'r [SourceFile],
    fencing: &'r [Option<FencingReport>],
    /// For each file, the lines that are related locations of some finding.
    related: Vec<BTreeSet<u32>>,
    /// Whether the report includes the folded lines.
    includes_folded: bool,
}

/// One file, with secrets masked in its text.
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
            includes_folded: size <= MAX_FOLDED_BYTES,
        };
        for (file_index, file) in report.files.iter().enumerate() {
            for place in file.findings.iter().flat_map(|finding| &finding.related) {
                let file_index = files.file_index_of(place, file_index);
                if let Some(lines) =
                    file_index.and_then(|file_index| files.related.get_mut(file_index))
                {
                    lines.insert(place.start.line);
                }
            }
        }
        files
    }

    /// Returns the index of the file that contains a location. `file_index` is the file of the finding itself.
    pub(crate) fn file_index_of(&self, place: &Location, file_index: usize) -> Option<usize> {
        let Some(name) = &place.elsewhere else {
            return Some(file_index);
        };
        let mut files = self.report.files.iter().enumerate();
        // Two sources that are sections of one file have the same name.
        files
            .find(|(at, file)| *at != file_index && file.name == *name)
            .map(|(at, _)| at)
    }

    /// Renders a section for each file.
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
                    // `tabindex` lets keyboard users scroll the picture.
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
        // A trailing newline does not start another line.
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

    /// Renders the visible line ranges, each preceded by the folded lines before it.
    fn hunks(&self) -> Markup {
        let mut next = 1;
        html! {
            @for lines in self.visible_ranges() {
                section.hunk {
                    (self.folded(next..=lines.start() - 1))
                    ({ next = lines.end() + 1; self.render_range(lines) })
                }
            }
            (self.folded(next..=self.last))
        }
    }

    /// Returns the line ranges that are near a finding or are related locations.
    fn visible_ranges(&self) -> Vec<RangeInclusive<u32>> {
        let near = |line: &u32| {
            line.saturating_sub(CONTEXT_LINES).max(1)..=(line + CONTEXT_LINES).min(self.last)
        };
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
                @if self.files.includes_folded && lines.clone().any(|number| !self.is_withheld(number)) {
                    details.folded { summary { (name) } (self.render_plain_lines(lines)) }
                } @else {
                    p.folded { (name) }
                }
            }
        }
    }

    /// Renders lines without findings.
    fn render_plain_lines(&self, lines: RangeInclusive<u32>) -> Markup {
        let related = &self.files.related[self.at];
        let lines = lines.filter(|number| related.contains(number) || !self.is_withheld(*number));
        let lines: Vec<_> = lines.collect();
        html! {
            @if !lines.is_empty() {
                pre { @for number in lines { (self.line(number).render(&[], true)) } }
            }
        }
    }

    /// Renders a range of lines, each followed by its findings.
    fn render_range(&self, lines: RangeInclusive<u32>) -> Markup {
        let mut next = *lines.start();
        html! {
            @for (number, findings) in self.findings.range(lines.clone()) {
                (self.render_plain_lines(next..=number - 1))
                ({ next = number + 1; self.with_findings(*number, findings) })
            }
            (self.render_plain_lines(next..=*lines.end()))
        }
    }

    /// Renders a line with its findings. For a long line, each finding gets its own excerpt: a whole document may be on
    /// one line.
    fn with_findings(&self, number: u32, findings: &[&ReportedFinding]) -> Markup {
        let line = self.line(number);
        let cards = |findings: &[&ReportedFinding]| {
            html! { @for finding in findings { (card(finding, self.at, self.files)) } }
        };
        html! {
            @if line.is_long() {
                @for (at, finding) in findings.chunks(1).enumerate() {
                    pre { (line.render(finding, at == 0)) }
                    (cards(finding))
                }
            } @else {
                pre { (line.render(findings, true)) }
                (cards(findings))
            }
        }
    }

    /// Returns whether a line must be left out because it is part of a script or guide, not of the configuration.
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
