//! Finds nodes, and changes their attributes.

use super::nvsets::{Pair, update_nvset};
use super::refusal::{Outcome, missing_among};
use super::{Store, tree};
use crate::readers::draft::{Element, SpannedText, values};

impl Store {
    /// Returns the names of all nodes, located at `word`.
    pub(in crate::readers) fn node_names(&self, word: &SpannedText) -> Vec<SpannedText> {
        let names = self.elements("nodes").filter_map(|it| it.text("uname"));
        names
            .map(|it| SpannedText::replaced(it, word.span()))
            .collect()
    }

    /// Checks that a node exists, as far as that is known. A remote or guest node may have no entry among the nodes.
    pub(in crate::readers) fn check_node(&self, node: &SpannedText) -> Outcome {
        let is_named = |element: &Element| {
            let name = match element.tag() {
                "node" => element.text("uname"),
                "primitive" if element.text("type") == Some("remote") => element.text("id"),
                "nvpair" if element.text("name") == Some("remote-node") => element.text("value"),
                _ => None,
            };
            name == Some(node.text())
        };
        let all = self.elements("nodes").chain(self.elements("resources"));
        let is_known = if self.is_complete {
            all.flat_map(tree::walk).any(is_named)
        } else {
            !values::is_unknown(node.text())
        };
        if is_known {
            Ok(())
        } else {
            let names = self.elements("nodes").filter_map(|it| it.text("uname"));
            missing_among("node", node, names)
        }
    }

    /// Applies pairs to the attributes or the utilization of a node.
    pub(in crate::readers) fn update_node(
        &mut self,
        name: &SpannedText,
        tag: &'static str,
        pairs: &[Pair],
    ) -> Outcome {
        self.check_node(name)?;
        let has_values = pairs.iter().any(|(_, value)| !value.is_empty());
        let is_node = |it: &Element| it.text("uname") == Some(name.text());
        if has_values && !self.elements("nodes").any(is_node) {
            let mut node = Element::new("node", name.span())
                .with("id", name.clone())
                .with("uname", name.clone());
            if self.is_complete {
                node = node.with("type", SpannedText::synthetic("remote"));
            }
            self.add_to_section("nodes", node);
        }

        let nodes = self.existing_section("nodes").into_iter();
        for node in nodes
            .flat_map(Element::elements_mut)
            .filter(|it| is_node(it))
        {
            if has_values && !node.elements().any(|it| it.tag() == tag) {
                let suffix = if tag == "utilization" {
                    "-utilization"
                } else {
                    ""
                };
                let id = format!("nodes-{}{suffix}", node.effective_id());
                node.push(Element::new(tag, name.span()).with_default_id(id));
            }
            update_nvset(node, tag, name.span(), pairs);
        }
        Ok(())
    }
}
