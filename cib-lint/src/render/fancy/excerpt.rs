//! Source excerpts for findings, with secrets masked, control characters replaced and lines cut to the terminal's width.
//!
//! miette gets one prepared line at a time, because it hides a label at the end of a text, panics on
//! one past the end, and never shortens a line.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::ops::Range;

use cib_model::SourceFile;
use cib_model::internal::{SortedGroups, in_key_order};
use foldhash::HashMap;
use miette::{GraphicalReportHandler, GraphicalTheme, LabeledSpan, MietteDiagnostic};
use textwrap::core::display_width;

use crate::render::common::source_line::DisplayLine;
use crate::report::{Location, ReportedFinding};
use crate::text::mask::MaskedText;
use crate::text::sanitize::plain;
use crate::text::terminal::wrap_unbroken;

/// The columns that miette needs around a line number, and before the text of a label.
const MARGIN: usize = 4;
/// The number of columns that the text of a label gets at least, unless it is shorter.
const MIN_LABEL_WIDTH: usize = 28;

/// A byte range, and the text below its underline.
type Label = (Range<usize>, String);

/// Draws excerpts of the sources of a report.
pub(super) struct Excerpts<'a> {
    /// Each source, and its text with secrets masked.
    sources: Vec<(&'a SourceFile, OnceCell<MaskedText<'a>>)>,
    handler: GraphicalReportHandler,
    width: usize,
}

impl<'a> Excerpts<'a> {
    pub(super) fn new(sources: &'a [SourceFile], color: bool, width: usize) -> Self {
        let theme = if color {
            GraphicalTheme::unicode()
        } else {
            GraphicalTheme::unicode_nocolor()
        };
        Self {
            sources: sources.iter().map(|it| (it, OnceCell::new())).collect(),
            handler: GraphicalReportHandler::new_themed(theme),
            width,
        }
    }

    /// Returns the output lines for the locations of a finding: one box for each file, starting with its own.
    pub(super) fn draw(&self, file: usize, finding: &ReportedFinding) -> Vec<String> {
        let mut by_file = SortedGroups::default();
        for place in std::iter::once(&finding.primary).chain(&finding.related) {
            // Two sources that are sections of one file have the same name.
            let other = place.elsewhere.as_deref().and_then(|name| {
                let mut sources = self.sources.iter().enumerate();
                sources.position(|(at, (source, _))| at != file && source.name() == name)
            });
            by_file.push(other, place);
        }
        let boxes = by_file.into_iter().filter_map(|(other, places)| {
            let (source, text) = self.sources.get(other.unwrap_or(file))?;
            Some(self.draw_box(source, text.get_or_init(|| MaskedText::of(source)), &places))
        });
        boxes.flatten().collect()
    }

    /// Draws the lines of these places in one source. The header names the first place.
    fn draw_box(
        &self,
        source: &SourceFile,
        masked: &MaskedText<'_>,
        places: &[&Location],
    ) -> Vec<String> {
        let mut by_line: HashMap<u32, Vec<&Location>> = HashMap::default();
        for place in places {
            by_line.entry(place.start.line).or_default().push(place);
        }

        let digits = by_line.keys().max().map_or(1, |it| it.to_string().len());
        let room = self.width.saturating_sub(digits + MARGIN);
        let indent = " ".repeat(digits + 2);
        let start = places[0].start;
        let name = plain(source.name());
        let mut lines = vec![format!(
            "{indent}╭─[{name}:{}:{}]",
            start.line, start.column
        )];

        for (number, places) in in_key_order(by_line) {
            let line = masked.map(source.line_span(places[0].span.start()).range());
            let text = masked.text();
            let labels = merged_labels(masked, &line, &places);
            // Labels that do not fit into one line each get their own.
            let each = || {
                labels
                    .chunks(1)
                    .filter_map(|it| fit(text, &line, it, room, 0))
                    .collect()
            };

            for (shown, labels) in
                fit(text, &line, &labels, room, 4).map_or_else(each, |it| vec![it])
            {
                lines.push(format!(" {number:digits$} │ {shown}"));
                let underlines = self.underline(shown, labels).into_iter();
                lines.extend(underlines.map(|it| format!("{indent}·{it}")));
            }
        }

        lines.push(format!("{indent}╰────"));
        lines
    }

    /// Returns the underlines and label texts that miette draws below a line, without the gutter.
    fn underline(&self, line: String, labels: Vec<Label>) -> Vec<String> {
        let labels = labels.into_iter().map(|(range, text)| {
            LabeledSpan::new_with_span(Some(text).filter(|it| !it.is_empty()), range)
        });
        let diagnostic = MietteDiagnostic::new("").with_labels(labels);
        let report = miette::Report::new(diagnostic).with_source_code(line + "\n");
        let mut drawn = String::new();
        // Writing to a string does not fail.
        let _ = self.handler.render_report(&mut drawn, &*report);
        let below = drawn
            .lines()
            .filter_map(|it| it.trim_start().strip_prefix('·'));
        below.map(str::to_owned).collect()
    }
}

/// Returns the labels of a line. A label that continues on the next line is cut, and labels with the same range become one.
fn merged_labels(masked: &MaskedText<'_>, line: &Range<usize>, places: &[&Location]) -> Vec<Label> {
    let mut texts: HashMap<[usize; 2], Vec<Cow<'_, str>>> = HashMap::default();
    for place in places {
        let Range { start, end } = masked.map(place.span.range());
        let texts = texts
            .entry([start, end].map(|it| it.clamp(line.start, line.end)))
            .or_default();
        texts.extend(Some(plain(&place.text)).filter(|it| !it.is_empty()));
    }
    in_key_order(texts)
        .into_iter()
        .map(|([start, end], texts)| (start..end, texts.join("; ")))
        .collect()
}

/// Cuts a line so that it and its labels fit into `room` columns. Returns `None` if that leaves less than `min_reach`
/// characters after a label.
fn fit(
    text: &str,
    line: &Range<usize>,
    labels: &[Label],
    room: usize,
    min_reach: usize,
) -> Option<(String, Vec<Label>)> {
    let ranges: Vec<_> = labels.iter().map(|(range, _)| range.clone()).collect();
    let before = text
        .get(line.start..ranges.first()?.start)
        .unwrap_or_default();
    let without_indent = ranges[0].start - before.trim_start().len()..line.end;
    (min_reach..=room).rev().find_map(|reach| {
        let cut = |extra| DisplayLine::cut(text, without_indent.clone(), &ranges, reach, extra);
        let is_narrow = |line: &DisplayLine| display_width(&line.text().replace('\t', " ")) <= room;

        // Label texts limit the part before them, but not the part after them.
        let shortest = cut(0);
        let spare = room.saturating_sub(display_width(shortest.text()));
        if spare == 0 && reach > 0 && !is_narrow(&shortest) {
            return None;
        }

        let filled = cut(spare);
        let cut = if is_narrow(&filled) { filled } else { shortest };
        let shown = cut.text().replace('\t', " ");
        let mut fits = display_width(&shown) <= room;
        let labels = labels.iter().map(|(range, words)| {
            let range = cut.map_range(text, range);
            let middle =
                display_width(&shown[..range.start]).midpoint(display_width(&shown[..range.end]));
            let left = room.saturating_sub(middle + MARGIN);
            let lines = wrap_unbroken(words.split(' '), left);
            fits &= words.is_empty()
                || (left >= display_width(words).min(MIN_LABEL_WIDTH)
                    && lines.iter().all(|it| display_width(it) <= left));
            (range, lines.join("\n"))
        });
        let labels = labels.collect();
        (fits || reach == 0).then_some((shown, labels))
    })
}
