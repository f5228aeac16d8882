//! Combines commands with the output of pcs in the same text, as guides and terminal sessions have them.
//!
//! An object that both define is taken from the commands. Of two values for an option, the later one in the text counts.

use super::{Made, constraints, is_resource};
use crate::cib::gap::Gap;
use crate::input::draft::{Element, Phrase};
use crate::input::pcs::builder::Sheet;
use crate::text::hash::{HashMap, HashSet};

impl Made {
    /// Adds the result of the commands to what was read from the output.
    pub(in crate::input::pcs) fn merge_into(mut self, output: &mut Sheet) {
        for resource in take_all(output, "resources") {
            self.add_if_new(resource);
        }
        let mut shown = take_all(output, "constraints");
        shown.retain(|new| !self.constraints.any_like(new, |known| is_same(known, new)));
        for constraint in shown {
            self.constraints.push(constraint);
        }
        if output.known("crm_config").is_none() {
            output.lacks(Gap::Options);
        }
        for mut section in output.absorb(self.finish()) {
            let new = section.take_out(|_| true);
            let known = output.section(section.tag(), section.place());
            if matches!(section.tag(), "crm_config" | "rsc_defaults" | "op_defaults") {
                for set in new {
                    merge_set(known, set);
                }
                continue;
            }
            let ids: HashSet<_> = new.iter().map(Element::probable_id).collect();
            known.take_out(|it| ids.contains(it.probable_id()));
            for element in new {
                known.push(element);
            }
        }
    }

    /// Adds a resource, or those of its members that no command has created.
    fn add_if_new(&mut self, mut resource: Element) {
        if self.is_new(&resource) {
            return self.add(resource);
        }
        for inner in resource.take_out(is_resource) {
            self.add_if_new(inner);
        }
    }

    fn is_new(&self, resource: &Element) -> bool {
        let mut inner = resource.elements().filter(|it| is_resource(it));
        !self.has(resource.probable_id()) && inner.all(|it| self.is_new(it))
    }
}

fn take_all(sheet: &mut Sheet, section: &str) -> Vec<Element> {
    sheet
        .known(section)
        .map(|it| it.take_out(|_| true))
        .unwrap_or_default()
}

fn is_same(one: &Element, other: &Element) -> bool {
    one.tag() == other.tag()
        && text(one, "node") == text(other, "node")
        && constraints::resources(one).eq(constraints::resources(other))
}

fn text<'e>(element: &'e Element, name: &str) -> Option<&'e str> {
    element.value(name).map(Phrase::text)
}

/// Adds the options that commands have set to a section of the output.
fn merge_set(section: &mut Element, mut set: Element) {
    if section.is_empty() || set.elements().any(|it| it.tag() == "rule") {
        section.take_out(|it| it.probable_id() == set.probable_id());
        return section.push(set);
    }
    let name = |pair: &Element| text(pair, "name").unwrap_or_default().to_owned();
    let pairs = section.elements().flat_map(Element::elements);
    let shown: HashMap<_, _> = pairs.map(|pair| (name(pair), pair.place())).collect();
    let later = set.take_out(|pair| shown.get(&name(pair)).is_none_or(|at| *at < pair.place()));
    let names: HashSet<_> = later.iter().map(name).collect();
    for known in section.elements_mut() {
        known.take_out(|pair| names.contains(&name(pair)));
    }
    if let Some(first) = section.elements_mut().next() {
        for pair in later {
            first.push(pair);
        }
    }
}
