//! Parses the nvsets and rules in pcs JSON output.

use super::values::Object;
use crate::readers::draft::{Element, SpannedText, values};

/// Parses an nvset: `{"id": ..., "options": {...}, "rule": ..., "nvpairs": [...]}`.
pub(super) fn read(set: &Object<'_, '_>, tag: &'static str, default_id: &str) -> Element {
    let mut element = Element::new(tag, set.span()).with_default_id(default_id);
    set.set_attributes(&mut element, &[]);
    if let Some(options) = set.object("options") {
        options.set_attributes(&mut element, &[]);
    }
    if let Some(rule) = set.object("rule") {
        element.push(parse_rule(&rule));
    }

    for pair in set.objects("nvpairs") {
        let mut nvpair =
            Element::new("nvpair", pair.span()).with_default_id(format!("{default_id}-pair"));
        pair.set_attributes(&mut nvpair, &["value"]);
        let value = pair
            .text("value")
            .unwrap_or_else(|| SpannedText::replaced("", pair.span()));
        nvpair.set("value", pair.span(), values::nvpair_value(&value));
        element.push(nvpair);
    }
    element
}

/// Returns whether an nvset has a name that only applies to operations.
pub(super) fn has_operation_options(set: &Object<'_, '_>) -> bool {
    const NAMES: [&str; 6] = [
        "enabled",
        "interval",
        "on-fail",
        "record-pending",
        "start-delay",
        "timeout",
    ];
    let mut names = set
        .objects("nvpairs")
        .into_iter()
        .filter_map(|pair| pair.text("name"));
    names.any(|name| NAMES.contains(&name.text()))
}

/// Parses a rule or one of its expressions.
pub(super) fn parse_rule(rule: &Object<'_, '_>) -> Element {
    let kind = rule.text("type");
    let tag = match kind.as_ref().map_or("", SpannedText::text) {
        "EXPRESSION" => "expression",
        "DATE_EXPRESSION" => "date_expression",
        "OP_EXPRESSION" => "op_expression",
        "RSC_EXPRESSION" => "rsc_expression",
        _ => "rule",
    };
    let mut element = Element::new(tag, rule.span()).with_default_id(tag);
    if let Some(id) = rule.text("id") {
        element.set("id", id.span(), id);
    }
    if let Some(options) = rule.object("options") {
        options.set_attributes(&mut element, &[]);
    }

    for (name, tag) in [("date_spec", "date_spec"), ("duration", "duration")] {
        if let Some(part) = rule.object(name) {
            let mut inner = Element::new(tag, part.span()).with_default_id(tag);
            part.set_attributes(&mut inner, &[]);
            if let Some(options) = part.object("options") {
                options.set_attributes(&mut inner, &[]);
            }
            element.push(inner);
        }
    }

    for expression in rule.objects("expressions") {
        element.push(parse_rule(&expression));
    }
    element
}
