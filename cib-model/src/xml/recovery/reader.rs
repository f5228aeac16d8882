//! The scanner state for XML recovery.

use crate::xml::recovery::cause::Cause;
use crate::xml::recovery::findings::Findings;

/// A cursor in malformed XML, with the open elements and the mistakes found so far.
pub(super) struct Reader<'t> {
    pub(super) text: &'t str,
    pub(super) at: usize,
    /// The offset at which the XML document starts.
    pub(super) start: usize,
    /// The stack of open element names.
    pub(super) open: Vec<&'t str>,
    pub(super) found: Findings,
}

impl Reader<'_> {
    pub(super) fn rest(&self) -> &str {
        &self.text[self.at..]
    }

    pub(super) fn report_truncated<T>(&mut self) -> Option<T> {
        let end = self.text.trim_end().len();
        let last = self.text[..end]
            .chars()
            .next_back()
            .map_or(0, char::len_utf8);
        self.found.report(Cause::Truncated, end - last..end);
        None
    }
}
