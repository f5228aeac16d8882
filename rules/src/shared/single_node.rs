//! Clusters of one node: no split, and no other node to fence this one or to take over.

use crate::context::Context;
use crate::shared::corosync::confs;

/// Whether the cluster has one node, according to its configuration and every corosync.conf beside it.
pub(crate) fn is_alone(cx: &Context<'_>) -> bool {
    cx.cluster.has_one_node() && no_conf_has_more(cx)
}

/// Whether only one node has a vote, according to the same files. Remote and guest nodes have no vote, and form no
/// partition.
pub(crate) fn has_one_vote(cx: &Context<'_>) -> bool {
    cx.cluster.has_one_member() && no_conf_has_more(cx)
}

fn no_conf_has_more(cx: &Context<'_>) -> bool {
    let mut confs = confs(cx).into_iter();
    confs.all(|conf| conf.it.members().len() < 2)
}
