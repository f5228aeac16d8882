//! Fence devices that location constraints exclude from every node.

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, NodeKind, Targets};

/// Whether no node can use the device, and no node that joins later is meant to.
pub(crate) fn is_banned_everywhere<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> bool {
    let mut runners = cluster.runners(device).peekable();
    cluster.knows_constraints()
        && runners.peek().is_some()
        && runners.all(|(_, may)| may == Some(false))
        && !waits_for_members(cluster, device)
}

/// Whether the device is only for the single member of the cluster, from which it must be banned: the next member can use
/// it. Remote nodes cannot use it, and need it now.
fn waits_for_members(cluster: &Cluster<'_>, device: &FenceDevice<'_>) -> bool {
    let members = cluster.members().unwrap_or_default();
    let [only] = members[..] else {
        return false;
    };
    match &device.targets {
        Targets::Known(targets) => targets.iter().all(|target| only.is_named(target.name)),
        Targets::Any => {
            let mut nodes = cluster.nodes().unwrap_or_default().iter();
            !nodes.any(|node| node.kind == NodeKind::Remote)
        }
        Targets::Unknown => true,
    }
}
