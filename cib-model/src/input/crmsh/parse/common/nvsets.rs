//! Sets of names and values: `params ip=192.0.2.1 nic=eth0`.

use super::{rules, scores};
use crate::input::crmsh::lex::cursor::Cursor;
use crate::input::draft::{Element, Phrase, values};
use crate::text::{Span, SyntaxError};

/// The words behind which a set stands, and the element that each is.
pub(in crate::input) const KINDS: [(&str, &str); 7] = [
    ("params", "instance_attributes"),
    ("attributes", "instance_attributes"),
    ("meta", "meta_attributes"),
    ("utilization", "utilization"),
    ("op_params", "instance_attributes"),
    ("op_meta", "meta_attributes"),
    ("operations", "operations"),
];

/// The element that a keyword stands for.
pub(in crate::input) fn tag_of(keyword: &str) -> Option<&'static str> {
    let known = KINDS
        .iter()
        .find(|(it, _)| it.eq_ignore_ascii_case(keyword));
    known.map(|(_, tag)| *tag)
}

/// The set behind a word at `place`, up to one of the `stops`. `owner` is the id of what has it.
pub(in crate::input) fn set(
    cursor: &mut Cursor<'_>,
    tag: &'static str,
    place: Span,
    owner: &str,
    stops: &[&str],
) -> Result<Element, SyntaxError> {
    named_set(cursor, tag, place, &format!("{owner}-{tag}"), stops)
}

/// The same for a set that has this id unless the text gives it another.
pub(in crate::input) fn named_set(
    cursor: &mut Cursor<'_>,
    tag: &'static str,
    place: Span,
    id: &str,
    stops: &[&str],
) -> Result<Element, SyntaxError> {
    let mut id = id.to_owned();
    let mut set = Element::new(tag, place);
    while !cursor.is_keyword(stops) {
        let Some(word) = cursor.next() else { break };
        let text = word.text();
        if let Some((name, value)) = own_id(word) {
            if name == "id" {
                value.text().clone_into(&mut id);
            }
            set.set(name, word.place(), value);
        } else if text.eq_ignore_ascii_case("rule") {
            set.push(rules::rule(cursor, word.place(), &id)?);
        } else if set.is_empty() && scores::is_score(text) && !text.contains('=') {
            scores::set(&mut set, word);
        } else {
            set.push(pair(word, &id));
        }
    }
    let is_reference = set.value("id-ref").is_some();
    Ok(if is_reference {
        set
    } else {
        set.with_id_like(id)
    })
}

/// `$id=x` or `$id-ref=x`.
pub(in crate::input) fn own_id(word: &Phrase) -> Option<(&'static str, Phrase)> {
    let (name, value) = word.split_once('=')?;
    match name.text() {
        "$id" => Some(("id", value)),
        "$id-ref" => Some(("id-ref", value)),
        _ => None,
    }
}

/// `name=value`, `name`, `$id:name=value`, or `@id` and `@id:name` for one that refers to another.
pub(in crate::input) fn pair(word: &Phrase, set: &str) -> Element {
    let mut pair = Element::new("nvpair", word.place());
    let text = word.text();
    if text.starts_with('@') {
        let reference = word.part(1..text.len());
        match reference.split_once(':') {
            Some((id, name)) => {
                pair.set("id-ref", id.place(), id);
                pair.set("name", name.place(), name);
            }
            None => pair.set("id-ref", reference.place(), reference),
        }
        return pair;
    }
    let (mut name, value) = match word.split_once('=') {
        Some((name, value)) => (name, Some(value)),
        None => (word.clone(), None),
    };
    if name.text().starts_with('$')
        && let Some((id, own)) = name.part(1..name.text().len()).split_once(':')
    {
        pair.set("id", id.place(), id);
        name = own;
    }
    pair.place_at(name.place());
    let id = format!("{set}-{}", name.text());
    pair.set("name", name.place(), name);
    if let Some(value) = value {
        let place = value.place();
        pair.set("value", place, values::value(&value));
    }
    pair.with_id_like(id)
}
