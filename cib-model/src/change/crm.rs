//! Generates crmsh commands. Tested with crmsh 4.4; older versions support all of them except `configure set` for
//! operations.

use super::commands::{self, CommandLine, Commands, Container, displayable_value};
use super::pacemaker::{self, cibadmin_modify};
use super::{Change, ChangeTarget};
use crate::cluster::BOOTSTRAP_OPTIONS;

pub(super) fn command(commands: &Commands<'_, '_>, change: &Change) -> Option<CommandLine> {
    let command = match change {
        Change::Value { among, name, value } => {
            if !commands.can_edit_effective_value(among, name, value.is_none()) {
                return None;
            }
            value_command(commands, among, name, value.as_deref())?
        }
        Change::Operation { id, name, value } => {
            let (resource, same) = commands.operation(id)?;
            let action = match same.as_slice() {
                [only] => only.action().to_owned(),
                several => {
                    // If an action occurs several times, crmsh finds the operation only by the id that it would
                    // generate itself.
                    let mut own = several.iter().filter(|operation| operation.id() == id);
                    let own = own.next()?;
                    let interval = own.interval.as_ref()?.as_str();
                    let action = format!("{}.{interval}", own.action());
                    let usual = format!("{resource}-{}-{interval}", own.action());
                    Some(action).filter(|_| usual == *id)?
                }
            };
            if resource.contains('.') {
                return None;
            }
            let path = quote_word(&format!("{resource}.{action}.{name}"))?;
            format!("crm configure set {path} {}", quote_word(value)?)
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
            format!("crm configure monitor {} {often}", resource?)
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
            let (verb, score) = if *allowed {
                ("on", "0")
            } else {
                ("not-on", "-inf")
            };
            let id = quote_word(&format!("{resource}-{verb}-{node}"))?;
            format!(
                "crm configure location {id} {} {score}: {}",
                quote_word(resource)?,
                quote_word(node)?
            )
        }
        // The resource may be running, in which case crmsh requires `--force`.
        Change::RemoveResource { id } => {
            format!("crm --force configure delete {}", quote_word(id)?)
        }
        Change::RemoveConstraint { id } => format!("crm configure delete {}", quote_word(id)?),
        Change::Release { primitives } => match commands.container(primitives.first()?)? {
            Container::Group(group, size) if size > primitives.len() => {
                let group = quote_word(group)?;
                let leave = |id: &String| {
                    Some(format!(
                        "crm configure modgroup {group} remove {}",
                        quote_word(id)?
                    ))
                };
                let removals: Vec<_> = primitives.iter().map(leave).collect::<Option<_>>()?;
                removals.join(" && ")
            }
            // Deleting a group or clone keeps its primitives.
            Container::Group(id, _) | Container::Clone(id) => {
                format!("crm configure delete {}", quote_word(id)?)
            }
        },
        Change::FenceDevice { node } => format!(
            "crm configure primitive {} stonith:fence_ipmilan params ip=ADDRESS username=USER \
             password=PASSWORD {} op monitor interval=60s",
            quote_word(&format!("fence-{node}"))?,
            quote_pair("pcmk_host_list", node)?
        ),
    };
    Some(command.into())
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
    let of_resource = |kind: &str, id: &str| {
        let id = quote_word(id).filter(|_| commands.has_resource(id))?;
        Some(format!("resource {kind} {id}"))
    };
    let holder = match (among, name, value) {
        // crmsh has no command that removes a cluster option.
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
        (ChangeTarget::ResourceDefaults | ChangeTarget::OperationDefaults, _, None) => return None,
        // crmsh calls `crm_resource`, which would change the inner resource instead.
        (ChangeTarget::MetaAttributes(id), ..) if commands.is_set_inside(id, name) => return None,
        (ChangeTarget::MetaAttributes(id), ..) => of_resource("meta", id)?,
        (ChangeTarget::Parameters(id), ..) => of_resource("param", id)?,
        (ChangeTarget::Utilization(id), ..) => of_resource("utilization", id)?,
        (ChangeTarget::NodeAttributes(node), ..) => format!("node attribute {}", quote_word(node)?),
    };
    let name = (quote_word(name)?, name);
    Some(match value {
        Some(value) => format!(
            "crm {holder} set {} {}",
            name.0,
            quote_word(&displayable_value(name.1, value)?)?
        ),
        None => format!("crm {holder} delete {}", name.0),
    })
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
