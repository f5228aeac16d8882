//! Writes elements as crm definitions. Tested with crmsh 4.4.1.

mod constraints;

use super::words::Tool::Crm;
use super::words::{Result, operations};
use super::{Statement, clause, members, objects, wrap};
use crate::simulation::change::Element;
use crate::text::sort::StableSort as _;

const SETS: [&str; 3] = ["instance_attributes", "meta_attributes", "utilization"];

/// Returns the definitions of all objects in a section.
pub(super) fn section(section: Element<'_>) -> Result<String> {
    let options = |keyword, tag| Ok(wrap(&vec![clause(keyword, Crm.only_set(section, tag)?)]));
    match section.tag() {
        _ if section.children().next().is_none() => Ok(String::new()),
        "fencing-topology" => definition(section, false),
        "crm_config" => options("property", "cluster_property_set"),
        keyword @ ("rsc_defaults" | "op_defaults") => options(keyword, "meta_attributes"),
        _ => objects(section).map(|it| definition(it, false)).collect(),
    }
}

/// Returns the definition of an element, without those of its members. With `keeps_ids`, the sets and operations keep
/// their ids; otherwise crmsh generates them.
pub(in crate::simulation::change) fn definition(
    element: Element<'_>,
    keeps_ids: bool,
) -> Result<String> {
    Ok(wrap(&match element.tag() {
        "node" => node(element, keeps_ids)?,
        "rsc_location" => constraints::location(element)?,
        "rsc_colocation" => constraints::colocation(element)?,
        "rsc_order" => constraints::order(element)?,
        "rsc_ticket" => constraints::ticket(element)?,
        "alert" => alert(element)?,
        "fencing-topology" => topology(element)?,
        _ => resource(element, keeps_ids)?,
    }))
}

fn node(node: Element<'_>, keeps_ids: bool) -> Result<Statement> {
    node.allow_only(&["uname"], &["instance_attributes", "utilization"])?;
    let id = Crm.word(node, "id")?;
    let name = Crm.word(node, "uname")?;
    with_children(vec![format!("node {id}: {name}")], node, keeps_ids)
}

fn resource(resource: Element<'_>, keeps_ids: bool) -> Result<Statement> {
    const ATTRIBUTES: [&str; 5] = ["class", "provider", "type", "template", "description"];
    let (keyword, attributes, children): (_, &[_], &[_]) = match resource.tag() {
        "primitive" => ("primitive", &ATTRIBUTES, &["operations"]),
        "template" => ("rsc_template", &ATTRIBUTES, &["operations"]),
        "group" => ("group", &["description"], &["primitive"]),
        "master" => ("ms", &["description"], &["primitive", "group"]),
        _ => ("clone", &["description"], &["primitive", "group"]),
    };
    resource.allow_only(attributes, &[&SETS, children].concat())?;
    let mut head = format!("{keyword} {}", Crm.word(resource, "id")?);
    if resource.attribute("template").is_some() {
        resource.allow_only(&ATTRIBUTES[3..], &[&SETS, children].concat())?;
        head.extend([" @", &Crm.word(resource, "template")?]);
    } else if children == ["operations"] {
        head.extend([" ", &Crm.agent(resource)?]);
    }

    for member in members(resource) {
        head.extend([" ", &Crm.word(member, "id")?]);
    }

    let description = Crm.options(resource, &ATTRIBUTES[..4])?;
    with_children(clause(&head, description), resource, keeps_ids)
}

/// Returns `head`, followed by the nvsets and operations of a resource or node.
fn with_children(head: Vec<String>, parent: Element<'_>, keeps_ids: bool) -> Result<Statement> {
    let id = |child: Element<'_>| match child.id().filter(|_| keeps_ids) {
        Some(id) => Ok(format!(" $id={}", Crm.quote(child, id)?)),
        None => Ok(String::new()),
    };
    let is_node = parent.tag() == "node";

    let parameters = if is_node { "attributes" } else { "params" };
    let mut statement = vec![head];
    for (tag, keyword) in SETS.into_iter().zip([parameters, "meta", "utilization"]) {
        for set in parent.children_named(tag) {
            let keyword = format!("{keyword}{}", id(set)?);
            statement.push(clause(&keyword, nvset(set)?));
        }
    }

    let mut lists = parent.children_named("operations");
    if let Some(list) = lists.find(|list| keeps_ids && list.id().is_some()) {
        return Err(list.inexpressible("`id`"));
    }

    for op in operations(parent)? {
        statement.push(vec![format!("op {}{}", Crm.operation(op)?, id(op)?)]);
    }
    Ok(statement)
}

/// Returns the score, rule and pairs of an nvset, as in `10: rule #uname eq a nic=eth0`.
fn nvset(set: Element<'_>) -> Result<Vec<String>> {
    set.allow_only(&["score"], &["rule", "nvpair"])?;
    let mut words = Vec::new();
    if set.attribute("score").is_some() {
        words.push(constraints::score(set)?);
    }
    for rule in set.children_named("rule") {
        rule.allow_only(&["score", "boolean-op"], &["expression", "date_expression"])?;
        words.push(format!("rule {}", Crm.condition(rule)?));
    }
    for pair in set.children_named("nvpair") {
        words.push(Crm.nvpair(set, pair)?);
    }
    Ok(words)
}

fn alert(alert: Element<'_>) -> Result<Statement> {
    let children = [
        "instance_attributes",
        "meta_attributes",
        "select",
        "recipient",
    ];
    alert.allow_only(&["path", "description"], &children)?;
    let head = format!(
        "alert {} {}",
        Crm.word(alert, "id")?,
        Crm.word(alert, "path")?
    );
    let mut statement = vec![clause(&head, Crm.options(alert, &["path"])?)];
    statement.extend(alert_sets(alert)?);

    for select in alert.children_named("select") {
        let kinds = select.children().map(selection).collect::<Result<_>>()?;
        statement.push(clause("select", kinds));
    }

    for recipient in alert.children_named("recipient") {
        recipient.allow_only(&["value"], &children[..2])?;
        let mut words = vec![Crm.word(recipient, "value")?];
        words.extend(alert_sets(recipient)?.concat());
        statement.push(vec![format!("to {{ {} }}", words.join(" "))]);
    }
    Ok(statement)
}

fn alert_sets(owner: Element<'_>) -> Result<Statement> {
    let mut clauses = Vec::new();
    for (tag, keyword) in SETS.into_iter().zip(["attributes", "meta"]) {
        let pairs = Crm.only_set(owner, tag)?;
        clauses.extend((!pairs.is_empty()).then(|| clause(keyword, pairs)));
    }
    Ok(clauses)
}

/// Returns one kind of event that an alert selects, such as `nodes` or `attributes { standby }`.
fn selection(kind: Element<'_>) -> Result<String> {
    let name = kind.tag().trim_start_matches("select_");
    if name != "attributes" {
        return Crm.quote(kind, name);
    }
    let names = kind
        .children()
        .map(|attribute| Crm.word(attribute, "name"))
        .collect::<Result<Vec<_>>>()?;
    Ok(format!("attributes {{ {} }}", names.join(" ")))
}

/// Returns `fencing_topology`. crmsh numbers the levels of each target itself, so they must have no gaps.
fn topology(section: Element<'_>) -> Result<Statement> {
    let mut levels = Vec::new();
    let mut statement = vec![vec!["fencing_topology".to_owned()]];
    for level in section.children() {
        let target = Crm.level_target(level)?;
        let known = statement.iter().position(|clause| clause[0] == target);
        let at = known.unwrap_or_else(|| {
            statement.push(vec![target]);
            statement.len() - 1
        });
        levels.push((level.required("index")?.parse().ok(), at, level));
    }

    levels.stable_sort_by_key(|(index, ..)| *index);
    for (index, at, level) in levels {
        if index != Some(statement[at].len()) {
            return Err(level.inexpressible("an index that is not one more than the last"));
        }
        statement[at].push(Crm.level_devices(level)?.join(","));
    }
    Ok(statement)
}
