//! Commands of pcs, in the words that 0.10.7 to 0.12 have in common. (Tried with 0.11.5.)

use super::commands::{Commands, Container, Line, modify, pair, word};
use super::{Change, ChangeTarget};
use crate::cib::{Attr, Operation};
use crate::facts;

pub(super) fn command(to: &Commands<'_, '_>, change: &Change) -> Option<Line> {
    let command = match change {
        Change::Value { among, name, value } => {
            if !to.finds(among, name, value.is_none()) {
                return None;
            }
            return super::pcs::value(to, among, name, value.as_deref());
        }
        Change::Operation { id, name, value } => {
            let (resource, same) = to.operation(id)?;
            // pcs changes the first of an action.
            let own = same.first().filter(|operation| operation.id() == id)?;
            let options = options(own, name, value)?;
            format!(
                "{} op {} {options}",
                update(to, resource)?,
                word(own.action())?
            )
        }
        Change::Monitor {
            resource,
            role,
            interval,
            timeout,
        } => {
            let mut options = vec![pair("interval", interval)?];
            if let Some(timeout) = timeout {
                options.push(pair("timeout", timeout)?);
            }
            options.extend(role.map(|role| format!("role={role}")));
            let options = options.join(" ");
            if to.is_fence_device(resource) {
                // `stonith op add` is new in 0.11, and `resource op add` refuses fence devices in 0.12.
                format!("{} op monitor {options}", update(to, resource)?)
            } else {
                let resource = word(resource).filter(|_| to.has_resource(resource))?;
                format!("pcs resource op add {resource} monitor {options}")
            }
        }
        Change::Attributes {
            tag,
            id,
            attributes,
        } => modify(tag, id, attributes)?,
        Change::Location {
            resource,
            node,
            allowed,
        } => {
            let resource = word(resource)?;
            if *allowed {
                format!(
                    "pcs constraint location {resource} prefers {}",
                    pair(node, "0")?
                )
            } else {
                format!("pcs constraint location {resource} avoids {}", word(node)?)
            }
        }
        Change::RemoveResource { id } if to.is_fence_device(id) => {
            format!("pcs stonith delete {}", word(id)?)
        }
        Change::RemoveResource { id } => format!("pcs resource delete {}", word(id)?),
        Change::RemoveConstraint { id } => format!("pcs constraint remove {}", word(id)?),
        Change::Release { primitives } => {
            let first = primitives.first()?;
            let all: Vec<_> = primitives
                .iter()
                .map(|id| word(id))
                .collect::<Option<_>>()?;
            match to.container(first)? {
                Container::Group(group, _) => {
                    format!(
                        "pcs resource group remove {} {}",
                        word(group)?,
                        all.join(" ")
                    )
                }
                Container::Clone(_) => format!("pcs resource unclone {}", word(first)?),
            }
        }
        Change::FenceDevice { node } => format!(
            "pcs stonith create {} fence_ipmilan ip=ADDRESS username=USER password=PASSWORD {} \
             op monitor interval=60s",
            word(&format!("fence-{node}"))?,
            pair("pcmk_host_list", node)?
        ),
    };
    Some(command.into())
}

fn value(
    to: &Commands<'_, '_>,
    among: &ChangeTarget,
    name: &str,
    value: Option<&str>,
) -> Option<Line> {
    let of_resource = |verb: &str, id: &str| {
        let id = word(id).filter(|_| to.has_resource(id))?;
        Some(format!("pcs resource {verb} {id}"))
    };
    let command = match (among, name, value) {
        (ChangeTarget::ClusterOptions, _, None) if is_clusters_own(name) => {
            return Some(format!("crm_attribute --name {} --delete", word(name)?).into());
        }
        (ChangeTarget::ClusterOptions, _, None) => {
            return Some(Line::with("pcs property unset".to_owned(), word(name)?));
        }
        (ChangeTarget::MetaAttributes(id), "target-role", None) => {
            return Some(of_resource("enable", id)?.into());
        }
        (ChangeTarget::MetaAttributes(id), "is-managed", None) => {
            return Some(of_resource("manage", id)?.into());
        }
        (ChangeTarget::NodeAttributes(node), "standby", None) => {
            return Some(format!("pcs node unstandby {}", word(node)?).into());
        }
        (ChangeTarget::NodeAttributes(node), "maintenance", None) => {
            return Some(format!("pcs node unmaintenance {}", word(node)?).into());
        }
        (ChangeTarget::ClusterOptions, ..) => "pcs property set".to_owned(),
        (ChangeTarget::ResourceDefaults, ..) => "pcs resource defaults update".to_owned(),
        (ChangeTarget::OperationDefaults, ..) => "pcs resource op defaults update".to_owned(),
        (ChangeTarget::MetaAttributes(id), ..) if to.is_fence_device(id) => {
            format!("{} meta", update(to, id)?)
        }
        (ChangeTarget::MetaAttributes(id), ..) => of_resource("meta", id)?,
        (ChangeTarget::Parameters(id), ..) => update(to, id)?,
        (ChangeTarget::Utilization(id), ..) => of_resource("utilization", id)?,
        (ChangeTarget::NodeAttributes(node), ..) => format!("pcs node attribute {}", word(node)?),
    };
    let pair = match value {
        Some(value) => pair(name, value)?,
        None => word(&format!("{name}="))?,
    };
    Some(Line::with(command, pair))
}

/// Whether the cluster sets the option itself: pcs refuses to touch it.
fn is_clusters_own(name: &str) -> bool {
    facts::cluster_option(name).is_some_and(|option| option.by_cluster)
}

/// The command that changes parameters and operations, which has another name for fence devices.
fn update(to: &Commands<'_, '_>, id: &str) -> Option<String> {
    let kind = if to.is_fence_device(id) {
        "stonith"
    } else {
        "resource"
    };
    let id = word(id).filter(|_| to.has_resource(id))?;
    Some(format!("pcs {kind} update {id}"))
}

/// All options of an operation, one of them with another value: pcs drops those that a command does not have.
fn options(operation: &Operation<'_>, changed: &str, value: &str) -> Option<String> {
    fn text<T>(attr: Option<&Attr<'_, T>>) -> Option<String> {
        attr.map(|attr| attr.as_str().to_owned())
    }
    let is_whole = operation.meta_attributes.is_empty()
        && operation.instance_attributes.is_empty()
        && operation.extra.attributes.is_empty();
    if !is_whole {
        return None;
    }
    let mut options = [
        ("interval", text(operation.interval.as_ref())),
        ("timeout", text(operation.timeout.as_ref())),
        ("role", text(operation.role.as_ref())),
        ("on-fail", text(operation.on_fail.as_ref())),
        ("enabled", text(operation.enabled.as_ref())),
        ("start-delay", text(operation.start_delay.as_ref())),
        ("interval-origin", text(operation.interval_origin.as_ref())),
        ("record-pending", text(operation.record_pending.as_ref())),
    ];
    let own = options.iter_mut().find(|(name, _)| *name == changed)?;
    own.1 = Some(value.to_owned());
    let given = options
        .into_iter()
        .filter_map(|(name, value)| Some((name, value?)));
    let words: Option<Vec<_>> = given.map(|(name, value)| pair(name, &value)).collect();
    words.map(|words| words.join(" "))
}
