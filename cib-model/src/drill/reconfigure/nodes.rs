//! Starts, stops and fences nodes on request.

use crate::cluster::{Cluster, UncleanReason};
use crate::drill::events::failing_node;
use crate::drill::model::Model;
use crate::drill::outcome::NotKnown;
use crate::drill::state::{ClusterState, FencingCause, NodeState};

/// Brings nodes online. Without a name, it is the only one that is offline.
pub(super) fn start<'v>(
    names: &[String],
    model: &Model<'v>,
    state: &mut ClusterState,
) -> Result<(), NotKnown<'v>> {
    let is_named =
        |node: &usize| names.is_empty() || names.iter().any(|it| it == model.nodes[*node].name);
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
    check_quorum(model, state)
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
    for name in names {
        let node = failing_node(model, name)?;
        if state.is_busy(node) {
            return Err(NotKnown::new(format!(
                "`{name}` stops while it runs resources that the cluster does not manage"
            )));
        }
        state.nodes[node] = NodeState::Down;
    }
    check_quorum(model, state)
}

pub(super) fn fence<'v>(
    name: &str,
    model: &Model<'v>,
    state: &mut ClusterState,
) -> Result<(), NotKnown<'v>> {
    let node = failing_node(model, name)?;
    if !model.fencing_enabled {
        return Err(NotKnown::new(
            "a node is fenced although fencing is disabled",
        ));
    }
    state.fence(model, node, FencingCause::Unclean(UncleanReason::Gone));
    state.fence_broken_guests(model);
    check_quorum(model, state)
}

fn members(model: &Model<'_>) -> impl Iterator<Item = usize> {
    (0..model.nodes.len()).filter(|it| model.nodes[*it].connection.is_none())
}

/// Fails if the online nodes may lack quorum. One of two nodes is taken to have it, as with `two_node`.
fn check_quorum<'v>(model: &Model<'v>, state: &ClusterState) -> Result<(), NotKnown<'v>> {
    let (all, online) = (
        members(model).count(),
        members(model).filter(|it| state.is_online(*it)).count(),
    );
    if all > 2 && online > 0 && 2 * online <= all {
        return Err(NotKnown::new(format!(
            "only {online} of {all} nodes are online afterwards, and may lack quorum"
        )));
    }
    Ok(())
}
