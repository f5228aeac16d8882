//! Parses `xml <...>`, which crm uses for elements that its syntax cannot express.

use crate::readers::crmsh::section::Section;
use crate::readers::draft::SpannedText;
use crate::text::hash::HashSet;
use crate::text::{SourceFile, SyntaxError};
use crate::xml::Document;

/// An element that the text contains as raw XML.
#[derive(Debug)]
pub(in crate::readers) struct RawXml {
    pub(in crate::readers) xml: SpannedText,
    pub(in crate::readers) section: Section,
    /// The id of the root element.
    pub(in crate::readers) id: String,
    /// The ids of the nested resources, which crm also prints as separate commands.
    pub(in crate::readers) inner: HashSet<String>,
    /// Whether the element is a whole section, such as `<acls>`.
    pub(in crate::readers) is_section: bool,
}

/// Parses the XML after the keyword `xml`.
pub(in crate::readers) fn parse(xml: SpannedText) -> Result<RawXml, SyntaxError> {
    let source = SourceFile::new("", xml.text());
    let document = Document::parse(&source).map_err(|error| {
        let error = error.explained(&source);
        let span = xml.slice(error.span.range()).span();
        SyntaxError::new(
            if span.is_none() { xml.span() } else { span },
            format!("the XML is not well-formed: {}", error.message),
            "correct the XML here",
        )
    })?;
    let root = document.root();
    let (section, is_section) = Section::for_element(root.tag(), xml.text()).ok_or_else(|| {
        SyntaxError::new(
            xml.slice(root.tag_span().range()).span(),
            format!(
                "{} is not a part of a configuration",
                crate::text::quote_value(root.tag())
            ),
            "remove this command",
        )
    })?;
    let id = |node: crate::xml::Node<'_, '_>| {
        let mut attributes = node.attributes();
        let id = attributes.find(|attribute| attribute.name == "id");
        id.map(|id| id.value.into_owned())
    };
    let is_resource = |tag: &str| matches!(tag, "primitive" | "group" | "clone" | "master");
    let below = root.walk().skip(1).map(|(_, node)| node);
    let inner = below.filter(|node| is_resource(node.tag())).filter_map(id);
    Ok(RawXml {
        section,
        id: id(root).unwrap_or_default(),
        inner: inner.collect(),
        is_section,
        xml,
    })
}
