//! Writes the pcs commands that create elements. Tested with pcs 0.11.5.

use super::words::Tool::Pcs;
use super::words::{Result, operations};
use super::{Statement, clause, members, objects, wrap};
use crate::cluster::WATCHDOG;
use crate::simulation::change::Element;
use crate::simulation::change::verbs::pcs as verbs;

/// Returns the commands that create all objects in a section.
pub(super) fn section(section: Element<'_>) -> Result<String> {
    let options = |command, tag| Ok(set_command(command, section, tag)?.into_iter().collect());
    let statements: Result<Vec<_>> = match section.tag() {
        "nodes" => return nodes(section),
        "crm_config" => options(verbs::SET_OPTIONS, "cluster_property_set"),
        "rsc_defaults" => options(
            &format!("{} update", verbs::RESOURCE_DEFAULTS),
            "meta_attributes",
        ),
        "op_defaults" => options(
            &format!("{} update", verbs::OPERATION_DEFAULTS),
            "meta_attributes",
        ),
        _ => {
            let objects: Vec<_> = objects(section).map(definition).collect::<Result<_>>()?;
            Ok(objects.concat())
        }
    };
    let commands = statements?.into_iter();
    Ok(commands.map(|it| "pcs ".to_owned() + &wrap(&it)).collect())
}

/// Returns the commands that create an element whose members exist, without `pcs` and its options.
pub(in crate::simulation::change) fn definition(element: Element<'_>) -> Result<Vec<Statement>> {
    match element.tag() {
        "primitive" => primitive(element),
        "rsc_location" => Ok(vec![location(element)?]),
        "rsc_colocation" => Ok(vec![colocation(element)?]),
        "rsc_order" => Ok(vec![order(element)?]),
        "fencing-level" => Ok(vec![level(element)?]),
        _ => group_or_clone(element),
    }
}

/// Returns the nodes as `pcs config` prints them, because no command adds a node to the CIB.
fn nodes(section: Element<'_>) -> Result<String> {
    let mut text = String::new();
    for node in section.children() {
        node.allow_only(&["uname"], &[])?;
        text.extend([" ", &Pcs.word(node, "uname")?]);
    }
    Ok(if text.is_empty() {
        text
    } else {
        format!("Pacemaker Nodes:\n{text}\n")
    })
}

/// Returns `command` with the pairs of the child with this tag, or `None` without pairs.
fn set_command(command: &str, parent: Element<'_>, tag: &str) -> Result<Option<Statement>> {
    let pairs = Pcs.only_set(parent, tag)?;
    Ok((!pairs.is_empty()).then(|| vec![clause(command, pairs)]))
}

fn primitive(primitive: Element<'_>) -> Result<Vec<Statement>> {
    let children = [
        "instance_attributes",
        "meta_attributes",
        "utilization",
        "operations",
    ];
    primitive.allow_only(&["class", "provider", "type"], &children)?;
    let id = Pcs.word(primitive, "id")?;
    let agent = Pcs.agent(primitive)?;
    let head = if primitive.attribute("class") == Some("stonith") {
        primitive.allow_only(&["class", "type"], &children)?;
        format!("stonith create {id} {}", Pcs.word(primitive, "type")?)
    } else {
        format!("resource create {id} {agent}")
    };
    let parameters = Pcs.only_set(primitive, "instance_attributes")?;
    let meta = Pcs.only_set(primitive, "meta_attributes")?;
    let create = with_settings(head, parameters, &operations(primitive)?, meta)?;
    let utilization = set_command(&verbs::set_utilization(&id), primitive, "utilization")?;
    Ok([create].into_iter().chain(utilization).collect())
}

/// Returns `head`, followed by the arguments that `create` and `update` share.
pub(in crate::simulation::change) fn with_settings(
    head: String,
    parameters: Vec<String>,
    operations: &[Element<'_>],
    meta: Vec<String>,
) -> Result<Statement> {
    let mut statement = vec![vec![head], parameters];
    for op in operations {
        statement.push(vec![format!("op {}", Pcs.operation(*op)?)]);
    }
    statement.extend((!meta.is_empty()).then(|| clause("meta", meta)));
    Ok(statement)
}

fn group_or_clone(resource: Element<'_>) -> Result<Vec<Statement>> {
    resource.allow_only(&[], &["meta_attributes", "primitive", "group"])?;
    let id = Pcs.word(resource, "id")?;
    let ids: Result<Vec<_>> = members(resource).map(|it| Pcs.word(it, "id")).collect();
    let is_flat = members(resource).all(|member| member.tag() == "primitive");
    let create = match (resource.tag(), &ids?[..]) {
        ("group", ids @ [_, ..]) if is_flat => verbs::join_group(&id, &ids.join(" "), None),
        ("clone", [member]) => format!("resource clone {member} {id}"),
        _ => return Err(resource.inexpressible("the members")),
    };
    let meta = set_command(
        &verbs::set_meta(resource.tag(), &id),
        resource,
        "meta_attributes",
    )?;
    Ok([vec![vec![create]]].into_iter().chain(meta).collect())
}

fn location(location: Element<'_>) -> Result<Statement> {
    location.allow_only(&["rsc", "node", "score"], &["rule"])?;
    let head = format!("constraint location {}", Pcs.word(location, "rsc")?);
    Ok(match location.children().collect::<Vec<_>>()[..] {
        [] => {
            let node = Pcs.word(location, "node")?;
            let score = Pcs.word(location, "score")?;
            vec![vec![match score.strip_prefix('-') {
                Some(score) => format!("{head} avoids {node}={score}"),
                None => format!("{head} prefers {node}={score}"),
            }]]
        }
        [rule] => {
            let options = clause(&format!("{head} rule"), Pcs.options(rule, &["boolean-op"])?);
            vec![options, vec![Pcs.condition(rule)?]]
        }
        _ => return Err(location.inexpressible("a second rule")),
    })
}

fn colocation(colocation: Element<'_>) -> Result<Statement> {
    colocation.allow_children(&[])?;
    // Without a score, pcs would write INFINITY.
    colocation.required("score")?;
    let dependent = Pcs.qualified(colocation, "rsc", "role")?;
    let primary = Pcs.qualified(colocation, "with-rsc", "role")?;
    let head = format!("constraint colocation add {dependent} with {primary}");
    let written = ["rsc", "rsc-role", "with-rsc", "with-rsc-role"];
    Ok(vec![vec![head], Pcs.options(colocation, &written)?])
}

fn order(order: Element<'_>) -> Result<Statement> {
    order.allow_children(&[])?;
    // pcs would write `start`, but Pacemaker's default is the first action.
    if order.attribute("first-action").unwrap_or("start") != "start" {
        order.required("then-action")?;
    }
    let first = Pcs.qualified(order, "first", "action")?;
    let then = Pcs.qualified(order, "then", "action")?;
    let head = format!("constraint order {first} then {then}");
    let written = ["first", "first-action", "then", "then-action"];
    Ok(vec![vec![head], Pcs.options(order, &written)?])
}

fn level(level: Element<'_>) -> Result<Statement> {
    let target = Pcs.level_target(level)?;
    let mut words = Pcs.level_devices(level)?;
    // pcs treats `watchdog` as a missing device.
    if words.iter().any(|device| device == WATCHDOG) {
        words.push("--force".to_owned());
    }
    let head = format!("stonith level add {} {target}", Pcs.word(level, "index")?);
    Ok(vec![clause(&head, words)])
}
