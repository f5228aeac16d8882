//! Parses nvsets in pcs output. Up to pcs 0.10.13 a set is one line; later releases list the pairs below the set's id.

use super::builder::DraftBuilder;
use super::config::rules;
use super::lex::outline::Entry;
use super::lex::split::{Annotations, trimmed_from, words};
use super::pairs::{self, Pair};
use crate::readers::draft::values::{NODE_LISTS, is_stored_literally};
use crate::readers::draft::{Element, SpannedText};

/// The label that pcs prints for each kind of nvset, and its XML tag.
const NVSET_LABELS: [(&str, &str); 8] = [
    ("Attributes", "instance_attributes"),
    ("Secret Attributes", "instance_attributes"),
    ("Options", "instance_attributes"),
    ("Meta Attributes", "meta_attributes"),
    ("Meta Attrs", "meta_attributes"),
    ("Meta options", "meta_attributes"),
    ("Utilization", "utilization"),
    ("Instance Attributes", "instance_attributes"),
];

/// Parses an entry as an nvset, or returns `None` if it is not one. `owner` is the id of the parent element.
pub(super) fn read(entry: &Entry, owner: &str, builder: &mut DraftBuilder) -> Option<Element> {
    let (name, rest) = entry.split_label()?;
    // For a set with a rule, pcs can add a status to the label: `Meta Attributes (not yet in effect): x`.
    let name = name.split(" (").next().unwrap_or(name);
    let (_, tag) = NVSET_LABELS.iter().find(|(known, _)| *known == name)?;
    let mut set = Element::new(tag, entry.keyword().span());
    let mut id = format!("{owner}-{tag}");
    let first = words(&rest).into_iter().next().unwrap_or_default();
    if first.text().contains('=') {
        push_pairs(&mut set, &rest, &id, builder);
    } else if !first.is_empty() {
        first.text().clone_into(&mut id);
        pairs::set_attributes_from_line(
            &mut set,
            &trimmed_from(&rest, first.text().len()),
            builder,
        );
        set.set("id", first.span(), first);
    }

    for line in &entry.children {
        if rules::is_rule(line) {
            set.push(rules::read(line, &id, builder));
        } else if name == "Secret Attributes" {
            set.push(cibsecret_pair(&line.text, &id));
        } else if line.text.text() == "Secret Attributes:" {
            // pcs 0.12.3 and later nest this block in the set.
            for secret in &line.children {
                set.push(cibsecret_pair(&secret.text, &id));
            }
        } else {
            push_pairs(&mut set, &line.text, &id, builder);
        }
    }
    Some(set.with_default_id(id))
}

/// Parses the pairs on a line and adds them to an nvset.
pub(super) fn push_pairs(
    set: &mut Element,
    line: &SpannedText,
    id: &str,
    builder: &mut DraftBuilder,
) {
    // A pair can be followed by its id in parentheses.
    let (text, annotations) = Annotations::split_off(line);
    let own_id = annotations.get("id");
    let (pairs, rest) = pairs::parse(if own_id.is_some() { &text } else { line });
    for pair in &pairs {
        let quoted = builder
            .is_unedited
            .then(|| with_own_quotes(pair, line))
            .flatten();
        let pair @ (_, value) = quoted.as_ref().unwrap_or(pair);
        let mut element = pairs::new_nvpair(pair, id);
        // pcs prints what is stored, so no shell will replace `$HOST`.
        if builder.is_unedited && is_stored_literally(value.text()) {
            element.set("value", value.span(), value.clone());
        }
        if let Some(id) = own_id {
            element.set("id", id.span(), id.clone());
        }
        set.push(element);
    }

    if let Some(rest) = rest {
        builder.report_unreadable(&rest, "`NAME=VALUE`");
    }
}

/// Returns a list of nodes with its quotes if they belong to the value: pcs adds quotes only for a space or `=`.
fn with_own_quotes((name, value): &Pair, line: &SpannedText) -> Option<Pair> {
    if !NODE_LISTS.contains(&name.text()) || value.is_empty() || value.text().contains([' ', '=']) {
        return None;
    }
    let quoted = format!("{}=\"{}\"", name.text(), value.text());
    let start = line.text().find(&quoted)?;
    let value = line.slice(start + name.text().len() + 1..start + quoted.len());
    Some((name.clone(), value))
}

/// Creates the nvpair for a parameter whose value is stored by `cibsecret`. The line can also have the value and an id.
fn cibsecret_pair(line: &SpannedText, set: &str) -> Element {
    let length = line.text().find(['=', ' ']).unwrap_or(line.text().len());
    let pair = (line.slice(0..length), SpannedText::synthetic("lrm://"));
    pairs::new_nvpair(&pair, set)
}
