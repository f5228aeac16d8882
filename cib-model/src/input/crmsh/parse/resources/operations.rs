//! Operations: `op monitor interval=10s timeout=20s op_params OCF_CHECK_LEVEL=10`.

use crate::input::crmsh::lex::cursor::Cursor;
use crate::input::crmsh::parse::common::nvsets;
use crate::input::draft::values::{self, implied};
use crate::input::draft::{Element, Phrase};
use crate::text::{Span, SyntaxError};

/// What is an attribute of an operation. All else is for the agent.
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

/// Reads `op ...` or `operations $id=...` into the one list of operations that a resource has.
pub(in crate::input) fn read(
    cursor: &mut Cursor<'_>,
    operations: &mut Option<Element>,
    resource: &str,
    keywords: &[&str],
) -> Result<(), SyntaxError> {
    let place = cursor.place();
    let list = operations.get_or_insert_with(|| {
        Element::new("operations", place).with_id_like(format!("{resource}-operations"))
    });
    if cursor.keyword("operations").is_some() {
        while let Some((name, value)) = cursor.peek().and_then(nvsets::own_id) {
            list.set(name, cursor.place(), value);
            cursor.next();
        }
        return Ok(());
    }
    cursor.next();
    let owner = list.value("id").map_or(resource, Phrase::text).to_owned();
    let operation = operation(cursor, place, &owner, keywords)?;
    list.push(operation);
    Ok(())
}

fn operation(
    cursor: &mut Cursor<'_>,
    place: Span,
    owner: &str,
    keywords: &[&str],
) -> Result<Element, SyntaxError> {
    let name = cursor.expect("an operation, such as `monitor`")?;
    let mut operation = Element::new("op", place).with("name", name.clone());
    let mut pairs = Vec::new();
    let stops = [keywords, &["op_params", "op_meta"]].concat();
    while !cursor.is_keyword(&stops) {
        let Some(word) = cursor.next() else { break };
        if let Some((name, value)) = nvsets::own_id(word) {
            operation.set(name, word.place(), value);
            continue;
        }
        match word.split_once('=') {
            Some((name, value)) if ATTRIBUTES.contains(&name.text()) => {
                operation.set(name.text(), name.place(), values::attribute(&value));
            }
            _ => pairs.push(word),
        }
    }
    if operation.value("interval").is_none() {
        operation.set("interval", name.place(), implied("0", name.place()));
    }
    let interval = operation.value("interval").map_or("0", Phrase::text);
    let id = format!("{owner}-{}-{interval}", name.text());
    if let Some(first) = pairs.first() {
        let set = format!("{id}-instance_attributes");
        let mut element =
            Element::new("instance_attributes", first.place()).with_id_like(set.as_str());
        for pair in pairs {
            element.push(nvsets::pair(pair, &set));
        }
        operation.push(element);
    }
    while cursor.is_keyword(&["op_params", "op_meta"]) {
        let Some(keyword) = cursor.next() else { break };
        let tag = nvsets::tag_of(keyword.text()).unwrap_or("instance_attributes");
        operation.push(nvsets::set(cursor, tag, keyword.place(), &id, &stops)?);
    }
    Ok(operation.with_id_like(id))
}

/// The operation of `monitor db:Master 60s:30s`, and the resource that it is for.
pub(in crate::input) fn monitor(
    cursor: &mut Cursor<'_>,
    place: Span,
) -> Result<(Phrase, Element), SyntaxError> {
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
    let mut operation = Element::new("op", place)
        .with("name", implied("monitor", place))
        .with("interval", interval)
        .with_id_like(id);
    for (name, value) in [("role", role), ("timeout", timeout)] {
        if let Some(value) = value {
            operation.set(name, value.place(), value);
        }
    }
    cursor.finish()?;
    Ok((resource, operation))
}
