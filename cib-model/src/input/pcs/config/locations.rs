//! Location constraints.

use super::operand::Operand;
use super::{resource_sets, rules};
use crate::cib::gap::Gap;
use crate::input::draft::{Element, Phrase};
use crate::input::pcs::builder::Sheet;
use crate::input::pcs::lex::outline::Entry;
use crate::input::pcs::lex::split::{Notes, words};
use crate::input::pcs::pairs::{self, implied};

/// What pcs says before 0.11.6 for a resource, and since then in a sentence.
pub(in crate::input::pcs) fn read(entry: &Entry, sheet: &mut Sheet) {
    match entry.named() {
        Some(("Resource" | "Resource pattern", resource)) => {
            let is_pattern = entry.text.text().starts_with("Resource pattern");
            of_resource(entry, &resource, is_pattern, sheet);
        }
        Some(("Node", node)) => of_node(entry, &node, sheet),
        Some(("Set Constraint", _)) => resource_sets::read(entry, "rsc_location", sheet),
        _ => sentence(entry, sheet),
    }
}

/// `Resource: ip`, and below it where it is enabled and disabled, and its rules.
fn of_resource(entry: &Entry, resource: &Phrase, is_pattern: bool, sheet: &mut Sheet) {
    if resource.is_empty() {
        // It is about sets of resources, which pcs does not show.
        return sheet.lacks(Gap::Constraints);
    }
    let name = if is_pattern { "rsc-pattern" } else { "rsc" };
    let rules = entry.walk().into_iter().filter(|part| rules::is_one(part));
    let rules: Vec<_> = rules.map(|rule| Notes::cut(&rule.text).1).collect();
    for part in &entry.below {
        let (kind, rest) = part.named().unwrap_or_default();
        if kind.starts_with("Constraint") {
            let (id, notes) = Notes::cut(&rest);
            let id = notes.get("id").unwrap_or(&id).clone();
            // pcs 0.9.115 shows a rule in a rule as if it were in another constraint.
            let mut rules = rules.iter().filter_map(|notes| notes.get("id"));
            if rules.any(|rule| rule.text() == id.text()) {
                continue;
            }
            let mut element = Element::new("rsc_location", part.keyword().place())
                .with("id", id.clone())
                .with(name, resource.clone());
            push_rules(&mut element, part, id.text(), sheet);
            sheet.put("constraints", element);
        } else if kind.ends_with(" on") && kind.contains("abled") {
            // Since 0.10.4 each node has a line of its own.
            let of_nodes = part.below.iter().filter_map(Entry::named);
            let nodes =
                of_nodes.filter_map(|(kind, node)| kind.starts_with("Node").then_some(node));
            let first = Some(rest).filter(|rest| !rest.is_empty());
            for node in first.into_iter().chain(nodes) {
                on_node(&node, (name, resource), kind.starts_with("Dis"), sheet);
            }
        } else {
            sheet.cannot_read_entry(part, "`Enabled on:`, `Disabled on:` or `Constraint:`");
        }
    }
}

/// `node1 (score:100) (role:Started) (id:l1)`
fn on_node(line: &Phrase, resource: (&str, &Phrase), is_banned: bool, sheet: &mut Sheet) {
    let (node, notes) = Notes::cut(line);
    let (name, id) = resource;
    let mut element = Element::new("rsc_location", node.place())
        .with(name, id.clone())
        .with("node", node.clone());
    for (name, value) in notes.all() {
        pairs::set(&mut element, (name, value.place()), value, sheet);
    }
    if element.value("score").is_none() {
        let score = if is_banned { "-INFINITY" } else { "INFINITY" };
        element.set("score", node.place(), Phrase::nowhere(score));
    }
    let wanted_id = format!("location-{}-{}", id.text(), node.text());
    sheet.put("constraints", element.with_id_like(wanted_id));
}

/// `pcs constraint location config nodes`: the same again, for each node.
fn of_node(entry: &Entry, node: &Phrase, sheet: &mut Sheet) {
    for part in entry.below.iter().flat_map(|kind| &kind.below) {
        let (text, notes) = Notes::cut(&part.text);
        let words = words(&text);
        let (resource, score) = match words.as_slice() {
            [resource] => (Some(resource), notes.get("score")),
            [.., resource, with, _, score] if with.text() == "with" => {
                (Some(resource), Some(score))
            }
            _ => (None, None),
        };
        let Some(resource) = resource else {
            sheet.cannot_read_entry(part, "a resource and its score");
            continue;
        };
        let mut element = Element::new("rsc_location", resource.place())
            .with("rsc", resource.clone())
            .with("node", node.clone());
        if let Some(score) = score {
            element.set("score", score.place(), score.clone());
        }
        let like = format!("location-{}-{}", resource.text(), node.text());
        sheet.put("constraints", element.with_id_like(like));
    }
}

/// `Started resource 'ip' avoids node 'node2' with score INFINITY (id: l1)`
fn sentence(entry: &Entry, sheet: &mut Sheet) {
    let expected = "`resource 'ID' prefers node 'NODE' with score SCORE`";
    let (text, notes) = Notes::cut(&entry.text);
    let words = words(&text);
    let verb = words
        .iter()
        .position(|word| matches!(word.text(), "prefers" | "avoids"));
    let (about, rest) = words.split_at(verb.unwrap_or(words.len()));
    let Some(resource) = Operand::of(about) else {
        return sheet.cannot_read_entry(entry, expected);
    };
    let mut element = Element::new("rsc_location", text.place());
    if let Some(first) = words.first() {
        element.place_at(first.place());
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
            element.set("node", node.place(), node.clone());
            element.set("score", score.place(), signed(verb, score));
        }
        _ => return sheet.cannot_read_entry(entry, expected),
    }
    let mut id = format!("location-{}", resource.id.text());
    if let Some(own) = notes.get("id") {
        own.text().clone_into(&mut id);
        element.set("id", own.place(), own.clone());
    }
    for part in &entry.below {
        match part.named() {
            Some(("Rules", _)) => push_rules(&mut element, part, &id, sheet),
            _ => pairs::set_line(&mut element, &part.text, sheet),
        }
    }
    if rest.is_empty() && element.is_empty() {
        return sheet.cannot_read_entry(entry, expected);
    }
    sheet.put("constraints", element.with_id_like(id));
}

/// Of a node that a resource avoids, pcs shows the score without its sign.
fn signed(verb: &Phrase, score: &Phrase) -> Phrase {
    let is_negative = verb.text() == "avoids";
    if is_negative && !score.text().starts_with('-') {
        implied(&format!("-{}", score.text()), score.place())
    } else {
        score.clone()
    }
}

fn push_rules(element: &mut Element, entry: &Entry, id: &str, sheet: &mut Sheet) {
    for part in &entry.below {
        if rules::is_one(part) {
            element.push(rules::read(part, id, sheet));
        } else {
            pairs::set_line(element, &part.text, sheet);
        }
    }
}
