//! A comment in a configuration.

use crate::text::Span;

/// A comment, and the element that it stands before.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Comment<'a> {
    /// The text between `<!--` and `-->`, or behind `#`.
    pub text: &'a str,
    /// Where the text is.
    pub span: Span,
    /// The next element, with all that is in it, or the next command; none if the comment is the last thing in its parent.
    pub covers: Option<Span>,
}
