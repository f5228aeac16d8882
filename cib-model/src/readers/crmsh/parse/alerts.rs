//! Parses `tag` and `alert` commands, such as `alert a /usr/bin/x attributes debug=1 select nodes to
//! admin@example.com`.

use super::common::{body, nvsets};
use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::draft::Element;
use crate::text::{Span, SyntaxError};

const KEYWORDS: [&str; 5] = ["attributes", "meta", "select", "to", "}"];

pub(in crate::readers) fn parse_alert(
    cursor: &mut Cursor<'_>,
    span: Span,
) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let path = cursor.expect("the path of a program")?;
    let mut alert = Element::new("alert", span)
        .with("id", id.clone())
        .with("path", path.clone());
    let mut recipients = 0;
    while let Some(word) = cursor.peek() {
        let span = word.span();
        if let Some(description) = body::parse_description(cursor) {
            alert.set("description", span, description);
        } else if cursor.eat_keyword("select").is_some() {
            alert.push(parse_select(cursor, span, id.text()));
        } else if cursor.eat_keyword("to").is_some() {
            recipients += 1;
            let id = format!("{}-recipient-{recipients}", id.text());
            alert.push(parse_recipient(cursor, span, id)?);
        } else if !parse_optional_nvset(cursor, &mut alert, id.text())? {
            return Err(cursor.expected_error("`attributes`, `meta`, `select` or `to`"));
        }
    }
    Ok(alert)
}

/// Parses an `attributes` or `meta` set if one follows, and returns whether it did.
fn parse_optional_nvset(
    cursor: &mut Cursor<'_>,
    element: &mut Element,
    owner: &str,
) -> Result<bool, SyntaxError> {
    if !cursor.is_keyword(&["attributes", "meta"]) {
        return Ok(false);
    }
    let Some(keyword) = cursor.next() else {
        return Ok(false);
    };

    let tag = nvsets::tag_for_keyword(keyword.text()).unwrap_or("instance_attributes");
    element.push(nvsets::parse_nvset(
        cursor,
        tag,
        keyword.span(),
        owner,
        &KEYWORDS,
    )?);
    Ok(true)
}

fn parse_select(cursor: &mut Cursor<'_>, span: Span, owner: &str) -> Element {
    let mut select = Element::new("select", span);
    while let Some(word) = cursor.peek() {
        let tag = match &*word.text().to_ascii_lowercase() {
            "nodes" => "select_nodes",
            "fencing" => "select_fencing",
            "resources" => "select_resources",
            "attributes" => "select_attributes",
            _ => break,
        };
        cursor.next();
        let mut kind = Element::new(tag, word.span());
        if tag == "select_attributes" && cursor.next_if(|word| word == "{").is_some() {
            while let Some(name) = cursor.next_if(|word| word != "}") {
                let attribute = Element::new("attribute", name.span()).with("name", name.clone());
                kind.push(attribute.with_default_id(format!("{owner}-0")));
            }
            cursor.next();
        }
        select.push(kind);
    }
    select
}

fn parse_recipient(
    cursor: &mut Cursor<'_>,
    span: Span,
    id: String,
) -> Result<Element, SyntaxError> {
    let is_in_braces = cursor.next_if(|word| word == "{").is_some();
    let value = cursor.expect("a recipient")?;
    let mut recipient = Element::new("recipient", span).with("value", value.clone());
    while parse_optional_nvset(cursor, &mut recipient, &id)? {}
    if is_in_braces && cursor.next_if(|word| word == "}").is_none() {
        return Err(cursor.expected_error("`}`"));
    }
    Ok(recipient.with_default_id(id))
}

/// Parses `tag t a b`, with or without a colon after the name.
pub(in crate::readers) fn parse_tag(
    cursor: &mut Cursor<'_>,
    span: Span,
) -> Result<Element, SyntaxError> {
    let id = super::common::scores::without_colon(cursor.expect("a name")?);
    let mut tag = Element::new("tag", span).with("id", id);
    while let Some(object) = cursor.next() {
        tag.push(Element::new("obj_ref", object.span()).with("id", object.clone()));
    }
    Ok(tag)
}
