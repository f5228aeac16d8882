//! What is found in a text that is not well-formed.

use std::ops::Range;

use crate::text::{Edit, Span};
use crate::xml::recovery::cause::Cause;

/// What a look at a text gives: what is wrong, and what would undo it.
#[derive(Debug, Default)]
pub(super) struct Findings {
    pub(super) causes: Vec<(Cause, Range<usize>)>,
    pub(super) edits: Vec<Edit>,
}

impl Findings {
    /// Something that is wrong and cannot be undone for sure.
    pub(super) fn note(&mut self, cause: Cause, place: Range<usize>) {
        self.causes.push((cause, place));
    }

    pub(super) fn replace(&mut self, place: &Range<usize>, text: &str) {
        self.edits.push(Edit {
            span: Span::from_range(place),
            text: text.to_owned(),
        });
    }

    /// Something that is wrong, and what belongs there.
    pub(super) fn mend(&mut self, cause: Cause, place: Range<usize>, text: &str) {
        self.replace(&place, text);
        self.note(cause, place);
    }
}
