//! The operations of a resource.

use std::collections::HashSet;

use crate::input::draft::{Element, Phrase};
use crate::input::pcs::builder::Sheet;
use crate::input::pcs::lex::outline::Entry;
use crate::input::pcs::lex::split::{Notes, behind};
use crate::input::pcs::pairs::{self, Pair};
use crate::text::Span;

/// What stands on the operation itself. Everything else is a parameter of it, or a meta-attribute: which, is not told.
const ATTRIBUTES: [&str; 9] = [
    "description",
    "enabled",
    "interval",
    "interval-origin",
    "on-fail",
    "record-pending",
    "role",
    "start-delay",
    "timeout",
];

/// The operations below or behind `Operations:`.
pub(in crate::input::pcs) fn read(
    entry: &Entry,
    rest: &Phrase,
    owner: &str,
    sheet: &mut Sheet,
) -> Element {
    let mut operations = Element::new("operations", entry.keyword().place());
    if !rest.is_empty() {
        operations.push(on_one_line(rest, owner, sheet));
    }
    for line in &entry.below {
        let operation = match line.named() {
            Some((name, id)) if !name.contains(['=', ' ']) => {
                let name = line.text.part(0..name.len());
                let mut all = Vec::new();
                for line in &line.below {
                    all.extend(pairs_of(&line.text, sheet));
                }
                operation(&name, &all, Some(&id).filter(|id| !id.is_empty()), owner)
            }
            _ => on_one_line(&line.text, owner, sheet),
        };
        operations.push(operation);
    }
    operations
}

/// `monitor interval=10s timeout=20s (vip-monitor-10s)`
fn on_one_line(line: &Phrase, owner: &str, sheet: &mut Sheet) -> Element {
    let (text, notes) = Notes::cut(line);
    let all = text.text();
    let end = all.find(' ').unwrap_or(all.len());
    let pairs = pairs_of(&behind(&text, end), sheet);
    let id = notes.all().next().map(|(_, id)| id);
    operation(&text.part(0..end), &pairs, id, owner)
}

/// The operations of a resource that only refers to those of another: pcs does not show them.
pub(in crate::input::pcs) fn elsewhere() -> Element {
    let mut operations = Element::new("operations", Span::NONE);
    for (role, interval) in [
        (None, "10s"),
        (Some("Promoted"), "11s"),
        (Some("Unpromoted"), "12s"),
    ] {
        let mut monitor = Element::new("op", Span::NONE).with_id_like("not-shown");
        let role = role.map(|role| ("role", role));
        let known = [("name", "monitor"), ("interval", interval)];
        for (name, value) in known.into_iter().chain(role) {
            monitor.set(name, Span::NONE, Phrase::nowhere(value));
        }
        operations.push(monitor);
    }
    operations
}

/// The agents of resources that have operations. Others of the same agent may refer to these.
pub(in crate::input::pcs) fn shared(entries: &[Entry]) -> HashSet<String> {
    let all = entries.iter().flat_map(Entry::walk);
    let having = all.filter(|entry| entry.part("Operations").is_some());
    having.filter_map(agent_of).collect()
}

/// `class=ocf provider=heartbeat type=IPaddr2`, whatever else is between the brackets.
pub(in crate::input::pcs) fn agent_of(resource: &Entry) -> Option<String> {
    let (_, said) = resource.text.text().split_once(" (")?;
    let words = said.trim_end_matches(')').split(' ');
    let is_agent = |word: &&str| {
        let name = word.split('=').next().unwrap_or_default();
        matches!(name, "class" | "provider" | "type")
    };
    let mut words: Vec<_> = words.filter(is_agent).collect();
    words.sort_unstable();
    Some(words.join(" "))
}

fn pairs_of(line: &Phrase, sheet: &mut Sheet) -> Vec<Pair> {
    let (pairs, rest) = pairs::read(line);
    if let Some(rest) = rest {
        sheet.cannot_read(&rest, "`NAME=VALUE`");
    }
    pairs
}

/// An operation with these values.
pub(in crate::input::pcs) fn operation(
    name: &Phrase,
    pairs: &[Pair],
    id: Option<&Phrase>,
    owner: &str,
) -> Element {
    let mut operation = Element::new("op", name.place());
    if let Some(id) = id {
        operation.set("id", id.place(), id.clone());
    }
    operation.set("name", name.place(), name.clone());
    let (own, others): (Vec<_>, Vec<_>) = pairs
        .iter()
        .cloned()
        .partition(|(name, _)| ATTRIBUTES.contains(&name.text()));
    for (name, value) in &own {
        operation.set(name.text(), name.place(), pairs::attribute(value));
    }
    let interval = operation.value("interval").map_or("0", Phrase::text);
    let id = format!("{owner}-{}-interval-{interval}", name.text());
    let level = others
        .iter()
        .find(|(name, _)| name.text() == "OCF_CHECK_LEVEL");
    if let Some(level) = level {
        let set_id = format!("{id}-instance_attributes");
        let place = level.0.place();
        let mut set = Element::new("instance_attributes", place).with_id_like(set_id.as_str());
        set.push(pairs::element(level, &set_id));
        operation.push(set);
    }
    operation.with_id_like(id)
}
