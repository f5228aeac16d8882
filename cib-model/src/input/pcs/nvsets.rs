//! Sets of names and values: on one line up to 0.10.13, later below a line with the id of the set.

use super::builder::Sheet;
use super::config::nodes::Of;
use super::config::rules;
use super::lex::outline::Entry;
use super::lex::split::{Notes, behind, words};
use super::pairs;
use crate::cib::gap::Gap;
use crate::input::draft::{Element, Phrase};
use crate::text::Span;
use crate::value::placeholder::HIDDEN;

/// What the heading of each set is called, and which element it is.
const KINDS: [(&str, &str); 8] = [
    ("Attributes", "instance_attributes"),
    ("Secret Attributes", "instance_attributes"),
    ("Options", "instance_attributes"),
    ("Meta Attributes", "meta_attributes"),
    ("Meta Attrs", "meta_attributes"),
    ("Meta options", "meta_attributes"),
    ("Utilization", "utilization"),
    ("Instance Attributes", "instance_attributes"),
];

/// Reads an entry that is a set. `owner` is the id of what it is in.
pub(super) fn read(entry: &Entry, owner: &str, sheet: &mut Sheet) -> Option<Element> {
    let (name, rest) = entry.named()?;
    // Of one with a rule pcs may say whether it is in force: `Meta Attributes (not yet in effect): x`.
    let name = name.split(" (").next().unwrap_or(name);
    let (_, tag) = KINDS.iter().find(|(known, _)| *known == name)?;
    let mut set = Element::new(tag, entry.keyword().place());
    let mut id = format!("{owner}-{tag}");
    let first = words(&rest).into_iter().next().unwrap_or_default();
    if first.text().contains('=') {
        push(&mut set, &rest, &id, sheet);
    } else if !first.is_empty() {
        first.text().clone_into(&mut id);
        pairs::set_line(&mut set, &behind(&rest, first.text().len()), sheet);
        set.set("id", first.place(), first);
    }
    if *tag == "instance_attributes" && !entry.below.is_empty() {
        // Since 0.10.14 only the first set of a kind is shown.
        sheet.lacks(Gap::Sets);
    }
    for line in &entry.below {
        if rules::is_one(line) {
            set.push(rules::read(line, &id, sheet));
        } else if name == "Secret Attributes" {
            set.push(secret(&line.text, &id));
        } else {
            push(&mut set, &line.text, &id, sheet);
        }
    }
    // A score chooses between sets, of which the others are not shown.
    if set.value("score").is_some() {
        set.push(rules::unknown());
    }
    Some(set.with_id_like(id))
}

/// A pair that a set may have where pcs does not show it.
pub(super) fn may_have(set: &mut Element, name: &str) {
    let pair = Element::new("nvpair", Span::NONE).with_id_like(name);
    let name = Phrase::nowhere(name);
    set.push(
        pair.with("name", name)
            .with("value", Phrase::nowhere(HIDDEN)),
    );
}

/// Adds the pairs of a line to a set.
pub(super) fn push(set: &mut Element, line: &Phrase, id: &str, sheet: &mut Sheet) {
    // Behind a pair its own id may stand.
    let (text, notes) = Notes::cut(line);
    let own_id = notes.get("id");
    let (pairs, rest) = pairs::read(if own_id.is_some() { &text } else { line });
    for pair in &pairs {
        if set.tag() == "utilization" {
            sheet.nodes.asks(Of::Utilization, &pair.0);
        }
        let mut element = pairs::element(pair, id);
        if let Some(id) = own_id {
            element.set("id", id.place(), id.clone());
        }
        set.push(element);
    }
    if let Some(rest) = rest {
        sheet.cannot_read(&rest, "`NAME=VALUE`");
    }
}

/// A name whose value `cibsecret` keeps.
fn secret(name: &Phrase, set: &str) -> Element {
    let pair = (name.clone(), Phrase::nowhere("lrm://"));
    pairs::element(&pair, set)
}
