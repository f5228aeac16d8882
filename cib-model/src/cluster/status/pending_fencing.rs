//! Finds the nodes that wait to be fenced, and the attempts that have failed for them.

use super::fencing_history::unresolved_failures;
use super::{FencingAttempt, FencingHistory, NodeCondition, OnFail, UncleanReason};
use crate::cluster::quorum::lacks_quorum;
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
        let attempts = failures_during_wait(cluster, history, node, since);
        if !attempts.is_empty() {
            failed.push((node, attempts.len()));
        }
    }
    failed
}

/// Returns whether an attempt to fence a node has failed at any time, and no device has fenced it since.
pub fn has_unresolved_failure(cluster: &Cluster<'_>, node: &str) -> bool {
    let history = cluster.node_files.fencing_history.as_ref();
    history.is_some_and(|history| !unresolved_failures(history, node).is_empty())
}

/// Returns the failed attempts that explain the state of a node, the newest first: those since its loss if it waits to be
/// fenced, and otherwise all since a device last fenced it.
pub fn relevant_failures<'h>(
    cluster: &Cluster<'_>,
    history: &'h FencingHistory,
    name: &str,
) -> Vec<&'h FencingAttempt> {
    let failures = unresolved_failures(history, name);
    if failures.is_empty() {
        return failures;
    }

    let mut waiting = waiting_nodes(cluster).into_iter();
    match waiting.find(|(node, _)| node.is_named(name)) {
        Some((node, since)) => failures_during_wait(cluster, history, node, since),
        None => failures,
    }
}

/// Returns the attempts that have failed since a node began to wait, which was at `since` or later.
fn failures_during_wait<'h>(
    cluster: &Cluster<'_>,
    history: &'h FencingHistory,
    node: &ClusterNode<'_>,
    since: Option<i64>,
) -> Vec<&'h FencingAttempt> {
    let mut attempts = history.open_attempts(&node.name, false);
    attempts.retain(|attempt| attempt.completed.is_none() || attempt.completed >= since);

    // In a quiet cluster, `since` can be weeks before the loss. But the cluster asks for the fencing as soon as it may, so
    // a manual attempt before its first one is an earlier test.
    match attempts.iter().rposition(|attempt| !attempt.is_manual()) {
        Some(first) => attempts.truncate(first + 1),
        None if lacks_quorum(cluster) => attempts.clear(),
        // The history was cleared during the wait.
        None => {}
    }
    attempts.retain(|attempt| !attempt.is_pending);
    attempts
}
