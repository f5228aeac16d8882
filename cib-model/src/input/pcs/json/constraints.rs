//! Constraints, whose kinds are names of the document.

use super::sets;
use super::values::Object;
use crate::input::draft::Element;
use crate::input::pcs::state::Made;

/// What is called otherwise than in the configuration.
const NAMES: [(&str, &str); 12] = [
    ("resource_id", "rsc"),
    ("resource_pattern", "rsc-pattern"),
    ("with_resource_id", "with-rsc"),
    ("resource_role", "rsc-role"),
    ("with_resource_role", "with-rsc-role"),
    ("resource_instance", "rsc-instance"),
    ("with_resource_instance", "with-rsc-instance"),
    ("node_attribute", "node-attribute"),
    ("first_resource_id", "first"),
    ("then_resource_id", "then"),
    ("first_action", "first-action"),
    ("then_action", "then-action"),
];

pub(super) fn read(document: &Object<'_, '_>, made: &mut Made) {
    for (kind, tag) in [
        ("location", "rsc_location"),
        ("colocation", "rsc_colocation"),
        ("order", "rsc_order"),
        ("ticket", "rsc_ticket"),
    ] {
        let plain = document.objects(kind);
        for constraint in plain
            .iter()
            .chain(&document.objects(&format!("{kind}_set")))
        {
            made.constrain(of(constraint, tag));
        }
    }
}

fn of(constraint: &Object<'_, '_>, tag: &'static str) -> Element {
    let mut element = Element::new(tag, constraint.place()).with_id_like(tag);
    for (name, attribute) in NAMES {
        if let Some(value) = constraint.text(name) {
            element.set(attribute, value.place(), value);
        }
    }
    if let Some(role) = constraint.text("role") {
        let name = if tag == "rsc_ticket" {
            "rsc-role"
        } else {
            "role"
        };
        element.set(name, role.place(), role);
    }
    if let Some(attributes) = constraint.object("attributes") {
        attributes.give(&mut element, &[]);
        for rule in attributes.objects("rules") {
            element.push(sets::condition(&rule));
        }
    }
    for set in constraint.objects("resource_sets") {
        let mut inner = Element::new("resource_set", set.place()).with_id_like("resource_set");
        set.give(&mut inner, &[]);
        for id in set.texts("resources_ids") {
            inner.push(Element::new("resource_ref", id.place()).with("id", id));
        }
        element.push(inner);
    }
    element
}
