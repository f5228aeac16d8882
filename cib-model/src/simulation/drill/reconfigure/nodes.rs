//! Changes the state of nodes while a configuration is replaced.

use crate::cluster::{Cluster, NoQuorumPolicy, UncleanReason};
use crate::simulation::drill::index::NodeId;
use crate::simulation::drill::model::Model;
use crate::simulation::drill::outcome::NotKnown;
use crate::simulation::drill::simulator::events::failing_node;
use crate::simulation::drill::simulator::quorum::{members, no_quorum_policy, online_members};
use crate::simulation::drill::state::{ClusterState, FencingCause, NodeState};

/// Brings nodes online. Without a name, it is the only one that is offline.
pub(super) fn start<'v>(
    names: &[String],
    cluster: &Cluster<'_>,
    model: &Model<'v>,
    state: &mut ClusterState,
) -> Result<(), NotKnown<'v>> {
    let was_down = online_members(model, state).is_empty();
    let is_named =
        |node: &NodeId| names.is_empty() || names.iter().any(|it| it == model.nodes[*node].name);
    let offline: Vec<_> = members(model)
        .filter(|it| !state.is_online(*it))
        .filter(is_named)
        .collect();
    if names.is_empty() && offline.len() > 1 {
        return Err(NotKnown::new(
            "several nodes are offline, and the command does not say which one it starts",
        ));
    }

    for node in offline {
        state.nodes[node] = model.nodes[node].online_state();
        state.forget_node(model, node);
    }

    let all: Vec<_> = members(model).map(|it| model.nodes[it].name).collect();
    // Two nodes usually have `two_node`, which implies `wait_for_all`.
    let waits = cluster.waits_for_all().unwrap_or(all.len() == 2);
    if was_down && waits && online_members(model, state) != all && !ignores_quorum(cluster, model) {
        return Err(NotKnown::new(
            "with `wait_for_all`, which `two_node` implies, nothing starts until all nodes are online",
        ));
    }
    check_quorum(&all, cluster, model, state)
}

/// Takes nodes offline, after the cluster has had the chance to empty them.
pub(super) fn stop<'v>(
    names: &[String],
    cluster: &Cluster<'_>,
    model: &Model<'v>,
    state: &mut ClusterState,
) -> Result<(), NotKnown<'v>> {
    if cluster.switched_on("shutdown-lock").is_some() {
        return Err(NotKnown::new(
            "`shutdown-lock` ties resources to the node that stops",
        ));
    }

    let before = online_members(model, state);
    for name in names {
        let node = failing_node(model, name)?;
        if state.is_busy(node) {
            return Err(NotKnown::new(format!(
                "`{name}` stops while it runs resources that the cluster does not manage"
            )));
        }
        state.nodes[node] = NodeState::Down;
    }
    check_quorum(&before, cluster, model, state)
}

pub(super) fn fence<'v>(
    name: &str,
    cluster: &Cluster<'_>,
    model: &Model<'v>,
    state: &mut ClusterState,
) -> Result<(), NotKnown<'v>> {
    let node = failing_node(model, name)?;
    if !model.fencing_enabled {
        return Err(NotKnown::new(
            "a node is fenced although fencing is disabled",
        ));
    }
    let before = online_members(model, state);
    state.fence(model, node, FencingCause::Unclean(UncleanReason::Gone));
    state.fence_broken_guests(model);
    check_quorum(&before, cluster, model, state)
}

/// Ends the standby of the nodes whose transient attribute a script has replaced or deleted.
pub(super) fn end_transient_standby(
    [old, new]: [&Cluster<'_>; 2],
    model: &Model<'_>,
    state: &mut ClusterState,
) {
    let in_standby = |cluster: &Cluster<'_>| {
        let statuses = cluster
            .node_statuses()
            .into_iter()
            .filter(|it| cluster.transient_attribute(it, "standby").is_some());
        statuses
            .filter_map(|it| model.node_index(it.name))
            .collect::<Vec<_>>()
    };
    let remaining = in_standby(new);

    for node in in_standby(old) {
        if state.is_online(node) && !remaining.contains(&node) {
            state.nodes[node] = model.nodes[node].online_state();
        }
    }
}

/// Returns the remote nodes that the status section does not know, each with whether its connection runs. Pacemaker
/// fences the others.
pub(super) fn unseen_remotes<'v>(
    model: &Model<'v>,
    cluster: &Cluster<'_>,
    state: &ClusterState,
) -> Vec<(&'v str, bool)> {
    if !model.fences_unseen || model.starts_disabled {
        return Vec::new();
    }
    let statuses = cluster.node_statuses();
    let unseen = model
        .nodes
        .iter()
        .filter(|node| node.container.is_none() && statuses.iter().all(|it| it.name != node.name));
    let connections = unseen.filter_map(|it| Some((it.name, it.connection?)));
    let managed = connections.filter(|(_, unit)| state.is_managed(model, *unit));
    managed
        .map(|(name, unit)| (name, state.running[unit].is_some()))
        .collect()
}

fn ignores_quorum(cluster: &Cluster<'_>, model: &Model<'_>) -> bool {
    no_quorum_policy(cluster, model) == NoQuorumPolicy::Ignore
}

/// Fails if the online nodes may lack quorum, which the nodes `before` had. Without `corosync.conf`, one of two nodes
/// is taken to have it, as with `two_node`.
fn check_quorum<'v>(
    before: &[&str],
    cluster: &Cluster<'_>,
    model: &Model<'v>,
    state: &ClusterState,
) -> Result<(), NotKnown<'v>> {
    let after = online_members(model, state);
    let mut lost = before.to_vec();
    lost.retain(|name| !after.contains(name));
    let all = members(model).count();
    let online = after.len();
    let problem = match cluster.keeps_quorum(before, &lost) {
        _ if online == 0 => return Ok(()),
        Some(false) if !ignores_quorum(cluster, model) => {
            "lose quorum: `no-quorum-policy` applies to all services"
        }
        None if all > 2 && 2 * online <= all => "may lack quorum",
        _ => return Ok(()),
    };
    Err(NotKnown::new(format!(
        "only {online} of {all} nodes are online afterwards, and {problem}"
    )))
}
