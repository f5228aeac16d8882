//! Parses the location constraints in `pcs config` output.

use super::operand::Operand;
use super::{resource_sets, rules};
use crate::cib::gap::Gap;
use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::pcs::lex::outline::Entry;
use crate::readers::pcs::lex::split::{Annotations, words};
use crate::readers::pcs::pairs::{self, implied};

/// Parses location constraints. pcs before 0.11.6 groups them by resource; later releases print one sentence for each.
pub(in crate::readers::pcs) fn read(entry: &Entry, builder: &mut DraftBuilder) {
    match entry.split_label() {
        Some(("Resource" | "Resource pattern", resource)) => {
            let is_pattern = entry.text.text().starts_with("Resource pattern");
            read_by_resource(entry, &resource, is_pattern, builder);
        }
        Some(("Node", node)) => read_by_node(entry, &node, builder),
        Some(("Set Constraint", _)) => resource_sets::read(entry, "rsc_location", builder),
        _ => read_sentence(entry, builder),
    }
}

/// Parses `Resource: ip` with its nested `Enabled on:`, `Disabled on:` and rule entries.
fn read_by_resource(
    entry: &Entry,
    resource: &SpannedText,
    is_pattern: bool,
    builder: &mut DraftBuilder,
) {
    if resource.is_empty() {
        // The constraint uses resource sets, which pcs does not show.
        return builder.add_gap(Gap::Constraints);
    }

    let name = if is_pattern { "rsc-pattern" } else { "rsc" };
    let rules: Vec<_> = entry
        .walk()
        .into_iter()
        .filter(|part| rules::is_rule(part))
        .map(|rule| Annotations::split_off(&rule.text).1)
        .collect();

    for part in &entry.children {
        let (kind, rest) = part.split_label().unwrap_or_default();
        if kind.starts_with("Constraint") {
            let (id, annotations) = Annotations::split_off(&rest);
            let id = annotations.get("id").unwrap_or(&id).clone();
            // pcs 0.9.115 shows a nested rule as if it were a separate constraint.
            let mut rules = rules.iter().filter_map(|annotations| annotations.get("id"));
            if rules.any(|rule| rule.text() == id.text()) {
                continue;
            }

            let mut element = Element::new("rsc_location", part.keyword().span())
                .with("id", id.clone())
                .with(name, resource.clone());
            if let Some(discovery) = annotations.get("resource-discovery") {
                element.set("resource-discovery", discovery.span(), discovery.clone());
            }
            push_rules(&mut element, part, id.text(), builder);
            builder.store.add_to_section("constraints", element);
        } else if kind.ends_with(" on") && kind.contains("abled") {
            // pcs 0.10.4 and later print each node on its own line.
            let of_nodes = part.children.iter().filter_map(Entry::split_label);
            let nodes =
                of_nodes.filter_map(|(kind, node)| kind.starts_with("Node").then_some(node));
            let first = Some(rest).filter(|rest| !rest.is_empty());
            for node in first.into_iter().chain(nodes) {
                add_node_constraint(&node, (name, resource), kind.starts_with("Dis"), builder);
            }
        } else {
            builder.report_unreadable_entry(part, "`Enabled on:`, `Disabled on:` or `Constraint:`");
        }
    }
}

/// Adds the constraint for a line such as `node1 (score:100) (role:Started) (id:l1)`.
fn add_node_constraint(
    line: &SpannedText,
    resource: (&str, &SpannedText),
    is_banned: bool,
    builder: &mut DraftBuilder,
) {
    let (node, annotations) = Annotations::split_off(line);
    let (name, id) = resource;
    let mut element = Element::new("rsc_location", node.span())
        .with(name, id.clone())
        .with("node", node.clone());
    for (name, value) in annotations.all() {
        pairs::set_attribute(&mut element, (name, value.span()), value, builder);
    }

    if element.value("score").is_none() {
        let score = if is_banned { "-INFINITY" } else { "INFINITY" };
        element.set("score", node.span(), SpannedText::synthetic(score));
    }
    let default_id = format!("location-{}-{}", id.text(), node.text());
    builder
        .store
        .add_to_section("constraints", element.with_default_id(default_id));
}

/// Parses the output of `pcs constraint location config nodes`, which groups the constraints by node.
fn read_by_node(entry: &Entry, node: &SpannedText, builder: &mut DraftBuilder) {
    for part in entry.children.iter().flat_map(|kind| &kind.children) {
        let (text, annotations) = Annotations::split_off(&part.text);
        let words = words(&text);
        let (resource, score) = match words.as_slice() {
            [resource] => (Some(resource), annotations.get("score")),
            [.., resource, with, _, score] if with.text() == "with" => {
                (Some(resource), Some(score))
            }
            _ => (None, None),
        };
        let Some(resource) = resource else {
            builder.report_unreadable_entry(part, "a resource and its score");
            continue;
        };

        let mut element = Element::new("rsc_location", resource.span())
            .with("rsc", resource.clone())
            .with("node", node.clone());
        if let Some(score) = score {
            element.set("score", score.span(), score.clone());
        }
        let like = format!("location-{}-{}", resource.text(), node.text());
        builder
            .store
            .add_to_section("constraints", element.with_default_id(like));
    }
}

/// Parses a constraint such as `Started resource 'ip' avoids node 'node2' with score INFINITY (id: l1)`.
fn read_sentence(entry: &Entry, builder: &mut DraftBuilder) {
    let expected = "`resource 'ID' prefers node 'NODE' with score SCORE`";
    let (text, annotations) = Annotations::split_off(&entry.text);
    let words = words(&text);
    let verb = words
        .iter()
        .position(|word| matches!(word.text(), "prefers" | "avoids"));
    let (about, rest) = words.split_at(verb.unwrap_or(words.len()));
    let Some(resource) = Operand::parse(about) else {
        return builder.report_unreadable_entry(entry, expected);
    };

    let mut element = Element::new("rsc_location", text.span());
    if let Some(first) = words.first() {
        element.set_span(first.span());
    }
    let name = if resource.is_pattern {
        "rsc-pattern"
    } else {
        "rsc"
    };
    resource.set(&mut element, name, "role");
    match rest {
        [] => {}
        [verb, kind, node, _, _, score] if kind.text() == "node" => {
            element.set("node", node.span(), node.clone());
            element.set("score", score.span(), signed_score(verb, score));
        }
        _ => return builder.report_unreadable_entry(entry, expected),
    }
    let mut id = format!("location-{}", resource.id.text());
    if let Some(own) = annotations.get("id") {
        own.text().clone_into(&mut id);
        element.set("id", own.span(), own.clone());
    }

    for part in &entry.children {
        match part.split_label() {
            Some(("Rules", _)) => push_rules(&mut element, part, &id, builder),
            _ => pairs::set_attributes_from_line(&mut element, &part.text, builder),
        }
    }

    if rest.is_empty() && element.is_empty() {
        return builder.report_unreadable_entry(entry, expected);
    }

    builder
        .store
        .add_to_section("constraints", element.with_default_id(id));
}

/// Restores the minus sign that pcs omits from the score after `avoids`.
fn signed_score(verb: &SpannedText, score: &SpannedText) -> SpannedText {
    let is_negative = verb.text() == "avoids";
    if is_negative && !score.text().starts_with('-') {
        implied(&format!("-{}", score.text()), score.span())
    } else {
        score.clone()
    }
}

fn push_rules(element: &mut Element, entry: &Entry, id: &str, builder: &mut DraftBuilder) {
    for part in &entry.children {
        if rules::is_rule(part) {
            element.push(rules::read(part, id, builder));
        } else {
            pairs::set_attributes_from_line(element, &part.text, builder);
        }
    }
}
