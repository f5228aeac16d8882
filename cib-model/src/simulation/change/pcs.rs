//! Generates pcs commands, using the syntax common to pcs 0.10.7 through 0.12. Tested with 0.11.5.

use super::commands::{CommandLine, Commands, Container, quote_pair, quote_word};
use super::pacemaker::{self, cibadmin_modify};
use super::verbs::pcs::{self as verbs, Noun};
use super::{Change, ChangeTarget};
use crate::facts;

pub(super) fn command(commands: &Commands<'_, '_>, change: &Change) -> Option<CommandLine> {
    let arguments = match change {
        Change::Value { among, name, value } => {
            if !commands.can_edit_effective_value(among, name, value.is_none()) {
                return None;
            }
            return value_command(commands, among, name, value.as_deref());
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
        } => add_monitor(commands, resource, *role, interval, timeout.as_deref())?,
        Change::Reorder { member, before } => verbs::join_group(
            &quote_word(commands.group_of(member)?)?,
            &quote_word(member)?,
            Some(&quote_word(before)?),
        ),
        Change::Attributes {
            tag,
            id,
            attributes,
        } => return cibadmin_modify(tag, id, attributes).map(CommandLine::from),
        Change::Location {
            resource,
            node,
            allowed,
        } => {
            let resource = quote_word(resource)?;
            if *allowed {
                format!(
                    "constraint location {resource} prefers {}",
                    quote_pair(node, "0")?
                )
            } else {
                format!(
                    "constraint location {resource} avoids {}",
                    quote_word(node)?
                )
            }
        }
        Change::RemoveResource { id } => noun(commands, id).delete(&quote_word(id)?),
        Change::RemoveConstraint { id } => verbs::remove_constraint(&quote_word(id)?),
        Change::Release { primitives } => release(commands, primitives)?,
        Change::FenceDevice { node } => format!(
            "stonith create {} fence_ipmilan ip=ADDRESS username=USER password=PASSWORD {} \
             op monitor interval=60s",
            quote_word(&format!("fence-{node}"))?,
            quote_pair("pcmk_host_list", node)?
        ),
    };
    Some(format!("pcs {arguments}").into())
}

fn value_command(
    commands: &Commands<'_, '_>,
    among: &ChangeTarget,
    name: &str,
    value: Option<&str>,
) -> Option<CommandLine> {
    let arguments = match (among, name, value) {
        (ChangeTarget::ClusterOptions, _, None)
            if is_set_by_cluster(name) || is_needed_by_sbd(commands, name) =>
        {
            return pacemaker::value_command(among, name, None).map(CommandLine::from);
        }
        (ChangeTarget::ClusterOptions, _, None) => {
            return Some(CommandLine::mergeable(
                "pcs property unset".to_owned(),
                quote_word(name)?,
            ));
        }
        (ChangeTarget::NodeAttributes(node), "standby", None) => {
            return Some(format!("pcs node unstandby {}", quote_word(node)?).into());
        }
        (ChangeTarget::NodeAttributes(node), "maintenance", None) => {
            return Some(format!("pcs node unmaintenance {}", quote_word(node)?).into());
        }
        (ChangeTarget::ClusterOptions, ..) => verbs::SET_OPTIONS.to_owned(),
        (ChangeTarget::ResourceDefaults, ..) => format!("{} update", verbs::RESOURCE_DEFAULTS),
        (ChangeTarget::OperationDefaults, ..) => format!("{} update", verbs::OPERATION_DEFAULTS),
        (ChangeTarget::MetaAttributes(id), ..) if commands.is_fence_device(id) => {
            format!("{} meta", update_command(commands, id)?)
        }
        // pcs manages guest nodes with commands of their own.
        (ChangeTarget::MetaAttributes(_), "remote-node" | "remote-addr" | "remote-port", _) => {
            return None;
        }
        (ChangeTarget::MetaAttributes(id), ..) => verbs::set_meta(
            commands.kind(id).unwrap_or_default(),
            &resource_word(commands, id)?,
        ),
        // For a clone, `resource update` changes the meta-attributes.
        (ChangeTarget::Parameters(id), ..) if commands.kind(id) != Some("primitive") => {
            return None;
        }
        (ChangeTarget::Parameters(id), ..) => update_command(commands, id)?,
        (ChangeTarget::Utilization(id), ..) => {
            verbs::set_utilization(&resource_word(commands, id)?)
        }
        (ChangeTarget::NodeAttributes(node), ..) => verbs::set_node_attributes(&quote_word(node)?),
    };
    let pair = match value {
        Some(value) => quote_pair(name, value)?,
        None => quote_word(&format!("{name}="))?,
    };
    Some(CommandLine::mergeable(format!("pcs {arguments}"), pair))
}

/// Returns whether the cluster sets this option itself, in which case pcs refuses to change it.
fn is_set_by_cluster(name: &str) -> bool {
    facts::cluster_option(name).is_some_and(|option| option.by_cluster)
}

/// Returns whether pcs may refuse to unset this option, as it does while sbd runs without a disk.
fn is_needed_by_sbd(commands: &Commands<'_, '_>, name: &str) -> bool {
    matches!(
        name,
        "stonith-watchdog-timeout" | "fencing-watchdog-timeout"
    ) && commands.cluster.has_watchdog()
}

pub(super) fn noun(commands: &Commands<'_, '_>, id: &str) -> Noun {
    if commands.is_fence_device(id) {
        Noun::Stonith
    } else {
        Noun::Resource
    }
}

/// Quotes the id of a resource, if it exists.
fn resource_word(commands: &Commands<'_, '_>, id: &str) -> Option<String> {
    commands.has_resource(id).then(|| quote_word(id))?
}

/// Returns `resource update ID` or, for a fence device, `stonith update ID`.
pub(super) fn update_command(commands: &Commands<'_, '_>, id: &str) -> Option<String> {
    Some(noun(commands, id).update(&resource_word(commands, id)?))
}

fn add_monitor(
    commands: &Commands<'_, '_>,
    resource: &str,
    role: Option<&str>,
    interval: &str,
    timeout: Option<&str>,
) -> Option<String> {
    let mut options = vec![quote_pair("interval", interval)?];
    if let Some(timeout) = timeout {
        options.push(quote_pair("timeout", timeout)?);
    }
    options.extend(role.map(|role| format!("role={role}")));
    let options = options.join(" ");
    if commands.is_fence_device(resource) {
        // `stonith op add` is new in 0.11, and `resource op add` refuses fence devices in 0.12.
        let update = update_command(commands, resource)?;
        return Some(format!("{update} op monitor {options}"));
    }

    let resource = resource_word(commands, resource)?;
    Some(format!("resource op add {resource} monitor {options}"))
}

fn release(commands: &Commands<'_, '_>, primitives: &[String]) -> Option<String> {
    let ids: Vec<_> = primitives
        .iter()
        .map(|id| quote_word(id))
        .collect::<Option<_>>()?;
    Some(match commands.container(primitives.first()?)? {
        Container::Group(group, _) => verbs::leave_group(&quote_word(group)?, &ids.join(" ")),
        Container::Clone(_) => verbs::unclone(ids.first()?),
    })
}
