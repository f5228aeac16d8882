//! The dynamic state of a cluster: which nodes are online, and where resources run.

mod fencing;
pub(super) mod history;
mod promotion;
mod strays;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

pub(super) use fencing::FencingCause;
pub(super) use strays::{Stray, StrayKind};

use super::assumptions::AgentScores;
use super::index::{NodeId, PerNode, PerUnit, UnitId};
use super::model::{Model, ModelNode, UnitKind};
use super::outcome::InstanceRole;
use crate::cluster::NoQuorumPolicy;
use crate::text::hash::HashMap;
use crate::text::sort::values_in_key_order;
use crate::value::Score;

/// The state of a cluster between two transitions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct ClusterState {
    pub(super) nodes: PerNode<NodeState>,
    /// The node and role of each running primitive, indexed by unit.
    pub(super) running: PerUnit<Option<Running>>,
    /// The active resources that `running` has no place for, such as orphans.
    pub(super) strays: Vec<Stray>,
    /// The pairs of resource and node that are banned after a hard error, or by the migration threshold.
    pub(super) failed: Vec<(UnitId, NodeId)>,
    /// The resources that a failure keeps stopped on all nodes, each with the node that records the failure.
    pub(super) stopped: Vec<(UnitId, NodeId)>,
    /// The failure that expires once the cluster has settled (`failure-timeout`).
    pub(super) expiring: Option<(UnitId, NodeId)>,
    /// The resources that `shutdown-lock` ties to a node.
    pub(super) locks: Vec<(UnitId, NodeId)>,
    /// The nodes that the next transition fences.
    pub(super) to_fence: BTreeMap<NodeId, FencingCause>,
    /// The remote nodes in an unknown state, which are fenced unless their connection can start.
    pub(super) unconfirmed: BTreeSet<NodeId>,
    /// The policy that applies because the cluster has no quorum. `None` with quorum, or if its loss is ignored.
    pub(super) no_quorum: Option<NoQuorumPolicy>,
    /// The current promotion scores, keyed by primitive and node. An anonymous clone uses the primitives of its first
    /// instance, and a bundle can use its hosts. They are shared, because most transitions do not change them.
    pub(super) promotion: Arc<BTreeMap<(UnitId, NodeId), Score>>,
    /// The promotion scores of the running cluster, each with the role that its instance had.
    pub(super) recorded_scores: BTreeMap<(UnitId, NodeId), (Score, InstanceRole)>,
    /// The promotion scores to use instead of the default ones, in a what-if simulation.
    agent_scores: Option<AgentScores>,
    /// Whether every resource has a stickiness of at least 1, in a what-if simulation.
    pub(super) force_stickiness: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum NodeState {
    Up,
    Standby,
    Down,
}

/// The node and role of a running primitive.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Running {
    pub(super) node: NodeId,
    pub(super) role: InstanceRole,
    pub(super) condition: Condition,
}

/// The action that a running primitive needs, wherever it is assigned.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Condition {
    Healthy,
    /// Its start is in progress.
    Starting,
    /// It has failed, and must stop.
    Failed,
    /// Like `Failed`, and it is not promoted in the next transition.
    PromotionFailed,
    /// It has failed with `on-fail="demote"`.
    Demoting,
    /// It is a container that must restart, because a resource in it has failed.
    Restarting,
    /// Its definition has changed, and it must restart.
    Redefined,
    /// Its definition has changed, and its agent can reload.
    Reloading,
    /// The cluster cannot stop it, and leaves it as it is.
    Blocked,
}

impl Running {
    pub(super) fn healthy(node: NodeId, role: InstanceRole) -> Self {
        Self {
            node,
            role,
            condition: Condition::Healthy,
        }
    }
}

impl Condition {
    pub(super) fn is_failed(self) -> bool {
        matches!(self, Self::Failed | Self::PromotionFailed)
    }
}

impl ModelNode<'_> {
    /// Returns the state of the node while it is online. Maintenance mode is treated like standby.
    pub(super) fn online_state(&self) -> NodeState {
        if self.in_standby || self.in_maintenance {
            NodeState::Standby
        } else {
            NodeState::Up
        }
    }
}

impl ClusterState {
    /// Returns the state of a cold start, at which the cluster has not seen any remote node yet.
    pub(super) fn cold_start(model: &Model<'_>) -> Self {
        let remotes = model.nodes.indexed().filter(|(_, node)| {
            model.fences_unseen
                && node.container.is_none()
                && node.connection.is_some_and(|it| model.units[it].is_managed)
        });
        Self {
            unconfirmed: remotes.map(|(node, _)| node).collect(),
            ..Self::idle(model)
        }
    }

    /// Returns the state in which all nodes are online, and no resource runs.
    pub(super) fn idle(model: &Model<'_>) -> Self {
        let nodes = model.nodes.iter().map(ModelNode::online_state);
        Self {
            nodes: nodes.collect(),
            running: model.units.with_each(None),
            failed: Vec::new(),
            strays: Vec::new(),
            stopped: Vec::new(),
            expiring: None,
            locks: Vec::new(),
            to_fence: BTreeMap::new(),
            unconfirmed: BTreeSet::new(),
            no_quorum: None,
            promotion: Arc::new(model.promotion.clone()),
            recorded_scores: BTreeMap::new(),
            agent_scores: None,
            force_stickiness: false,
        }
    }

    /// Returns a copy in which other instances run.
    pub(super) fn with_running(&self, running: PerUnit<Option<Running>>) -> Self {
        Self {
            running,
            ..self.clone()
        }
    }

    /// Lifts the bans and the standby that the expiring failure has caused.
    pub(super) fn expire_failure(&mut self, model: &Model<'_>) {
        let Some((unit, node)) = self.expiring.take() else {
            return;
        };
        let container = model.units[unit].container;
        self.failed
            .retain(|&(failed, at)| at != node || (failed != unit && Some(failed) != container));
        self.stopped.retain(|it| *it != (unit, node));
        if self.is_online(node) {
            self.nodes[node] = model.nodes[node].online_state();
        }
    }

    pub(super) fn promotion_mut(&mut self) -> &mut BTreeMap<(UnitId, NodeId), Score> {
        Arc::make_mut(&mut self.promotion)
    }

    /// Makes the agents set the given promotion scores from now on.
    pub(super) fn use_agent_scores(&mut self, model: &Model<'_>, agent_scores: AgentScores) {
        self.agent_scores = Some(agent_scores);
        self.normalize_clones(model);
    }

    /// Returns whether the cluster starts and stops a resource. Without a fence device, it manages none.
    #[inline]
    pub(super) fn is_managed(&self, model: &Model<'_>, unit: UnitId) -> bool {
        let is_left_alone =
            |it: Running| it.condition == Condition::Blocked || model.nodes[it.node].in_maintenance;
        model.units[unit].is_managed
            && !model.starts_disabled
            && !self.running[unit].is_some_and(is_left_alone)
    }

    /// Sets the condition of a primitive, unless it is stopped or blocked.
    pub(super) fn set_condition(&mut self, unit: UnitId, condition: Condition) {
        if let Some(running) = self.running[unit]
            .as_mut()
            .filter(|it| it.condition != Condition::Blocked)
        {
            running.condition = condition;
        }
    }

    /// Returns whether any primitive runs on a node.
    pub(super) fn is_busy(&self, node: NodeId) -> bool {
        let strays = self.strays.iter().map(|it| &it.running);
        self.running
            .iter()
            .flatten()
            .chain(strays)
            .any(|it| it.node == node)
    }

    /// Returns whether a node is online, including in standby.
    pub(super) fn is_online(&self, node: NodeId) -> bool {
        self.nodes[node] != NodeState::Down
    }

    #[inline]
    pub(super) fn is_up(&self, node: NodeId) -> bool {
        self.nodes[node] == NodeState::Up
    }

    /// Returns whether the connection to a remote or guest node runs. A cluster node needs none.
    pub(super) fn is_connected(&self, model: &Model<'_>, node: NodeId) -> bool {
        let connection = model.nodes[node].connection;
        connection.is_none_or(|unit| self.running[unit].is_some())
    }

    /// Returns whether a resource or any of its descendants is running.
    pub(super) fn is_running(&self, model: &Model<'_>, unit: UnitId) -> bool {
        let mut children = model.children(unit).iter();
        self.running[unit].is_some() || children.any(|child| self.is_running(model, *child))
    }

    /// Returns the current node of a primitive, or that of the first running member of a group. Returns `None` for a
    /// clone.
    #[inline]
    pub(super) fn node_of(&self, model: &Model<'_>, unit: UnitId) -> Option<NodeId> {
        match &model.units[unit].kind {
            UnitKind::Primitive => self.running[unit].map(|it| it.node),
            UnitKind::Group { members } => members
                .iter()
                .find_map(|it| self.running[*it])
                .map(|it| it.node),
            UnitKind::Clone { .. } => None,
        }
    }

    /// Returns the machine of a node: the host of the container if a bundle provides the node, otherwise the node itself.
    pub(super) fn machine(
        running: &PerUnit<Option<Running>>,
        model: &Model<'_>,
        node: NodeId,
    ) -> NodeId {
        let container = model.nodes[node]
            .container
            .filter(|_| model.is_bundle_node(node));
        container
            .and_then(|it| running[it])
            .map_or(node, |it| it.node)
    }

    /// Renumbers anonymous clone instances in the order of the status section, as Pacemaker does, and sets the
    /// promotion scores that their agents would set.
    pub(super) fn normalize_clones(&mut self, model: &Model<'_>) {
        for top in &model.top {
            let clone = &model.role_holder(*top);
            let UnitKind::Clone {
                instances,
                promoted,
                ..
            } = &model.units[*clone].kind
            else {
                continue;
            };
            if !model.is_unique_clone(*clone) && model.bundle(*top).is_none() {
                self.renumber(model, instances);
            }
            if promoted.is_some() {
                self.update_promotion_scores(model, instances);
            }
        }
    }

    fn renumber(&mut self, model: &Model<'_>, instances: &[UnitId]) {
        // Fast path: after most transitions, the instances are already in that order.
        let position = |node: NodeId| model.nodes[node].status_position;
        let nodes = instances
            .iter()
            .map(|it| self.node_of(model, *it).map(position));
        if nodes.is_sorted_by(|one, next| next.is_none() || (one.is_some() && one < next)) {
            return;
        }

        let mut found: HashMap<usize, Vec<Option<Running>>> = HashMap::default();
        for instance in instances {
            let Some(node) = self.node_of(model, *instance) else {
                continue;
            };

            let leaves = model.leaves(*instance);
            let states = leaves.iter().map(|leaf| self.running[*leaf]);
            // Agents cannot distinguish two anonymous instances on one node, so merge them.
            let known = found
                .entry(position(node))
                .or_insert_with(|| vec![None; leaves.len()]);
            for (known, new) in known.iter_mut().zip(states) {
                let is_more = new.is_some_and(|it| it.role == InstanceRole::Promoted);
                if known.is_none() || is_more {
                    *known = new;
                }
            }
        }

        let mut found = values_in_key_order(found);
        for instance in instances {
            let states = found.next().unwrap_or_default();
            for (at, leaf) in model.leaves(*instance).iter().copied().enumerate() {
                self.running[leaf] = states.get(at).copied().flatten();
            }
        }
    }
}
