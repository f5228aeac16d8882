//! The sources of a report: an excerpt for each finding, and each file in full.

mod line;

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::iter::once;

use cib_model::SourceFile;
use cib_model::secrets::is_line_withheld;
use cib_model::text::Position;
use foldhash::HashMap;
use line::Line;
use maud::{Html, html};

use super::counts;
use crate::render::common::problems::Problem;
use crate::render::common::summary::Totals;
use crate::report::{FileReport, Location, Report, ReportedFinding};
use crate::text::mask::MaskedText;
use crate::text::sanitize::plain;

/// The number of context lines before and after a line with a finding.
const CONTEXT_LINES: u32 = 1;
/// The maximum total size of the sources, in bytes, for which the report includes all their lines.
const MAX_FULL_BYTES: usize = 2 << 20;

/// The files of a report.
pub(super) struct Files<'r> {
    files: Vec<File<'r>>,
}

/// One file, with secrets masked in its text.
struct File<'r> {
    at: usize,
    report: &'r FileReport,
    source: &'r SourceFile,
    text: MaskedText<'r>,
    last: u32,
    /// The lines that findings link to.
    targets: BTreeSet<u32>,
}

impl<'r> Files<'r> {
    pub(super) fn new(report: &'r Report, sources: &'r [SourceFile]) -> Self {
        let files = report
            .files
            .iter()
            .zip(sources)
            .enumerate()
            .map(|(at, (report, source))| File::new(at, report, source));

        let mut files = Self {
            files: files.collect(),
        };
        for (at, file) in report.files.iter().enumerate() {
            let findings = file.findings();
            for place in findings.flat_map(|it| once(&it.primary).chain(&it.related)) {
                if let Some(file) = files
                    .file_index_of(place, at)
                    .and_then(|at| files.files.get_mut(at))
                {
                    file.targets.insert(place.start.line.min(file.last));
                }
            }
        }
        files
    }

    /// Returns the index of the file that contains a location. `file_index` is the file of the finding itself.
    pub(super) fn file_index_of(&self, place: &Location, file_index: usize) -> Option<usize> {
        let Some(name) = &place.elsewhere else {
            return Some(file_index);
        };
        let mut files = self.files.iter();
        // Two sources that are sections of one file have the same name.
        files.position(|file| file.at != file_index && file.report.name == *name)
    }

    pub(super) fn name(&self, file_index: usize) -> Cow<'r, str> {
        let file = self.files.get(file_index);
        file.map_or_default(|file| plain(&file.report.name))
    }

    /// Returns the number of the last line of a file. A finding at its very end can be on the line after that.
    pub(super) fn last_line(&self, file_index: usize) -> u32 {
        self.files.get(file_index).map_or(1, |file| file.last)
    }

    /// Returns the name of a file, unless it is the only one.
    pub(super) fn distinct_name(&self, file_index: usize) -> Option<Cow<'r, str>> {
        (self.files.len() > 1).then(|| self.name(file_index))
    }

    /// Renders the line of a finding with its context.
    pub(super) fn excerpt(&self, file_index: usize, finding: &ReportedFinding) -> Html {
        let Some(file) = self.files.get(file_index) else {
            return html! {};
        };

        let own = finding.primary.start.line.min(file.last);
        let near = own.saturating_sub(CONTEXT_LINES).max(1)..=(own + CONTEXT_LINES).min(file.last);
        html! {
            div.source {
                pre {
                    @for number in near {
                        @if number == own {
                            (file.line(number).render(&[finding], false))
                        } @else if !file.is_withheld(number) && !file.line(number).is_long() {
                            (file.line(number).render(&[], false))
                        }
                    }
                }
            }
        }
    }

    /// Renders a section for each file, with its folded text. If the sources are large, only link targets are included.
    pub(super) fn sections(&self, problems: &[Problem<'_>]) -> Html {
        let totals = Totals::by_file(problems, self.files.len());
        let size: usize = self.files.iter().map(|file| file.source.text().len()).sum();
        html! {
            @for file in &self.files {
                @let is_full = size <= MAX_FULL_BYTES && !file.targets.is_empty();
                @let marks = file.findings_by_line();
                @let lines = file.shown_lines(is_full);
                @let title = html! { b { (plain(&file.report.name)) } " " (counts(&totals[file.at])) };
                section.file id={ "file-" (file.at) } {
                    @if lines.is_empty() {
                        p { (title) }
                    } @else {
                        details.folded {
                            summary { (title) @if !is_full { " (only the lines that findings refer to)" } }
                            div.source { pre { @for number in lines { (file.line(number).render(marks.get(&number).map_or(&[], Vec::as_slice), true)) } } }
                        }
                    }
                }
            }
        }
    }
}

impl<'r> File<'r> {
    fn new(at: usize, report: &'r FileReport, source: &'r SourceFile) -> Self {
        let end = source.position(u32::MAX);
        Self {
            at,
            report,
            source,
            text: MaskedText::of(source),
            // A trailing newline does not start another line.
            last: (end.line - u32::from(end.column == 1)).max(1),
            targets: BTreeSet::new(),
        }
    }

    fn findings_by_line(&self) -> HashMap<u32, Vec<&'r ReportedFinding>> {
        let mut by_line = HashMap::<_, Vec<_>>::default();
        for finding in self.report.findings() {
            let line = finding.primary.start.line.min(self.last);
            by_line.entry(line).or_default().push(finding);
        }
        by_line
    }

    fn shown_lines(&self, is_full: bool) -> BTreeSet<u32> {
        let all = (1..=self.last).filter(|number| is_full && !self.is_withheld(*number));
        all.chain(self.targets.iter().copied()).collect()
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
            range: self.text.map(self.source.line_span(start).range()),
        }
    }
}
