//! Findings about texts that are not read as they stand: malformed, in the words of another tool, or something else.

use cib_model::input::{FileId, OtherFormat};
use cib_model::text::SyntaxError;
use cib_model::xml::XmlRecovery;
use cib_model::{SourceFile, Span, XmlError};
use cib_rules::finding::Finding;
use cib_rules::{Label, Subject};

/// A finding in a text that was made from another, at its place in that one. None if it has no place there.
pub(super) fn moved(
    mut finding: Finding,
    original: impl Fn(Span) -> Option<Span>,
) -> Option<Finding> {
    // A fix would change a text that does not exist.
    finding.fix = None;
    let place = |label: &Label| match label.file {
        FileId::Cib => original(label.span),
        FileId::Companion(_) => Some(label.span),
    };
    finding.primary.span = place(&finding.primary)?;
    finding.related.retain_mut(|label| {
        let span = place(label);
        label.span = span.unwrap_or(label.span);
        span.is_some()
    });
    Some(finding)
}

pub(super) fn flawed(flaw: &SyntaxError) -> Finding {
    let subject = Subject::new("document", "");
    Finding::new(subject, flaw.span, flaw.message.as_str()).help(flaw.help.as_str())
}

pub(super) fn malformed_companion(error: &XmlError) -> Finding {
    let subject = Subject::new("document", "");
    Finding::new(subject, error.span, error.message.as_str())
        .help("correct the XML here: libvirt reads nothing of a malformed document")
}

/// What is said of a file that is something else. `tag` is its first, where it is well-formed.
pub(super) fn foreign_document(
    source: &SourceFile,
    tag: Option<Span>,
    salvage: &XmlRecovery,
) -> Option<Finding> {
    let subject = Subject::new("document", "");
    if let Some(kind) = OtherFormat::of(source) {
        let place = tag.unwrap_or_else(|| OtherFormat::place(source));
        let message = format!("the file is not a CIB: {}", kind.message());
        return Some(Finding::new(subject, place, message).help(kind.help()));
    }
    let tag = tag.filter(|_| salvage.rest().is_none() && salvage.flaws().is_empty())?;
    let name = cib_model::text::quote_value(source.slice(tag));
    let message = format!("the file starts with {name}: expected `cib` or one of its sections");
    let help = "save the configuration with `cibadmin --query > cib.xml`";
    Some(Finding::new(subject, tag, message).help(help))
}
