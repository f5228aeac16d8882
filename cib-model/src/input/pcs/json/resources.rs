//! Resources, where each names those that are in it.

use super::sets;
use super::values::Object;
use crate::input::draft::{Element, Phrase};
use crate::input::pcs::state::Made;

pub(super) fn read(document: &Object<'_, '_>, made: &mut Made) {
    for primitive in document.objects("primitives") {
        made.add(of(&primitive));
    }
    for group in document.objects("groups") {
        hold("group", &group, &group.texts("member_ids"), made);
    }
    for clone in document.objects("clones") {
        let member = clone.text("member_id");
        hold("clone", &clone, member.as_slice(), made);
    }
    for bundle in document.objects("bundles") {
        let member = bundle.text("member_id");
        hold("bundle", &bundle, member.as_slice(), made);
    }
}

fn of(primitive: &Object<'_, '_>) -> Element {
    let mut element = common("primitive", primitive);
    if let Some(agent) = primitive.object("agent_name") {
        for (name, attribute) in [
            ("standard", "class"),
            ("provider", "provider"),
            ("type", "type"),
        ] {
            if let Some(value) = agent.text(name) {
                element.set(attribute, value.place(), value);
            }
        }
    }
    for operation in primitive.objects("operations") {
        let mut op = Element::new("op", operation.place()).with_id_like("op");
        operation.give(&mut op, &[]);
        push_sets(&mut op, &operation);
        element.push_into("operations", op);
    }
    element
}

fn common(tag: &'static str, resource: &Object<'_, '_>) -> Element {
    let mut element = Element::new(tag, resource.place());
    for name in ["id", "description"] {
        if let Some(value) = resource.text(name) {
            element.set(name, value.place(), value);
        }
    }
    push_sets(&mut element, resource);
    element
}

fn push_sets(element: &mut Element, owner: &Object<'_, '_>) {
    for tag in ["instance_attributes", "meta_attributes", "utilization"] {
        let like = format!("{}-{tag}", element.probable_id());
        for set in owner.objects(tag) {
            element.push(sets::read(&set, tag, &like));
        }
    }
}

/// A resource with others in it.
fn hold(tag: &'static str, holder: &Object<'_, '_>, members: &[Phrase], made: &mut Made) {
    let mut element = common(tag, holder);
    if tag == "bundle" {
        push_container(&mut element, holder);
    }
    let mut inner = members
        .iter()
        .filter_map(|id| made.take(id.text()))
        .peekable();
    // A group without members is none.
    let is_empty = inner.peek().is_none() && tag != "bundle";
    for member in inner {
        element.push(member);
    }
    if !is_empty {
        made.add(element);
    }
}

fn push_container(bundle: &mut Element, said: &Object<'_, '_>) {
    let kind = said.text("container_type");
    let tag = match kind.as_ref().map_or("", Phrase::text) {
        "podman" => "podman",
        "rkt" => "rkt",
        _ => "docker",
    };
    if let Some(options) = said.object("container_options") {
        let mut container = Element::new(tag, options.place());
        options.give(&mut container, &[]);
        bundle.push(container);
    }
    if let Some(options) = said.object("network") {
        let mut network = Element::new("network", options.place());
        options.give(&mut network, &[]);
        bundle.push(network);
    }
    for (name, parent, tag) in [
        ("port_mappings", "network", "port-mapping"),
        ("storage_mappings", "storage", "storage-mapping"),
    ] {
        for mapping in said.objects(name) {
            let mut element = Element::new(tag, mapping.place()).with_id_like(tag);
            mapping.give(&mut element, &[]);
            bundle.push_into(parent, element);
        }
    }
}
