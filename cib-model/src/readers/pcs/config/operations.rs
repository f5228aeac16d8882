//! Parses the operations of a resource in `pcs config` output.

use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::pcs::lex::outline::Entry;
use crate::readers::pcs::lex::split::{Annotations, trimmed_from};
use crate::readers::pcs::pairs::{self, Pair};

/// The attributes of `<op>`. Other names are parameters or meta-attributes, and pcs does not show which.
pub(in crate::readers) const ATTRIBUTES: [&str; 9] = [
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

/// Parses the operations on the `Operations:` line and below it.
pub(in crate::readers::pcs) fn read(
    entry: &Entry,
    rest: &SpannedText,
    owner: &str,
    builder: &mut DraftBuilder,
) -> Element {
    let mut operations = Element::new("operations", entry.keyword().span());
    if !rest.is_empty() {
        operations.push(parse_single_line(rest, owner, builder));
    }

    for line in &entry.children {
        let operation = match line.split_label() {
            Some((name, id)) if !name.contains(['=', ' ']) => {
                let name = line.text.slice(0..name.len());
                let mut all = Vec::new();
                for line in &line.children {
                    all.extend(parse_pairs(&line.text, builder));
                }
                new_operation(&name, &all, Some(&id).filter(|id| !id.is_empty()), owner)
            }
            _ => parse_single_line(&line.text, owner, builder),
        };
        operations.push(operation);
    }
    operations
}

/// Parses an operation such as `monitor interval=10s timeout=20s (vip-monitor-10s)`.
fn parse_single_line(line: &SpannedText, owner: &str, builder: &mut DraftBuilder) -> Element {
    let (text, annotations) = Annotations::split_off(line);
    let all = text.text();
    let end = all.find(' ').unwrap_or(all.len());
    let pairs = parse_pairs(&trimmed_from(&text, end), builder);
    let id = annotations.all().next().map(|(_, id)| id);
    new_operation(&text.slice(0..end), &pairs, id, owner)
}

fn parse_pairs(line: &SpannedText, builder: &mut DraftBuilder) -> Vec<Pair> {
    let (pairs, rest) = pairs::parse(line);
    if let Some(rest) = rest {
        builder.report_unreadable(&rest, "`NAME=VALUE`");
    }
    pairs
}

/// Creates an `<op>` element from its name and `NAME=VALUE` pairs.
pub(in crate::readers::pcs) fn new_operation(
    name: &SpannedText,
    pairs: &[Pair],
    id: Option<&SpannedText>,
    owner: &str,
) -> Element {
    let mut operation = Element::new("op", name.span());
    if let Some(id) = id {
        operation.set("id", id.span(), id.clone());
    }
    operation.set("name", name.span(), name.clone());
    let (own, others): (Vec<_>, Vec<_>) = pairs
        .iter()
        .cloned()
        .partition(|(name, _)| ATTRIBUTES.contains(&name.text()));

    for (name, value) in &own {
        operation.set(name.text(), name.span(), pairs::attribute_value(value));
    }

    let interval = operation.value("interval").map_or("0", SpannedText::text);
    let id = format!("{owner}-{}-interval-{interval}", name.text());
    let level = others
        .iter()
        .find(|(name, _)| name.text() == "OCF_CHECK_LEVEL");
    if let Some(level) = level {
        let set_id = format!("{id}-instance_attributes");
        let span = level.0.span();
        let mut set = Element::new("instance_attributes", span).with_default_id(set_id.as_str());
        set.push(pairs::new_nvpair(level, &set_id));
        operation.push(set);
    }
    operation.with_default_id(id)
}
