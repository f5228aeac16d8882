//! Resources, and what they are in.

use super::{bundles, operations};
use crate::cib::gap::Gap;
use crate::input::draft::{Element, Phrase};
use crate::input::pcs::builder::Sheet;
use crate::input::pcs::lex::outline::Entry;
use crate::input::pcs::lex::split::behind;
use crate::input::pcs::{nvsets, pairs};

/// What the line of each is called, and which element it is.
const KINDS: [(&str, &str); 5] = [
    ("Resource", "primitive"),
    ("Group", "group"),
    ("Clone", "clone"),
    ("Master", "master"),
    ("Bundle", "bundle"),
];

/// Whether an entry is a resource.
pub(in crate::input::pcs) fn is_one(entry: &Entry) -> bool {
    tag_of(entry).is_some()
}

fn tag_of(entry: &Entry) -> Option<&'static str> {
    let (name, rest) = entry.named()?;
    let known = KINDS.iter().find(|(known, _)| *known == name);
    known.map(|(_, tag)| *tag).filter(|_| !rest.is_empty())
}

/// Reads a resource with all that is in it; none for one that was there before.
pub(in crate::input::pcs) fn read(entry: &Entry, sheet: &mut Sheet) -> Option<Element> {
    let tag = tag_of(entry)?;
    let (_, rest) = entry.named()?;
    let mut resource = Element::new(tag, entry.keyword().place());
    let text = rest.text();
    let end = text.find(" (").unwrap_or(text.len());
    let id = rest.part(0..end);
    if !sheet.is_new(id.text()) {
        return None;
    }
    resource.set("id", id.place(), id.clone());
    if end < text.len() {
        let closed = text.strip_suffix(')').unwrap_or(text).len().max(end + 2);
        pairs::set_line(&mut resource, &rest.part(end + 2..closed), sheet);
    }
    if resource.value("template").is_some() {
        // Templates are never shown.
        sheet.lacks(Gap::Resources);
    }
    for part in &entry.below {
        if tag == "bundle" && bundles::add(part, &mut resource, sheet) {
            continue;
        }
        match child(part, &id, tag, sheet) {
            Some(Child::Element(element)) => resource.push(element),
            Some(Child::Said) => {}
            Some(Child::Description(text)) => resource.set("description", text.place(), text),
            None => sheet.cannot_read_entry(part, "a part of a resource, such as `Attributes:`"),
        }
    }
    if tag == "primitive" && entry.part("Operations").is_none() && sheet.shares(entry) {
        resource.push(operations::elsewhere());
    }
    Some(resource)
}

enum Child {
    Element(Element),
    Description(Phrase),
    /// It is known, but there is nothing to say of it.
    Said,
}

fn child(part: &Entry, id: &Phrase, tag: &str, sheet: &mut Sheet) -> Option<Child> {
    if let Some(mut set) = nvsets::read(part, id.text(), sheet) {
        // Another set may have it, which pcs does not show.
        let is_meta = set.tag() == "meta_attributes" && !part.below.is_empty();
        let mut shown = part.below.iter().map(|line| line.text.text());
        if is_meta && tag == "clone" && !shown.any(|line| line.starts_with("interleave=")) {
            nvsets::may_have(&mut set, "interleave");
        }
        // A clone for which pcs makes up that it is promotable is a `master` in the configuration.
        let is_made_up = tag == "clone" && part.named().is_some_and(|(_, rest)| rest.is_empty());
        return Some(if is_made_up && set.is_empty() {
            Child::Said
        } else {
            Child::Element(set)
        });
    }
    let (name, rest) = part.named()?;
    match name {
        "Operations" => {
            let operations = operations::read(part, &rest, id.text(), sheet);
            Some(Child::Element(operations))
        }
        "Description" => Some(Child::Description(behind(&rest, 0))),
        _ if is_one(part) => Some(read(part, sheet).map_or(Child::Said, Child::Element)),
        _ => None,
    }
}
