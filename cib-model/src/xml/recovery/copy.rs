//! A text made from another by edits, and the way back.

use crate::text::{Edit, SourceFile, Span, apply_edits};

/// A changed text that knows where each of its places was before.
#[derive(Debug)]
pub(super) struct Copy {
    source: SourceFile,
    /// In the order of the text; the first is at its start.
    pieces: Vec<Piece>,
}

/// Some bytes of the copy, up to the next piece.
#[derive(Debug, Clone, Copy)]
struct Piece {
    here: u32,
    before: u32,
    /// Whether the bytes are the same. Else all of them stand for all that was there before.
    is_kept: bool,
}

impl Copy {
    /// The text after these edits, which must be in order and apart from each other.
    pub(super) fn new(original: &SourceFile, edits: &[Edit]) -> Self {
        let mut pieces = Vec::with_capacity(edits.len() * 2 + 1);
        let (mut here, mut before) = (0, 0);
        let mut piece = |here, before, is_kept| {
            pieces.push(Piece {
                here,
                before,
                is_kept,
            });
        };
        piece(here, before, true);
        for edit in edits {
            here += edit.span.start().saturating_sub(before);
            piece(here, edit.span.start(), false);
            here += u32::try_from(edit.text.len()).unwrap_or_default();
            before = edit.span.end();
            piece(here, before, true);
        }
        Self {
            source: SourceFile::new(original.name(), apply_edits(original.text(), edits)),
            pieces,
        }
    }

    pub(super) fn source(&self) -> &SourceFile {
        &self.source
    }

    /// Where a place of this text was before.
    fn original(&self, place: Span) -> Span {
        if place.is_none() {
            return place;
        }
        let start = self.piece_at(place.start()).0;
        let start = start.place(place.start());
        if place.is_empty() {
            return Span::new(start, start);
        }
        let (last, next) = self.piece_at(place.end() - 1);
        let end = match next {
            Some(next) if !last.is_kept => next.before,
            _ => last.place(place.end()),
        };
        Span::new(start, end)
    }

    /// The piece that has this byte, and the one behind it.
    fn piece_at(&self, at: u32) -> (Piece, Option<Piece>) {
        let behind = self.pieces.partition_point(|piece| piece.here <= at);
        let start = Piece {
            here: 0,
            before: 0,
            is_kept: true,
        };
        let piece = self.pieces.get(behind.saturating_sub(1)).copied();
        (piece.unwrap_or(start), self.pieces.get(behind).copied())
    }
}

impl Piece {
    fn place(self, at: u32) -> u32 {
        if self.is_kept {
            self.before + (at - self.here)
        } else {
            self.before
        }
    }
}

/// Where a place of the last copy is in the text that the first was made from.
pub(super) fn original(copies: &[Copy], place: Span) -> Span {
    let copies = copies.iter().rev();
    copies.fold(place, |place, copy| copy.original(place))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn places_lead_back() {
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
        let copy = Copy::new(&original, &edits);
        assert_eq!(copy.source().text(), "b \"c\" xxd");
        let before = |start, end| original.slice(copy.original(Span::new(start, end)));
        assert_eq!(before(0, 1), "b");
        assert_eq!(before(2, 5), "“c”");
        assert_eq!(before(3, 4), "c");
        assert_eq!(before(8, 9), "d");
        assert_eq!(before(6, 9), "d");
        assert_eq!(before(6, 7), "", "nothing was there");
        assert!(copy.original(Span::NONE).is_none());
    }
}
