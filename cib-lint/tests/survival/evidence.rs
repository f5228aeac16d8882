//! Decides which questions the files of a cluster leave open. "Undecided" is the right answer to those.

use crate::cluster::{Agent, Cluster, Node};
use crate::votes::Others;

/// Returns whether the survivors of a loss would have another quorum if the node of a stale entry were running.
pub(crate) fn stale_entry_decides_loss(cluster: &Cluster, lost: Node) -> bool {
    let real = &cluster.corosync;
    let complete = real.with_all_listed_nodes();
    real.has_quorum(&real.nodes_except(&[lost]), Others::Down)
        != complete.has_quorum(&complete.nodes_except(&[lost]), Others::Down)
}

/// Returns whether a stale entry decides the quorum after some loss, or that of a single node.
pub(crate) fn stale_entry_decides_quorum(cluster: &Cluster) -> bool {
    let mut nodes = cluster.nodes().into_iter();
    cluster.corosync.has_stale_entry
        && (cluster.size() == 1 || nodes.any(|node| stale_entry_decides_loss(cluster, node)))
}

/// Returns whether no file says which machines a device switches: the domains of libvirt may have any names, and a BMC may
/// belong to any node. Slots on an SBD disk and cloud instances are assumed to have the names of the nodes.
pub(crate) fn lacks_targets(cluster: &Cluster) -> bool {
    cluster.devices.iter().any(|device| {
        let is_unknown = match device.agent {
            Agent::Xvm => true,
            Agent::Ipmi => cluster.levels.is_empty(),
            _ => false,
        };
        is_unknown && device.host_list.is_none()
    })
}

/// Returns whether a host map gives two nodes the same outlet. It does not show which of them owns it.
pub(crate) fn has_shared_outlet(cluster: &Cluster) -> bool {
    let mut devices = cluster.devices.iter();
    devices.any(|device| device.on_wrong_outlet.is_some())
}
