//! Detects single-node clusters, which cannot split and have no peer to fence or to take over.

use crate::context::Context;
use crate::shared::corosync::corosync_confs;

/// Returns whether the CIB and every related `corosync.conf` agree that the cluster has one node.
pub(crate) fn is_single_node(cx: &Context<'_>) -> bool {
    cx.cluster.has_one_node() && corosync_has_at_most_one_node(cx)
}

/// Returns whether the CIB and every related `corosync.conf` agree that only one node has a vote. Remote and guest
/// nodes have no vote, and form no partition.
pub(crate) fn has_one_vote(cx: &Context<'_>) -> bool {
    cx.cluster.has_one_member() && corosync_has_at_most_one_node(cx)
}

fn corosync_has_at_most_one_node(cx: &Context<'_>) -> bool {
    let mut corosync_confs = corosync_confs(cx).into_iter();
    corosync_confs.all(|conf| conf.members().len() < 2)
}
