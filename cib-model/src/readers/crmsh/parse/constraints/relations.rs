//! Parses `colocation c inf: a b`, `order o Mandatory: a b` and `rsc_ticket t ticket: a`.

use super::extra_words;
use super::resource_sets::{self, ResourceRef, SuffixKind};
use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::crmsh::parse::common::scores;
use crate::readers::draft::values::{self, implied};
use crate::readers::draft::{Element, SpannedText};
use crate::readers::store::Store;
use crate::text::{Span, SyntaxError};

const KINDS: [&str; 3] = ["Mandatory", "Optional", "Serialize"];

pub(in crate::readers) fn parse_colocation(
    cursor: &mut Cursor<'_>,
    span: Span,
    known: &Store,
) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut element = Element::new("rsc_colocation", span).with("id", id.clone());
    extra_words::before_score(cursor, 2, known).map_or(Ok(()), Err)?;
    let Some(score) = cursor.next_if(scores::is_score) else {
        return Err(scores::missing_score_error(
            cursor,
            "a score, such as `inf:`",
        ));
    };

    scores::set_score(&mut element, score);
    let resources = resource_sets::parse(cursor, id.text(), SuffixKind::Role)?;
    if let [resource, with] = &*resources.plain {
        set_resource(&mut element, resource, ["rsc", "rsc-role", "rsc-instance"]);
        set_resource(
            &mut element,
            with,
            ["with-rsc", "with-rsc-role", "with-rsc-instance"],
        );
    } else {
        push_sets(&mut element, resources.sets, cursor)?;
    }
    parse_options(cursor, &mut element, &["node-attribute"])?;
    Ok(element)
}

pub(in crate::readers) fn parse_order(
    cursor: &mut Cursor<'_>,
    span: Span,
    known: &Store,
) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut element = Element::new("rsc_order", span).with("id", id.clone());
    extra_words::before_score(cursor, 2, known).map_or(Ok(()), Err)?;
    if let Some(kind) = cursor.next_if(scores::is_score) {
        let kind = order_kind(&scores::without_colon(kind));
        element.set("kind", kind.span(), kind);
    } else if cursor.peek().is_some_and(is_kind) && !values::is_unknown(cursor.text()) {
        return Err(scores::missing_score_error(
            cursor,
            "a kind with a colon, such as `Mandatory:`",
        ));
    }
    let resources = resource_sets::parse(cursor, id.text(), SuffixKind::Action)?;
    if let [first, then] = &*resources.plain {
        set_resource(
            &mut element,
            first,
            ["first", "first-action", "first-instance"],
        );
        set_resource(&mut element, then, ["then", "then-action", "then-instance"]);
    } else {
        push_sets(&mut element, resources.sets, cursor)?;
    }
    parse_options(cursor, &mut element, &["symmetrical"])?;
    Ok(element)
}

/// Returns whether a word is an order kind or score without its colon.
fn is_kind(word: &SpannedText) -> bool {
    KINDS
        .iter()
        .any(|kind| kind.eq_ignore_ascii_case(word.text()))
        || scores::parse_score(word).is_some()
}

/// Converts a kind or score to an order kind. crmsh 4.2.1 and later treat 0 as `Optional` and other scores as
/// `Mandatory`.
fn order_kind(written: &SpannedText) -> SpannedText {
    let text = written.text();
    if let Some(kind) = KINDS.iter().find(|kind| kind.eq_ignore_ascii_case(text)) {
        return implied(kind, written.span());
    }
    match scores::parse_score(written) {
        Some(score) if score.text().trim_matches(['0', '+', '-']).is_empty() => {
            implied("Optional", written.span())
        }
        Some(_) => implied("Mandatory", written.span()),
        None => written.clone(),
    }
}

pub(in crate::readers) fn parse_ticket(
    cursor: &mut Cursor<'_>,
    span: Span,
    known: &Store,
) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut element = Element::new("rsc_ticket", span).with("id", id.clone());
    extra_words::before_score(cursor, 1, known).map_or(Ok(()), Err)?;
    let Some(ticket) = cursor.next_if(scores::is_score) else {
        return Err(cursor.expected_error("a ticket with a colon"));
    };

    let ticket = scores::without_colon(ticket);
    element.set("ticket", ticket.span(), ticket);
    let resources = resource_sets::parse(cursor, id.text(), SuffixKind::Role)?;
    if let [resource] = &*resources.plain {
        set_resource(&mut element, resource, ["rsc", "rsc-role", "rsc-instance"]);
    } else {
        push_sets(&mut element, resources.sets, cursor)?;
    }
    parse_options(cursor, &mut element, &["loss-policy"])?;
    Ok(element)
}

/// Sets the attributes for one resource of a constraint. `names` are those for its id, its role or action, and its
/// instance number.
fn set_resource(element: &mut Element, resource: &ResourceRef, names: [&str; 3]) {
    let [id, detail, instance] = names;
    element.set(id, resource.id.span(), resource.id.clone());
    if let Some(given) = &resource.detail {
        let is_number = given.text().parse::<u32>().is_ok();
        let name = if is_number { instance } else { detail };
        element.set(name, given.span(), given.clone());
    }
}

fn push_sets(
    element: &mut Element,
    sets: Vec<Element>,
    cursor: &Cursor<'_>,
) -> Result<(), SyntaxError> {
    if sets.is_empty() {
        return Err(cursor.expected_error("a resource"));
    }
    for set in sets {
        element.push(set);
    }
    Ok(())
}

/// Parses the constraint options that are listed in `known`, and fails if any other word remains.
fn parse_options(
    cursor: &mut Cursor<'_>,
    element: &mut Element,
    known: &[&str],
) -> Result<(), SyntaxError> {
    while let Some(word) = cursor.next_if(|word| {
        let name = word.split_once('=').map(|(name, _)| name);
        name.is_some_and(|name| known.contains(&name))
    }) {
        if let Some((name, value)) = word.split_once('=') {
            element.set(name.text(), name.span(), values::attribute_value(&value));
        }
    }
    cursor.finish()
}
