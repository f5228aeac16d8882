//! The error type for syntax problems in an input text.

use crate::text::span::Span;

/// A syntax problem in an XML, crm or pcs text, with advice on how to fix it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
#[doc(alias = "Flaw")]
pub struct SyntaxError {
    /// The problem and its consequence.
    pub message: String,
    /// The action that fixes the problem.
    pub help: String,
    /// The span of the first occurrence of the problem.
    pub span: Span,
}
