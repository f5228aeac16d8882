//! Parses nodes with their attributes and utilization. Only pcs 0.9 includes these values in `pcs config`.

use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::pcs::lex::outline::Entry;
use crate::readers::pcs::lex::split::words;
use crate::readers::pcs::nvsets;

/// The kind of an nvset on a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::readers::pcs) enum NodeSetKind {
    Attributes,
    Utilization,
}

impl NodeSetKind {
    fn tag(self) -> &'static str {
        match self {
            Self::Attributes => "instance_attributes",
            Self::Utilization => "utilization",
        }
    }
}

/// The information about nodes that was collected from pcs output.
#[derive(Debug, Default)]
pub(in crate::readers::pcs) struct Nodes {
    names: Vec<SpannedText>,
    /// The nvsets that pcs shows, each with its node name.
    sets: Vec<(String, Element)>,
}

impl Nodes {
    /// Adds the node names that these entries list.
    pub(in crate::readers::pcs) fn add(&mut self, entries: &[Entry]) {
        let lines = entries.iter().flat_map(Entry::walk);
        for name in lines.flat_map(|line| words(&line.text)) {
            if !self.names.iter().any(|known| known.text() == name.text()) {
                self.names.push(name);
            }
        }
    }

    pub(in crate::readers::pcs) fn has_capacities(&self) -> bool {
        self.sets
            .iter()
            .any(|(_, set)| set.tag() == NodeSetKind::Utilization.tag())
    }

    /// Returns a `<node>` element for each node.
    pub(in crate::readers::pcs) fn finish(mut self) -> Vec<Element> {
        let names = std::mem::take(&mut self.names).into_iter();
        names.map(|name| self.node_element(&name)).collect()
    }

    fn node_element(&self, name: &SpannedText) -> Element {
        let own = self.sets.iter().filter(|(node, _)| node == name.text());
        let mut node = Element::new("node", name.span()).with_default_id(name.text());
        node.set("uname", name.span(), name.clone());
        for (_, set) in own {
            node.push(set.clone());
        }
        node
    }
}

/// Parses the nvsets of nodes from lines such as `node1: standby=on rack=r 1`.
pub(in crate::readers::pcs) fn read(
    kind: NodeSetKind,
    entries: &[Entry],
    builder: &mut DraftBuilder,
) {
    for entry in entries {
        let Some((node, rest)) = entry.split_label() else {
            builder.report_unreadable_entry(entry, "`NODE: NAME=VALUE`");
            continue;
        };
        let id = format!("nodes-{node}");
        let mut set = Element::new(kind.tag(), entry.keyword().span()).with_default_id(id.as_str());
        nvsets::push_pairs(&mut set, &rest, &id, builder);
        builder.nodes.sets.push((node.to_owned(), set));
    }
}
