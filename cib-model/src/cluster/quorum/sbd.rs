//! Decides whether sbd resets the nodes that remain after a failure.
//!
//! Without a disk, sbd resets a node that has lost quorum, whatever `no-quorum-policy` is and whichever fence devices exist.
//! It does not trust the quorum that `two_node` gives a single node. Sources: `sbd-cluster.c` and `sbd-pacemaker.c` of sbd 1.5.

use crate::cluster::Cluster;
use crate::facts::FenceAgent;

/// Returns whether sbd runs without a disk. `None` if it runs, but only its own settings could show a disk.
pub fn has_diskless_sbd(cluster: &Cluster<'_>) -> Option<bool> {
    if !cluster.has_watchdog() || cluster.has_fence_agent(FenceAgent::leaves_message) {
        return Some(false);
    }
    // The option is meant only for clusters without a disk.
    let by_option = cluster.sets_watchdog_timeout().then_some(true);
    cluster.node_files.has_diskless_sbd.or(by_option)
}
