//! Parses the constraints with resource sets in `pcs config` output.

use crate::cib::gap::Gap;
use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::pcs::lex::outline::Entry;
use crate::readers::pcs::lex::split::{Annotations, trimmed_from, words};
use crate::readers::pcs::pairs;

/// Parses the one-line format: `set ip g sequential=false (id:c3-0) set S-clone (id:c3-1) setoptions score=INFINITY
/// (id:c3)`.
pub(in crate::readers::pcs) fn read_single_line(
    entry: &Entry,
    tag: &'static str,
    builder: &mut DraftBuilder,
) {
    let (line, annotations) = Annotations::split_last_off(&entry.text);
    let mut constraint = Element::new(tag, line.span());
    if let Some(first) = words(&line).first() {
        constraint.set_span(first.span());
    }
    if let Some(id) = annotations.get("id") {
        constraint.set("id", id.span(), id.clone());
    }
    let (sets, options) = match line.text().find("setoptions ") {
        Some(at) => (
            line.slice(0..at),
            trimmed_from(&line, at + "setoptions ".len()),
        ),
        None => (line.clone(), SpannedText::default()),
    };
    pairs::set_attributes_from_line(&mut constraint, &options, builder);
    let starts: Vec<_> = sets
        .text()
        .match_indices("set ")
        .map(|(at, _)| at)
        .filter(|at| *at == 0 || sets.text()[..*at].ends_with(' '))
        .collect();
    if starts.first() != Some(&0) {
        return builder.report_unreadable_entry(entry, "`set ID ID`");
    }

    let ends = starts.iter().skip(1).copied().chain([sets.text().len()]);
    for (start, end) in starts.iter().zip(ends) {
        let (set, annotations) =
            Annotations::split_off(&trimmed_from(&sets.slice(0..end), start + "set ".len()));
        let mut element = Element::new("resource_set", set.span()).with_default_id("resource_set");
        if let Some(id) = annotations.get("id") {
            element.set("id", id.span(), id.clone());
        }

        for word in words(&set) {
            if word.text().contains('=') {
                pairs::set_attributes_from_line(&mut element, &word, builder);
            } else {
                element.push(new_resource_ref(&word));
            }
        }
        constraint.push(element);
    }

    builder
        .store
        .add_to_section("constraints", constraint.with_default_id(id_prefix(tag)));
}

/// Parses `Set Constraint: c3` with its nested options and sets.
pub(in crate::readers::pcs) fn read(entry: &Entry, tag: &'static str, builder: &mut DraftBuilder) {
    let (_, id) = entry.split_label().unwrap_or_default();
    let mut constraint = Element::new(tag, entry.keyword().span());
    if !id.is_empty() {
        constraint.set("id", id.span(), id.clone());
    }

    for part in &entry.children {
        match part.split_label() {
            Some(("Resource Set", id)) => constraint.push(parse_resource_set(part, &id, builder)),
            // Only location constraints have rules, and those are dropped below.
            Some(("Rules", _)) if tag == "rsc_location" => {}
            _ => pairs::set_attributes_from_line(&mut constraint, &part.text, builder),
        }
    }

    if tag == "rsc_order" && constraint.elements().any(may_be_sorted) {
        builder.add_gap(Gap::SetOrder);
    }
    if tag == "rsc_location" {
        // pcs shows neither the node nor the score, so the constraint cannot be reconstructed.
        return builder.add_gap(Gap::Constraints);
    }

    builder
        .store
        .add_to_section("constraints", constraint.with_default_id(id_prefix(tag)));
}

/// Returns whether the order of a set's members matters, and is alphabetical.
fn may_be_sorted(set: &Element) -> bool {
    let ids: Vec<_> = set.elements().map(Element::effective_id).collect();
    ids.len() > 1 && ids.is_sorted() && !matches!(set.text("sequential"), Some("0" | "false"))
}

fn parse_resource_set(entry: &Entry, id: &SpannedText, builder: &mut DraftBuilder) -> Element {
    let mut set =
        Element::new("resource_set", entry.keyword().span()).with_default_id("resource_set");
    if !id.is_empty() {
        set.set("id", id.span(), id.clone());
    }
    for part in &entry.children {
        match part.split_label() {
            Some(("Resources", names)) => {
                let lines = std::iter::once(&names).chain(part.children.iter().map(|it| &it.text));
                for name in lines.flat_map(words).filter(|name| name.text() != ",") {
                    set.push(new_resource_ref(&name));
                }
            }
            _ => pairs::set_attributes_from_line(&mut set, &part.text, builder),
        }
    }
    set
}

fn new_resource_ref(name: &SpannedText) -> Element {
    Element::new("resource_ref", name.span()).with("id", name.clone())
}

/// Returns the prefix that pcs uses for the ids of set constraints, such as `order_set`.
fn id_prefix(tag: &str) -> String {
    format!("{}_set", tag.trim_start_matches("rsc_"))
}
