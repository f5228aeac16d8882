//! "Did you mean" for names that the document itself defines.

use std::ops::Range;

/// How many unknown names get a suggestion from one rule: each is compared with all names of the document. A document with
/// more lacks whole parts, and has no typing errors.
const MOST: usize = 100;

/// The suggestions that a rule has left.
#[derive(Debug)]
pub(crate) struct Suggestions(Range<usize>);

impl Suggestions {
    pub(crate) fn new() -> Self {
        Self(0..MOST)
    }

    /// What the search finds, while suggestions are left.
    pub(crate) fn find<T>(&mut self, search: impl FnOnce() -> Option<T>) -> Option<T> {
        self.0.next().and_then(|_| search())
    }
}
