//! Parses nvsets, such as `params ip=192.0.2.1 nic=eth0`.

use super::{rules, scores};
use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::draft::{Element, SpannedText, values};
use crate::text::{Span, SyntaxError};

/// The keywords that start an nvset, each with its XML tag.
pub(in crate::readers) const NVSET_KEYWORDS: [(&str, &str); 7] = [
    ("params", "instance_attributes"),
    ("attributes", "instance_attributes"),
    ("meta", "meta_attributes"),
    ("utilization", "utilization"),
    ("op_params", "instance_attributes"),
    ("op_meta", "meta_attributes"),
    ("operations", "operations"),
];

/// Returns the XML tag for an nvset keyword.
pub(in crate::readers) fn tag_for_keyword(keyword: &str) -> Option<&'static str> {
    let known = NVSET_KEYWORDS
        .iter()
        .find(|(it, _)| it.eq_ignore_ascii_case(keyword));
    known.map(|(_, tag)| *tag)
}

/// Parses an nvset up to the first keyword in `stops`. `span` is that of its own keyword, and `owner` is the parent's
/// id.
pub(in crate::readers) fn parse_nvset(
    cursor: &mut Cursor<'_>,
    tag: &'static str,
    span: Span,
    owner: &str,
    stops: &[&str],
) -> Result<Element, SyntaxError> {
    parse_nvset_with_id(cursor, tag, span, &format!("{owner}-{tag}"), stops)
}

/// Parses an nvset up to the first keyword in `stops`. It gets the id `id` unless the text specifies another.
pub(in crate::readers) fn parse_nvset_with_id(
    cursor: &mut Cursor<'_>,
    tag: &'static str,
    span: Span,
    id: &str,
    stops: &[&str],
) -> Result<Element, SyntaxError> {
    let mut id = id.to_owned();
    let mut set = Element::new(tag, span);
    while !cursor.is_keyword(stops) {
        let Some(word) = cursor.next() else { break };
        let text = word.text();
        if let Some((name, value)) = parse_id_attribute(word) {
            if name == "id" {
                value.text().clone_into(&mut id);
            }
            set.set(name, word.span(), value);
        } else if text.eq_ignore_ascii_case("rule") {
            set.push(rules::parse_rule(cursor, word.span(), &id)?);
        } else if set.is_empty() && scores::is_score(text) && !text.contains('=') {
            scores::set_score(&mut set, word);
        } else {
            set.push(parse_nvpair(word, &id));
        }
    }

    let is_reference = set.value("id-ref").is_some();
    Ok(if is_reference {
        set
    } else {
        set.with_default_id(id)
    })
}

/// Parses `$id=x` or `$id-ref=x` into the attribute name and value.
pub(in crate::readers) fn parse_id_attribute(
    word: &SpannedText,
) -> Option<(&'static str, SpannedText)> {
    let (name, value) = word.split_once('=')?;
    match name.text() {
        "$id" => Some(("id", value)),
        "$id-ref" => Some(("id-ref", value)),
        _ => None,
    }
}

/// Parses an nvpair: `name=value`, `name`, `$id:name=value`, or a reference (`@id` or `@id:name`).
pub(in crate::readers) fn parse_nvpair(word: &SpannedText, set: &str) -> Element {
    let mut pair = Element::new("nvpair", word.span());
    let text = word.text();
    if text.starts_with('@') {
        let reference = word.slice(1..text.len());
        match reference.split_once(':') {
            Some((id, name)) => {
                pair.set("id-ref", id.span(), id);
                pair.set("name", name.span(), name);
            }
            None => pair.set("id-ref", reference.span(), reference),
        }
        return pair;
    }

    let (mut name, value) = match word.split_once('=') {
        Some((name, value)) => (name, Some(value)),
        None => (word.clone(), None),
    };
    if name.text().starts_with('$')
        && let Some((id, own)) = name.slice(1..name.text().len()).split_once(':')
    {
        pair.set("id", id.span(), id);
        name = own;
    }
    pair.set_span(name.span());
    let id = format!("{set}-{}", name.text());
    pair.set("name", name.span(), name.clone());
    if let Some(value) = value {
        let span = value.span();
        pair.set("value", span, values::value_for(name.text(), &value));
    }
    pair.with_default_id(id)
}
