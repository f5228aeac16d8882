//! Changes the state of nodes while a configuration is replaced.

use super::quorum;
use crate::cluster::{Cluster, UncleanReason};
use crate::simulation::drill::index::NodeId;
use crate::simulation::drill::model::Model;
use crate::simulation::drill::outcome::NotKnown;
use crate::simulation::drill::simulator::events::failing_node;
use crate::simulation::drill::simulator::quorum::{members, online_members};
use crate::simulation::drill::state::{ClusterState, FencingCause, NodeState};

/// Brings nodes online, and returns whether quorum is lacking afterwards. Without a name, it is the only offline node.
pub(super) fn start<'v>(
    names: &[String],
    lacked_quorum: bool,
    cluster: &Cluster<'_>,
    model: &Model<'v>,
    state: &mut ClusterState,
) -> Result<bool, NotKnown<'v>> {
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
    let needs_quorum = !quorum::is_ignored(cluster, model);
    if (was_down || lacked_quorum) && waits && needs_quorum && online_members(model, state) != all {
        return Err(NotKnown::new(
            "with `wait_for_all`, which `two_node` implies, nothing starts until all nodes are online",
        ));
    }

    let lacks_quorum = quorum::is_lost(&all, cluster, model, state)?;
    // Nodes that have never had quorum do not react like those that lose it.
    if was_down && lacks_quorum && needs_quorum {
        return Err(quorum::too_few_nodes(
            model,
            state,
            "have no quorum: no service starts",
        ));
    }
    Ok(lacks_quorum)
}

/// Takes nodes offline, after the cluster has had the chance to empty them. Returns whether quorum is lacking afterwards.
pub(super) fn stop<'v>(
    names: &[String],
    cluster: &Cluster<'_>,
    model: &Model<'v>,
    state: &mut ClusterState,
) -> Result<bool, NotKnown<'v>> {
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
    quorum::is_lost(&before, cluster, model, state)
}

/// Fences a node, and returns whether quorum is lacking afterwards.
pub(super) fn fence<'v>(
    name: &str,
    cluster: &Cluster<'_>,
    model: &Model<'v>,
    state: &mut ClusterState,
) -> Result<bool, NotKnown<'v>> {
    let node = failing_node(model, name)?;
    if !model.fencing_enabled {
        return Err(NotKnown::new(
            "a node is fenced although fencing is disabled",
        ));
    }
    let before = online_members(model, state);
    state.fence(model, node, FencingCause::Unclean(UncleanReason::Gone));
    state.fence_broken_guests(model);
    quorum::is_lost(&before, cluster, model, state)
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
