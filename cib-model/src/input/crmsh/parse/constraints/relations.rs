//! `colocation c inf: a b`, `order o Mandatory: a b` and `rsc_ticket t ticket: a`.

use super::resource_sets::{self, Detail, Named};
use crate::input::crmsh::lex::cursor::Cursor;
use crate::input::crmsh::parse::common::scores;
use crate::input::draft::values::{self, implied};
use crate::input::draft::{Element, Phrase};
use crate::text::{Span, SyntaxError};

const KINDS: [&str; 3] = ["Mandatory", "Optional", "Serialize"];

pub(in crate::input) fn colocation(
    cursor: &mut Cursor<'_>,
    place: Span,
) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut element = Element::new("rsc_colocation", place).with("id", id.clone());
    let Some(score) = cursor.next_if(scores::is_score) else {
        return Err(scores::missing(cursor, "a score, such as `inf:`"));
    };
    scores::set(&mut element, score);
    let resources = resource_sets::read(cursor, id.text(), Detail::Role)?;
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
    attributes(cursor, &mut element, &["node-attribute"])?;
    Ok(element)
}

pub(in crate::input) fn order(
    cursor: &mut Cursor<'_>,
    place: Span,
) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut element = Element::new("rsc_order", place).with("id", id.clone());
    if let Some(kind) = cursor.next_if(scores::is_score) {
        let kind = kind_of(&scores::without_colon(kind));
        element.set("kind", kind.place(), kind);
    } else if cursor.peek().is_some_and(is_kind) {
        return Err(scores::missing(
            cursor,
            "a kind with a colon, such as `Mandatory:`",
        ));
    }
    let resources = resource_sets::read(cursor, id.text(), Detail::Action)?;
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
    attributes(cursor, &mut element, &["symmetrical"])?;
    Ok(element)
}

/// Whether a word is a kind or score that has lost its colon.
fn is_kind(word: &Phrase) -> bool {
    KINDS
        .iter()
        .any(|kind| kind.eq_ignore_ascii_case(word.text()))
        || scores::score(word).is_some()
}

/// Since crmsh 4.2.1 a score is read as a kind: 0 as optional, and every other one as mandatory.
fn kind_of(written: &Phrase) -> Phrase {
    let text = written.text();
    if let Some(kind) = KINDS.iter().find(|kind| kind.eq_ignore_ascii_case(text)) {
        return implied(kind, written.place());
    }
    match scores::score(written) {
        Some(score) if score.text().trim_matches(['0', '+', '-']).is_empty() => {
            implied("Optional", written.place())
        }
        Some(_) => implied("Mandatory", written.place()),
        None => written.clone(),
    }
}

pub(in crate::input) fn ticket(
    cursor: &mut Cursor<'_>,
    place: Span,
) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut element = Element::new("rsc_ticket", place).with("id", id.clone());
    let Some(ticket) = cursor.next_if(scores::is_score) else {
        return Err(cursor.wrong("a ticket with a colon"));
    };
    let ticket = scores::without_colon(ticket);
    element.set("ticket", ticket.place(), ticket);
    let resources = resource_sets::read(cursor, id.text(), Detail::Role)?;
    if let [resource] = &*resources.plain {
        set_resource(&mut element, resource, ["rsc", "rsc-role", "rsc-instance"]);
    } else {
        push_sets(&mut element, resources.sets, cursor)?;
    }
    attributes(cursor, &mut element, &["loss-policy"])?;
    Ok(element)
}

/// Names the attributes of a resource, of what is behind its colon, and of the number of an instance.
fn set_resource(element: &mut Element, resource: &Named, names: [&str; 3]) {
    let [id, detail, instance] = names;
    element.set(id, resource.id.place(), resource.id.clone());
    if let Some(given) = &resource.detail {
        let is_number = given.text().parse::<u32>().is_ok();
        let name = if is_number { instance } else { detail };
        element.set(name, given.place(), given.clone());
    }
}

fn push_sets(
    element: &mut Element,
    sets: Vec<Element>,
    cursor: &Cursor<'_>,
) -> Result<(), SyntaxError> {
    if sets.is_empty() {
        return Err(cursor.wrong("a resource"));
    }
    for set in sets {
        element.push(set);
    }
    Ok(())
}

/// What is said of the constraint itself, to the end of the command.
fn attributes(
    cursor: &mut Cursor<'_>,
    element: &mut Element,
    known: &[&str],
) -> Result<(), SyntaxError> {
    while let Some(word) = cursor.next_if(|word| {
        let name = word.split_once('=').map(|(name, _)| name);
        name.is_some_and(|name| known.contains(&name))
    }) {
        if let Some((name, value)) = word.split_once('=') {
            element.set(name.text(), name.place(), values::attribute(&value));
        }
    }
    cursor.finish()
}
