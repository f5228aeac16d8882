//! Recognizes fence devices whose hypervisor may intentionally be a cluster node.

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, NodeKind};

/// Returns whether every target is a guest or remote node, which a cluster node may host.
pub(crate) fn fences_guests_only(cluster: &Cluster<'_>, device: &FenceDevice<'_>) -> bool {
    let targets = device.known_targets();
    let is_guest = |name: &str| {
        cluster
            .node(name)
            .is_some_and(|node| node.kind != NodeKind::Member)
    };
    !targets.is_empty() && targets.iter().all(|target| is_guest(target.name))
}
