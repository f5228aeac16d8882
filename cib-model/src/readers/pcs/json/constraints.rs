//! Parses the constraints in pcs JSON output, which has one top-level key for each constraint type.

use super::sets;
use super::values::Object;
use crate::readers::draft::Element;
use crate::readers::pcs::builder::DraftBuilder;

/// The JSON keys that differ from their XML attribute names.
const ATTRIBUTE_NAMES: [(&str, &str); 12] = [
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

pub(super) fn read(document: &Object<'_, '_>, state: &mut DraftBuilder) {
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
            state
                .store
                .add_constraint(parse_constraint(constraint, tag));
        }
    }
}

fn parse_constraint(constraint: &Object<'_, '_>, tag: &'static str) -> Element {
    let mut element = Element::new(tag, constraint.span()).with_default_id(tag);
    for (name, attribute) in ATTRIBUTE_NAMES {
        if let Some(value) = constraint.text(name) {
            element.set(attribute, value.span(), value);
        }
    }

    if let Some(role) = constraint.text("role") {
        let name = if tag == "rsc_ticket" {
            "rsc-role"
        } else {
            "role"
        };
        element.set(name, role.span(), role);
    }
    if let Some(attributes) = constraint.object("attributes") {
        attributes.set_attributes(&mut element, &[]);
        for rule in attributes.objects("rules") {
            element.push(sets::parse_rule(&rule));
        }
    }

    for set in constraint.objects("resource_sets") {
        let mut inner = Element::new("resource_set", set.span()).with_default_id("resource_set");
        set.set_attributes(&mut inner, &[]);
        for id in set.texts("resources_ids") {
            inner.push(Element::new("resource_ref", id.span()).with("id", id));
        }
        element.push(inner);
    }
    element
}
