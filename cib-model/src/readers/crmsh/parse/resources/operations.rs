//! Parses operations, such as `op monitor interval=10s timeout=20s op_params OCF_CHECK_LEVEL=10`.

use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::crmsh::parse::common::nvsets;
use crate::readers::draft::values::{self, implied};
use crate::readers::draft::{Element, SpannedText};
use crate::text::{Span, SyntaxError};

/// The names that become attributes of `<op>`. All others become agent parameters.
const ATTRIBUTES: [&str; 12] = [
    "description",
    "disabled",
    "enabled",
    "interval",
    "interval-origin",
    "on-fail",
    "prereq",
    "record-pending",
    "requires",
    "role",
    "start-delay",
    "timeout",
];

/// Parses `op ...` or `operations $id=...` into the resource's single `<operations>` element.
pub(in crate::readers) fn parse(
    cursor: &mut Cursor<'_>,
    operations: &mut Option<Element>,
    resource: &str,
    keywords: &[&str],
) -> Result<(), SyntaxError> {
    let span = cursor.span();
    let list = operations.get_or_insert_with(|| {
        Element::new("operations", span).with_default_id(format!("{resource}-operations"))
    });
    if cursor.eat_keyword("operations").is_some() {
        while let Some((name, value)) = cursor.peek().and_then(nvsets::parse_id_attribute) {
            list.set(name, cursor.span(), value);
            cursor.next();
        }
        return Ok(());
    }

    cursor.next();
    let owner = list
        .value("id")
        .map_or(resource, SpannedText::text)
        .to_owned();
    let operation = parse_operation(cursor, span, &owner, keywords)?;
    list.push(operation);
    Ok(())
}

fn parse_operation(
    cursor: &mut Cursor<'_>,
    span: Span,
    owner: &str,
    keywords: &[&str],
) -> Result<Element, SyntaxError> {
    let name = cursor.expect("an operation, such as `monitor`")?;
    let mut operation = Element::new("op", span).with("name", name.clone());
    let mut pairs = Vec::new();
    let stops = [keywords, &["op_params", "op_meta"]].concat();
    while !cursor.is_keyword(&stops) {
        let Some(word) = cursor.next() else { break };
        if let Some((name, value)) = nvsets::parse_id_attribute(word) {
            operation.set(name, word.span(), value);
            continue;
        }

        match word.split_once('=') {
            Some((name, value)) if ATTRIBUTES.contains(&name.text()) => {
                operation.set(name.text(), name.span(), values::attribute_value(&value));
            }
            _ => pairs.push(word),
        }
    }

    if operation.value("interval").is_none() {
        operation.set("interval", name.span(), implied("0", name.span()));
    }
    let interval = operation.value("interval").map_or("0", SpannedText::text);
    let id = format!("{owner}-{}-{interval}", name.text());
    if let Some(first) = pairs.first() {
        let set = format!("{id}-instance_attributes");
        let mut element =
            Element::new("instance_attributes", first.span()).with_default_id(set.as_str());
        for pair in pairs {
            element.push(nvsets::parse_nvpair(pair, &set));
        }
        operation.push(element);
    }

    while cursor.is_keyword(&["op_params", "op_meta"]) {
        let Some(keyword) = cursor.next() else { break };
        let tag = nvsets::tag_for_keyword(keyword.text()).unwrap_or("instance_attributes");
        operation.push(nvsets::parse_nvset(
            cursor,
            tag,
            keyword.span(),
            &id,
            &stops,
        )?);
    }
    Ok(operation.with_default_id(id))
}

/// Parses `monitor db:Master 60s:30s`, and returns the resource id and the operation.
pub(in crate::readers) fn parse_monitor(
    cursor: &mut Cursor<'_>,
    span: Span,
) -> Result<(SpannedText, Element), SyntaxError> {
    let resource = cursor.expect("a resource")?;
    let times = cursor.expect("an interval")?;
    let (resource, role) = match resource.split_once(':') {
        Some((resource, role)) => (resource, Some(role)),
        None => (resource.clone(), None),
    };
    let (interval, timeout) = match times.split_once(':') {
        Some((interval, timeout)) => (interval, Some(timeout)),
        None => (times.clone(), None),
    };
    let id = format!("{}-monitor-{}", resource.text(), interval.text());
    let mut operation = Element::new("op", span)
        .with("name", implied("monitor", span))
        .with("interval", interval)
        .with_default_id(id);

    for (name, value) in [("role", role), ("timeout", timeout)] {
        if let Some(value) = value {
            operation.set(name, value.span(), value);
        }
    }

    cursor.finish()?;
    Ok((resource, operation))
}
