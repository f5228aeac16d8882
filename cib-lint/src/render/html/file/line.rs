//! One line of a source, with marks where its findings are.

use std::ops::Range;

use cib_rules::Severity;
use maud::{Markup, html};

use crate::render::common::source_line::{ShownLine, is_long};
use crate::report::ReportedFinding;

pub(super) struct Line<'f> {
    /// The number of the file.
    pub(super) file: usize,
    pub(super) number: u32,
    /// The text of the file without secrets, and which bytes of it the line is.
    pub(super) text: &'f str,
    pub(super) range: Range<usize>,
}

impl Line<'_> {
    /// Whether only parts of the line are shown.
    pub(super) fn is_long(&self) -> bool {
        is_long(self.text, &self.range)
    }

    /// The line with the places of these findings marked. Links lead to it if it `is_target`.
    pub(super) fn shown(&self, findings: &[&ReportedFinding], is_target: bool) -> Markup {
        let line = &self.range;
        let mut marks: Vec<(Range<usize>, Severity)> = findings
            .iter()
            .map(|finding| {
                let range = finding.primary.span.range();
                // A place that goes on in the next line is marked up to the end of this one.
                let start = range.start.clamp(line.start, line.end);
                (start..range.end.clamp(start, line.end), finding.severity)
            })
            .collect();
        marks.sort_by_key(|(range, severity)| (range.start, std::cmp::Reverse(*severity)));
        let ranges: Vec<_> = marks.iter().map(|(range, _)| range.clone()).collect();
        let shown = ShownLine::new(self.text, line.clone(), &ranges);
        let mut end = 0;
        html! {
            span id=[is_target.then(|| format!("line-{}-{}", self.file, self.number))] data-line=(self.number) {
                @for (range, severity) in marks {
                    @let place = shown.place(self.text, &range);
                    @if place.end > end.max(place.start) {
                        // Of two marks that overlap, the second begins where the first ends.
                        @let start = place.start.max(end);
                        (shown.text()[end..start])
                        mark.(severity.name()) { (shown.text()[start..place.end]) }
                        ({ end = place.end; "" })
                    }
                }
                (shown.text()[end..]) "\n"
            }
        }
    }
}
