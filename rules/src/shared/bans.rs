//! Fence devices that location constraints exclude from every node.

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, NodeKind, Targets};

/// Returns whether no node can use the device, and it is not intended for a node that joins later.
pub(crate) fn is_banned_everywhere<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> bool {
    let mut runners = cluster.runners(device).peekable();
    cluster.knows_constraints()
        && runners.peek().is_some()
        && runners.all(|(_, may)| may == Some(false))
        && !is_for_future_members(cluster, device)
}

/// Returns whether the device targets only the single member of the cluster. It must be banned from that node, and the
/// next member to join can use it. Remote nodes cannot run the device, but need fencing now.
fn is_for_future_members(cluster: &Cluster<'_>, device: &FenceDevice<'_>) -> bool {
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
