//! `location l vip 100: node1`, and with rules.

use super::resource_sets::{self, Detail};
use crate::input::crmsh::lex::cursor::Cursor;
use crate::input::crmsh::parse::common::{rules, scores};
use crate::input::draft::{Element, values};
use crate::text::{Span, SyntaxError};

pub(in crate::input) fn read(cursor: &mut Cursor<'_>, place: Span) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut element = Element::new("rsc_location", place).with("id", id.clone());
    resource(cursor, &mut element, id.text())?;
    while let Some(word) = cursor.next_if(is_attribute) {
        if let Some((name, value)) = word.split_once('=') {
            let known = name.text().trim_start_matches('$');
            element.set(known, name.place(), values::attribute(&value));
        }
    }
    if let Some(score) = cursor.next_if(scores::is_score) {
        scores::set(&mut element, score);
        let node = cursor.expect("a node")?;
        element.set("node", node.place(), node.clone());
        cursor.finish()?;
        return Ok(element);
    }
    if !cursor.is_keyword(&["rule"]) {
        return Err(scores::missing(
            cursor,
            "a score, such as `inf:`, or a rule",
        ));
    }
    while let Some(word) = cursor.keyword("rule") {
        element.push(rules::rule(cursor, word.place(), id.text())?);
    }
    cursor.finish()?;
    Ok(element)
}

fn is_attribute(word: &str) -> bool {
    const ATTRIBUTES: [&str; 3] = ["role", "$role", "resource-discovery"];
    let name = word.split_once('=').map(|(name, _)| name);
    name.is_some_and(|name| ATTRIBUTES.contains(&name))
}

/// An id, `/PATTERN/`, or sets in braces.
fn resource(
    cursor: &mut Cursor<'_>,
    element: &mut Element,
    owner: &str,
) -> Result<(), SyntaxError> {
    if cursor.next_if(|word| word == "{").is_some() {
        for set in resource_sets::read(cursor, owner, Detail::Role)?.sets {
            element.push(set);
        }
        return match cursor.next_if(|word| word == "}") {
            Some(_) => Ok(()),
            None => Err(cursor.wrong("`}`")),
        };
    }
    let resource = cursor.expect("a resource")?;
    let text = resource.text();
    if text.len() > 2 && text.starts_with('/') && text.ends_with('/') {
        let pattern = resource.part(1..text.len() - 1);
        element.set("rsc-pattern", pattern.place(), pattern);
    } else {
        element.set("rsc", resource.place(), resource.clone());
    }
    Ok(())
}
