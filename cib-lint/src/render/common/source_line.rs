//! Prepares a source line for display. A long line is reduced to the text around its labels.

use std::ops::Range;

use cib_model::internal::StableSort as _;

use crate::text::sanitize::visible;

/// The maximum number of characters of a line that is shown in full.
const MAX_FULL_LINE: usize = 200;
/// The number of characters shown after a label in a longer line.
const DEFAULT_REACH: usize = 20;
/// The placeholder for omitted characters.
const ELLIPSIS: char = '…';

/// A source line that is sanitized and shortened for display.
pub(crate) struct DisplayLine {
    shown: String,
    pieces: Vec<Segment>,
}

/// A byte range of the source, and its offset in the displayed line.
struct Segment {
    source: Range<usize>,
    shown: usize,
}

impl DisplayLine {
    /// Prepares the byte range `line` of `text`, keeping these labels visible.
    pub(crate) fn new(text: &str, line: Range<usize>, labels: &[Range<usize>]) -> Self {
        let reach = if is_long(text, &line) {
            DEFAULT_REACH
        } else {
            MAX_FULL_LINE
        };
        Self::cut(text, line, labels, reach, 0)
    }

    /// Like [`Self::new`], with `reach` characters after each label, proportionate parts before and within it, and `extra`
    /// more characters at the end.
    pub(crate) fn cut(
        text: &str,
        line: Range<usize>,
        labels: &[Range<usize>],
        reach: usize,
        extra: usize,
    ) -> Self {
        let mut ranges = visible_ranges(text, &line, labels, reach);
        if let Some(last) = ranges.last_mut() {
            last.end = offset_after(text, last.end, extra, line.end);
        }

        let mut shown = String::new();
        let mut pieces = Vec::new();
        let mut end = line.start;
        for source in ranges {
            if source.start > end {
                shown.push(ELLIPSIS);
            }
            end = source.end;
            let at = shown.len();
            shown.extend(printable_chars(&text[source.clone()]));
            pieces.push(Segment { source, shown: at });
        }

        if end < line.end {
            shown.push(ELLIPSIS);
        }
        Self { shown, pieces }
    }

    pub(crate) fn text(&self) -> &str {
        &self.shown
    }

    /// Maps a byte range of the source to the displayed line.
    pub(crate) fn map_range(&self, text: &str, range: &Range<usize>) -> Range<usize> {
        let start = self.offset(text, range.start);
        start..self.offset(text, range.end).max(start)
    }

    fn offset(&self, text: &str, offset: usize) -> usize {
        let after = self
            .pieces
            .partition_point(|piece| piece.source.start <= offset);
        let Some(piece) = after.checked_sub(1).and_then(|at| self.pieces.get(at)) else {
            return 0;
        };
        let within = piece.source.start..offset.min(piece.source.end);
        let length = text
            .get(within)
            .map_or(0, |text| printable_chars(text).map(char::len_utf8).sum());
        piece.shown + length
    }
}

/// Returns the printable characters for a text. Tabs are kept, because their width depends on the column.
fn printable_chars(text: &str) -> impl Iterator<Item = char> {
    // A byte order mark takes no column.
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    text.chars().map(|c| if c == '\t' { c } else { visible(c) })
}

/// Returns whether a line is too long to be shown in full.
pub(crate) fn is_long(text: &str, line: &Range<usize>) -> bool {
    offset_after(text, line.start, MAX_FULL_LINE, line.end) < line.end
}

/// Returns the byte ranges of a line that are shown.
fn visible_ranges(
    text: &str,
    line: &Range<usize>,
    labels: &[Range<usize>],
    reach: usize,
) -> Vec<Range<usize>> {
    /// The number of characters that are always shown of each end of a label.
    const MIN_END: usize = 6;
    let from = |at, count| offset_before(text, at, count, line.start);
    let to = |at, count, limit| offset_after(text, at, count, limit);
    if labels.is_empty() {
        let head = line.start..to(line.start, 4 * reach, line.end);
        return vec![head];
    }

    let ends = labels.iter().flat_map(|label| {
        // The text before a value has its name, so it gets more room than the text after it.
        let start = from(label.start, 2 * reach)..to(label.start, 3 * reach + MIN_END, label.end);
        let end = from(label.end, reach + MIN_END).max(label.start)..to(label.end, reach, line.end);
        [start, end]
    });
    let mut parts: Vec<_> = ends.collect();
    parts.stable_sort_by_key(|part| (part.start, part.end));
    parts.dedup_by(|next, last| {
        let touches = next.start <= last.end;
        if touches {
            last.end = last.end.max(next.end);
        }
        touches
    });
    parts
}

/// Returns the offset `count` characters after `from`, but at most `limit`.
fn offset_after(text: &str, from: usize, count: usize, limit: usize) -> usize {
    let rest = text.get(from..limit).unwrap_or_default();
    rest.char_indices()
        .nth(count)
        .map_or(limit, |(at, _)| from + at)
}

/// Returns the offset `count` characters before `from`, but at least `limit`.
fn offset_before(text: &str, from: usize, count: usize, limit: usize) -> usize {
    let rest = text.get(limit..from).unwrap_or_default();
    let start = rest.char_indices().nth_back(count.saturating_sub(1));
    start.map_or(limit, |(at, _)| limit + at)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shows_short_line_in_full_and_sanitized() {
        let text = "\u{feff}<a\tb='\u{1b}\u{202e}é'>";
        let label = text.find('é').unwrap()..text.len() - 2;
        let line = DisplayLine::new(text, 0..text.len(), std::slice::from_ref(&label));
        assert_eq!(line.text(), "<a\tb='␛�é'>");
        assert_eq!(&line.text()[line.map_range(text, &label)], "é");
        assert_eq!(line.map_range(text, &(3..3)), 0..0);
        let end = text.len()..text.len();
        assert_eq!(
            line.map_range(text, &end),
            line.text().len()..line.text().len()
        );
    }

    #[test]
    fn shortens_long_line_around_labels() {
        let text = format!(
            "{}AB{}C{}",
            "x".repeat(500),
            "y".repeat(500),
            "z".repeat(500)
        );
        let labels = [500..502, 1002..1003];
        let line = DisplayLine::new(&text, 0..text.len(), &labels);
        assert!(line.text().chars().count() < 400);
        assert_eq!(line.text().matches(ELLIPSIS).count(), 3);
        for (label, shown) in labels.iter().zip(["AB", "C"]) {
            assert_eq!(&line.text()[line.map_range(&text, label)], shown);
        }
    }

    #[test]
    fn shows_both_ends_of_long_label() {
        let text = format!("<a b='{}'/>", "ü".repeat(100_000));
        let label = 6..text.len() - 3;
        let line = DisplayLine::new(&text, 0..text.len(), std::slice::from_ref(&label));
        assert!(line.text().chars().count() < 200);
        assert!(line.text().starts_with("<a b='ü") && line.text().ends_with("ü'/>"));
    }

    #[test]
    fn shows_start_of_long_unlabelled_line() {
        let text = "x".repeat(201);
        let line = DisplayLine::new(&text, 0..201, &[]);
        assert_eq!(line.text().chars().count(), 4 * DEFAULT_REACH + 1);
        assert!(line.text().ends_with(ELLIPSIS));
    }
}
