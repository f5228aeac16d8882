//! A comment in a configuration.

use crate::text::Span;

/// A comment and the element or command that follows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Comment<'a> {
    /// The text between `<!--` and `-->`, or after `#`.
    pub text: &'a str,
    /// The span of the comment text.
    pub span: Span,
    /// The span of the whole next element or command. `None` if the comment is last in its parent.
    pub covers: Option<Span>,
}
