//! Commands of the crm shell. (Tried with crmsh 4.4; what is older has all of them but `configure set` for operations.)

use super::commands::{self, Commands, Container, Line, modify, open};
use super::{Change, ChangeTarget};
use crate::cluster::BOOTSTRAP_OPTIONS;

pub(super) fn command(to: &Commands<'_, '_>, change: &Change) -> Option<Line> {
    let command = match change {
        Change::Value { among, name, value } => {
            if !to.finds(among, name, value.is_none()) {
                return None;
            }
            super::crm::value(to, among, name, value.as_deref())?
        }
        Change::Operation { id, name, value } => {
            let (resource, same) = to.operation(id)?;
            let action = match same.as_slice() {
                [only] => only.action().to_owned(),
                several => {
                    // crmsh finds one of several by the id that it would give it.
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
            let path = word(&format!("{resource}.{action}.{name}"))?;
            format!("crm configure set {path} {}", word(value)?)
        }
        Change::Monitor {
            resource,
            role,
            interval,
            timeout,
        } => {
            let role = role.map_or(String::new(), |role| format!(":{role}"));
            let timeout = timeout.iter().map(|timeout| format!(":{timeout}"));
            let resource = word(&format!("{resource}{role}")).filter(|_| to.has_resource(resource));
            let often = word(&format!("{interval}{}", timeout.collect::<String>()))?;
            format!("crm configure monitor {} {often}", resource?)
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
            let (verb, score) = if *allowed {
                ("on", "0")
            } else {
                ("not-on", "-inf")
            };
            let id = word(&format!("{resource}-{verb}-{node}"))?;
            format!(
                "crm configure location {id} {} {score}: {}",
                word(resource)?,
                word(node)?
            )
        }
        // It may run, which crmsh refuses otherwise.
        Change::RemoveResource { id } => format!("crm --force configure delete {}", word(id)?),
        Change::RemoveConstraint { id } => format!("crm configure delete {}", word(id)?),
        Change::Release { primitives } => match to.container(primitives.first()?)? {
            Container::Group(group, size) if size > primitives.len() => {
                let group = word(group)?;
                let leave = |id: &String| {
                    Some(format!(
                        "crm configure modgroup {group} remove {}",
                        word(id)?
                    ))
                };
                let commands: Vec<_> = primitives.iter().map(leave).collect::<Option<_>>()?;
                commands.join(" && ")
            }
            // What is in it stays.
            Container::Group(id, _) | Container::Clone(id) => {
                format!("crm configure delete {}", word(id)?)
            }
        },
        Change::FenceDevice { node } => format!(
            "crm configure primitive {} stonith:fence_ipmilan params ip=ADDRESS username=USER \
             password=PASSWORD {} op monitor interval=60s",
            word(&format!("fence-{node}"))?,
            pair("pcmk_host_list", node)?
        ),
    };
    Some(command.into())
}

/// Quotes a word for the shell. None if crmsh would reject or alter it: crmsh splits its arguments again, which removes quotes
/// and backslashes, and crmsh 4.4 fails to set some values that are not ASCII.
fn word(text: &str) -> Option<String> {
    let is_kept = text.is_ascii() && !text.contains(['"', '\'', '\\']);
    commands::word(text).filter(|_| is_kept)
}

/// Returns `name=value` as one word.
fn pair(name: &str, value: &str) -> Option<String> {
    word(&format!("{name}={}", open(name, value)?))
}

fn value(
    to: &Commands<'_, '_>,
    among: &ChangeTarget,
    name: &str,
    value: Option<&str>,
) -> Option<String> {
    let of_resource = |kind: &str, id: &str| {
        let id = word(id).filter(|_| to.has_resource(id))?;
        Some(format!("resource {kind} {id}"))
    };
    let holder = match (among, name, value) {
        // No command of crmsh takes an option out.
        (ChangeTarget::ClusterOptions, _, None) => {
            return Some(format!("crm_attribute --name {} --delete", word(name)?));
        }
        (ChangeTarget::ClusterOptions, _, Some(value)) => {
            return set(to, among, ["property", BOOTSTRAP_OPTIONS], name, value);
        }
        (ChangeTarget::ResourceDefaults, _, Some(value)) => {
            return set(to, among, ["rsc_defaults", "rsc-options"], name, value);
        }
        (ChangeTarget::OperationDefaults, _, Some(value)) => {
            return set(to, among, ["op_defaults", "op-options"], name, value);
        }
        (ChangeTarget::ResourceDefaults | ChangeTarget::OperationDefaults, _, None) => return None,
        (ChangeTarget::MetaAttributes(id), "target-role", None) => {
            return Some(format!("crm {}", of_resource("start", id)?));
        }
        (ChangeTarget::MetaAttributes(id), "is-managed", None) => {
            return Some(format!("crm {}", of_resource("manage", id)?));
        }
        (ChangeTarget::MetaAttributes(id), ..) => of_resource("meta", id)?,
        (ChangeTarget::Parameters(id), ..) => of_resource("param", id)?,
        (ChangeTarget::Utilization(id), ..) => of_resource("utilization", id)?,
        (ChangeTarget::NodeAttributes(node), ..) => format!("node attribute {}", word(node)?),
    };
    let name = (word(name)?, name);
    Some(match value {
        Some(value) => format!(
            "crm {holder} set {} {}",
            name.0,
            word(&open(name.1, value)?)?
        ),
        None => format!("crm {holder} delete {}", name.0),
    })
}

/// Sets an option or a default. Without an id, crmsh writes into a set of the usual id, and adds that if there is none.
fn set(
    to: &Commands<'_, '_>,
    among: &ChangeTarget,
    [command, usual_id]: [&str; 2],
    name: &str,
    value: &str,
) -> Option<String> {
    let id = to.set_of(among, name).filter(|id| *id != usual_id);
    let pair = pair(name, value)?;
    Some(match id {
        Some(id) => format!(
            "crm configure {command} {} {pair}",
            word(&format!("{id}:"))?
        ),
        None => format!("crm configure {command} {pair}"),
    })
}
