//! Findings about input that is not a well-formed CIB: malformed XML, crm or pcs text, or another format.

use cib_model::input::{FileId, OtherFormat};
use cib_model::text::SyntaxError;
use cib_model::xml::XmlRecovery;
use cib_model::{SourceFile, Span, XmlError};
use cib_rules::finding::Finding;
use cib_rules::{Label, Subject};

/// Maps the spans of a finding from a derived text back to the original. Returns `None` if its primary span has no
/// counterpart.
pub(super) fn map_to_original(
    mut finding: Finding,
    original: impl Fn(Span) -> Option<Span>,
) -> Option<Finding> {
    // A fix would edit the derived text, which exists only in memory.
    finding.fix = None;
    let place = |label: &Label| match label.file {
        FileId::Cib => original(label.span),
        FileId::Companion(_) => Some(label.span),
    };
    finding.primary.span = place(&finding.primary)?;
    for affected in &mut finding.affected {
        let alone = affected.alone.take();
        affected.alone = alone.and_then(|alone| Some(Box::new((original(alone.0)?, alone.1))));
    }
    finding.related.retain_mut(|label| {
        let span = place(label);
        label.span = span.unwrap_or(label.span);
        span.is_some()
    });
    Some(finding)
}

pub(super) fn syntax_finding(flaw: &SyntaxError) -> Finding {
    let subject = Subject::new("document", "");
    Finding::new(subject, flaw.span, flaw.message.as_str()).help(flaw.help.as_str())
}

pub(super) fn malformed_libvirt_xml_finding(error: &XmlError) -> Finding {
    let subject = Subject::new("document", "");
    Finding::new(subject, error.span, error.message.as_str())
        .help("correct the XML here: libvirt reads nothing of a malformed document")
}

/// Returns the finding for a file that is not a CIB. `tag` is its root tag, if it is well-formed.
pub(super) fn foreign_document(
    source: &SourceFile,
    tag: Option<Span>,
    recovery: &XmlRecovery,
) -> Option<Finding> {
    let subject = Subject::new("document", "");
    if let Some(kind) = OtherFormat::of(source) {
        let place = tag.unwrap_or_else(|| OtherFormat::place(source));
        let message = format!("the file is not a CIB: {}", kind.message());
        return Some(Finding::new(subject, place, message).help(kind.help()));
    }
    let tag = tag.filter(|_| recovery.rest().is_none() && recovery.flaws().is_empty())?;
    let name = cib_model::text::quote_value(source.slice(tag));
    let message = format!("the file starts with {name}: expected `cib` or one of its sections");
    let help = "save the configuration with `cibadmin --query > cib.xml`";
    Some(Finding::new(subject, tag, message).help(help))
}

/// Returns the finding for well-formed XML that neither is a CIB nor contains one.
#[cfg(feature = "archives")]
pub(crate) fn foreign_xml(source: &SourceFile) -> Option<Finding> {
    let parsed = cib_model::parse(source).ok()?;
    if parsed.root != cib_model::xml::Root::Unknown {
        return None;
    }
    foreign_document(source, Some(parsed.root_tag), &XmlRecovery::of(source))
}
