//! Marks nodes for fencing, and applies the loss of a node to the remote and guest nodes that depend on it.

use super::{ClusterState, Condition, NodeState};
use crate::cluster::UncleanReason;
use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::model::Model;

/// The reason why a node is fenced.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::simulation::drill) enum FencingCause {
    Unclean(UncleanReason),
    /// An operation failed. `resource` is an index into [`Model::history_ids`].
    OperationFailed {
        resource: usize,
        operation: &'static str,
    },
    ConnectionLost,
    /// This virtual machine or container has failed.
    GuestFailed(UnitId),
    /// This host of the guest is lost.
    HostFenced(NodeId),
    NoQuorum,
    /// This unit runs without its ticket.
    TicketLost(UnitId),
}

impl FencingCause {
    /// Returns whether the node is out of reach, rather than online until it is fenced.
    pub(in crate::simulation::drill) fn is_lost(self) -> bool {
        matches!(
            self,
            Self::Unclean(UncleanReason::Gone | UncleanReason::Unseen | UncleanReason::LeftRunning)
                | Self::ConnectionLost
                | Self::HostFenced(_)
        )
    }
}

impl ClusterState {
    /// Marks a node as failed. Its resources count as running until it is fenced; without fencing, they count as
    /// stopped immediately.
    pub(in crate::simulation::drill) fn fail_node(&mut self, model: &Model<'_>, node: NodeId) {
        if model.fencing_enabled || model.nodes[node].container.is_some() {
            self.fence(model, node, FencingCause::Unclean(UncleanReason::Gone));
            self.fence_broken_guests(model);
            return;
        }
        self.nodes[node] = NodeState::Down;
        let mut lost = vec![node];
        while let Some(node) = lost.pop() {
            self.forget_node(model, node);
            self.strays.retain(|it| it.running.node != node);
            for (unit, running) in self.running.indexed_mut() {
                if running.take_if(|it| it.node == node).is_some() {
                    lost.extend(model.units[unit].connects_to);
                }
            }
        }
        self.normalize_clones(model);
    }

    /// Marks a remote node as failed, and keeps every cluster node from connecting to it again.
    pub(in crate::simulation::drill) fn lose_remote_node(
        &mut self,
        model: &Model<'_>,
        node: NodeId,
    ) {
        if let Some(connection) = model.nodes[node].connection
            && let Some(running) = self.running[connection]
        {
            self.stopped.push((connection, running.node));
            self.set_condition(connection, Condition::Failed);
        }
        self.fail_node(model, node);
    }

    /// Marks a node for fencing. A guest node is fenced by restarting its container, and is available again afterwards.
    pub(in crate::simulation::drill) fn fence(
        &mut self,
        model: &Model<'_>,
        node: NodeId,
        cause: FencingCause,
    ) {
        if let Some(container) = model.nodes[node].container {
            if !self.is_managed(model, container) {
                return;
            }
            self.set_condition(container, Condition::Failed);
        } else {
            self.nodes[node] = NodeState::Down;
        }
        self.to_fence.entry(node).or_insert(cause);
    }

    /// Marks each guest node for fencing whose container, host or connection has failed.
    pub(in crate::simulation::drill) fn fence_broken_guests(&mut self, model: &Model<'_>) {
        for node in model.nodes.ids() {
            self.fence_if_broken_guest(model, node);
        }
    }

    pub(super) fn fence_if_broken_guest(&mut self, model: &Model<'_>, node: NodeId) {
        let guest = &model.nodes[node];
        let Some((container, running)) =
            guest.container.and_then(|it| Some((it, self.running[it]?)))
        else {
            return;
        };
        let cause = if self.is_lost(running.node) {
            FencingCause::HostFenced(running.node)
        } else if running.condition.is_failed() {
            FencingCause::GuestFailed(container)
        } else if guest.connection.is_some_and(|it| self.has_failed(it)) && self.is_busy(node) {
            FencingCause::ConnectionLost
        } else {
            return;
        };
        self.fence(model, node, cause);
    }

    /// Returns whether a node is out of reach, and waits for fencing.
    pub(in crate::simulation::drill) fn is_lost(&self, node: NodeId) -> bool {
        self.to_fence.get(&node).is_some_and(|it| it.is_lost())
    }

    /// Returns whether a primitive has failed, and has not been stopped yet.
    pub(in crate::simulation::drill) fn has_failed(&self, unit: UnitId) -> bool {
        self.running[unit].is_some_and(|it| it.condition.is_failed())
    }

    /// Returns whether the cluster can fence a node that is out of reach.
    pub(in crate::simulation::drill) fn can_fence_lost_nodes(&self, model: &Model<'_>) -> bool {
        model.fencing_enabled && !model.starts_disabled && self.no_quorum.is_none()
    }

    /// Returns whether the cluster manages any resource. If it does not, it fences no node.
    pub(in crate::simulation::drill) fn manages_any(&self, model: &Model<'_>) -> bool {
        model.top.iter().any(|&top| {
            let is_collective = model.units[top].is_managed && !model.children(top).is_empty();
            let mut leaves = model.leaves(top).iter();
            (!model.starts_disabled && is_collective)
                || leaves.any(|it| self.is_managed(model, *it))
        })
    }

    /// Cancels the fencing that the cluster cannot or does not perform, and blocks the resources on those nodes.
    pub(in crate::simulation::drill) fn block_unfenceable(&mut self, model: &Model<'_>) {
        let manages_any = self.manages_any(model);
        let can_fence = |node: NodeId| match model.nodes[node].container {
            Some(container) => self.running[container]
                .is_none_or(|it| !self.is_lost(it.node) || self.can_fence_lost_nodes(model)),
            None => {
                model.fencing_enabled && (!self.is_lost(node) || self.can_fence_lost_nodes(model))
            }
        };
        let nodes = self.to_fence.keys().copied();

        let stuck: Vec<_> = nodes
            .filter(|node| !manages_any || !can_fence(*node))
            .collect();
        for node in stuck {
            self.to_fence.remove(&node);
            self.nodes[node] = NodeState::Down;
            let strays = self.strays.iter_mut().map(|it| &mut it.running);
            for running in self
                .running
                .iter_mut()
                .flatten()
                .chain(strays)
                .filter(|it| it.node == node)
            {
                running.condition = Condition::Blocked;
            }
        }
    }

    /// Clears what the cluster forgets when a node leaves: its failures and its transient promotion scores.
    pub(in crate::simulation::drill) fn forget_node(&mut self, model: &Model<'_>, node: NodeId) {
        self.failed.retain(|(_, at)| *at != node);
        self.stopped.retain(|(_, at)| *at != node);
        self.promotion_mut().retain(|(_, at), _| *at != node);
        let lasting = model.promotion.iter().filter(|((_, at), _)| *at == node);
        self.promotion_mut()
            .extend(lasting.map(|(key, score)| (*key, *score)));
    }
}
