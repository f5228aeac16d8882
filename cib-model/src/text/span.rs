//! Byte ranges in a source file.

use std::ops::Range;

/// A half-open range of bytes in one [`SourceFile`](crate::text::source::SourceFile).
///
/// Offsets are 32 bits wide. Larger files are rejected when they are read.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Span {
    start: u32,
    end: u32,
}

impl Span {
    /// The span of a value that was created by code and has no source location.
    pub const NONE: Self = Self {
        start: u32::MAX,
        end: u32::MAX,
    };

    /// Creates the span from `start` up to, but not including, `end`.
    ///
    /// An `end` before `start` gives the empty span at `start`.
    pub const fn new(start: u32, end: u32) -> Self {
        Self {
            start,
            end: if end < start { start } else { end },
        }
    }

    pub(crate) fn from_range(range: &Range<usize>) -> Self {
        let offset = |at: usize| u32::try_from(at).unwrap_or(u32::MAX);
        Self::new(offset(range.start), offset(range.end))
    }

    /// Returns the offset of the first byte.
    pub const fn start(self) -> u32 {
        self.start
    }

    /// Returns the offset after the last byte.
    pub const fn end(self) -> u32 {
        self.end
    }

    /// Returns whether all of `other` is within this span.
    pub const fn contains(self, other: Self) -> bool {
        self.start <= other.start && other.end <= self.end
    }

    /// Returns the smallest span that covers both spans.
    #[cfg(feature = "readers")]
    pub(crate) fn union(self, other: Self) -> Self {
        match (self.is_none(), other.is_none()) {
            (true, _) => other,
            (_, true) => self,
            _ => Self::new(self.start().min(other.start()), self.end().max(other.end())),
        }
    }

    /// Returns the length in bytes.
    pub const fn len(self) -> u32 {
        self.end - self.start
    }

    /// Returns whether the span is empty, as for the value in `name=""`.
    pub const fn is_empty(self) -> bool {
        self.end == self.start
    }

    /// Returns whether this is [`Span::NONE`].
    pub const fn is_none(self) -> bool {
        self.start == u32::MAX
    }

    /// Returns the span as a range for indexing the text.
    pub const fn range(self) -> Range<usize> {
        self.start as usize..self.end as usize
    }

    /// Returns the subspan for a byte range relative to the start of this span, clamped to this span.
    #[must_use]
    pub fn part(self, part: &Range<usize>) -> Self {
        if self.is_none() {
            return self;
        }
        let at = |offset: usize| {
            let offset = u32::try_from(offset).unwrap_or(u32::MAX);
            self.start.saturating_add(offset).min(self.end)
        };
        Self::new(at(part.start), at(part.end))
    }
}

impl std::fmt::Debug for Span {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        if self.is_none() {
            f.write_str("none")
        } else {
            write!(f, "{}..{}", self.start, self.end)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn part_is_clamped_to_span() {
        let span = Span::new(10, 20);
        assert_eq!(span.part(&(2..5)), Span::new(12, 15));
        assert_eq!(span.part(&(5..50)), Span::new(15, 20));
        assert_eq!(span.part(&(50..60)), Span::new(20, 20));
        assert!(Span::NONE.part(&(0..1)).is_none());
    }

    #[test]
    fn reversed_span_is_empty() {
        assert!(Span::new(5, 3).is_empty());
    }
}
