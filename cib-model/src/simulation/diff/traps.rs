//! Finds changes that do more, or less, than they seem to. Each was observed on a real cluster.

use super::causes::is_in_digest;
use super::{ActionKind, Change, ChangeKind, Effects, ObjectKind};
use crate::cluster::fencing::scsi_update::describe_scsi_update;
use crate::cluster::management::{Management, ManagementSwitch, management};
use crate::cluster::quorum::cannot_join;
use crate::cluster::{Cluster, NodeKind, ResolvedPrimitive};

/// The kind of a [`Trap`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum TrapKind {
    /// A running IP address is renamed, and goes down unnoticed.
    RenamedAddress,
    /// Another running resource is renamed, and can stay down.
    RenamedResource,
    /// An unmanaged resource is removed, and therefore stopped.
    RemovedUnmanaged,
    /// A resource is changed or removed in maintenance mode, and is restarted or stopped later.
    DuringMaintenance,
    /// A device that provides unfencing is changed, which restarts other resources.
    UnfencingDevice,
    /// Fencing is enabled without a fence device, which freezes the cluster.
    FencingWithoutDevice,
    /// A node is fenced because of its recorded state, for example when its maintenance ends while it is offline.
    NodeFenced,
}

impl TrapKind {
    /// Returns the name for programs, such as `renamed-address`.
    pub fn name(self) -> &'static str {
        match self {
            Self::RenamedAddress => "renamed-address",
            Self::RenamedResource => "renamed-resource",
            Self::RemovedUnmanaged => "removed-unmanaged",
            Self::DuringMaintenance => "during-maintenance",
            Self::UnfencingDevice => "unfencing-device",
            Self::FencingWithoutDevice => "fencing-without-device",
            Self::NodeFenced => "node-fenced",
        }
    }
}

/// A change with a surprising effect, and the safe way to make it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Trap {
    /// The kind.
    pub kind: TrapKind,
    /// An index into [`Diff::changes`](super::Diff::changes).
    pub change: usize,
    /// The effect, on one line.
    pub message: String,
    /// The safe way to reach the same goal.
    pub help: String,
    /// The node that is fenced, for [`TrapKind::NodeFenced`].
    pub node: Option<String>,
}

pub(super) fn find(
    old: &Cluster<'_>,
    new: &Cluster<'_>,
    changes: &[Change],
    effects: Option<&Effects>,
) -> Vec<Trap> {
    let mut traps = Vec::new();
    for (index, change) in changes.iter().enumerate() {
        let found = match change.object {
            ObjectKind::Primitive => of_primitive(old, new, change, effects),
            _ => None,
        };
        let found = found.or_else(|| postponed_stop(old, new, change));
        let freezes = new.lacks_fencing() && !old.lacks_fencing() && leaves_no_device(change, old);
        let is_reported = traps
            .iter()
            .any(|it: &Trap| it.kind == TrapKind::FencingWithoutDevice);
        let frozen = (freezes && !is_reported).then(|| {
            let message = "fencing is enabled, but no fence device exists: Pacemaker no longer starts or recovers resources";
            (TrapKind::FencingWithoutDevice, message.to_owned(), "add a fence device in the same change".to_owned())
        });
        traps.extend(
            found
                .into_iter()
                .chain(frozen)
                .map(|(kind, message, help)| Trap {
                    kind,
                    change: index,
                    message,
                    help,
                    node: None,
                }),
        );
    }

    for (node, reason) in effects.iter().flat_map(|effects| &effects.fencing_reasons) {
        traps.extend(of_fenced_node(node, reason, new, changes));
    }
    traps
}

/// Returns the trap for a node that is fenced. It belongs to the change of that node, else to the first that can cause it.
fn of_fenced_node(node: &str, reason: &str, new: &Cluster<'_>, changes: &[Change]) -> Option<Trap> {
    let find = |is_cause: &dyn Fn(&Change) -> bool| changes.iter().position(is_cause);
    if primitive(new, node).is_some() && new.node_statuses().iter().all(|it| it.name != node) {
        return Some(Trap {
            kind: TrapKind::NodeFenced,
            change: find(&|it| it.id == node).or_else(|| find(&|_| true))?,
            message: format!(
                "Pacemaker fences `{node}`: it has never seen this remote node, and the connection cannot start"
            ),
            help: "let the connection start once before you stop it".to_owned(),
            node: Some(node.to_owned()),
        });
    }

    let change = find(&|it| it.object == ObjectKind::Node && it.id == node)
        .or_else(|| {
            find(&|change| {
                change.touches(&[
                    "maintenance-mode",
                    "maintenance",
                    "is-managed",
                    "stonith-enabled",
                ])
            })
        })
        .or_else(|| find(&|_| true))?;
    let help = if cannot_join(new, node) {
        format!("first remove `{node}`, which is not in corosync.conf")
    } else if new.node(node).is_some_and(|it| it.kind == NodeKind::Guest) {
        format!("first clean up the failures on `{node}`")
    } else if primitive(new, node).is_some() {
        format!("first start `pacemaker_remote` on `{node}`, and clean up its connection")
    } else {
        format!("first start the cluster on `{node}` if it is offline, and clean up its failures")
    };
    Some(Trap {
        kind: TrapKind::NodeFenced,
        change,
        message: format!("Pacemaker fences `{node}`: {reason}"),
        help,
        node: Some(node.to_owned()),
    })
}

/// Returns whether a change enables fencing or removes a fence device.
fn leaves_no_device(change: &Change, old: &Cluster<'_>) -> bool {
    let is_device = || primitive(old, &change.id).is_some_and(|it| it.class() == "stonith");
    change.touches(&["stonith-enabled", "fencing-enabled"])
        || (change.kind == ChangeKind::Removed && is_device())
}

/// Returns the trap for a resource that is disabled while Pacemaker does not manage it.
fn postponed_stop(
    old: &Cluster<'_>,
    new: &Cluster<'_>,
    change: &Change,
) -> Option<(TrapKind, String, String)> {
    if !change.touches(&["target-role"]) {
        return None;
    }
    let id = &change.id;
    let after = primitive(new, new.first_primitive(new.resource(id)?)?.id())?;
    let is_disabled =
        old.is_stopped(primitive(old, after.id())?).is_none() && new.is_stopped(after).is_some();
    let is_frozen = unmanaged_by(new, after.id()).is_some();
    (is_disabled && is_frozen).then(|| (
        TrapKind::DuringMaintenance,
        format!("`{id}` is not managed, so it keeps running: Pacemaker stops it as soon as it is managed again"),
        format!("disable `{id}` before the maintenance starts, or after it ends"),
    ))
}

fn of_primitive(
    old: &Cluster<'_>,
    new: &Cluster<'_>,
    change: &Change,
    effects: Option<&Effects>,
) -> Option<(TrapKind, String, String)> {
    let id = &change.id;
    let old_id = change.old_id.as_ref().unwrap_or(&change.id);
    let old_primitive = primitive(old, old_id)?;
    if old.is_stopped(old_primitive).is_some() {
        return None;
    }

    let is_gone = matches!(change.kind, ChangeKind::Removed | ChangeKind::Renamed);
    let is_redefined = !is_gone && change.properties.iter().any(is_in_digest);
    let is_frozen = new.switched_on("maintenance-mode").is_some();
    let stays_unmanaged = unmanaged_by(new, id).is_some();
    // The fencer uses the new definition of a device at once, and its restart interrupts no service.
    let is_service = old_primitive.class() != "stonith";
    if is_service && ((is_frozen && is_gone) || (stays_unmanaged && is_redefined)) {
        let action = if is_gone {
            "stops"
        } else {
            "restarts or reloads"
        };
        return Some((
            TrapKind::DuringMaintenance,
            format!(
                "`{old_id}` is not managed, so nothing happens now: Pacemaker {action} it as soon as it is managed again"
            ),
            format!(
                "plan the interruption for the end of the maintenance, or apply the change to the service yourself and run \
                 `crm_resource --refresh --resource {old_id}` before the maintenance ends"
            ),
        ));
    }

    let keeps_orphans = new.switched_off("stop-orphan-resources").is_some();
    let had_own_setting =
        unmanaged_by(old, old_id).is_some_and(|switch| switch != ManagementSwitch::MaintenanceMode);
    if is_gone && had_own_setting && !keeps_orphans {
        return Some((
            TrapKind::RemovedUnmanaged,
            format!("Pacemaker stops `{old_id}` although it is unmanaged: that setting is removed together with the resource"),
            "to keep the service running, first set the cluster option `stop-orphan-resources=false`".to_owned(),
        ));
    }

    // If the effects are not predicted, assume that the resource runs.
    let stops = effects.is_none_or(|effects| {
        effects
            .actions
            .iter()
            .any(|action| action.resource == *old_id && action.kind == ActionKind::Stop)
    });
    if change.kind == ChangeKind::Renamed && stops && is_service {
        let is_address = old_primitive
            .agent()
            .is_some_and(|it| matches!(it.as_str(), "IPaddr" | "IPaddr2" | "IPv6addr"));
        let (kind, subject) = if is_address {
            (TrapKind::RenamedAddress, "address")
        } else {
            (TrapKind::RenamedResource, "service")
        };
        return Some((
            kind,
            format!(
                "the {subject} can stay down until the next monitor: if the probe of `{id}` finds it running, nothing starts it \
                 after `{old_id}` has stopped"
            ),
            format!(
                "stop `{old_id}` with `target-role=Stopped`, wait until it has stopped, then rename and start it"
            ),
        ));
    }

    let unfences = match effects {
        Some(effects) => effects.unfenced.iter().any(|it| it.device == *id),
        None => {
            is_redefined
                && old
                    .meta(old_primitive, "provides")
                    .is_some_and(|it| it.value.as_str() == "unfencing")
        }
    };
    unfences.then(|| {
        (
            TrapKind::UnfencingDevice,
            format!("`{id}` provides unfencing: changing it unfences nodes again, and restarts the resources on them"),
            match describe_scsi_update(old) {
                Some(command) => format!("plan an outage; to change only the disks of `fence_scsi` or `fence_mpath`, use {command}"),
                None => "plan an outage".to_owned(),
            },
        )
    })
}

fn primitive<'v, 'c>(cluster: &'v Cluster<'c>, id: &str) -> Option<&'v ResolvedPrimitive<'c>> {
    cluster.resolved(cluster.resource(id)?)
}

/// Returns the setting that keeps Pacemaker from managing a resource.
fn unmanaged_by(cluster: &Cluster<'_>, id: &str) -> Option<ManagementSwitch> {
    match management(cluster, cluster.resource(id)?) {
        Management::Unmanaged(switch, _) => Some(switch),
        Management::Managed | Management::Unknown => None,
    }
}
