//! An edited copy of a text, with a mapping of positions back to the original.

use crate::text::{Edit, SourceFile, Span, apply_edits};

/// An edited copy of a text that can map its spans back to the original.
#[derive(Debug)]
pub(super) struct EditedCopy {
    source: SourceFile,
    /// The segments in order of position. The first starts at offset 0.
    segments: Vec<Segment>,
}

/// A run of bytes in the copy, which extends to the start of the next segment.
#[derive(Debug, Clone, Copy)]
struct Segment {
    copy_offset: u32,
    source_offset: u32,
    /// Whether the bytes are unchanged. If not, every position maps to the whole replaced range.
    is_kept: bool,
}

impl EditedCopy {
    /// Applies `edits`, which must be sorted and must not overlap.
    pub(super) fn new(original: &SourceFile, edits: &[Edit]) -> Self {
        let mut segments = Vec::with_capacity(edits.len() * 2 + 1);
        let mut copy_offset = 0;
        let mut source_offset = 0;
        let mut segment = |copy_offset, source_offset, is_kept| {
            segments.push(Segment {
                copy_offset,
                source_offset,
                is_kept,
            });
        };
        segment(copy_offset, source_offset, true);

        for edit in edits {
            copy_offset += edit.span.start().saturating_sub(source_offset);
            segment(copy_offset, edit.span.start(), false);
            copy_offset += u32::try_from(edit.text.len()).unwrap_or_default();
            source_offset = edit.span.end();
            segment(copy_offset, source_offset, true);
        }

        Self {
            source: SourceFile::new(original.name(), apply_edits(original.text(), edits)),
            segments,
        }
    }

    pub(super) fn edited_file(&self) -> &SourceFile {
        &self.source
    }

    /// Maps a span of this copy to the text that it was made from.
    fn original_span(&self, span: Span) -> Span {
        if span.is_none() {
            return span;
        }
        let start = self.segment_at(span.start()).0;
        let start = start.map_offset(span.start());
        if span.is_empty() {
            return Span::new(start, start);
        }
        let (last, next) = self.segment_at(span.end() - 1);
        let end = match next {
            Some(next) if !last.is_kept => next.source_offset,
            _ => last.map_offset(span.end()),
        };
        Span::new(start, end)
    }

    /// Returns the segment that contains offset `at`, and the next segment.
    fn segment_at(&self, at: u32) -> (Segment, Option<Segment>) {
        let after = self
            .segments
            .partition_point(|segment| segment.copy_offset <= at);
        let start = Segment {
            copy_offset: 0,
            source_offset: 0,
            is_kept: true,
        };
        let segment = self.segments.get(after.saturating_sub(1)).copied();
        (segment.unwrap_or(start), self.segments.get(after).copied())
    }
}

impl Segment {
    fn map_offset(self, at: u32) -> u32 {
        if self.is_kept {
            self.source_offset + (at - self.copy_offset)
        } else {
            self.source_offset
        }
    }
}

/// Maps a span of the last copy back through all copies to the original text.
pub(super) fn original_span(copies: &[EditedCopy], span: Span) -> Span {
    let copies = copies.iter().rev();
    copies.fold(span, |span, copy| copy.original_span(span))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn maps_spans_back_to_original() {
        let original = SourceFile::new("t", "ab “c” d");
        let edit = |start, end, text: &str| Edit {
            span: Span::new(start, end),
            text: text.to_owned(),
        };
        let edits = [
            edit(0, 1, ""),
            edit(3, 6, "\""),
            edit(7, 10, "\""),
            edit(11, 11, "xx"),
        ];
        let copy = EditedCopy::new(&original, &edits);
        assert_eq!(copy.edited_file().text(), "b \"c\" xxd");
        let source_text = |start, end| original.slice(copy.original_span(Span::new(start, end)));
        assert_eq!(source_text(0, 1), "b");
        assert_eq!(source_text(2, 5), "“c”");
        assert_eq!(source_text(3, 4), "c");
        assert_eq!(source_text(8, 9), "d");
        assert_eq!(source_text(6, 9), "d");
        assert_eq!(source_text(6, 7), "", "nothing was there");
        assert!(copy.original_span(Span::NONE).is_none());
    }
}
