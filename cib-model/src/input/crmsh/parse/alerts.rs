//! `alert a /usr/bin/x attributes debug=1 select nodes to admin@example.com`, and `tag`.

use super::common::{body, nvsets};
use crate::input::crmsh::lex::cursor::Cursor;
use crate::input::draft::Element;
use crate::text::{Span, SyntaxError};

const KEYWORDS: [&str; 5] = ["attributes", "meta", "select", "to", "}"];

pub(in crate::input) fn alert(
    cursor: &mut Cursor<'_>,
    place: Span,
) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let path = cursor.expect("the path of a program")?;
    let mut alert = Element::new("alert", place)
        .with("id", id.clone())
        .with("path", path.clone());
    let mut recipients = 0;
    while let Some(word) = cursor.peek() {
        let place = word.place();
        if let Some(description) = body::description(cursor) {
            alert.set("description", place, description);
        } else if cursor.keyword("select").is_some() {
            alert.push(select(cursor, place, id.text()));
        } else if cursor.keyword("to").is_some() {
            recipients += 1;
            let id = format!("{}-recipient-{recipients}", id.text());
            alert.push(recipient(cursor, place, id)?);
        } else if !set(cursor, &mut alert, id.text())? {
            return Err(cursor.wrong("`attributes`, `meta`, `select` or `to`"));
        }
    }
    Ok(alert)
}

/// Reads a set, if one is next.
fn set(cursor: &mut Cursor<'_>, element: &mut Element, owner: &str) -> Result<bool, SyntaxError> {
    if !cursor.is_keyword(&["attributes", "meta"]) {
        return Ok(false);
    }
    let Some(keyword) = cursor.next() else {
        return Ok(false);
    };
    let tag = nvsets::tag_of(keyword.text()).unwrap_or("instance_attributes");
    element.push(nvsets::set(cursor, tag, keyword.place(), owner, &KEYWORDS)?);
    Ok(true)
}

fn select(cursor: &mut Cursor<'_>, place: Span, owner: &str) -> Element {
    let mut select = Element::new("select", place);
    while let Some(word) = cursor.peek() {
        let tag = match &*word.text().to_ascii_lowercase() {
            "nodes" => "select_nodes",
            "fencing" => "select_fencing",
            "resources" => "select_resources",
            "attributes" => "select_attributes",
            _ => break,
        };
        cursor.next();
        let mut kind = Element::new(tag, word.place());
        if tag == "select_attributes" && cursor.next_if(|word| word == "{").is_some() {
            while let Some(name) = cursor.next_if(|word| word != "}") {
                let attribute = Element::new("attribute", name.place()).with("name", name.clone());
                kind.push(attribute.with_id_like(format!("{owner}-0")));
            }
            cursor.next();
        }
        select.push(kind);
    }
    select
}

fn recipient(cursor: &mut Cursor<'_>, place: Span, id: String) -> Result<Element, SyntaxError> {
    let is_in_braces = cursor.next_if(|word| word == "{").is_some();
    let value = cursor.expect("a recipient")?;
    let mut recipient = Element::new("recipient", place).with("value", value.clone());
    while set(cursor, &mut recipient, &id)? {}
    if is_in_braces && cursor.next_if(|word| word == "}").is_none() {
        return Err(cursor.wrong("`}`"));
    }
    Ok(recipient.with_id_like(id))
}

/// `tag t a b`, with or without a colon behind the name.
pub(in crate::input) fn tag(cursor: &mut Cursor<'_>, place: Span) -> Result<Element, SyntaxError> {
    let id = super::common::scores::without_colon(cursor.expect("a name")?);
    let mut tag = Element::new("tag", place).with("id", id);
    while let Some(object) = cursor.next() {
        tag.push(Element::new("obj_ref", object.place()).with("id", object.clone()));
    }
    Ok(tag)
}
