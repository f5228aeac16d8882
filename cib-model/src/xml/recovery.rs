//! Explains why a text is not well-formed XML, and recovers the configuration from it where possible.
//!
//! People edit configurations in word processors, copy them from terminals and web pages, and save a command's messages
//! along with its output. A parser only reports the byte at which it stopped. This module names the cause, corrects it
//! in a copy of the text, and maps positions in the copy back to the original. It never guesses: if a value is
//! ambiguous, no copy is made.

mod cause;
mod copy;
mod document;
mod findings;
mod quoted;
mod reader;
mod repair;
mod tag;
mod unescape;
mod words;
mod wrapped;

use cause::Cause;
use copy::EditedCopy;
use repair::Repair;

use crate::text::{SourceFile, Span, SyntaxError};
use crate::xml::root::{Root, is_page, start_of_root};
use crate::xml::{Document, RawXmlError, XmlError};

/// The XML syntax errors of a text, and the configuration that could be recovered from it.
#[derive(Debug, Default)]
pub struct XmlRecovery {
    flaws: Vec<SyntaxError>,
    /// Successive corrected copies. The first is made from the original text, each later one from its predecessor.
    copies: Vec<EditedCopy>,
}

impl XmlRecovery {
    /// Analyzes a text that [`parse`](crate::cib::parse) rejects, or in which it finds no configuration.
    ///
    /// ```
    /// use cib_model::xml::XmlRecovery;
    /// use cib_model::SourceFile;
    ///
    /// let text = "[root@n1 ~]# cibadmin -Q\n<nodes>\n  <node id=“1” uname=“n1”/>\n</nodes>\n";
    /// let source = SourceFile::new("cib.xml", text);
    /// let salvage = XmlRecovery::of(&source);
    /// let lines = salvage.flaws().iter().map(|flaw| source.position(flaw.span.start()).line);
    /// assert_eq!(lines.collect::<Vec<_>>(), [1, 3]);
    /// assert!(salvage.rest().unwrap().text().contains(r#"<node id="1" uname="n1"/>"#));
    /// ```
    pub fn of(source: &SourceFile) -> Self {
        match Document::check(source) {
            // A web page may be well-formed, but the goal is the configuration inside it.
            Ok(_) if is_page(source.content()) => {
                Self::from_repair(source, Repair::run(source, None))
            }
            Ok(_) => Self::default().extract_configuration(source),
            Err(error) => Self::of_malformed(source, &error),
        }
    }

    pub(crate) fn of_malformed(source: &SourceFile, error: &RawXmlError) -> Self {
        Self::from_repair(source, Repair::run(source, Some(error)))
    }

    fn from_repair(source: &SourceFile, repair: Repair<'_>) -> Self {
        let copies = if repair.is_reliable {
            repair.copies
        } else {
            Vec::new()
        };
        let flaws = repair.flaws;
        Self { flaws, copies }.extract_configuration(source)
    }

    /// Extracts a configuration that is wrapped in another document, and discards the copies unless they yield a
    /// configuration.
    fn extract_configuration(mut self, source: &SourceFile) -> Self {
        if self.flaws.is_empty() || !self.copies.is_empty() {
            let last = self.rest().unwrap_or(source);
            self.copies.extend(wrapped::unwrap(last));
        }
        let root = self.rest().and_then(|rest| Document::check(rest).ok());
        if root.is_none_or(|tag| Root::of_tag(tag) == Root::Unknown) {
            self.copies.clear();
        }
        self
    }

    /// Returns the syntax errors in source order. The list is empty if the text is well-formed.
    pub fn flaws(&self) -> &[SyntaxError] {
        &self.flaws
    }

    /// Returns a well-formed copy of the configuration. Returns `None` if the text has no configuration, if an error
    /// makes its meaning ambiguous, or if no recovery was needed.
    pub fn rest(&self) -> Option<&SourceFile> {
        self.copies.last().map(EditedCopy::edited_file)
    }

    /// Maps a span in the [recovered copy](Self::rest) back to the original text.
    pub fn original(&self, place: Span) -> Span {
        copy::original_span(&self.copies, place)
    }
}

/// Returns the first diagnosed cause of a parser error, or else the parser's own message.
pub(crate) fn cause(source: &SourceFile, error: &RawXmlError) -> XmlError {
    let flaws = Repair::run(source, Some(error)).flaws.into_iter();
    let first = flaws.min_by_key(|flaw| flaw.span);
    first.map_or_else(
        || error.explained(source),
        |flaw| XmlError {
            message: flaw.message,
            span: flaw.span,
        },
    )
}

/// Returns a copy with spaces in place of the text around a complete document, such as the messages of `ssh` and `sudo`.
/// All spans stay the same. Returns `None` if there is no such text, or another mistake.
pub fn without_surrounding_text(source: &SourceFile) -> Option<SourceFile> {
    let text = source.text();
    let found = document::read(text);
    let is_around = |(cause, _): &(Cause, _)| matches!(cause, Cause::TextBefore | Cause::TextAfter);
    if found.causes.is_empty() || !found.causes.iter().all(is_around) {
        return None;
    }
    let start = start_of_root(text)?;
    let mut starts = found.edits.iter().map(|edit| edit.span.start() as usize);
    let end = starts.find(|at| *at > start).unwrap_or(text.len());
    let spaces: String = text[..start]
        .bytes()
        .map(|byte| if byte == b'\n' { '\n' } else { ' ' })
        .collect();
    Some(source.with_text(spaces + &text[start..end]))
}
