//! The comments of a document. Pacemaker keeps them, and a tool may find instructions for itself there.

use crate::xml::Document;
use crate::{SourceFile, Span, Translation, crmsh};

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

/// The comments that contain a word, in the order of the text. In the language of crmsh they are lines that begin with `#`.
/// Any other text that is not well-formed has none.
///
/// ```
/// use cib_model::{SourceFile, comments_with};
///
/// let source = SourceFile::new("cib.xml", "<nodes><!-- old: --><node id='1'/><!-- new --></nodes>");
/// let comments = comments_with(&source, "old:");
/// assert_eq!(comments.len(), 1);
/// assert_eq!(source.slice(comments[0].covers.unwrap()), "<node id='1'/>");
/// ```
pub fn comments_with<'a>(source: &'a SourceFile, word: &str) -> Vec<Comment<'a>> {
    // Most documents have none, and are not parsed again.
    if memchr::memmem::find(source.text().as_bytes(), word.as_bytes()).is_none() {
        return Vec::new();
    }
    let mut comments = match Document::comments(source) {
        Ok(comments) => comments,
        Err(_) if Translation::reads(source) => crmsh::comments(source),
        Err(_) => Vec::new(),
    };
    comments.retain(|comment| comment.text.contains(word));
    comments
}
