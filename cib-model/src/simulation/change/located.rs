//! Finds the elements of a document by their id or by a span in them.

use std::borrow::Cow;

use smallvec::SmallVec;

use crate::cib::Parsed;
use crate::text::Span;
use crate::text::hash::HashMap;
use crate::xml::Node;

/// The tags of all constraints.
pub(super) const CONSTRAINTS: [&str; 4] =
    ["rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket"];

/// An index of the elements in a configuration, apart from name-value pairs.
#[derive(Debug)]
pub(super) struct ElementIndex<'c> {
    /// Elements with different tags can have the same id.
    by_id: HashMap<Cow<'c, str>, SmallVec<Node<'c, 'c>, 1>>,
    /// The constraints and operations, in document order. They are never nested.
    replaceable: Vec<Node<'c, 'c>>,
}

impl<'c> ElementIndex<'c> {
    pub(super) fn new(parsed: &'c Parsed<'c>) -> Self {
        let mut by_id: HashMap<_, SmallVec<_, 1>> = HashMap::default();
        let mut replaceable = Vec::new();
        for (_, node) in parsed.configured() {
            let tag = node.tag();
            if tag == "nvpair" {
                continue;
            }
            let Some(id) = node.attributes().find(|it| it.name == "id") else {
                continue;
            };
            let known = by_id.entry(id.value).or_default();
            if known.iter().all(|other: &Node<'_, '_>| other.tag() != tag) {
                known.push(node);
            }
            if tag == "op" || CONSTRAINTS.contains(&tag) {
                replaceable.push(node);
            }
        }
        Self { by_id, replaceable }
    }

    /// Returns the first element with this tag and id.
    pub(super) fn find(&self, tag: &str, id: &str) -> Option<Node<'c, 'c>> {
        let mut nodes = self.by_id.get(id)?.iter().copied();
        nodes.find(|node| node.tag() == tag)
    }

    /// Returns the constraint or operation in which `span` ends. An insertion directly after it is not in it.
    pub(super) fn replaceable_at(&self, span: Span) -> Option<Node<'c, 'c>> {
        let after = self
            .replaceable
            .partition_point(|node| node.span().start() < span.end());
        let node = *self.replaceable.get(after.checked_sub(1)?)?;
        let end = node.span().end();
        (span.start() < end && span.end() <= end).then_some(node)
    }
}

pub(super) fn id_of(node: Node<'_, '_>) -> Option<String> {
    let id = node.attributes().find(|attribute| attribute.name == "id")?;
    Some(id.value.into_owned())
}
