//! Parses excerpts: elements from anywhere in a configuration, as printed by `cibadmin --query --xpath`.

use std::borrow::Cow;

use crate::cib::element::{DepthLimit, Element, RawElement};
use crate::cib::elements::document::{Cib, Configuration};
use crate::text::hash::HashSet;
use crate::xml::{Content, Node};

/// A configuration of which only some elements are known.
pub(super) struct Excerpt<'a> {
    pub(super) cib: Cib<'a>,
    /// Whether the excerpt has elements from within a section, so that the rest of that section is unknown.
    pub(super) has_parts: bool,
    /// Whether no element could be assigned to a section, as with a lone `<nvpair>`.
    pub(super) is_unknown: bool,
}

/// Returns the results of an `XPath` query, without those contained in an earlier result: `//clone|//group` returns a
/// cloned group twice.
pub(crate) fn pieces<'d, 'a>(query: Node<'d, 'a>) -> Vec<Node<'d, 'a>> {
    let mut known = HashSet::default();
    let mut pieces = Vec::new();
    for content in query.content() {
        let Content::Element(piece) = content else {
            continue;
        };
        if id(piece).is_some_and(|id| known.contains(&id)) {
            continue;
        }
        known.extend(piece.walk().filter_map(|(_, node)| id(node)));
        pieces.push(piece);
    }
    pieces
}

fn id<'a>(node: Node<'_, 'a>) -> Option<Cow<'a, str>> {
    let mut attributes = node.attributes();
    let id = attributes.find(|attribute| attribute.name == "id");
    id.map(|id| id.value)
}

/// Builds a CIB by putting each element into the section that it belongs to.
pub(super) fn read<'a>(found: Vec<Node<'_, 'a>>) -> Excerpt<'a> {
    let mut cib = Cib::default();
    let mut has_parts = false;
    let mut is_unknown = true;
    for node in found {
        let is_section = cib.take_child(node, DepthLimit::MAX);
        let configuration = cib.configuration.get_or_insert_default();
        let is_section = is_section || configuration.take_child(node, DepthLimit::MAX);
        let is_part = !is_section && add_to_matching_section(configuration, node);
        has_parts |= is_part;
        is_unknown &= !is_section && !is_part;
        if !is_section && !is_part {
            cib.extra.elements.push(RawElement::read(node));
        }
    }

    Excerpt {
        cib,
        has_parts,
        is_unknown,
    }
}

/// Adds `node` to its section. Returns `false` if the tag does not identify a section, as with `<meta_attributes>`.
fn add_to_matching_section<'a>(configuration: &mut Configuration<'a>, node: Node<'_, 'a>) -> bool {
    try_add_to_section(&mut configuration.resources, node)
        || try_add_to_section(&mut configuration.constraints, node)
        || try_add_to_section(&mut configuration.nodes, node)
        || try_add_to_section(&mut configuration.crm_config, node)
        || try_add_to_section(&mut configuration.fencing_topology, node)
        || try_add_to_section(&mut configuration.acls, node)
        || try_add_to_section(&mut configuration.tags, node)
        || try_add_to_section(&mut configuration.alerts, node)
}

fn try_add_to_section<'a, E: Element<'a>>(section: &mut Option<E>, node: Node<'_, 'a>) -> bool {
    if let Some(section) = section {
        return section.take_child(node, DepthLimit::MAX);
    }
    let mut new = E::default();
    let is_taken = new.take_child(node, DepthLimit::MAX);
    *section = is_taken.then_some(new);
    is_taken
}
