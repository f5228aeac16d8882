//! `xml <...>`: what crm has no words for.

use std::collections::HashSet;

use crate::input::crmsh::section::Section;
use crate::input::draft::Phrase;
use crate::text::{SourceFile, SyntaxError};
use crate::xml::Document;

/// An element that the text has as XML.
#[derive(Debug)]
pub(in crate::input) struct Raw {
    pub(in crate::input) xml: Phrase,
    pub(in crate::input) section: Section,
    /// Its own id.
    pub(in crate::input) id: String,
    /// The ids of the resources in it, which crm also prints as commands of their own.
    pub(in crate::input) inner: HashSet<String>,
    /// All ids in it.
    pub(in crate::input) ids: Vec<String>,
    /// Whether it is a whole section.
    pub(in crate::input) is_section: bool,
}

/// Reads what is behind the word `xml`.
pub(in crate::input) fn read(xml: Phrase) -> Result<Raw, SyntaxError> {
    let source = SourceFile::new("", xml.text());
    let document = Document::parse(&source).map_err(|error| {
        let error = error.explained(&source);
        let place = xml.part(error.span.range()).place();
        SyntaxError {
            message: format!("the XML is not well-formed: {}", error.message),
            help: "correct the XML here".to_owned(),
            span: if place.is_none() { xml.place() } else { place },
        }
    })?;
    let root = document.root();
    let (section, is_section) =
        Section::of_element(root.tag(), xml.text()).ok_or_else(|| SyntaxError {
            message: format!(
                "{} is not a part of a configuration",
                crate::text::quote_value(root.tag())
            ),
            help: "remove this command".to_owned(),
            span: xml.part(root.tag_span().range()).place(),
        })?;
    let id = |node: crate::xml::Node<'_, '_>| {
        let mut attributes = node.attributes();
        let id = attributes.find(|attribute| attribute.name == "id");
        id.map(|id| id.value.into_owned())
    };
    let is_resource = |tag: &str| matches!(tag, "primitive" | "group" | "clone" | "master");
    let below = root.walk().skip(1).map(|(_, node)| node);
    let inner = below.filter(|node| is_resource(node.tag())).filter_map(id);
    Ok(Raw {
        section,
        id: id(root).unwrap_or_default(),
        inner: inner.collect(),
        ids: root.walk().filter_map(|(_, node)| id(node)).collect(),
        is_section,
        xml,
    })
}
