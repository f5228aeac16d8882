//! Resolves constraints, under the attribute names of the XML.

use super::{Object, Origin, ValueType};
use crate::cib::{Attr, ElementSpans, ResourceSet};
use crate::cluster::Cluster;
use crate::text::Span;
use crate::text::sort::StableSort as _;
use crate::value::Id;
use crate::value::placeholder::{HIDDEN, NOT_SHOWN};

/// Creates the object for an element, with these of its attributes.
macro_rules! object {
    ($kind:literal, $element:expr, $($field:ident = $name:literal),*) => {{
        let mut object = new_object($kind, $element.id.as_ref(), $element.place);
        $(object.definition.add_attribute($name, $element.$field.as_ref(), Origin::Own);)*
        object
    }};
}

pub(super) fn resolve<'c>(
    cluster: &'c Cluster<'c>,
    is_written: &dyn Fn(Span) -> bool,
) -> Vec<Object<'c>> {
    let mut objects = Vec::new();
    for location in cluster.cib.locations() {
        let mut object = object!(
            "location",
            location,
            rsc = "rsc",
            rsc_pattern = "rsc-pattern",
            node = "node",
            score = "score",
            role = "role",
            resource_discovery = "resource-discovery"
        );

        for rule in location.rules.iter().map(|it| cluster.resolved_rule(it)) {
            let mut part = object!(
                "rule",
                rule,
                score = "score",
                score_attribute = "score-attribute",
                role = "role"
            );
            part.define("expression", cluster.describe_rule(rule));
            object.parts.push(finish(cluster, part, &[], is_written));
        }
        objects.push(finish(cluster, object, &location.resource_sets, is_written));
    }

    for colocation in cluster.cib.colocations() {
        let object = object!(
            "colocation",
            colocation,
            rsc = "rsc",
            with_rsc = "with-rsc",
            score = "score",
            rsc_role = "rsc-role",
            with_rsc_role = "with-rsc-role",
            node_attribute = "node-attribute",
            influence = "influence"
        );
        objects.push(finish(
            cluster,
            object,
            &colocation.resource_sets,
            is_written,
        ));
    }

    for order in cluster.cib.orders() {
        let mut object = object!(
            "order",
            order,
            first = "first",
            first_action = "first-action",
            then = "then",
            then_action = "then-action",
            kind = "kind",
            score = "score",
            symmetrical = "symmetrical",
            require_all = "require-all"
        );
        let definition = &mut object.definition;
        definition.add_default("kind", format!("{:?}", order.binding()));
        definition.add_default(
            "symmetrical",
            order.has_inverse(order.binding()).to_string(),
        );
        if order.resource_sets.is_empty() {
            definition.add_default("first-action", "start");
            definition.add_default(
                "then-action",
                order.first_action.as_ref().map_or("start", Attr::as_str),
            );
        }
        objects.push(finish(cluster, object, &order.resource_sets, is_written));
    }

    for ticket in cluster.cib.tickets() {
        let object = object!(
            "ticket",
            ticket,
            rsc = "rsc",
            rsc_role = "rsc-role",
            ticket = "ticket",
            loss_policy = "loss-policy"
        );
        objects.push(finish(cluster, object, &ticket.resource_sets, is_written));
    }

    objects.stable_sort_by_key(|object| object.span);
    objects
}

pub(super) fn new_object<'c>(
    kind: &'static str,
    id: Option<&'c Attr<'c, Id>>,
    place: ElementSpans,
) -> Object<'c> {
    Object::new(
        kind,
        id.map_or("", Attr::as_str),
        id.map_or(place.tag, Attr::span),
    )
}

/// Adds the resource sets and the types.
fn finish<'c>(
    cluster: &'c Cluster<'c>,
    mut object: Object<'c>,
    sets: &'c [ResourceSet<'c>],
    is_written: &dyn Fn(Span) -> bool,
) -> Object<'c> {
    for set in sets.iter().map(|it| cluster.resource_set(it)) {
        let mut part = object!(
            "set",
            set,
            sequential = "sequential",
            require_all = "require-all",
            action = "action",
            role = "role",
            score = "score"
        );
        let members = set.references.iter().filter_map(|it| it.id.as_ref());
        part.define(
            "members",
            members.map(Attr::as_str).collect::<Vec<_>>().join(" "),
        );
        part.definition.add_default("sequential", "true");
        object.parts.push(finish(cluster, part, &[], is_written));
    }

    for value in object.definition.by_name.values_mut().flatten() {
        // In crm text, a placeholder for a score is translated to a 0 that nobody wrote.
        let is_invented = value.name == "score" && value.text == "0" && !is_written(value.span);
        value.is_known &=
            !is_invented && !object.id.starts_with(NOT_SHOWN) && !value.text.contains(HIDDEN);
    }

    object.definition = object.definition.with_types(ValueType::of_constraint);
    object
}
