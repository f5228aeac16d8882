//! Completes the nodes that a transition fences, and applies their departure.

use std::collections::BTreeMap;

use crate::simulation::drill::index::NodeId;
use crate::simulation::drill::model::Model;
use crate::simulation::drill::scheduler::Decision;
use crate::simulation::drill::state::{ClusterState, FencingCause};

/// Returns the nodes that wait for fencing, and the remote nodes whose connection cannot be recovered.
pub(super) fn nodes_to_fence(
    model: &Model<'_>,
    state: &ClusterState,
    decision: &Decision<'_>,
) -> BTreeMap<NodeId, FencingCause> {
    let mut fenced = state.to_fence.clone();
    if !state.can_fence_lost_nodes(model) {
        return fenced;
    }

    for (at, node) in model
        .nodes
        .indexed()
        .filter(|(_, it)| it.container.is_none())
    {
        let Some(connection) = node.connection.filter(|it| decision.nodes[*it].is_none()) else {
            continue;
        };
        let is_cut_off =
            state.running[connection].is_some_and(|it| state.to_fence.contains_key(&it.node));
        if state.unconfirmed.contains(&at) || (is_cut_off && state.is_busy(at)) {
            fenced.entry(at).or_insert(FencingCause::ConnectionLost);
        }
    }
    fenced
}

/// Clears the state of the nodes that were fenced or disconnected. A fenced remote node can be connected again.
pub(super) fn forget_departed_nodes(
    model: &Model<'_>,
    (state, next): (&ClusterState, &mut ClusterState),
    fenced: &BTreeMap<NodeId, FencingCause>,
) {
    next.to_fence.clear();
    next.unconfirmed.clear();
    for (at, node) in model.nodes.indexed() {
        let is_disconnected = node
            .connection
            .is_some_and(|it| state.running[it].is_some() && next.running[it].is_none());
        if fenced.contains_key(&at) {
            next.forget_node(model, at);
            if node.connection.is_some() {
                next.nodes[at] = node.online_state();
            }
        } else if is_disconnected {
            next.failed.retain(|(_, node)| *node != at);
        }
    }
}
