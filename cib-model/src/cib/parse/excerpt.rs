//! Elements from anywhere in a configuration, as `cibadmin --query --xpath` prints them.

use std::borrow::Cow;
use std::collections::HashSet;

use crate::cib::element::{Element, RawElement, Room};
use crate::cib::elements::document::{Cib, Configuration};
use crate::xml::{Content, Node};

/// A configuration of which only some elements are known.
pub(super) struct Excerpt<'a> {
    pub(super) cib: Cib<'a>,
    /// Whether there are parts of sections: then nobody knows what else is in these.
    pub(super) has_parts: bool,
    /// Whether nothing in it has a place of its own in a configuration, as a pair of name and value has none.
    pub(super) is_unknown: bool,
}

/// The elements that were found, without those that are in one before them: `//clone|//group` finds a group twice.
pub(crate) fn pieces<'d, 'a>(query: Node<'d, 'a>) -> Vec<Node<'d, 'a>> {
    let mut known = HashSet::new();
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

/// Puts each element where it belongs.
pub(super) fn read<'a>(found: Vec<Node<'_, 'a>>) -> Excerpt<'a> {
    let mut cib = Cib::default();
    let (mut has_parts, mut is_unknown) = (false, true);
    for node in found {
        let is_section = cib.take_child(node, Room::FULL);
        let configuration = cib.configuration.get_or_insert_default();
        let is_section = is_section || configuration.take_child(node, Room::FULL);
        let is_part = !is_section && take_part(configuration, node);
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

/// An element of a section. What several sections may have, such as a set of meta-attributes, has no place that is known.
fn take_part<'a>(configuration: &mut Configuration<'a>, node: Node<'_, 'a>) -> bool {
    take(&mut configuration.resources, node)
        || take(&mut configuration.constraints, node)
        || take(&mut configuration.nodes, node)
        || take(&mut configuration.crm_config, node)
        || take(&mut configuration.fencing_topology, node)
        || take(&mut configuration.acls, node)
        || take(&mut configuration.tags, node)
        || take(&mut configuration.alerts, node)
}

fn take<'a, E: Element<'a>>(section: &mut Option<E>, node: Node<'_, 'a>) -> bool {
    if let Some(section) = section {
        return section.take_child(node, Room::FULL);
    }
    let mut new = E::default();
    let is_taken = new.take_child(node, Room::FULL);
    *section = is_taken.then_some(new);
    is_taken
}
