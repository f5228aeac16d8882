//! Nodes, and what they have. Only pcs 0.9 shows that with the rest of the configuration.

use std::collections::BTreeSet;

use crate::input::draft::{Element, Phrase};
use crate::input::pcs::builder::Sheet;
use crate::input::pcs::lex::outline::Entry;
use crate::input::pcs::lex::split::words;
use crate::input::pcs::nvsets;
use crate::text::Span;

/// What a node may have.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::input::pcs) enum Of {
    Attributes,
    Utilization,
}

impl Of {
    fn tag(self) -> &'static str {
        match self {
            Self::Attributes => "instance_attributes",
            Self::Utilization => "utilization",
        }
    }
}

/// All that is known of nodes.
#[derive(Debug, Default)]
pub(in crate::input::pcs) struct Nodes {
    names: Vec<Phrase>,
    /// What pcs shows of each.
    sets: Vec<(String, Element)>,
    /// What somebody asks nodes for.
    asked: BTreeSet<(Of, String)>,
}

impl Nodes {
    /// Adds the names on some lines.
    pub(in crate::input::pcs) fn add(&mut self, entries: &[Entry]) {
        let lines = entries.iter().flat_map(Entry::walk);
        for name in lines.flat_map(|line| words(&line.text)) {
            if !self.names.iter().any(|known| known.text() == name.text()) {
                self.names.push(name);
            }
        }
    }

    /// Somebody asks nodes for this.
    pub(in crate::input::pcs) fn asks(&mut self, of: Of, name: &Phrase) {
        if !name.text().starts_with('#') {
            self.asked.insert((of, name.text().to_owned()));
        }
    }

    /// The elements of all nodes.
    pub(in crate::input::pcs) fn finish(mut self) -> Vec<Element> {
        let names = std::mem::take(&mut self.names).into_iter();
        names.map(|name| self.element(&name)).collect()
    }

    fn element(&self, name: &Phrase) -> Element {
        let own = self.sets.iter().filter(|(node, _)| node == name.text());
        let mut node = Element::new("node", name.place()).with_id_like(name.text());
        node.set("uname", name.place(), name.clone());
        for (_, set) in own {
            node.push(set.clone());
        }
        for of in [Of::Attributes, Of::Utilization] {
            // A value that is shown stands before one that is not known.
            let asked = self.asked.iter().filter(|(known, _)| *known == of);
            let names: Vec<_> = asked.map(|(_, name)| name.as_str()).collect();
            if !names.is_empty() {
                node.push(unknown(of, &names));
            }
        }
        node
    }
}

/// `node1: standby=on rack=r 1`, each node on a line.
pub(in crate::input::pcs) fn read(of: Of, entries: &[Entry], sheet: &mut Sheet) {
    for entry in entries {
        let Some((node, rest)) = entry.named() else {
            sheet.cannot_read_entry(entry, "`NODE: NAME=VALUE`");
            continue;
        };
        let id = format!("nodes-{node}");
        let mut set = Element::new(of.tag(), entry.keyword().place()).with_id_like(id.as_str());
        nvsets::push(&mut set, &rest, &id, sheet);
        sheet.nodes.sets.push((node.to_owned(), set));
    }
}

/// What a node has of all that it is asked for.
fn unknown(of: Of, names: &[&str]) -> Element {
    let mut set = Element::new(of.tag(), Span::NONE).with_id_like(of.tag());
    for name in names {
        nvsets::may_have(&mut set, name);
    }
    set
}
