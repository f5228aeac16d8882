//! Replacements of byte ranges in a text.

use crate::text::span::Span;

/// A replacement of a byte range in a text.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Edit {
    /// The range to replace. It is empty for an insertion.
    pub span: Span,
    /// The replacement text.
    pub text: String,
}

/// Applies edits to a text. They must be sorted and must not overlap, which `Edits::apply` checks.
pub fn apply_edits(text: &str, edits: &[Edit]) -> String {
    let mut result = String::with_capacity(text.len() + 1024);
    let mut done = 0;
    for edit in edits {
        let range = edit.span.range();
        result.push_str(text.get(done..range.start).unwrap_or_default());
        result.push_str(&edit.text);
        done = range.end;
    }
    result.push_str(text.get(done..).unwrap_or_default());
    result
}
