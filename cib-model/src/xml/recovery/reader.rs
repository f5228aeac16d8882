//! How far a text was read.

use crate::xml::recovery::cause::Cause;
use crate::xml::recovery::findings::Findings;

/// The way through a document.
pub(super) struct Reader<'t> {
    pub(super) text: &'t str,
    pub(super) at: usize,
    /// Where the document begins.
    pub(super) start: usize,
    /// The names of the elements that are open.
    pub(super) open: Vec<&'t str>,
    pub(super) found: Findings,
}

impl Reader<'_> {
    pub(super) fn rest(&self) -> &str {
        &self.text[self.at..]
    }

    pub(super) fn cut_off<T>(&mut self) -> Option<T> {
        let end = self.text.trim_end().len();
        let last = self.text[..end]
            .chars()
            .next_back()
            .map_or(0, char::len_utf8);
        self.found.note(Cause::CutOff, end - last..end);
        None
    }
}
