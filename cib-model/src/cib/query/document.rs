//! Questions about the XML of a CIB, including the parts that the typed model does not interpret.

use crate::cib::Parsed;
use crate::text::Span;
use crate::value::placeholder::is_masked;

/// Returns whether the root element is in an XML namespace.
pub fn has_namespace(parsed: &Parsed<'_>) -> bool {
    parsed.document.root().namespace().is_some()
}

/// Returns the first value of an nvpair that consists of asterisks, as `crm_report` writes a secret.
pub fn first_masked_value(parsed: &Parsed<'_>) -> Option<Span> {
    let nodes = parsed.document.root().walk().map(|(_, node)| node);
    let mut attributes = nodes
        .filter(|node| node.tag() == "nvpair")
        .flat_map(crate::xml::Node::attributes);
    attributes
        .find(|attribute| attribute.name == "value" && is_masked(&attribute.value))
        .map(|attribute| attribute.value_span)
}
