//! A text that was put together from pieces of another, each of which knows where it was.

use std::ops::Range;

use crate::text::Span;

/// A name or value as Pacemaker is to see it, with the places in the original that it comes from.
///
/// A reader takes quotes and escapes away, joins words, and cuts at `=` or `:`; the places follow.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Phrase {
    text: String,
    /// In the order of the text, without gaps.
    pieces: Vec<Piece>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Piece {
    /// Where it begins in the text of the phrase.
    start: usize,
    place: Span,
    /// Whether the original has the same bytes there, so that each of them has a place of its own.
    is_same: bool,
}

/// A piece of a phrase with its text.
pub(crate) struct Part<'p> {
    pub(crate) text: &'p str,
    pub(crate) place: Span,
    pub(crate) is_same: bool,
}

impl Phrase {
    /// Text that is in the original as it is here. `start` is its first byte there.
    pub(crate) fn same(text: &str, start: usize) -> Self {
        let place = Span::from_range(&(start..start + text.len()));
        Self::of(text, place, true)
    }

    /// Text that the original writes otherwise, or only implies at this place.
    pub(crate) fn instead(text: impl Into<String>, place: Span) -> Self {
        Self::of(text, place, false)
    }

    /// Text that the original does not have anywhere: whatever is found in it is not reported.
    pub(crate) fn nowhere(text: impl Into<String>) -> Self {
        Self::of(text, Span::NONE, false)
    }

    fn of(text: impl Into<String>, place: Span, is_same: bool) -> Self {
        let piece = Piece {
            start: 0,
            place,
            is_same,
        };
        Self {
            text: text.into(),
            pieces: vec![piece],
        }
    }

    /// Puts another one behind it.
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
        // An empty piece only counts while there is nothing else: it says where an empty value is.
        self.pieces
            .extend(pieces.filter(|piece| start == 0 || piece.start < start + other.text.len()));
    }

    pub(crate) fn text(&self) -> &str {
        &self.text
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.text.is_empty()
    }

    /// Some bytes of it, with their places.
    pub(crate) fn part(&self, range: Range<usize>) -> Self {
        let text = self.text.get(range.clone()).unwrap_or_default();
        let mut part = Self {
            text: text.to_owned(),
            pieces: Vec::new(),
        };
        // A command may have thousands of lines, and each word is a part of it.
        let behind = self
            .pieces
            .partition_point(|piece| piece.start < range.start);
        for at in behind.saturating_sub(1)..self.pieces.len() {
            let Some(piece) = self.pieces.get(at) else {
                break;
            };
            if piece.start > range.end {
                break;
            }
            let end = self.end_of(at);
            let is_touched = piece.start < range.end && range.start < end;
            let holds_empty = range.is_empty() && piece.start <= range.start && range.start <= end;
            if !is_touched && !holds_empty {
                continue;
            }
            let skipped = range.start.saturating_sub(piece.start);
            let kept = range.end.min(end).saturating_sub(piece.start);
            let place = if piece.is_same {
                piece.place.part(&(skipped..kept))
            } else {
                piece.place
            };
            part.pieces.push(Piece {
                start: piece.start.saturating_sub(range.start),
                place,
                ..*piece
            });
            if holds_empty {
                break;
            }
        }
        part
    }

    /// What is before and behind the first of these characters.
    pub(crate) fn split_once(&self, sign: char) -> Option<(Self, Self)> {
        let at = self.text.find(sign)?;
        let behind = at + sign.len_utf8();
        Some((self.part(0..at), self.part(behind..self.text.len())))
    }

    /// From the first to the last place that it has.
    pub(crate) fn place(&self) -> Span {
        let mut places = self.pieces.iter().map(|piece| piece.place);
        let places = places.by_ref().filter(|place| !place.is_none());
        let union = |one: Span, other: Span| {
            Span::new(one.start().min(other.start()), one.end().max(other.end()))
        };
        places.reduce(union).unwrap_or(Span::NONE)
    }

    pub(crate) fn parts(&self) -> impl Iterator<Item = Part<'_>> {
        self.pieces.iter().enumerate().map(|(at, piece)| Part {
            text: &self.text[piece.start..self.end_of(at)],
            place: piece.place,
            is_same: piece.is_same,
        })
    }

    fn end_of(&self, piece: usize) -> usize {
        let next = self.pieces.get(piece + 1);
        next.map_or(self.text.len(), |next| next.start)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `a"b c"d` at byte 10: `ab cd`.
    fn quoted() -> Phrase {
        let mut phrase = Phrase::same("a", 10);
        phrase.push(&Phrase::same("b c", 12));
        phrase.push(&Phrase::same("d", 16));
        phrase
    }

    #[test]
    fn a_part_knows_its_places() {
        let phrase = quoted();
        assert_eq!(phrase.text(), "ab cd");
        assert_eq!(phrase.place(), Span::new(10, 17));
        let (before, behind) = phrase.split_once(' ').unwrap();
        assert_eq!((before.text(), before.place()), ("ab", Span::new(10, 13)));
        assert_eq!((behind.text(), behind.place()), ("cd", Span::new(14, 17)));
        assert_eq!(phrase.part(3..4).place(), Span::new(14, 15));
    }

    #[test]
    fn an_empty_part_has_a_place_too() {
        let (name, value) = Phrase::same("ip=", 5).split_once('=').unwrap();
        assert_eq!(name.place(), Span::new(5, 7));
        assert_eq!(value.place(), Span::new(8, 8));
        assert_eq!(value.text(), "");
        let mut phrase = Phrase::default();
        phrase.push(&value);
        assert_eq!(phrase.place(), Span::new(8, 8));
        phrase.push(&Phrase::same("x", 20));
        assert_eq!(phrase, Phrase::same("x", 20));
    }

    #[test]
    fn what_is_written_otherwise_stands_for_all_of_its_place() {
        let mut phrase = Phrase::instead("-INFINITY", Span::new(3, 7));
        assert_eq!(phrase.part(1..4).place(), Span::new(3, 7));
        phrase.push(&Phrase::nowhere("x"));
        assert_eq!(phrase.place(), Span::new(3, 7));
        assert!(phrase.part(9..10).place().is_none());
    }
}
