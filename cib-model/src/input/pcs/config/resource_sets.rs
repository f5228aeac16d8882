//! Constraints with sets of resources.

use crate::cib::gap::Gap;
use crate::input::draft::{Element, Phrase};
use crate::input::pcs::builder::Sheet;
use crate::input::pcs::lex::outline::Entry;
use crate::input::pcs::lex::split::{Notes, behind, words};
use crate::input::pcs::pairs;

/// `set ip g sequential=false (id:c3-0) set S-clone (id:c3-1) setoptions score=INFINITY (id:c3)`
pub(in crate::input::pcs) fn on_one_line(entry: &Entry, tag: &'static str, sheet: &mut Sheet) {
    let (line, notes) = Notes::cut_last(&entry.text);
    let mut constraint = Element::new(tag, line.place());
    if let Some(first) = words(&line).first() {
        constraint.place_at(first.place());
    }
    if let Some(id) = notes.get("id") {
        constraint.set("id", id.place(), id.clone());
    }
    let (sets, options) = match line.text().find("setoptions ") {
        Some(at) => (line.part(0..at), behind(&line, at + "setoptions ".len())),
        None => (line.clone(), Phrase::default()),
    };
    pairs::set_line(&mut constraint, &options, sheet);
    let starts = sets.text().match_indices("set ").map(|(at, _)| at);
    let starts: Vec<_> = starts
        .filter(|at| *at == 0 || sets.text()[..*at].ends_with(' '))
        .collect();
    if starts.first() != Some(&0) {
        return sheet.cannot_read_entry(entry, "`set ID ID`");
    }
    let ends = starts.iter().skip(1).copied().chain([sets.text().len()]);
    for (start, end) in starts.iter().zip(ends) {
        let (set, notes) = Notes::cut(&behind(&sets.part(0..end), start + "set ".len()));
        let mut element = Element::new("resource_set", set.place()).with_id_like("resource_set");
        if let Some(id) = notes.get("id") {
            element.set("id", id.place(), id.clone());
        }
        for word in words(&set) {
            if word.text().contains('=') {
                pairs::set_line(&mut element, &word, sheet);
            } else {
                element.push(reference(&word));
            }
        }
        constraint.push(element);
    }
    sheet.put("constraints", constraint.with_id_like(id_of(tag)));
}

/// `Set Constraint: c3`, and below it options and sets.
pub(in crate::input::pcs) fn read(entry: &Entry, tag: &'static str, sheet: &mut Sheet) {
    let (_, id) = entry.named().unwrap_or_default();
    let mut constraint = Element::new(tag, entry.keyword().place());
    if !id.is_empty() {
        constraint.set("id", id.place(), id.clone());
    }
    for part in &entry.below {
        match part.named() {
            Some(("Resource Set", id)) => constraint.push(set(part, &id, sheet)),
            _ => pairs::set_line(&mut constraint, &part.text, sheet),
        }
    }
    if tag == "rsc_location" {
        // Neither the node nor the score is shown.
        return sheet.lacks(Gap::Constraints);
    }
    sheet.put("constraints", constraint.with_id_like(id_of(tag)));
}

fn set(entry: &Entry, id: &Phrase, sheet: &mut Sheet) -> Element {
    let mut set =
        Element::new("resource_set", entry.keyword().place()).with_id_like("resource_set");
    if !id.is_empty() {
        set.set("id", id.place(), id.clone());
    }
    for part in &entry.below {
        match part.named() {
            Some(("Resources", names)) => {
                let lines = std::iter::once(&names).chain(part.below.iter().map(|it| &it.text));
                for name in lines.flat_map(words).filter(|name| name.text() != ",") {
                    set.push(reference(&name));
                }
            }
            _ => pairs::set_line(&mut set, &part.text, sheet),
        }
    }
    set
}

fn reference(name: &Phrase) -> Element {
    Element::new("resource_ref", name.place()).with("id", name.clone())
}

/// How pcs begins the ids of such constraints.
fn id_of(tag: &str) -> String {
    format!("{}_set", tag.trim_start_matches("rsc_"))
}
