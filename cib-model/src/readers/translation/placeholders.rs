//! Handles the variables and placeholders that stand for nodes.

use crate::cib::gap::Gap;
use crate::readers::draft::{Draft, Element, SpannedText, values};
use crate::readers::store::tree;
use crate::text::Span;
use crate::value::placeholder::NOT_SHOWN;

/// Keeps a list of nodes if only constraints have placeholders, and otherwise records that the nodes are not known.
pub(super) fn mark_unknown_nodes(draft: &mut Draft) {
    let configuration = &mut draft.configuration;
    let nodes = tree::section(configuration, "nodes");
    let names: Vec<_> = nodes.filter_map(|node| node.text("uname")).collect();
    let has_nodes = !names.is_empty() && !draft.gaps.contains(&Gap::Nodes);
    let has_unknown_node = names.into_iter().any(values::is_unknown);
    let is_open = |location: &Element| {
        location.tag() == "rsc_location" && location.text("node").is_some_and(values::is_unknown)
    };
    if !has_unknown_node && !tree::section(configuration, "constraints").any(is_open) {
        return;
    }

    let keeps_nodes = has_nodes && !has_unknown_node;
    if !keeps_nodes {
        draft.gaps.push(Gap::Nodes);
    }
    let sections = configuration.elements_mut();

    let constraints = sections.filter(|section| section.tag() == "constraints");
    for location in constraints.flat_map(Element::elements_mut) {
        if !is_open(location) {
            continue;
        }

        let node = location
            .value("node")
            .map_or_default(values::without_braces);
        if keeps_nodes {
            replace_node_by_rule(location, &node);
        } else {
            location.set("node", node.span(), node);
        }
    }
}

/// Turns `node="$NODE"` into the rule `#uname eq $NODE`, whose result is unknown for every node.
fn replace_node_by_rule(location: &mut Element, node: &SpannedText) {
    let expression = Element::new("expression", Span::NONE)
        .with_default_id(NOT_SHOWN)
        .with("attribute", SpannedText::synthetic("#uname"))
        .with("operation", SpannedText::synthetic("eq"))
        .with("value", SpannedText::synthetic(node.text()));
    let mut rule = Element::new("rule", Span::NONE).with_default_id(NOT_SHOWN);
    if let Some(score) = location.value("score") {
        rule = rule.with("score", score.clone());
    }
    rule.push(expression);
    location.unset("node");
    location.unset("score");
    location.push(rule);
}
