//! Parses location constraints, such as `location l vip 100: node1`, including those with rules.

use super::extra_words;
use super::resource_sets::{self, SuffixKind};
use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::crmsh::parse::common::{rules, scores};
use crate::readers::draft::{Element, values};
use crate::readers::store::Store;
use crate::text::{Span, SyntaxError};

pub(in crate::readers) fn parse(
    cursor: &mut Cursor<'_>,
    span: Span,
    store: &Store,
) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut element = Element::new("rsc_location", span).with("id", id.clone());
    parse_resources(cursor, &mut element, id.text())?;

    while let Some(word) = cursor.next_if(is_attribute) {
        if let Some((name, value)) = word.split_once('=') {
            let known = name.text().trim_start_matches('$');
            element.set(known, name.span(), values::attribute_value(&value));
        }
    }

    if let Some(score) = cursor.next_if(scores::is_score) {
        scores::set_score(&mut element, score);
        let node = cursor.expect("a node")?;
        element.set("node", node.span(), node.clone());
        cursor.finish()?;
        return Ok(element);
    }
    if !cursor.is_keyword(&["rule"]) {
        if let Some(resource) = element.value("rsc")
            && let Some(error) = extra_words::in_location(resource, cursor, store)
        {
            return Err(error);
        }
        return Err(scores::missing_score_error(
            cursor,
            "a score, such as `inf:`, or a rule",
        ));
    }

    while let Some(word) = cursor.eat_keyword("rule") {
        element.push(rules::parse_rule(cursor, word.span(), id.text())?);
    }

    cursor.finish()?;
    Ok(element)
}

fn is_attribute(word: &str) -> bool {
    const ATTRIBUTES: [&str; 3] = ["role", "$role", "resource-discovery"];
    let name = word.split_once('=').map(|(name, _)| name);
    name.is_some_and(|name| ATTRIBUTES.contains(&name))
}

/// Parses the resources of a location constraint: an id, `/PATTERN/`, or resource sets in braces.
fn parse_resources(
    cursor: &mut Cursor<'_>,
    element: &mut Element,
    owner: &str,
) -> Result<(), SyntaxError> {
    if cursor.next_if(|word| word == "{").is_some() {
        for set in resource_sets::parse(cursor, owner, SuffixKind::Role)?.sets {
            element.push(set);
        }
        return match cursor.next_if(|word| word == "}") {
            Some(_) => Ok(()),
            None => Err(cursor.expected_error("`}`")),
        };
    }

    let resource = cursor.expect("a resource")?;
    let text = resource.text();
    if text.len() > 2 && text.starts_with('/') && text.ends_with('/') {
        let pattern = resource.slice(1..text.len() - 1);
        element.set("rsc-pattern", pattern.span(), pattern);
    } else {
        element.set("rsc", resource.span(), resource.clone());
    }
    Ok(())
}
