//! One source line, with its findings highlighted.

use std::ops::Range;

use cib_model::internal::StableSort as _;
use cib_rules::Severity;
use maud::{Html, html};

use crate::render::common::source_line::{DisplayLine, is_long};
use crate::report::ReportedFinding;
use crate::text::mask::MaskedText;

pub(super) struct Line<'f> {
    /// The index of the file in the report.
    pub(super) file: usize,
    pub(super) number: u32,
    /// The whole text of the file, with secrets masked. `range` is the line in it.
    pub(super) text: &'f MaskedText<'f>,
    pub(super) range: Range<usize>,
}

impl Line<'_> {
    /// Returns whether the line is too long to be shown in full.
    pub(super) fn is_long(&self) -> bool {
        is_long(self.text.text(), &self.range)
    }

    /// Renders the line with these findings highlighted. With `is_target`, it gets an id for links.
    pub(super) fn render(&self, findings: &[&ReportedFinding], is_target: bool) -> Html {
        let line = &self.range;
        let mut marks: Vec<(Range<usize>, Severity)> = findings
            .iter()
            .map(|finding| {
                let range = self.text.map(finding.primary.span.range());
                // A span that continues on the next line is highlighted to the end of this one.
                let start = range.start.clamp(line.start, line.end);
                (start..range.end.clamp(start, line.end), finding.severity)
            })
            .collect();
        marks.stable_sort_by_key(|(range, severity)| (range.start, std::cmp::Reverse(*severity)));
        let ranges: Vec<_> = marks.iter().map(|(range, _)| range.clone()).collect();
        let shown = DisplayLine::new(self.text.text(), line.clone(), &ranges);
        let mut end = 0;
        html! {
            span id=[is_target.then(|| format!("line-{}-{}", self.file, self.number))] data-line=(self.number) {
                @for (range, severity) in marks {
                    @let place = shown.map_range(self.text.text(), &range);
                    @if place.end > end.max(place.start) {
                        // If two highlights overlap, the second starts where the first ends.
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
