//! Sets of names and values, with their rules.

use super::values::Object;
use crate::input::draft::{Element, Phrase, values};

/// `{"id": ..., "options": {...}, "rule": ..., "nvpairs": [...]}`
pub(super) fn read(set: &Object<'_, '_>, tag: &'static str, like: &str) -> Element {
    let mut element = Element::new(tag, set.place()).with_id_like(like);
    set.give(&mut element, &[]);
    if let Some(options) = set.object("options") {
        options.give(&mut element, &[]);
    }
    if let Some(rule) = set.object("rule") {
        element.push(condition(&rule));
    }
    for pair in set.objects("nvpairs") {
        let mut nvpair = Element::new("nvpair", pair.place()).with_id_like(format!("{like}-pair"));
        pair.give(&mut nvpair, &["value"]);
        let value = pair
            .text("value")
            .unwrap_or_else(|| Phrase::instead("", pair.place()));
        nvpair.set("value", pair.place(), values::value(&value));
        element.push(nvpair);
    }
    element
}

/// Whether a set has what only operations have.
pub(super) fn is_of_operations(set: &Object<'_, '_>) -> bool {
    const NAMES: [&str; 6] = [
        "enabled",
        "interval",
        "on-fail",
        "record-pending",
        "start-delay",
        "timeout",
    ];
    let names = set.objects("nvpairs").into_iter();
    let mut names = names.filter_map(|pair| pair.text("name"));
    names.any(|name| NAMES.contains(&name.text()))
}

/// A rule, or an expression in one.
pub(super) fn condition(rule: &Object<'_, '_>) -> Element {
    let kind = rule.text("type");
    let tag = match kind.as_ref().map_or("", Phrase::text) {
        "EXPRESSION" => "expression",
        "DATE_EXPRESSION" => "date_expression",
        "OP_EXPRESSION" => "op_expression",
        "RSC_EXPRESSION" => "rsc_expression",
        _ => "rule",
    };
    let mut element = Element::new(tag, rule.place()).with_id_like(tag);
    if let Some(id) = rule.text("id") {
        element.set("id", id.place(), id);
    }
    if let Some(options) = rule.object("options") {
        options.give(&mut element, &[]);
    }
    for (name, tag) in [("date_spec", "date_spec"), ("duration", "duration")] {
        if let Some(part) = rule.object(name) {
            let mut inner = Element::new(tag, part.place()).with_id_like(tag);
            part.give(&mut inner, &[]);
            if let Some(options) = part.object("options") {
                options.give(&mut inner, &[]);
            }
            element.push(inner);
        }
    }
    for expression in rule.objects("expressions") {
        element.push(condition(&expression));
    }
    element
}
