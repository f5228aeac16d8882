//! Parses the resources in pcs JSON output. Groups, clones and bundles refer to their members by id.

use super::sets;
use super::values::Object;
use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::builder::DraftBuilder;

pub(super) fn read(document: &Object<'_, '_>, state: &mut DraftBuilder) {
    for primitive in document.objects("primitives") {
        state.store.add(parse_primitive(&primitive));
    }
    for group in document.objects("groups") {
        add_parent("group", &group, &group.texts("member_ids"), state);
    }
    for clone in document.objects("clones") {
        let member = clone.text("member_id");
        add_parent("clone", &clone, member.as_slice(), state);
    }
    for bundle in document.objects("bundles") {
        let member = bundle.text("member_id");
        add_parent("bundle", &bundle, member.as_slice(), state);
    }
}

fn parse_primitive(primitive: &Object<'_, '_>) -> Element {
    let mut element = new_resource("primitive", primitive);
    if let Some(agent) = primitive.object("agent_name") {
        for (name, attribute) in [
            ("standard", "class"),
            ("provider", "provider"),
            ("type", "type"),
        ] {
            if let Some(value) = agent.text(name) {
                element.set(attribute, value.span(), value);
            }
        }
    }

    for operation in primitive.objects("operations") {
        let mut op = Element::new("op", operation.span()).with_default_id("op");
        operation.set_attributes(&mut op, &[]);
        push_sets(&mut op, &operation);
        element.push_into("operations", op);
    }
    element
}

fn new_resource(tag: &'static str, resource: &Object<'_, '_>) -> Element {
    let mut element = Element::new(tag, resource.span());
    for name in ["id", "description"] {
        if let Some(value) = resource.text(name) {
            element.set(name, value.span(), value);
        }
    }
    push_sets(&mut element, resource);
    element
}

fn push_sets(element: &mut Element, owner: &Object<'_, '_>) {
    for tag in ["instance_attributes", "meta_attributes", "utilization"] {
        let default_id = format!("{}-{tag}", element.effective_id());
        for set in owner.objects(tag) {
            element.push(sets::read(&set, tag, &default_id));
        }
    }
}

/// Adds a group, clone or bundle, and moves its members into it.
fn add_parent(
    tag: &'static str,
    parent: &Object<'_, '_>,
    members: &[SpannedText],
    state: &mut DraftBuilder,
) {
    let mut element = new_resource(tag, parent);
    if tag == "bundle" {
        push_container(&mut element, parent);
    }
    let mut inner = members
        .iter()
        .filter_map(|id| state.store.take_top_level(id.text()))
        .peekable();
    // Drop a group or clone whose members are all missing.
    let is_empty = inner.peek().is_none() && tag != "bundle";

    for member in inner {
        element.push(member);
    }

    if !is_empty {
        state.store.add(element);
    }
}

fn push_container(bundle: &mut Element, object: &Object<'_, '_>) {
    let kind = object.text("container_type");
    let tag = match kind.as_ref().map_or("", SpannedText::text) {
        "podman" => "podman",
        "rkt" => "rkt",
        _ => "docker",
    };
    if let Some(options) = object.object("container_options") {
        let mut container = Element::new(tag, options.span());
        options.set_attributes(&mut container, &[]);
        bundle.push(container);
    }
    if let Some(options) = object.object("network") {
        let mut network = Element::new("network", options.span());
        options.set_attributes(&mut network, &[]);
        bundle.push(network);
    }

    for (name, parent, tag) in [
        ("port_mappings", "network", "port-mapping"),
        ("storage_mappings", "storage", "storage-mapping"),
    ] {
        for mapping in object.objects(name) {
            let mut element = Element::new(tag, mapping.span()).with_default_id(tag);
            mapping.set_attributes(&mut element, &[]);
            bundle.push_into(parent, element);
        }
    }
}
