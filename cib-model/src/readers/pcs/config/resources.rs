//! Parses the primitives, groups, clones and bundles in `pcs config` output.

use super::{bundles, operations};
use crate::cib::gap::Gap;
use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::pcs::lex::outline::Entry;
use crate::readers::pcs::lex::split::trimmed_from;
use crate::readers::pcs::{nvsets, pairs};

/// The label that pcs prints for each resource type, and its XML tag.
const RESOURCE_LABELS: [(&str, &str); 5] = [
    ("Resource", "primitive"),
    ("Group", "group"),
    ("Clone", "clone"),
    ("Master", "master"),
    ("Bundle", "bundle"),
];

/// Returns whether an entry describes a resource.
pub(in crate::readers::pcs) fn is_resource(entry: &Entry) -> bool {
    resource_tag(entry).is_some()
}

fn resource_tag(entry: &Entry) -> Option<&'static str> {
    let (name, rest) = entry.split_label()?;
    let known = RESOURCE_LABELS.iter().find(|(known, _)| *known == name);
    known.map(|(_, tag)| *tag).filter(|_| !rest.is_empty())
}

/// Parses a resource with its members. Returns `None` if the resource was already read.
pub(in crate::readers::pcs) fn read(entry: &Entry, builder: &mut DraftBuilder) -> Option<Element> {
    let tag = resource_tag(entry)?;
    let (_, rest) = entry.split_label()?;
    let mut resource = Element::new(tag, entry.keyword().span());
    let text = rest.text();
    let end = text.find(" (").unwrap_or(text.len());
    let id = rest.slice(0..end);
    if !builder.register_resource(id.text()) {
        return None;
    }

    resource.set("id", id.span(), id.clone());
    if end < text.len() {
        let closed = text.strip_suffix(')').unwrap_or(text).len().max(end + 2);
        pairs::set_attributes_from_line(&mut resource, &rest.slice(end + 2..closed), builder);
    }
    if resource.value("template").is_some() {
        // pcs never shows templates.
        builder.add_gap(Gap::Resources);
    }

    for part in &entry.children {
        if tag == "bundle" && bundles::try_add_setting(part, &mut resource, builder) {
            continue;
        }

        match parse_child(part, &id, tag, builder) {
            Some(Child::Element(element)) => resource.push(element),
            Some(Child::Ignored) => {}
            Some(Child::Description(text)) => resource.set("description", text.span(), text),
            None => {
                builder
                    .report_unreadable_entry(part, "a part of a resource, such as `Attributes:`");
            }
        }
    }

    if builder.shortened.binary_search(&entry.text.span()).is_ok() {
        resource.mark_settings_unknown();
    }
    Some(resource)
}

enum Child {
    Element(Element),
    Description(SpannedText),
    /// A valid entry that adds nothing to the resource.
    Ignored,
}

fn parse_child(
    part: &Entry,
    id: &SpannedText,
    tag: &str,
    builder: &mut DraftBuilder,
) -> Option<Child> {
    if let Some(set) = nvsets::read(part, id.text(), builder) {
        if !part.children.is_empty() {
            // pcs 0.10.14 and later print the pairs below the set, and show only the first set of each kind.
            builder.add_gap(Gap::Sets);
        }
        // pcs shows a legacy `<master>` as a clone, with a made-up set of meta-attributes that has no id.
        let is_made_up =
            tag == "clone" && part.split_label().is_some_and(|(_, rest)| rest.is_empty());
        return Some(if is_made_up && set.is_empty() {
            Child::Ignored
        } else {
            Child::Element(set)
        });
    }

    let (name, rest) = part.split_label()?;
    match name {
        "Operations" => {
            let operations = operations::read(part, &rest, id.text(), builder);
            Some(Child::Element(operations))
        }
        "Description" => Some(Child::Description(trimmed_from(&rest, 0))),
        _ if is_resource(part) => Some(read(part, builder).map_or(Child::Ignored, Child::Element)),
        _ => None,
    }
}
