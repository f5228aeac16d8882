//! Merges pcs commands with pcs output from the same text, as in guides and terminal sessions.
//!
//! If both define an object, the commands take precedence. If both set an option, the later value in the text wins.

use super::{State, constraints, is_resource};
use crate::cib::gap::Gap;
use crate::input::draft::{Element, SpannedText};
use crate::input::pcs::builder::DraftBuilder;
use crate::text::hash::{HashMap, HashSet};

impl State {
    /// Merges the result of the commands into the configuration that was read from the output.
    pub(in crate::input::pcs) fn merge_into(mut self, output: &mut DraftBuilder) {
        for resource in take_all(output, "resources") {
            self.add_if_new(resource);
        }
        let mut shown = take_all(output, "constraints");
        shown.retain(|new| {
            !self
                .constraints
                .any_like(new, |known| is_same_constraint(known, new))
        });
        for constraint in shown {
            self.constraints.push(constraint);
        }
        if output.existing_section("crm_config").is_none() {
            output.add_gap(Gap::Options);
        }
        for mut section in output.absorb(self.finish()) {
            let new = section.extract_if(|_| true);
            let known = output.section(section.tag(), section.span());
            if matches!(section.tag(), "crm_config" | "rsc_defaults" | "op_defaults") {
                for set in new {
                    merge_set(known, set);
                }
                continue;
            }
            let ids: HashSet<_> = new.iter().map(Element::effective_id).collect();
            known.extract_if(|it| ids.contains(it.effective_id()));
            for element in new {
                known.push(element);
            }
        }
    }

    /// Adds a resource. If a command has already created it or a member, adds only the members that are new.
    fn add_if_new(&mut self, mut resource: Element) {
        if self.is_new(&resource) {
            return self.add(resource);
        }
        for inner in resource.extract_if(is_resource) {
            self.add_if_new(inner);
        }
    }

    fn is_new(&self, resource: &Element) -> bool {
        let mut inner = resource.elements().filter(|it| is_resource(it));
        !self.has(resource.effective_id()) && inner.all(|it| self.is_new(it))
    }
}

fn take_all(builder: &mut DraftBuilder, section: &str) -> Vec<Element> {
    builder
        .existing_section(section)
        .map(|it| it.extract_if(|_| true))
        .unwrap_or_default()
}

fn is_same_constraint(one: &Element, other: &Element) -> bool {
    one.tag() == other.tag()
        && attribute_text(one, "node") == attribute_text(other, "node")
        && constraints::resources(one).eq(constraints::resources(other))
}

fn attribute_text<'e>(element: &'e Element, name: &str) -> Option<&'e str> {
    element.value(name).map(SpannedText::text)
}

/// Adds the options that commands have set to a section of the output.
fn merge_set(section: &mut Element, mut set: Element) {
    if section.is_empty() || set.elements().any(|it| it.tag() == "rule") {
        section.extract_if(|it| it.effective_id() == set.effective_id());
        return section.push(set);
    }
    let name = |pair: &Element| attribute_text(pair, "name").unwrap_or_default().to_owned();
    let pairs = section.elements().flat_map(Element::elements);
    let shown: HashMap<_, _> = pairs.map(|pair| (name(pair), pair.span())).collect();
    let later = set.extract_if(|pair| shown.get(&name(pair)).is_none_or(|at| *at < pair.span()));
    let names: HashSet<_> = later.iter().map(name).collect();
    for known in section.elements_mut() {
        known.extract_if(|pair| names.contains(&name(pair)));
    }
    if let Some(first) = section.elements_mut().next() {
        for pair in later {
            first.push(pair);
        }
    }
}
