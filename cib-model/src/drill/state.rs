//! The dynamic state of a cluster: which nodes are online, and where resources run.

pub(super) mod history;

use std::collections::{BTreeMap, BTreeSet};

use super::model::{Model, ModelNode, UnitKind};
use super::outcome::InstanceRole;
use super::what_if::promotion_scores::AgentScores;
use crate::value::Score;

/// The state of a cluster between two transitions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct ClusterState {
    pub(super) nodes: Vec<NodeState>,
    /// The node and role of each running primitive, indexed by unit.
    pub(super) running: Vec<Option<Running>>,
    /// The pairs of resource and node for which the migration threshold has been reached.
    pub(super) failed: Vec<(usize, usize)>,
    /// The resource that has failed and has not been recovered yet.
    pub(super) pending_failure: Option<usize>,
    /// The running resources that must restart because the configuration has changed.
    pub(super) redefined: BTreeSet<usize>,
    /// The resources that `on-fail` keeps stopped on all nodes.
    pub(super) stopped: Vec<usize>,
    /// The current promotion scores, keyed by primitive and node. An anonymous clone uses the primitives of its first
    /// instance.
    pub(super) promotion: BTreeMap<(usize, usize), Score>,
    /// The promotion scores from the status section, each with whether the instance was promoted.
    pub(super) recorded_scores: BTreeMap<(usize, usize), (Score, bool)>,
    /// The promotion scores to use instead of the default ones, in a what-if simulation.
    agent_scores: Option<AgentScores>,
    /// Whether every resource has a stickiness of at least 1, in a what-if simulation.
    pub(super) force_stickiness: bool,
}

/// The promotion scores assumed for promoted and unpromoted instances when the real ones are unknown.
const DEFAULT_PROMOTED_SCORE: i64 = 10;
const DEFAULT_UNPROMOTED_SCORE: i64 = 5;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum NodeState {
    Up,
    Standby,
    Down,
}

/// The node and role of a running primitive.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Running {
    pub(super) node: usize,
    pub(super) role: InstanceRole,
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
    /// Returns the state of a cold start: all nodes are online, and no resource runs.
    pub(super) fn cold_start(model: &Model<'_>) -> Self {
        let nodes = model.nodes.iter().map(ModelNode::online_state);
        Self {
            nodes: nodes.collect(),
            running: vec![None; model.units.len()],
            failed: Vec::new(),
            pending_failure: None,
            redefined: BTreeSet::new(),
            stopped: Vec::new(),
            promotion: model.promotion.clone(),
            recorded_scores: BTreeMap::new(),
            agent_scores: None,
            force_stickiness: false,
        }
    }

    /// Makes the agents set the given promotion scores from now on.
    pub(super) fn use_agent_scores(&mut self, model: &Model<'_>, agent_scores: AgentScores) {
        self.agent_scores = Some(agent_scores);
        self.normalize_clones(model);
    }

    /// Marks a node as failed. Its resources count as running until it is fenced; without fencing, they count as
    /// stopped immediately.
    pub(super) fn fail_node(&mut self, model: &Model<'_>, node: usize) {
        self.nodes[node] = NodeState::Down;
        if !model.fencing_enabled {
            for running in &mut self.running {
                *running = running.filter(|it| it.node != node);
            }
            self.normalize_clones(model);
        }
    }

    /// Clears the transient promotion scores of a node that left the cluster, and restores the permanent ones.
    pub(super) fn reset_promotion_scores(&mut self, model: &Model<'_>, node: usize) {
        self.promotion.retain(|(_, at), _| *at != node);
        let lasting = model.promotion.iter().filter(|((_, at), _)| *at == node);
        self.promotion
            .extend(lasting.map(|(key, score)| (*key, *score)));
    }

    /// Returns whether a node is online, including in standby.
    pub(super) fn is_online(&self, node: usize) -> bool {
        self.nodes[node] != NodeState::Down
    }

    pub(super) fn is_up(&self, node: usize) -> bool {
        self.nodes[node] == NodeState::Up
    }

    /// Returns whether a resource or any of its descendants is running.
    pub(super) fn is_running(&self, model: &Model<'_>, unit: usize) -> bool {
        let mut children = model.children(unit).iter();
        self.running[unit].is_some() || children.any(|child| self.is_running(model, *child))
    }

    /// Returns the current node of a primitive, or that of the first running member of a group. Returns `None` for a
    /// clone.
    pub(super) fn node_of(&self, model: &Model<'_>, unit: usize) -> Option<usize> {
        match &model.units[unit].kind {
            UnitKind::Primitive => self.running[unit].map(|it| it.node),
            UnitKind::Group { members } => members
                .iter()
                .find_map(|it| self.running[*it])
                .map(|it| it.node),
            UnitKind::Clone { .. } => None,
        }
    }

    /// Renumbers anonymous clone instances in node order, as Pacemaker does when it reads the status, and sets the
    /// promotion scores that their agents would set.
    pub(super) fn normalize_clones(&mut self, model: &Model<'_>) {
        for clone in &model.top {
            let UnitKind::Clone {
                instances,
                promoted,
                ..
            } = &model.units[*clone].kind
            else {
                continue;
            };
            if !model.is_unique_clone(*clone) {
                self.renumber(model, instances);
            }
            if promoted.is_some() {
                self.update_promotion_scores(model, instances);
            }
        }
    }

    fn renumber(&mut self, model: &Model<'_>, instances: &[usize]) {
        // Fast path: after most transitions, the instances are already in node order.
        let nodes = instances.iter().map(|it| self.node_of(model, *it));
        if nodes.is_sorted_by(|one, next| next.is_none() || one.is_some() && one < next) {
            return;
        }
        let mut found: BTreeMap<usize, Vec<Option<Running>>> = BTreeMap::new();
        for instance in instances {
            let Some(node) = self.node_of(model, *instance) else {
                continue;
            };
            let leaves = model.leaves(*instance);
            let states = leaves.iter().map(|leaf| self.running[*leaf]);
            // Agents cannot distinguish two anonymous instances on one node, so merge them.
            let known = found
                .entry(node)
                .or_insert_with(|| vec![None; leaves.len()]);
            for (known, new) in known.iter_mut().zip(states) {
                let is_more = new.is_some_and(|it| it.role == InstanceRole::Promoted);
                if known.is_none() || is_more {
                    *known = new;
                }
            }
        }
        let mut found = found.into_values();
        for instance in instances {
            let states = found.next().unwrap_or_default();
            for (at, leaf) in model.leaves(*instance).iter().copied().enumerate() {
                self.running[leaf] = states.get(at).copied().flatten();
            }
        }
    }

    fn update_promotion_scores(&mut self, model: &Model<'_>, instances: &[usize]) {
        for instance in instances {
            let names = model.promotion_score_keys(instances, *instance);
            for (leaf, &name) in model.leaves(*instance).iter().copied().zip(names) {
                if let Some(running) = self.running[leaf] {
                    let score = self.agent_score(name, running);
                    self.promotion.insert((name, running.node), score);
                }
            }
        }
    }

    /// Returns the promotion score that the agent would set for an instance. Uses the recorded score if the role is
    /// unchanged, then the highest recorded score for that role on any node, then the assumed score.
    fn agent_score(&self, name: usize, running: Running) -> Score {
        let is_promoted = running.role == InstanceRole::Promoted;
        let recorded_scores = self.recorded_scores.get(&(name, running.node));
        if let Some((score, _)) = recorded_scores.filter(|(_, was)| *was == is_promoted) {
            return *score;
        }
        let all = self.recorded_scores.range((name, 0)..=(name, usize::MAX));
        let alike = all.filter(|(_, (_, was))| *was == is_promoted);
        let known = alike.map(|(_, (score, _))| *score).max();
        let default = if is_promoted {
            DEFAULT_PROMOTED_SCORE
        } else {
            DEFAULT_UNPROMOTED_SCORE
        };
        let tried = self.agent_scores.map(|it| it.score_for(running));
        known.or(tried).unwrap_or(Score::new(default))
    }
}
