//! A place in a source file.

use cib_model::text::Position;
use cib_model::{SourceFile, Span};

/// A span in a source, with its positions and a label.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Location {
    /// The name of the file, if it differs from the file of the finding.
    pub elsewhere: Option<String>,
    /// The byte range in the source.
    pub span: Span,
    /// The position of the first character.
    pub start: Position,
    /// The position just after the last character.
    pub end: Position,
    /// The label, which may be empty.
    pub text: String,
}

impl Location {
    pub(crate) fn new(span: Span, text: String, source: &SourceFile) -> Self {
        Self {
            elsewhere: None,
            span,
            start: source.position(span.start()),
            end: source.position(span.end()),
            text,
        }
    }
}
