//! What the cluster is like at a moment: which nodes are there, and what runs.

pub(super) mod history;

use std::collections::BTreeMap;

use super::model::{Kind, Plan, PlanNode};
use super::outcome::InstanceRole;
use super::what_if::promotion_scores::Opinion;
use crate::value::Score;

/// The state of a cluster between two transitions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Situation {
    pub(super) nodes: Vec<NodeState>,
    /// Where each primitive runs, by its unit.
    pub(super) running: Vec<Option<Running>>,
    /// Resources that failed so often on a node that they may not run there.
    pub(super) failed: Vec<(usize, usize)>,
    /// The resource that has failed and was not stopped yet.
    pub(super) broken: Option<usize>,
    /// Resources that were stopped after a failure and may start nowhere.
    pub(super) stopped: Vec<usize>,
    /// What agents say of promotion: of the first instance's primitive, on a node.
    pub(super) promotion: BTreeMap<(usize, usize), Score>,
    /// What agents had said of it by the status section, and whether of a promoted instance.
    pub(super) said: BTreeMap<(usize, usize), (Score, bool)>,
    /// Other promotion scores than the assumed ones, where those are tried.
    opinion: Option<Opinion>,
    /// Whether everything has at least some stickiness, where that is what is tried.
    pub(super) is_sticky: bool,
}

/// What agents say of the promoted instance and of others, where nobody knows better.
const PROMOTED: i64 = 10;
const UNPROMOTED: i64 = 5;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum NodeState {
    Up,
    Standby,
    Down,
}

/// Where and as what a primitive runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Running {
    pub(super) node: usize,
    pub(super) role: InstanceRole,
}

impl PlanNode<'_> {
    /// The state of a node that is there: it may be told to run nothing.
    pub(super) fn at_rest(&self) -> NodeState {
        if self.in_standby || self.in_maintenance {
            NodeState::Standby
        } else {
            NodeState::Up
        }
    }
}

impl Situation {
    /// All nodes are up, and nothing runs.
    pub(super) fn empty(plan: &Plan<'_>) -> Self {
        let nodes = plan.nodes.iter().map(PlanNode::at_rest);
        Self {
            nodes: nodes.collect(),
            running: vec![None; plan.units.len()],
            failed: Vec::new(),
            broken: None,
            stopped: Vec::new(),
            promotion: plan.promotion.clone(),
            said: BTreeMap::new(),
            opinion: None,
            is_sticky: false,
        }
    }

    /// The agents give other promotion scores from now on.
    pub(super) fn adopt(&mut self, plan: &Plan<'_>, opinion: Opinion) {
        self.opinion = Some(opinion);
        self.settle_names(plan);
    }

    /// A node fails. Until it is fenced, what ran there counts as running; where nobody fences, it is stopped at once.
    pub(super) fn lose(&mut self, plan: &Plan<'_>, node: usize) {
        self.nodes[node] = NodeState::Down;
        if !plan.fences {
            for running in &mut self.running {
                *running = running.filter(|it| it.node != node);
            }
            self.settle_names(plan);
        }
    }

    /// What agents said of promotion on a node is lost when the node leaves; what the configuration says remains.
    pub(super) fn forget_promotion(&mut self, plan: &Plan<'_>, node: usize) {
        self.promotion.retain(|(_, at), _| *at != node);
        let lasting = plan.promotion.iter().filter(|((_, at), _)| *at == node);
        self.promotion
            .extend(lasting.map(|(key, score)| (*key, *score)));
    }

    /// Whether a node is there, and be it in standby.
    pub(super) fn is_there(&self, node: usize) -> bool {
        self.nodes[node] != NodeState::Down
    }

    pub(super) fn is_up(&self, node: usize) -> bool {
        self.nodes[node] == NodeState::Up
    }

    /// Whether anything of a resource runs.
    pub(super) fn runs(&self, plan: &Plan<'_>, unit: usize) -> bool {
        let mut children = plan.children(unit).iter();
        self.running[unit].is_some() || children.any(|child| self.runs(plan, *child))
    }

    /// The node of a resource: of a group, that of its first member that runs.
    pub(super) fn node_of(&self, plan: &Plan<'_>, unit: usize) -> Option<usize> {
        match &plan.units[unit].kind {
            Kind::Primitive => self.running[unit].map(|it| it.node),
            Kind::Group { members } => members
                .iter()
                .find_map(|it| self.running[*it])
                .map(|it| it.node),
            Kind::Clone { .. } => None,
        }
    }

    /// Numbers the instances of clones as the scheduler does that finds them running: by their nodes. And sets the promotion
    /// scores that agents would.
    pub(super) fn settle_names(&mut self, plan: &Plan<'_>) {
        for clone in &plan.top {
            let Kind::Clone {
                instances,
                promoted,
                ..
            } = &plan.units[*clone].kind
            else {
                continue;
            };
            if !plan.is_unique_clone(*clone) {
                self.renumber(plan, instances);
            }
            if promoted.is_some() {
                self.promote(plan, instances);
            }
        }
    }

    fn renumber(&mut self, plan: &Plan<'_>, instances: &[usize]) {
        // Most transitions leave most clones as they are.
        let nodes = instances.iter().map(|it| self.node_of(plan, *it));
        if nodes.is_sorted_by(|one, next| next.is_none() || one.is_some() && one < next) {
            return;
        }
        let mut found: BTreeMap<usize, Vec<Option<Running>>> = BTreeMap::new();
        for instance in instances {
            let Some(node) = self.node_of(plan, *instance) else {
                continue;
            };
            let leaves = plan.leaves(*instance);
            let states = leaves.iter().map(|leaf| self.running[*leaf]);
            // Two instances on a node are the same to agents.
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
            for (at, leaf) in plan.leaves(*instance).iter().copied().enumerate() {
                self.running[leaf] = states.get(at).copied().flatten();
            }
        }
    }

    fn promote(&mut self, plan: &Plan<'_>, instances: &[usize]) {
        for instance in instances {
            let names = plan.names_of(instances, *instance);
            for (leaf, &name) in plan.leaves(*instance).iter().copied().zip(names) {
                if let Some(running) = self.running[leaf] {
                    let score = self.wish(name, running);
                    self.promotion.insert((name, running.node), score);
                }
            }
        }
    }

    /// What the agent says of an instance. One that replaces the promoted instance is wanted as much as that was, and what
    /// the status section does not tell is like the other instances.
    fn wish(&self, name: usize, running: Running) -> Score {
        let is_promoted = running.role == InstanceRole::Promoted;
        let said = self.said.get(&(name, running.node));
        if let Some((score, _)) = said.filter(|(_, was)| *was == is_promoted) {
            return *score;
        }
        let all = self.said.range((name, 0)..=(name, usize::MAX));
        let alike = all.filter(|(_, (_, was))| *was == is_promoted);
        let known = alike.map(|(_, (score, _))| *score).max();
        let default = if is_promoted { PROMOTED } else { UNPROMOTED };
        let tried = self.opinion.map(|it| it.of(running));
        known.or(tried).unwrap_or(Score::new(default))
    }
}
