//! The error type for syntax problems in an input text.

use crate::text::span::Span;

/// A syntax problem in an XML, crm or pcs text, with advice on how to fix it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct SyntaxError {
    /// The problem and its consequence.
    pub message: String,
    /// The action that fixes the problem.
    pub help: String,
    /// The span of the first occurrence of the problem.
    pub span: Span,
    pub(crate) kind: ErrorKind,
}

/// The kinds of [`SyntaxError`] that callers treat differently.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(
    not(feature = "readers"),
    allow(dead_code, reason = "only the readers distinguish errors")
)]
pub(crate) enum ErrorKind {
    /// A line should continue the one before.
    MissingBackslash,
    /// A command finds nothing to change in the configuration.
    MissingObject,
    /// A command names an object that does not exist, and another has a similar name.
    MisspeltName,
    /// The text was repaired in a way that can change its meaning.
    Alteration,
    /// The text has the conflict markers of a merge.
    MergeConflict,
    /// The YAML cannot be parsed, so nothing in it is read.
    InvalidYaml,
    Other,
}

impl SyntaxError {
    pub(crate) fn new(span: Span, message: impl Into<String>, help: impl Into<String>) -> Self {
        Self {
            message: message.into(),
            help: help.into(),
            span,
            kind: ErrorKind::Other,
        }
    }

    #[cfg(feature = "readers")]
    pub(crate) fn with_kind(self, kind: ErrorKind) -> Self {
        Self { kind, ..self }
    }
}
