//! Alerts and their recipients.

use crate::input::draft::{Element, Phrase};
use crate::input::pcs::builder::Sheet;
use crate::input::pcs::lex::outline::Entry;
use crate::input::pcs::lex::split::behind;
use crate::input::pcs::{nvsets, pairs};

/// `Alert: al (path=/usr/bin/x)`; since 0.11.10 the path is below it.
pub(in crate::input::pcs) fn read(entry: &Entry, sheet: &mut Sheet) {
    match entry.named() {
        Some(("Alert", rest)) if !rest.is_empty() => {
            let alert = with_parts(entry, &rest, "alert", sheet);
            sheet.put("alerts", alert);
        }
        _ if entry.text.text().starts_with("No alerts") => {}
        _ => sheet.cannot_read_entry(entry, "`Alert: ID`"),
    }
}

fn with_parts(entry: &Entry, rest: &Phrase, tag: &'static str, sheet: &mut Sheet) -> Element {
    let text = rest.text();
    let end = text.find(" (").unwrap_or(text.len());
    let id = rest.part(0..end);
    let mut element = Element::new(tag, entry.keyword().place()).with("id", id.clone());
    if end < text.len() {
        let closed = text.strip_suffix(')').unwrap_or(text).len().max(end + 2);
        pairs::set_line(&mut element, &rest.part(end + 2..closed), sheet);
    }
    for part in &entry.below {
        if let Some(set) = nvsets::read(part, id.text(), sheet) {
            element.push(set);
            continue;
        }
        let (name, value) = part.named().unwrap_or_default();
        match name {
            "Description" => element.set("description", value.place(), value),
            "Path" => element.set("path", value.place(), value),
            "Value" => element.set("value", value.place(), value),
            "Recipients" => recipients(part, &mut element, sheet),
            "Receives" => element.push(select(part)),
            _ => sheet.cannot_read_entry(part, "a part of an alert, such as `Recipients:`"),
        }
    }
    element
}

fn recipients(entry: &Entry, alert: &mut Element, sheet: &mut Sheet) {
    for part in &entry.below {
        match part.named() {
            Some(("Recipient", rest)) if !rest.is_empty() => {
                let recipient = with_parts(part, &rest, "recipient", sheet);
                alert.push(recipient);
            }
            _ => sheet.cannot_read_entry(part, "`Recipient: ID`"),
        }
    }
}

/// What an alert is told of: `nodes`, `fencing`, `resources`, `attributes: NAME`.
fn select(entry: &Entry) -> Element {
    let mut select = Element::new("select", entry.keyword().place());
    for kind in &entry.below {
        let word = kind.keyword();
        let tag = match word.text() {
            "nodes" => "select_nodes",
            "fencing" => "select_fencing",
            "resources" => "select_resources",
            _ => "select_attributes",
        };
        let mut element = Element::new(tag, word.place());
        let names = kind.named().map(|(_, rest)| behind(&rest, 0));
        let listed = names.iter().flat_map(crate::input::pcs::lex::split::words);
        let below = kind.below.iter().map(|line| line.text.clone());
        for name in listed.chain(below).filter(|name| name.text() != ",") {
            let id = format!("attribute-{}", name.text());
            element.push(
                Element::new("attribute", name.place())
                    .with_id_like(id)
                    .with("name", name),
            );
        }
        select.push(element);
    }
    select
}
