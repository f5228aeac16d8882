//! Reads the membership of the nodes and the quorum from the status section.

use crate::cluster::{Cluster, Membership, NoQuorumPolicy, NodeStatus, UncleanReason};
use crate::simulation::drill::model::Model;
use crate::simulation::drill::outcome::NotKnown;
use crate::simulation::drill::state::{ClusterState, FencingCause, NodeState};
use crate::value::{Boolean, Scalar as _};

/// Returns the policy that applies because the cluster has no quorum. Returns `None` with quorum, or if its loss is ignored.
pub(in crate::simulation::drill) fn quorum_policy(
    model: &Model<'_>,
    cluster: &Cluster<'_>,
) -> Option<NoQuorumPolicy> {
    policy_without_quorum(model, cluster, records_lost_quorum(cluster))
}

/// Like [`quorum_policy`], after the configuration `old` was replaced by `new`.
///
/// `no-quorum-policy=fence` acts only on a partition that once had quorum. The controller tells that only to the
/// scheduler, so a saved CIB lacks it. It is assumed, unless the old policy would already have fenced the nodes.
pub(in crate::simulation::drill) fn quorum_policy_after_change(
    model: &Model<'_>,
    [old, new]: [&Cluster<'_>; 2],
) -> Option<NoQuorumPolicy> {
    let old_policy = old.no_quorum_policy_at(model.now);
    let was_armed = matches!(old_policy, Some((NoQuorumPolicy::Fence, _)))
        && old.fencing_enabled() != Some(false);
    policy_without_quorum(model, new, records_lost_quorum(new) || !was_armed)
}

fn records_lost_quorum(cluster: &Cluster<'_>) -> bool {
    let panic = cluster.cib.no_quorum_panic.as_ref();
    panic.is_some_and(|it| it.get() == Ok(true))
}

fn policy_without_quorum(
    model: &Model<'_>,
    cluster: &Cluster<'_>,
    had_quorum: bool,
) -> Option<NoQuorumPolicy> {
    cluster
        .cib
        .have_quorum
        .as_ref()
        .filter(|it| it.get() != Ok(true))?;
    match cluster
        .no_quorum_policy_at(model.now)
        .map(|(policy, _)| policy)
    {
        Some(NoQuorumPolicy::Ignore) => None,
        Some(NoQuorumPolicy::Fence) if !had_quorum || !model.fencing_enabled => {
            Some(NoQuorumPolicy::Stop)
        }
        policy => policy.or(Some(NoQuorumPolicy::Stop)),
    }
}

/// Fails if a node is joining. The state in which the cluster settles depends on what runs there.
pub(in crate::simulation::drill) fn check_no_node_joins<'v>(
    cluster: &Cluster<'_>,
) -> Result<(), NotKnown<'v>> {
    let mut statuses = cluster.node_statuses().into_iter();
    let joining = statuses.find(|it| cluster.membership(it) == Membership::Joining);
    joining.map_or(Ok(()), |node| {
        Err(NotKnown::new(format!(
            "the node `{}` is joining the cluster",
            node.name
        )))
    })
}

/// Sets the state of each node from its membership. A cluster node without a status is down; a remote node depends on
/// its connection resource instead.
pub(super) fn read_node_states(model: &Model<'_>, cluster: &Cluster<'_>, state: &mut ClusterState) {
    let mut is_seen = model.nodes.with_each(false);
    for status in cluster.node_statuses() {
        let Some(node) = model.node_index(status.name) else {
            continue;
        };

        is_seen[node] = true;
        if let Some(connection) = model.nodes[node].connection {
            if is_leaving(cluster, &status) {
                state.nodes[node] = NodeState::Standby;
            }
            state.stopped.extend(
                cluster
                    .shutdown_request(&status)
                    .map(|_| (connection, node)),
            );
            continue;
        }

        match cluster.membership(&status) {
            Membership::Online if state.no_quorum == Some(NoQuorumPolicy::Fence) => {
                state.fence(model, node, FencingCause::NoQuorum);
            }
            Membership::Online if is_leaving(cluster, &status) => {
                state.nodes[node] = NodeState::Standby;
            }
            Membership::Online => {}
            Membership::Joining if model.fencing_enabled => state.nodes[node] = NodeState::Standby,
            Membership::Unclean(reason) => state.fence(model, node, FencingCause::Unclean(reason)),
            Membership::Joining | Membership::Offline | Membership::Unknown => {
                state.nodes[node] = NodeState::Down;
            }
        }
    }

    for (at, node) in model.nodes.indexed().filter(|(at, _)| !is_seen[*at]) {
        match node.connection {
            None if model.fences_unseen => {
                state.fence(model, at, FencingCause::Unclean(UncleanReason::Unseen));
            }
            None => state.nodes[at] = NodeState::Down,
            Some(_) if model.fences_unseen && node.container.is_none() => {
                state.unconfirmed.extend([at]);
            }
            Some(_) => {}
        }
    }
}

/// Returns whether an online node is shutting down or has a transient `standby` attribute.
fn is_leaving(cluster: &Cluster<'_>, node: &NodeStatus<'_>) -> bool {
    let standby = cluster.transient_attribute(node, "standby");
    cluster.shutdown_request(node).is_some()
        || standby.is_some_and(|it| Boolean::read(it.value.as_str()) == Ok(true))
}

/// Returns whether a member stays online with a transient `standby` attribute, which a cold start would lose.
pub(super) fn has_waiting_member(cluster: &Cluster<'_>) -> bool {
    cluster.node_statuses().iter().any(|status| {
        let is_online = status.is_member() && cluster.membership(status) == Membership::Online;
        is_online && is_leaving(cluster, status) && cluster.shutdown_request(status).is_none()
    })
}
