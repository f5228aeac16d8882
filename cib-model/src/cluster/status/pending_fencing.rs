//! Finds the nodes that wait to be fenced, and the attempts that have failed for them.

use super::{FencingHistory, NodeCondition, OnFail, UncleanReason};
use crate::cluster::{Cluster, ClusterNode, NodeKind};
use crate::value::DateTime;

/// Returns the nodes that are lost, or that a failed operation requires to be fenced. A guest node needs no fence device,
/// and is left out.
pub fn nodes_awaiting_fencing<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<&'v ClusterNode<'c>> {
    let waiting = waiting_nodes(cluster).into_iter();
    waiting.map(|(node, _)| node).collect()
}

/// Returns each node that waits to be fenced, and the earliest time at which the wait can have begun.
fn waiting_nodes<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<(&'v ClusterNode<'c>, Option<i64>)> {
    if cluster.node_statuses().is_empty() || cluster.fencing_enabled() != Some(true) {
        return Vec::new();
    }

    // Without a time, no failure has expired.
    let now = cluster.now().unwrap_or(DateTime::from_epoch_seconds(0));
    let mut failures = cluster.recorded_failures(now);
    failures.retain(|failure| failure.reaction == Some(OnFail::Fence) && !failure.is_expired);

    let mut waiting = Vec::new();
    for (node, condition) in cluster.node_conditions(&cluster.active_instances(now)) {
        let own = failures.iter().filter(|it| node.is_named(it.node));
        let first_failure = own.map(|it| it.failure.operation.time()).min();
        let since = match (condition, first_failure) {
            _ if node.kind == NodeKind::Guest => continue,
            (NodeCondition::Offline, _) => continue,
            (_, Some(time)) => time,
            (NodeCondition::Unclean(UncleanReason::Requested), None) => None,
            (NodeCondition::Unclean(_), None) => last_activity(cluster, node),
            (_, None) => continue,
        };
        waiting.push((node, since));
    }
    waiting
}

/// Returns the time of the latest result that a node has reported.
fn last_activity(cluster: &Cluster<'_>, node: &ClusterNode<'_>) -> Option<i64> {
    let histories = cluster.histories().into_iter();
    histories
        .filter(|history| node.is_named(history.node.name))
        .filter_map(|history| history.last_action()?.time())
        .max()
}

/// Adds the fencer's history to a cluster.
pub fn with_fencing_history<'c>(mut cluster: Cluster<'c>, history: &FencingHistory) -> Cluster<'c> {
    cluster.node_files.fencing_history = Some(history.clone());
    cluster
}

/// Returns the nodes that wait to be fenced although an attempt has failed, each with the number of failed attempts during
/// this wait. A retry that is still running changes nothing.
pub fn failed_fencings<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<(&'v ClusterNode<'c>, usize)> {
    let Some(history) = &cluster.node_files.fencing_history else {
        return Vec::new();
    };

    let mut failed = Vec::new();
    for (node, since) in waiting_nodes(cluster) {
        let mut attempts = history.open_attempts(&node.name, false);
        attempts.retain(|attempt| {
            let is_old = attempt.completed.is_some() && attempt.completed < since;
            !attempt.is_pending && !is_old
        });
        if !attempts.is_empty() {
            failed.push((node, attempts.len()));
        }
    }
    failed
}
