//! Collects the mistakes found in malformed XML, and the edits that correct them.

use std::ops::Range;

use crate::text::{Edit, Span};
use crate::xml::recovery::cause::Cause;

/// The result of one scan: the mistakes found, and the edits that correct them.
#[derive(Debug, Default)]
pub(super) struct Findings {
    pub(super) causes: Vec<(Cause, Range<usize>)>,
    pub(super) edits: Vec<Edit>,
}

impl Findings {
    /// Records a mistake without correcting it.
    pub(super) fn report(&mut self, cause: Cause, range: Range<usize>) {
        self.causes.push((cause, range));
    }

    pub(super) fn replace(&mut self, range: &Range<usize>, text: &str) {
        self.edits.push(Edit {
            span: Span::from_range(range),
            text: text.to_owned(),
        });
    }

    /// Records a mistake, and replaces its bytes with `text`.
    pub(super) fn report_and_replace(&mut self, cause: Cause, range: Range<usize>, text: &str) {
        self.replace(&range, text);
        self.report(cause, range);
    }
}
