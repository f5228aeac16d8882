//! Writes the pcs commands for the edits of a plan. `$force` marks those that validate names and values.

use super::cibadmin::create_constraint;
use super::edits::{Difference, Edit, changed_settings, has_other_attributes, references};
use super::pcs::{
    add_location, delete_level, first_operation, is_device, line, update_primitive,
    with_changed_values,
};
use crate::simulation::change::definition::pcs::definition;
use crate::simulation::change::definition::words::Result;
use crate::simulation::change::definition::words::Tool::Pcs;
use crate::simulation::change::definition::wrap;
use crate::simulation::change::verbs::pcs::{self as verbs, Noun};
use crate::simulation::change::{Element, ElementPair};
use crate::text::shell_word;

pub(crate) fn commands(edit: &Edit<'_>, difference: &Difference<'_>) -> Result<Vec<String>> {
    let commands = match *edit {
        // pcs refuses to delete the last fence device, also in a file.
        Edit::Remove(old) if is_device(old) && !difference.keeps_device() => {
            vec![format!("--force {}", remove(old)?)]
        }
        Edit::Remove(old) => vec![remove(old)?],
        Edit::Create(new) if new.tag().starts_with("rsc_") => {
            // pcs accepts neither a tag nor a template in a constraint.
            let has_resources = references(new).all(|name| difference.is_resource(name));
            let Some(command) = constraint(new).ok().filter(|_| has_resources) else {
                return Ok(vec![create_constraint(new)]);
            };
            // pcs refuses a constraint on a resource inside a clone.
            let is_inside = references(new).any(|name| difference.new.is_cloned(name));
            let force = if is_inside { "--force" } else { "$force" };
            vec![format!("{force} {command}")]
        }
        Edit::Create(new) => create(new)?,
        Edit::Rename { .. } => Vec::new(),
        Edit::Leave { group, member } => {
            vec![verbs::leave_group(&shell_word(group), &shell_word(member))]
        }
        Edit::Join {
            group,
            member,
            next,
        } => vec![verbs::join_group(
            &shell_word(group),
            &shell_word(member),
            next.map(shell_word).as_deref(),
        )],
        Edit::Update(pair) => update(pair)?,
    };
    let line = |command: &String| format!("pcs {}{}", force_option(command), command.trim_end());
    Ok(commands.iter().map(line).collect())
}

fn force_option(command: &str) -> &'static str {
    const VALIDATING: [&str; 6] = [
        "resource create",
        "resource update",
        "stonith create",
        "stonith update",
        "stonith level add",
        "property",
    ];
    // pcs wants `pcs cluster node add-remote` or `add-guest` for these, which also set up the other machine.
    let defines_node =
        command.contains(" ocf:pacemaker:remote") || command.contains(" remote-node=");
    if defines_node && command.starts_with("resource ") {
        "--force "
    } else if VALIDATING.iter().any(|start| command.starts_with(start)) {
        "$force "
    } else {
        ""
    }
}

fn remove(old: Element<'_>) -> Result<String> {
    let id = || Pcs.word(old, "id");
    Ok(match old.tag() {
        "fencing-level" => delete_level(old)?,
        "primitive" if is_device(old) => Noun::Stonith.delete(&id()?),
        "primitive" | "bundle" => Noun::Resource.delete(&id()?),
        "group" => format!("resource ungroup {}", id()?),
        "clone" | "master" => verbs::unclone(&id()?),
        tag @ ("tag" | "alert") => format!("{tag} delete {}", id()?),
        tag if tag.starts_with("rsc_") => format!("constraint delete {}", id()?),
        _ => return Err(ElementPair::new(Some(old), None).inexpressible()),
    })
}

fn create(new: Element<'_>) -> Result<Vec<String>> {
    let id = Pcs.word(new, "id")?;
    match new.tag() {
        "primitive" => {
            let mut statements = definition(new)?;
            // pcs always adds a monitor. With a known id, a later phase can remove it.
            if first_operation(new, Some("monitor"))?.is_none() {
                statements[0].push(vec![format!(
                    "op monitor interval=60s id={id}-unwanted-monitor"
                )]);
            }
            if !is_device(new) {
                statements[0].push(vec!["--no-default-ops".to_owned()]);
            }
            Ok(statements.iter().map(wrap).collect())
        }
        "group" | "clone" | "fencing-level" => Ok(definition(new)?.iter().map(line).collect()),
        "tag" => Ok(vec![format!("tag create {id} {}", Pcs.child_ids(new)?)]),
        "alert" => {
            new.allow_children(&["instance_attributes", "meta_attributes", "recipient"])?;
            let mut commands = vec![format!("alert create id={id} {}", alert_settings(new)?)];
            for recipient in new.children_named("recipient") {
                commands.push(format!(
                    "alert recipient add {id} {}",
                    alert_settings(recipient)?
                ));
            }
            Ok(commands)
        }
        _ => Err(ElementPair::new(None, Some(new)).inexpressible()),
    }
}

fn alert_settings(owner: Element<'_>) -> Result<String> {
    let mut words = Pcs.options(owner, &[])?;
    for (keyword, tag) in [
        ("options", "instance_attributes"),
        ("meta", "meta_attributes"),
    ] {
        let pairs = Pcs.only_set(owner, tag)?;
        if !pairs.is_empty() {
            words.push(format!("{keyword} {}", pairs.join(" ")));
        }
    }
    Ok(words.join(" "))
}

/// Returns the command that creates a constraint with its id.
fn constraint(new: Element<'_>) -> Result<String> {
    let id = Pcs.word(new, "id")?;
    let kind = new.tag().trim_start_matches("rsc_");
    let mut words = vec![format!("constraint {kind}")];
    match (kind, &new.children().collect::<Vec<_>>()[..]) {
        ("location", []) => {
            new.allow_only(&["rsc", "node", "score", "resource-discovery"], &[])?;
            return add_location(new);
        }
        ("location", [rule]) => {
            new.allow_only(&["rsc", "resource-discovery"], &["rule"])?;
            words.push(format!("{} rule constraint-id={id}", Pcs.word(new, "rsc")?));
            words.extend(Pcs.options(new, &["rsc"])?);
            words.extend(Pcs.options(*rule, &["boolean-op"])?);
            words.push(Pcs.condition(*rule)?);
            return Ok(words.join(" "));
        }
        ("location", _) => return Err(new.inexpressible("a second rule")),
        ("ticket", []) => {
            words.push(format!(
                "add {} {}",
                Pcs.word(new, "ticket")?,
                Pcs.qualified(new, "rsc", "role")?
            ));
            words.extend(Pcs.options(new, &["ticket", "rsc", "rsc-role"])?);
        }
        (_, []) => words = definition(new)?.concat().concat(),
        (_, sets) => {
            new.allow_children(&["resource_set"])?;
            for set in sets {
                words.push(format!("set {}", Pcs.child_ids(*set)?));
                words.extend(Pcs.options(*set, &[])?);
            }
            words.push("setoptions".to_owned());
            words.extend(Pcs.options(new, &[])?);
        }
    }
    Ok(format!("{} id={id}", words.join(" ")))
}

fn update(pair: ElementPair<'_>) -> Result<Vec<String>> {
    let (Some(new), false) = (pair.after, has_other_attributes(pair)) else {
        return Err(pair.inexpressible());
    };
    if let (Some(old), "primitive") = (pair.before, new.tag()) {
        return update_primitive(old, new);
    }

    let mut commands = Vec::new();
    for set in changed_settings(pair) {
        let defaults = |command: &str| {
            Ok(match set.before {
                Some(old) if new.children().count() > 1 => {
                    format!("{command} set update {} meta", Pcs.word(old, "id")?)
                }
                _ => format!("{command} update"),
            })
        };
        let command = match (new.tag(), set.tag()) {
            ("crm_config", _) => verbs::SET_OPTIONS.to_owned(),
            ("rsc_defaults", _) => defaults(verbs::RESOURCE_DEFAULTS)?,
            ("op_defaults", _) => defaults(verbs::OPERATION_DEFAULTS)?,
            ("node", "instance_attributes") => verbs::set_node_attributes(&Pcs.word(new, "uname")?),
            ("node", "utilization") => format!("node utilization {}", Pcs.word(new, "uname")?),
            (tag @ ("group" | "clone" | "master" | "bundle"), "meta_attributes") => {
                verbs::set_meta(tag, &Pcs.word(new, "id")?)
            }
            _ => return Err(pair.inexpressible()),
        };
        commands.push(with_changed_values(&command, set)?);
    }
    Ok(commands)
}
