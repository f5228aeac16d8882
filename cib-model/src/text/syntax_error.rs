//! A mistake in the syntax of a text.

use crate::text::span::Span;

/// One thing that is wrong with a text as XML.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
#[doc(alias = "Flaw")]
pub struct SyntaxError {
    /// What is wrong, and what follows from it.
    pub message: String,
    /// What to do.
    pub help: String,
    /// The first place where it is so.
    pub span: Span,
}
