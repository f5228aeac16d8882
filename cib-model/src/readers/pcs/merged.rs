//! Merges pcs commands with pcs output from the same text, as in guides and terminal sessions.
//!
//! If both define an object, the commands take precedence. If both set an option, the later value in the text wins.

use super::builder::DraftBuilder;
use crate::cib::gap::Gap;
use crate::readers::draft::Element;
use crate::readers::store::tree::{self, is_resource};
use crate::readers::store::{Store, resources_in};
use crate::text::hash::{HashMap, HashSet};

/// Merges the result of the commands into the configuration that was read from the output.
pub(super) fn merge(commands: DraftBuilder, output: &mut DraftBuilder) {
    if output.store.existing_section("crm_config").is_none() {
        output.add_gap(Gap::Options);
    }
    if commands.has_gap(Gap::AgentOperations) {
        output.add_gap(Gap::AgentOperations);
    }
    output.unread.extend(commands.unread);
    output.ignored.extend(commands.ignored);
    output.commands.extend(commands.commands);
    output.unknown_ids.extend(commands.unknown_ids);
    let store = &mut output.store;
    // The output adds its own nodes later.
    let mut shown = std::mem::replace(store, commands.store).into_sections();
    store
        .existing_section("nodes")
        .map(|it| it.extract_if(|_| true));

    for section in &mut shown {
        let known = store.section(section.tag(), section.span());
        known.set_span(section.span());
        let new = known.extract_if(|_| true);
        match section.tag() {
            "resources" => section
                .extract_if(|_| true)
                .into_iter()
                .for_each(|it| add_if_new(store, it)),
            "constraints" => {
                let is_new = |new: &Element| {
                    !store.has_constraint_like(new, |it| is_same_constraint(it, new))
                };
                section
                    .extract_if(is_new)
                    .into_iter()
                    .for_each(|it| store.add_constraint(it));
            }
            "crm_config" | "rsc_defaults" | "op_defaults" => {
                for set in new {
                    merge_set(section, set);
                }
                known.children = std::mem::take(&mut section.children);
            }
            _ => {
                let ids: HashSet<_> = new.iter().map(Element::effective_id).collect();
                let others = section.extract_if(|it| !ids.contains(it.effective_id()));
                others.into_iter().chain(new).for_each(|it| known.push(it));
            }
        }
    }
}

/// Adds a resource. If a command has already created it or a member, adds only the members that are new.
fn add_if_new(store: &mut Store, mut resource: Element) {
    if is_new(store, &resource) {
        return store.add(resource);
    }
    for inner in resource.extract_if(is_resource) {
        add_if_new(store, inner);
    }
}

fn is_new(store: &Store, resource: &Element) -> bool {
    !store.has(resource.effective_id()) && tree::members(resource).all(|it| is_new(store, it))
}

fn is_same_constraint(one: &Element, other: &Element) -> bool {
    one.tag() == other.tag()
        && one.text("node") == other.text("node")
        && resources_in(one).eq(resources_in(other))
}

/// Adds the options that commands have set to a section of the output.
fn merge_set(section: &mut Element, mut set: Element) {
    if section.is_empty() || set.elements().any(|it| it.tag() == "rule") {
        section.extract_if(|it| it.effective_id() == set.effective_id());
        return section.push(set);
    }
    let name = |pair: &Element| pair.text("name").unwrap_or_default().to_owned();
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
