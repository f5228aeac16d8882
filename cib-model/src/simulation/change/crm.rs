//! Generates crmsh commands. Tested with crmsh 4.4; older versions support all of them except `configure set` for
//! operations.

use super::apply::{location, new_element, valid_id};
use super::commands::{self, CommandLine, Commands, Container, displayable_value};
use super::definition::words::Tool::Crm;
use super::element::with_element;
use super::pacemaker::{self, cibadmin_modify};
use super::verbs::crm::{self as verbs, Values};
use super::{Change, ChangeTarget, constraint};
use crate::cluster::BOOTSTRAP_OPTIONS;

pub(super) fn command(commands: &Commands<'_, '_>, change: &Change) -> Option<CommandLine> {
    let command = match change {
        Change::Value { among, name, value } => {
            if !commands.can_edit_effective_value(among, name, value.is_none()) {
                return None;
            }
            value_command(commands, among, name, value.as_deref())?
        }
        // Both tools get these from the definitions that plans use.
        Change::Operation { .. } | Change::Replace { .. } | Change::AddConstraint { .. } => {
            return None;
        }
        Change::Monitor {
            resource,
            role,
            interval,
            timeout,
        } => {
            let role = role.map_or(String::new(), |role| format!(":{role}"));
            let timeout = timeout.iter().map(|timeout| format!(":{timeout}"));
            let resource = quote_word(&format!("{resource}{role}"))
                .filter(|_| commands.has_resource(resource));
            let often = quote_word(&format!("{interval}{}", timeout.collect::<String>()))?;
            format!("crm {}", verbs::add_monitor(&resource?, &often))
        }
        Change::Attributes {
            tag,
            id,
            attributes,
        } => cibadmin_modify(tag, id, attributes)?,
        Change::Location {
            resource,
            node,
            allowed,
        } => {
            let (id, attributes) = location(resource, node, *allowed);
            let id = commands.cluster.free_id(&valid_id(&id));
            constraint::add(Crm, &new_element("rsc_location", &id, &attributes, &[]))?
        }
        Change::Reorder { member, .. } => {
            let group = commands.group_of(member)?;
            let xml = commands.changed_element("group", group, change)?;
            with_element(&xml, constraint::crm_load)?
        }
        // The resource may be running, in which case crmsh requires `--force`.
        Change::RemoveResource { id } => {
            format!("crm --force {}", verbs::delete(&quote_word(id)?))
        }
        Change::RemoveConstraint { id } => format!("crm {}", verbs::delete(&quote_word(id)?)),
        Change::Release { primitives } => release(commands, primitives)?,
        Change::FenceDevice { node } => format!(
            "crm configure primitive {} stonith:fence_ipmilan params ip=ADDRESS username=USER \
             password=PASSWORD {} op monitor interval=60s",
            quote_word(&format!("fence-{node}"))?,
            quote_pair("pcmk_host_list", node)?
        ),
    };
    Some(command.into())
}

/// Returns the arguments of `crm` that set an option of an operation. `path` has the resource, the action and the option.
pub(super) fn set_operation_option(path: [&str; 3], value: &str) -> Option<String> {
    let [resource, _, option] = path;
    if resource.contains('.') || option == "name" {
        return None;
    }
    let path = quote_word(&path.join("."))?;
    Some(format!("configure set {path} {}", quote_word(value)?))
}

fn release(commands: &Commands<'_, '_>, primitives: &[String]) -> Option<String> {
    match commands.container(primitives.first()?)? {
        Container::Group(group, size) if size > primitives.len() => {
            let group = quote_word(group)?;
            let mut removals = Vec::new();
            for id in primitives {
                let id = quote_word(id)?;
                removals.push(format!("crm {}", verbs::leave_group(&group, &id)));
            }
            Some(removals.join(" && "))
        }
        // Deleting a group or clone keeps its primitives.
        Container::Group(id, _) | Container::Clone(id) => {
            Some(format!("crm {}", verbs::delete(&quote_word(id)?)))
        }
    }
}

/// Quotes a word for the shell. Returns `None` if crmsh would reject or alter it: crmsh splits its arguments again,
/// which removes quotes and backslashes, and crmsh 4.4 fails to set some non-ASCII values.
pub(super) fn quote_word(text: &str) -> Option<String> {
    let is_kept = text.is_ascii() && !text.contains(['"', '\'', '\\']);
    commands::quote_word(text).filter(|_| is_kept)
}

/// Returns `name=value` as one shell word that crmsh accepts.
fn quote_pair(name: &str, value: &str) -> Option<String> {
    quote_word(&format!("{name}={}", displayable_value(name, value)?))
}

fn value_command(
    commands: &Commands<'_, '_>,
    among: &ChangeTarget,
    name: &str,
    value: Option<&str>,
) -> Option<String> {
    let resource = |id: &str| commands.has_resource(id).then(|| quote_word(id))?;
    let (values, owner) = match (among, name, value) {
        // crmsh has no command that removes a cluster option or a default.
        (ChangeTarget::ResourceDefaults, _, None) => {
            return pacemaker::remove_default("rsc_defaults", name);
        }
        (ChangeTarget::OperationDefaults, _, None) => {
            return pacemaker::remove_default("op_defaults", name);
        }
        (ChangeTarget::ClusterOptions, _, None) => {
            return pacemaker::value_command(among, name, None);
        }
        (ChangeTarget::ClusterOptions, _, Some(value)) => {
            return set_option_command(
                commands,
                among,
                ["property", BOOTSTRAP_OPTIONS],
                name,
                value,
            );
        }
        (ChangeTarget::ResourceDefaults, _, Some(value)) => {
            return set_option_command(
                commands,
                among,
                ["rsc_defaults", "rsc-options"],
                name,
                value,
            );
        }
        (ChangeTarget::OperationDefaults, _, Some(value)) => {
            return set_option_command(commands, among, ["op_defaults", "op-options"], name, value);
        }
        // crmsh calls `crm_resource`, which would change the inner resource instead.
        (ChangeTarget::MetaAttributes(id), ..) if commands.is_set_inside(id, name) => return None,
        (ChangeTarget::MetaAttributes(id), ..) => (Values::MetaAttributes, resource(id)?),
        (ChangeTarget::Parameters(id), ..) => (Values::Parameters, resource(id)?),
        (ChangeTarget::Utilization(id), ..) => (Values::Utilization, resource(id)?),
        (ChangeTarget::NodeAttributes(node), ..) => (Values::NodeAttributes, quote_word(node)?),
    };

    let value = match value {
        Some(value) => Some(quote_word(&displayable_value(name, value)?)?),
        None => None,
    };
    let arguments = values.change(&owner, &quote_word(name)?, value.as_deref());
    Some(format!("crm {arguments}"))
}

/// Returns the command that sets a cluster option or a default. Without a set id, crmsh writes to the set with its
/// default id, and creates that set if necessary.
fn set_option_command(
    commands: &Commands<'_, '_>,
    among: &ChangeTarget,
    [command, usual_id]: [&str; 2],
    name: &str,
    value: &str,
) -> Option<String> {
    let id = commands
        .containing_set_id(among, name)
        .filter(|id| *id != usual_id);
    let pair = quote_pair(name, value)?;
    Some(match id {
        Some(id) => format!(
            "crm configure {command} {} {pair}",
            quote_word(&format!("{id}:"))?
        ),
        None => format!("crm configure {command} {pair}"),
    })
}
