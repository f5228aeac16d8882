//! A string that tracks the source span of each of its pieces.

use std::ops::Range;

use crate::text::Span;

/// A string, such as a name or value, whose pieces map back to spans in the source text.
///
/// The spans stay correct when a reader removes quotes and escapes, joins words, or splits at `=` or `:`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct SpannedText {
    text: String,
    /// The pieces that cover `text`, in order and without gaps.
    pieces: Vec<Piece>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Piece {
    /// The offset of the piece in the text.
    start: usize,
    span: Span,
    /// Whether the source has exactly these bytes, so that each byte maps to its own source offset.
    is_verbatim: bool,
}

/// A piece of a [`SpannedText`], with its text and source span.
pub(crate) struct TextPart<'p> {
    pub(crate) text: &'p str,
    pub(crate) span: Span,
    pub(crate) is_verbatim: bool,
}

impl SpannedText {
    /// Creates text that appears unchanged in the source at byte offset `start`.
    pub(crate) fn verbatim(text: &str, start: usize) -> Self {
        let span = Span::from_range(&(start..start + text.len()));
        Self::from_piece(text, span, true)
    }

    /// Creates text that the source spells differently or only implies. All of it maps to `span`.
    pub(crate) fn replaced(text: impl Into<String>, span: Span) -> Self {
        Self::from_piece(text, span, false)
    }

    /// Creates text that has no location in the source. Findings in it are not reported.
    pub(crate) fn synthetic(text: impl Into<String>) -> Self {
        Self::from_piece(text, Span::NONE, false)
    }

    fn from_piece(text: impl Into<String>, span: Span, is_verbatim: bool) -> Self {
        let piece = Piece {
            start: 0,
            span,
            is_verbatim,
        };
        Self {
            text: text.into(),
            pieces: vec![piece],
        }
    }

    /// Appends `other`.
    pub(crate) fn push(&mut self, other: &Self) {
        let start = self.text.len();
        if start == 0 {
            self.pieces.clear();
        }
        self.text.push_str(&other.text);
        let pieces = other.pieces.iter().map(|piece| Piece {
            start: start + piece.start,
            ..*piece
        });
        // Keep an empty piece only while the text is empty, to record the location of an empty value.
        self.pieces
            .extend(pieces.filter(|piece| start == 0 || piece.start < start + other.text.len()));
    }

    pub(crate) fn text(&self) -> &str {
        &self.text
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.text.is_empty()
    }

    /// Returns a byte range of the text, with the matching source spans.
    pub(crate) fn slice(&self, range: Range<usize>) -> Self {
        let text = self.text.get(range.clone()).unwrap_or_default();
        let mut part = Self {
            text: text.to_owned(),
            pieces: Vec::new(),
        };

        // Use a binary search, because a command can have thousands of lines and is sliced once for each word.
        let after = self
            .pieces
            .partition_point(|piece| piece.start < range.start);
        for at in after.saturating_sub(1)..self.pieces.len() {
            let Some(piece) = self.pieces.get(at) else {
                break;
            };
            if piece.start > range.end {
                break;
            }

            let end = self.piece_end(at);
            let is_touched = piece.start < range.end && range.start < end;
            let contains_empty_range =
                range.is_empty() && piece.start <= range.start && range.start <= end;
            if !is_touched && !contains_empty_range {
                continue;
            }

            let skipped = range.start.saturating_sub(piece.start);
            let kept = range.end.min(end).saturating_sub(piece.start);
            let span = if piece.is_verbatim {
                piece.span.part(&(skipped..kept))
            } else {
                piece.span
            };
            part.pieces.push(Piece {
                start: piece.start.saturating_sub(range.start),
                span,
                ..*piece
            });
            if contains_empty_range {
                break;
            }
        }
        part
    }

    /// Splits the text at the first occurrence of a character.
    pub(crate) fn split_once(&self, sign: char) -> Option<(Self, Self)> {
        let at = self.text.find(sign)?;
        let after = at + sign.len_utf8();
        Some((self.slice(0..at), self.slice(after..self.text.len())))
    }

    /// Returns the smallest source span that covers all pieces, or [`Span::NONE`] if none has a span.
    pub(crate) fn span(&self) -> Span {
        let spans = self.pieces.iter().map(|piece| piece.span);
        spans.fold(Span::NONE, Span::union)
    }

    /// Returns the text without surrounding whitespace.
    pub(crate) fn trimmed(&self) -> Self {
        let end = self.text.trim_end().len();
        self.slice(end - self.text.trim().len()..end)
    }

    /// Joins words with spaces.
    pub(crate) fn join<'w>(words: impl IntoIterator<Item = &'w Self>) -> Self {
        let mut joined = Self::default();
        for word in words {
            if !joined.is_empty() {
                joined.push(&Self::replaced(" ", word.slice(0..0).span()));
            }
            joined.push(word);
        }
        joined
    }

    /// Replaces all occurrences of `from`.
    pub(crate) fn replace(&self, from: &str, to: &str) -> Self {
        let mut replaced = Self::default();
        let mut copied = 0;
        for (at, _) in self.text.match_indices(from) {
            replaced.push(&self.slice(copied..at));
            copied = at + from.len();
            replaced.push(&Self::replaced(to, self.slice(at..copied).span()));
        }
        replaced.push(&self.slice(copied..self.text.len()));
        replaced
    }

    pub(crate) fn parts(&self) -> impl Iterator<Item = TextPart<'_>> {
        self.pieces.iter().enumerate().map(|(at, piece)| TextPart {
            text: &self.text[piece.start..self.piece_end(at)],
            span: piece.span,
            is_verbatim: piece.is_verbatim,
        })
    }

    fn piece_end(&self, piece: usize) -> usize {
        let next = self.pieces.get(piece + 1);
        next.map_or(self.text.len(), |next| next.start)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the word `ab cd`, as parsed from `a"b c"d` at byte 10.
    fn quoted_word() -> SpannedText {
        let mut spanned = SpannedText::verbatim("a", 10);
        spanned.push(&SpannedText::verbatim("b c", 12));
        spanned.push(&SpannedText::verbatim("d", 16));
        spanned
    }

    #[test]
    fn slice_keeps_source_spans() {
        let spanned = quoted_word();
        assert_eq!(spanned.text(), "ab cd");
        assert_eq!(spanned.span(), Span::new(10, 17));
        let (before, after) = spanned.split_once(' ').unwrap();
        assert_eq!((before.text(), before.span()), ("ab", Span::new(10, 13)));
        assert_eq!((after.text(), after.span()), ("cd", Span::new(14, 17)));
        assert_eq!(spanned.slice(3..4).span(), Span::new(14, 15));
    }

    #[test]
    fn empty_slice_has_a_span() {
        let (name, value) = SpannedText::verbatim("ip=", 5).split_once('=').unwrap();
        assert_eq!(name.span(), Span::new(5, 7));
        assert_eq!(value.span(), Span::new(8, 8));
        assert_eq!(value.text(), "");
        let mut spanned = SpannedText::default();
        spanned.push(&value);
        assert_eq!(spanned.span(), Span::new(8, 8));
        spanned.push(&SpannedText::verbatim("x", 20));
        assert_eq!(spanned, SpannedText::verbatim("x", 20));
    }

    #[test]
    fn replaced_text_maps_to_its_whole_span() {
        let mut spanned = SpannedText::replaced("-INFINITY", Span::new(3, 7));
        assert_eq!(spanned.slice(1..4).span(), Span::new(3, 7));
        spanned.push(&SpannedText::synthetic("x"));
        assert_eq!(spanned.span(), Span::new(3, 7));
        assert!(spanned.slice(9..10).span().is_none());
    }
}
