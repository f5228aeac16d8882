//! The result of reading a crm or pcs text: elements whose texts know their source spans.

pub(super) mod element;
pub(super) mod repairs;
pub(super) mod spanned_text;
pub(super) mod values;
pub(super) mod writer;

pub(super) use element::Element;
pub(super) use repairs::{Repair, Repairs};
pub(super) use spanned_text::Phrase;

use crate::cib::gap::Gap;
use crate::text::{Span, SyntaxError};

/// What a reader has made of a text.
#[derive(Debug)]
pub(crate) struct Draft {
    /// `<configuration>` with the sections that the text has.
    pub(crate) configuration: Element,
    /// What the text leaves open.
    pub(crate) gaps: Vec<Gap>,
    /// What could not be read.
    pub(crate) unread: Vec<SyntaxError>,
    /// What is right, and was not taken into account.
    pub(crate) ignored: Vec<SyntaxError>,
    /// What had to be repaired.
    pub(crate) damage: Option<SyntaxError>,
    /// The commands that were read or rejected.
    pub(crate) commands: Vec<Span>,
    /// All other lines that were read or rejected, such as the output of a tool.
    pub(crate) output: Vec<Span>,
}
