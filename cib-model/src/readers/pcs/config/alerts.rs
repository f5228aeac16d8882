//! Parses the alerts and recipients in `pcs config` output.

use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::pcs::lex::outline::Entry;
use crate::readers::pcs::lex::split::trimmed_from;
use crate::readers::pcs::{nvsets, pairs};

/// Parses `Alert: al (path=/usr/bin/x)`. pcs 0.11.10 and later print the path on a nested line.
pub(in crate::readers::pcs) fn read(entry: &Entry, builder: &mut DraftBuilder) {
    match entry.split_label() {
        Some(("Alert", rest)) if !rest.is_empty() => {
            let alert = parse_alert_or_recipient(entry, &rest, "alert", builder);
            builder.store.add_to_section("alerts", alert);
        }
        _ if entry.text.text().starts_with("No alerts") => {}
        _ => builder.report_unreadable_entry(entry, "`Alert: ID`"),
    }
}

fn parse_alert_or_recipient(
    entry: &Entry,
    rest: &SpannedText,
    tag: &'static str,
    builder: &mut DraftBuilder,
) -> Element {
    let text = rest.text();
    let end = text.find(" (").unwrap_or(text.len());
    let id = rest.slice(0..end);
    let mut element = Element::new(tag, entry.keyword().span()).with("id", id.clone());
    if end < text.len() {
        let closed = text.strip_suffix(')').unwrap_or(text).len().max(end + 2);
        pairs::set_attributes_from_line(&mut element, &rest.slice(end + 2..closed), builder);
    }

    for part in &entry.children {
        if let Some(set) = nvsets::read(part, id.text(), builder) {
            element.push(set);
            continue;
        }

        let (name, value) = part.split_label().unwrap_or_default();
        match name {
            "Description" => element.set("description", value.span(), value),
            "Path" => element.set("path", value.span(), value),
            "Value" => element.set("value", value.span(), value),
            "Recipients" => push_recipients(part, &mut element, builder),
            "Receives" => element.push(parse_select(part)),
            _ => builder.report_unreadable_entry(part, "a part of an alert, such as `Recipients:`"),
        }
    }
    element
}

fn push_recipients(entry: &Entry, alert: &mut Element, builder: &mut DraftBuilder) {
    for part in &entry.children {
        match part.split_label() {
            Some(("Recipient", rest)) if !rest.is_empty() => {
                let recipient = parse_alert_or_recipient(part, &rest, "recipient", builder);
                alert.push(recipient);
            }
            _ => builder.report_unreadable_entry(part, "`Recipient: ID`"),
        }
    }
}

/// Parses the event types that an alert receives: `nodes`, `fencing`, `resources`, `attributes: NAME`.
fn parse_select(entry: &Entry) -> Element {
    let mut select = Element::new("select", entry.keyword().span());
    for kind in &entry.children {
        let word = kind.keyword();
        let tag = match word.text() {
            "nodes" => "select_nodes",
            "fencing" => "select_fencing",
            "resources" => "select_resources",
            _ => "select_attributes",
        };
        let mut element = Element::new(tag, word.span());
        let names = kind.split_label().map(|(_, rest)| trimmed_from(&rest, 0));

        let listed = names
            .iter()
            .flat_map(crate::readers::pcs::lex::split::words);
        let children = kind.children.iter().map(|line| line.text.clone());
        for name in listed.chain(children).filter(|name| name.text() != ",") {
            let id = format!("attribute-{}", name.text());
            element.push(
                Element::new("attribute", name.span())
                    .with_default_id(id)
                    .with("name", name),
            );
        }
        select.push(element);
    }
    select
}
