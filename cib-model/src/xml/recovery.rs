//! What is wrong with a text that is not well-formed, in plain words, and what of it can be read all the same.
//!
//! People edit configurations in word processors, copy them from terminals and web pages, and save the messages of a
//! command along with its result. A parser stops there at some byte and knows no cause. Here the cause is named and undone
//! in a copy of the text, and each place of the copy is known in the original. Nothing is guessed: where a value could
//! have meant something else, there is no copy.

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

use copy::Copy;
use repair::Repair;

use crate::text::{SourceFile, Span, SyntaxError};
use crate::xml::root::{Root, is_page};
use crate::xml::{Document, Malformed, XmlError};

/// What is wrong with a text as XML, and the configuration that can be read in it all the same.
#[derive(Debug, Default)]
#[doc(alias = "Salvage")]
pub struct XmlRecovery {
    flaws: Vec<SyntaxError>,
    /// Each is a copy of the one before, the first of the text itself.
    copies: Vec<Copy>,
}

impl XmlRecovery {
    /// Looks at a text that [`parse`](crate::cib::parse) refuses, or in which it finds no configuration.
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
            // A web page may be well-formed, and the configuration in it is what counts.
            Ok(_) if is_page(source.content()) => Self::repaired(source, Repair::of(source, None)),
            Ok(_) => Self::default().unwrapped(source),
            Err(error) => Self::of_malformed(source, &error),
        }
    }

    pub(crate) fn of_malformed(source: &SourceFile, error: &Malformed) -> Self {
        Self::repaired(source, Repair::of(source, Some(error)))
    }

    fn repaired(source: &SourceFile, repair: Repair<'_>) -> Self {
        let copies = if repair.is_sure {
            repair.copies
        } else {
            Vec::new()
        };
        let flaws = repair.flaws;
        Self { flaws, copies }.unwrapped(source)
    }

    /// Takes out what another document is around, and keeps only a configuration.
    fn unwrapped(mut self, source: &SourceFile) -> Self {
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

    /// What is wrong, in the order of the text. Nothing where the text is well-formed.
    pub fn flaws(&self) -> &[SyntaxError] {
        &self.flaws
    }

    /// A well-formed copy of the configuration in the text. None where there is none, where what is wrong may have changed
    /// what the text says, and where the text itself can be read.
    pub fn rest(&self) -> Option<&SourceFile> {
        self.copies.last().map(Copy::source)
    }

    /// Where a place of the [rest](Self::rest) is in the text.
    pub fn original(&self, place: Span) -> Span {
        copy::original(&self.copies, place)
    }
}

/// The cause for which a text is refused.
pub(crate) fn cause(source: &SourceFile, error: &Malformed) -> XmlError {
    let flaws = Repair::of(source, Some(error)).flaws.into_iter();
    let first = flaws.min_by_key(|flaw| flaw.span);
    first.map_or_else(
        || error.explained(source),
        |flaw| XmlError {
            message: flaw.message,
            span: flaw.span,
        },
    )
}
