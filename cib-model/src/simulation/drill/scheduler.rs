//! One run of the scheduler, which assigns a node and a role to every resource.

mod bundle;
mod cache;
mod capacity;
mod clone;
mod colocation;
mod inherited_colocations;
mod instance_order;
mod primitive;
mod promotion;
mod propagate;
mod recovery;
mod remote;

pub(super) mod trace;

use std::cell::Cell;

pub(super) use cache::AssignmentCache;

pub(super) use trace::path::PropagatedScore;
pub(super) use trace::{Cause, ScoreChange, ScoreTrace, TieBreaker, Tracing};

use super::index::{NodeId, PerNode, PerUnit, UnitId};
use super::model::{DynamicLocation, Model, TargetRole, UnitKind};
use super::outcome::InstanceRole;
use super::release::{Behavior, Change};
use super::scores::Scores;
use super::state::ClusterState;
use crate::value::Score;

/// The work limit of one scheduler run, in steps times nodes. It bounds the run time for any set of constraints.
const MAX_STEPS: usize = 4_000_000;

/// The result of one scheduler run, before orderings can block any action.
#[derive(Debug)]
pub(super) struct Decision<'v> {
    /// The node assigned to each primitive.
    pub(super) nodes: PerUnit<Option<NodeId>>,
    /// The role assigned to each primitive.
    pub(super) roles: PerUnit<InstanceRole>,
    /// The final node scores of each resource. Complete only with tracing.
    pub(super) scores: PerUnit<Scores>,
    /// The recorded score changes. Empty without tracing.
    pub(super) trace: ScoreTrace<'v>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum AssignState {
    Unassigned,
    Assigning,
    Assigned,
}

/// The working state of one scheduler run.
struct Scheduler<'p, 'v> {
    model: &'p Model<'v>,
    state: &'p ClusterState,
    behavior: Behavior,
    tracing: Tracing,
    trace: ScoreTrace<'v>,
    scores: PerUnit<Scores>,
    assign_state: PerUnit<AssignState>,
    nodes: PerUnit<Option<NodeId>>,
    roles: PerUnit<InstanceRole>,
    /// The score that each primitive had on its node when it was assigned.
    assigned_scores: PerUnit<Score>,
    /// The priority of each clone instance: first for its assignment, then for its promotion.
    priorities: PerUnit<Score>,
    /// Marks the instances that must stop, because an interleaved primary has no instance for them.
    is_dropped: PerUnit<bool>,
    /// Marks the resources whose scores are currently being propagated, to break colocation loops.
    is_propagating: PerUnit<bool>,
    /// Nodes whose positive score another resource would have made negative. They end up with a score of 1.
    clamped_nodes: Vec<NodeId>,
    /// The remaining utilization capacity of each node.
    free: PerNode<Vec<i64>>,
    /// The number of resources assigned to each node so far.
    load: PerNode<usize>,
    /// The instances of each clone, in the order of assignment or, once roles are chosen, of promotion.
    sorted: PerUnit<Vec<UnitId>>,
    /// The number of attempts to assign each instance. Before 2.1.6, each inherits the clone's colocations once more.
    attempts: PerUnit<usize>,
    /// For each clone, whether it has fewer instances than available nodes.
    has_spare_nodes: PerUnit<bool>,
    /// The units whose assignment has begun, since the cache last cleared this list.
    visited: Vec<UnitId>,
    /// Whether `load` was needed to break a tie, since the cache last reset this flag.
    has_compared_load: Cell<bool>,
    steps: usize,
}

/// The reason why the scheduler has no decision.
#[derive(Debug, Clone, Copy)]
pub(super) enum ScheduleError {
    /// The step limit was reached.
    TooLarge,
    /// The placement of this instance depends on a change that the release has only in part.
    ReleaseUnsure(UnitId),
}

/// Runs the scheduler of the model's release once.
pub(super) fn schedule<'v>(
    model: &Model<'v>,
    cache: &AssignmentCache,
    state: &ClusterState,
    tracing: Tracing,
) -> Result<Decision<'v>, ScheduleError> {
    let decision = schedule_as(model, cache, state, model.release.behavior, tracing)?;
    if let Some(behavior) = model.release.alternative {
        let other = schedule_as(model, cache, state, behavior, Tracing::Off)?;
        let differs = |candidate: &UnitId| {
            (decision.nodes[*candidate], decision.roles[*candidate])
                != (other.nodes[*candidate], other.roles[*candidate])
        };
        if let Some(unit) = model.units.ids().find(differs) {
            return Err(ScheduleError::ReleaseUnsure(unit));
        }
    }
    Ok(decision)
}

fn schedule_as<'v>(
    model: &Model<'v>,
    cache: &AssignmentCache,
    state: &ClusterState,
    behavior: Behavior,
    tracing: Tracing,
) -> Result<Decision<'v>, ScheduleError> {
    let mut scheduler = Scheduler {
        model,
        state,
        behavior,
        tracing,
        trace: ScoreTrace::default(),
        scores: model.units.iter().map(|unit| unit.base.clone()).collect(),
        assign_state: model.units.with_each(AssignState::Unassigned),
        nodes: model.units.with_each(None),
        roles: model.units.with_each(InstanceRole::Stopped),
        assigned_scores: model.units.with_each(Score::ZERO),
        priorities: model.units.iter().map(|unit| unit.priority).collect(),
        is_dropped: model.units.with_each(false),
        is_propagating: model.units.with_each(false),
        clamped_nodes: Vec::new(),
        free: model.nodes.iter().map(|it| it.capacity.clone()).collect(),
        load: model.nodes.with_each(0),
        sorted: model.units.with_each(Vec::new()),
        attempts: model.units.with_each(0),
        has_spare_nodes: model.units.with_each(false),
        visited: Vec::new(),
        has_compared_load: Cell::new(false),
        steps: MAX_STEPS / model.nodes.len().max(1),
    };
    scheduler.add_state_scores();

    // Assign remote connections first, because other resources may run on their nodes.
    let connections: Vec<_> = model.nodes.iter().filter_map(|it| it.connection).collect();
    for unit in model.top.iter().filter(|it| connections.contains(it)) {
        scheduler.assign(*unit, None);
    }

    let order = scheduler.assignment_order();
    scheduler.assign_in_order(cache, &order);
    if scheduler.steps == 0 {
        return Err(ScheduleError::TooLarge);
    }

    Ok(Decision {
        nodes: scheduler.nodes,
        roles: scheduler.roles,
        scores: scheduler.scores,
        trace: scheduler.trace,
    })
}

impl<'v> Scheduler<'_, 'v> {
    /// Adds the scores that depend on the cluster state: stickiness, dynamic locations, and bans from failures, missing
    /// tickets and exclusive discovery.
    fn add_state_scores(&mut self) {
        let model = self.model;
        for (at, unit) in model.units.indexed() {
            let running = self.state.running[at].filter(|_| self.state.is_sticky(model, at));
            if let Some(running) = running {
                let before = self.snapshot_scores(at);
                let is_raised =
                    self.state.force_stickiness || self.has(Change::IgnoreNegativeStickiness);
                let least = Score::new(i64::from(self.state.force_stickiness));
                let stickiness = if is_raised {
                    unit.stickiness.max(least)
                } else {
                    unit.stickiness
                };
                self.scores[at].add(running.node, stickiness);
                self.record_changes(at, before, Cause::Stickiness);
                if unit.stickiness == Score::ZERO {
                    self.record_remark(at, running.node, Cause::NoStickiness);
                }
                if running.condition.is_failed() && unit.recovery.threshold.is_none() {
                    self.record_remark(at, running.node, Cause::FailedAndRetried);
                }
            }
            if let Some(exclusive) = &unit.exclusive {
                let before = self.snapshot_scores(at);
                // Both are sorted. Each instance of a clone has all nodes, so a search for each would be too slow.
                let mut allowed = &exclusive.nodes[..];
                for node in model.nodes.ids() {
                    match allowed {
                        [first, rest @ ..] if *first == node => allowed = rest,
                        _ => self.scores[at].ban(node),
                    }
                }
                self.record_changes(at, before, Cause::Exclusive);
            }
        }

        for dynamic_location in &model.dynamic_locations {
            self.add_dynamic_location(dynamic_location);
        }

        self.add_recovery_scores();
        for (unit, ticket, only_promotion) in &model.tickets {
            for node in model.nodes.ids().filter(|_| !only_promotion) {
                self.ban_recursively(*unit, node, Cause::Ticket(ticket));
            }
        }
    }

    /// Adds the scores of a dynamic location rule, based on where the resources that set its attributes currently run.
    fn add_dynamic_location(&mut self, dynamic_location: &DynamicLocation<'v>) {
        for node in self.model.nodes.ids() {
            let runs = |unit: &UnitId| self.state.running[*unit].is_some_and(|it| it.node == node);
            let setters = dynamic_location.setters.iter().enumerate();
            let active = setters.filter(|(_, units)| units.iter().any(runs));
            let idle = dynamic_location
                .setters
                .iter()
                .filter(|it| !it.iter().any(runs))
                .filter_map(|units| units.first());
            // For the explanation, prefer a setter that is allowed on the node to one that never runs there.
            let is_free = |unit: &&UnitId| self.model.units[**unit].base.allows(node);
            let idle = idle.clone().find(is_free).or_else(|| idle.clone().next());
            let blamed = match idle {
                Some(setter) => Cause::Attribute(dynamic_location.location, *setter),
                None => Cause::Location(dynamic_location.location),
            };
            let case = active.fold(0, |case, (bit, _)| case | 1 << bit);

            let scores = dynamic_location.cases.get(case).into_iter().flatten();
            for (_, score) in scores.filter(|(at, _)| *at == node) {
                for (unit, counts) in &dynamic_location.units {
                    let before = self.snapshot_scores(*unit);
                    let score = if *counts { *score } else { Score::ZERO };
                    self.scores[*unit].allow(node, score);
                    self.record_changes(*unit, before, blamed);
                }
            }
        }
    }

    /// Bans a resource and all its descendants from a node.
    fn ban_recursively(&mut self, unit: UnitId, node: NodeId, cause: Cause<'v>) {
        let before = self.snapshot_scores(unit);
        self.scores[unit].ban(node);
        self.record_changes(unit, before, cause);
        for child in self.model.children(unit) {
            self.ban_recursively(*child, node, cause);
        }
    }

    /// Counts one step of work. Returns false once the step limit is reached.
    fn count_step(&mut self) -> bool {
        self.steps = self.steps.saturating_sub(1);
        self.steps > 0
    }

    /// Assigns a resource to a node. The `preferred` node is chosen unless another has a higher score.
    fn assign(&mut self, unit: UnitId, preferred: Option<NodeId>) -> Option<NodeId> {
        if !self.count_step() {
            return None;
        }

        let parent = self.model.units[unit].parent;
        if let Some(parent) = parent.filter(|it| self.assign_state[*it] == AssignState::Unassigned)
        {
            self.assign(parent, None);
        }
        match self.assign_state[unit] {
            AssignState::Assigned => return self.nodes[unit],
            AssignState::Assigning => return None,
            AssignState::Unassigned => self.visited.push(unit),
        }
        match &self.model.units[unit].kind {
            UnitKind::Primitive => self.assign_primitive(unit, preferred),
            UnitKind::Group { members } => {
                self.assign_state[unit] = AssignState::Assigning;
                let mut node = None;
                for member in members {
                    let placed = self.assign(*member, preferred);
                    node = node.or(placed);
                }

                self.assign_state[unit] = AssignState::Assigned;
                self.nodes[unit] = node;
                self.roles[unit] = members
                    .first()
                    .map_or(InstanceRole::Stopped, |it| self.roles[*it]);
                node
            }
            UnitKind::Clone { .. } => {
                match self.model.bundle(unit) {
                    Some(bundle) => self.assign_bundle(bundle),
                    None => self.assign_clone(unit),
                }
                None
            }
        }
    }

    /// Returns whether a node can run resources. A remote node also needs its connection resource to run.
    #[inline]
    fn is_up(&self, node: NodeId) -> bool {
        self.state.is_up(node)
            && self.model.nodes[node]
                .connection
                .is_none_or(|it| self.is_connected(it))
    }

    /// Returns whether the scores allow at least one available node.
    fn has_allowed_node(&self, scores: &Scores) -> bool {
        self.model
            .nodes
            .ids()
            .any(|node| scores.allows(node) && self.is_up(node))
    }

    /// Returns whether the simulated release has a change.
    fn has(&self, change: Change) -> bool {
        self.behavior.has(change)
    }

    fn is_assigned(&self, unit: UnitId) -> bool {
        self.assign_state[unit] == AssignState::Assigned
    }

    fn is_stopped(&self, unit: UnitId) -> bool {
        self.model.units[unit].target_role == TargetRole::Stopped
    }
}
