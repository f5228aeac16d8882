//! Executes scheduler decisions as transitions: drops blocked actions, and computes the next cluster state.

mod fencing;
mod held_stops;
mod log;
pub(super) mod restart_cause;
mod restarts;
pub(super) mod traced;

use std::collections::BTreeMap;

use log::TransitionLog;
pub(super) use restarts::RestartReason;
use traced::TracedTransition;

use super::index::{NodeId, PerUnit, UnitId};
use super::model::{Model, ModelOrdering, Requirement, UnitKind};
use super::outcome::InstanceRole;
use super::scheduler::{AssignmentCache, Decision, ScheduleError, Tracing, schedule};
use super::state::{ClusterState, Condition, FencingCause, Running};
use crate::cluster::{NoQuorumPolicy, OrderAction};
use crate::text::hash::{HashMap, HashSet};
use crate::value::{Role, Score};

/// The maximum number of transitions before the cluster is considered never to settle.
const MAX_TRANSITIONS: usize = 25;

/// The reason why a simulation did not reach a stable state.
#[derive(Debug, Clone, Copy)]
pub(super) enum SettleError {
    Schedule(ScheduleError),
    /// The transition limit was reached. Contains an instance that still changed in the last transition.
    Endless(Option<UnitId>),
}

/// The reason why an instance cannot start or be promoted on its assigned node.
#[derive(Debug, Clone, Copy)]
pub(super) enum Blocker {
    /// The ordering with this index, whose first action cannot run.
    Ordering(usize),
    /// The colocation with this index, whose primary cannot start or be promoted.
    Colocation(usize),
    /// The connection to the remote node cannot start.
    Connection,
    /// This container or address, which the instance needs, cannot start.
    Container(UnitId),
    /// The cluster has no quorum.
    Quorum,
}

/// The result of one transition.
pub(super) struct Transition {
    pub(super) next: ClusterState,
    /// The restart reason of each instance, or `None` if it does not restart.
    pub(super) restarts: PerUnit<Option<RestartReason>>,
    pub(super) fenced: BTreeMap<NodeId, FencingCause>,
    blockers: HashMap<UnitId, Blocker>,
}

impl Transition {
    /// Returns whether an instance that changes its node does so without a stop. `old` is its state before.
    pub(super) fn migrates(&self, model: &Model<'_>, unit: UnitId, old: Running) -> bool {
        model.units[unit].allow_migrate
            && old.role == InstanceRole::Started
            && self.restarts[unit].is_none()
            && !self.fenced.contains_key(&old.node)
            && self.next.running[unit].is_some_and(|new| new.node != old.node)
    }
}

/// A stable cluster state, with the data that explains how it was reached.
#[derive(Debug)]
pub(super) struct Settled<'v> {
    pub(super) state: ClusterState,
    pub(super) log: TransitionLog<'v>,
    /// All transitions, including the last one, which changes nothing. Empty without tracing.
    pub(super) traced: Vec<TracedTransition<'v>>,
}

/// Runs the scheduler and executes its transitions until the state no longer changes.
/// Calls `observe` for each transition, with the state before it.
pub(super) fn settle<'v>(
    model: &Model<'v>,
    cache: &AssignmentCache,
    from: &ClusterState,
    tracing: Tracing,
    observe: &mut dyn FnMut(&ClusterState, &Transition),
) -> Result<Settled<'v>, SettleError> {
    let mut state = from.clone();
    let mut traced = Vec::new();
    let mut last_changed_unit = None;
    let mut log = TransitionLog::default();
    for _ in 0..MAX_TRANSITIONS {
        let decision = schedule(model, cache, &state, tracing).map_err(SettleError::Schedule)?;
        let transition = execute_transition(model, &state, &decision);
        observe(&state, &transition);
        log.add(model, &state, &transition);
        let Transition {
            mut next,
            restarts,
            blockers,
            ..
        } = transition;
        next.normalize_clones(model);
        if next == state {
            next.expire_failure(model);
        }

        let has_changed =
            |it: &UnitId| state.running[*it] != next.running[*it] || restarts[*it].is_some();
        if tracing == Tracing::On {
            let changed = model.units.ids().filter(has_changed);
            traced.push(TracedTransition::new(
                model, decision, blockers, changed, &restarts,
            ));
        }
        if next == state {
            return Ok(Settled { state, log, traced });
        }

        last_changed_unit = model.units.ids().find(has_changed);
        state = next;
    }
    Err(SettleError::Endless(last_changed_unit))
}

/// Executes the runnable actions of a decision, and returns the resulting state.
fn execute_transition(
    model: &Model<'_>,
    state: &ClusterState,
    decision: &Decision<'_>,
) -> Transition {
    let fenced = fencing::nodes_to_fence(model, state, decision);
    let mut actions = Actions {
        fenced: &fenced,
        held: HashSet::default(),
        model,
        state,
        nodes: &decision.nodes,
        roles: &decision.roles,
        starts: decision.nodes.iter().map(Option::is_some).collect(),
        promotes: decision
            .roles
            .iter()
            .map(|role| *role == InstanceRole::Promoted)
            .collect(),
        blockers: HashMap::default(),
    };
    actions.block_impossible();
    let restarts = loop {
        while actions.block_unrunnable() {}
        let restarts = actions.restarts(state);
        if !actions.hold_stops(&restarts) {
            break restarts;
        }
    };

    let mut next = state.clone();
    for (at, unit) in model.units.indexed() {
        if !matches!(unit.kind, UnitKind::Primitive) {
            continue;
        }
        if !state.is_managed(model, at) || actions.held.contains(&at) {
            next.running[at].take_if(|it| fenced.contains_key(&it.node));
            continue;
        }

        let role = match decision.roles[at] {
            // A promoted instance that restarts is promoted again only in the next transition.
            InstanceRole::Promoted if !actions.promotes[at] || restarts[at].is_some() => {
                InstanceRole::Unpromoted
            }
            role => role,
        };
        let node = decision.nodes[at].filter(|_| actions.starts[at]);
        next.running[at] = node.map(|node| Running::healthy(node, model.role_of(at, role)));
    }

    next.strays
        .retain(|it| !state.can_stop(model, it) && !fenced.contains_key(&it.running.node));
    // A shutdown lock ends when its resource runs again.
    next.locks
        .retain(|(unit, node)| next.running[*unit].is_none() || !state.is_up(*node));
    fencing::forget_departed_nodes(model, (state, &mut next), &fenced);
    let blockers = actions.blockers;
    Transition {
        next,
        restarts,
        fenced,
        blockers,
    }
}

/// The start and promote actions of one transition, and which of them are still runnable.
struct Actions<'p, 'v> {
    model: &'p Model<'v>,
    state: &'p ClusterState,
    nodes: &'p PerUnit<Option<NodeId>>,
    roles: &'p PerUnit<InstanceRole>,
    fenced: &'p BTreeMap<NodeId, FencingCause>,
    /// The instances that cannot stop, because a blocked resource would have to stop first.
    held: HashSet<UnitId>,
    starts: PerUnit<bool>,
    promotes: PerUnit<bool>,
    blockers: HashMap<UnitId, Blocker>,
}

impl Actions<'_, '_> {
    /// Blocks the starts of blocked resources, and the starts and promotions that need quorum.
    fn block_impossible(&mut self) {
        for (leaf, running) in self.state.running.indexed() {
            // An instance of a promotable clone keeps its start, so what follows it keeps running.
            if running.is_some_and(|running| {
                running.condition == Condition::Blocked && running.role == InstanceRole::Started
            }) {
                self.starts[leaf] = false;
            }
            let needs_quorum = self.model.units[leaf].recovery.requires != Requirement::Nothing;
            let Some(policy) = self
                .state
                .no_quorum
                .filter(|_| needs_quorum && self.starts[leaf])
            else {
                continue;
            };

            let role = running.map_or(InstanceRole::Stopped, |it| it.role);
            let (starts, promotes) = match policy {
                NoQuorumPolicy::Freeze => (running.is_some(), role == InstanceRole::Promoted),
                NoQuorumPolicy::Demote => (role >= InstanceRole::Unpromoted, false),
                _ => (false, false),
            };
            if !starts || (self.promotes[leaf] && !promotes) {
                self.blockers.insert(leaf, Blocker::Quorum);
            }
            self.starts[leaf] = starts;
            self.promotes[leaf] &= promotes;
        }
    }

    /// Blocks the actions that depend on an unrunnable action. Returns whether anything changed.
    fn block_unrunnable(&mut self) -> bool {
        let mut changed = false;
        for (at, order) in self.model.orderings.iter().enumerate() {
            for &leaf in self.model.leaves(order.then) {
                // An asymmetrical ordering does not stop a resource that is already running.
                if !order.is_symmetrical && self.is_done(order.then_action, leaf) {
                    continue;
                }

                if self.is_runnable(order.then_action, leaf)
                    && (!self.is_ordering_satisfied(order, leaf)
                        || self.waits_for_own_guest(order, leaf))
                {
                    changed = true;
                    self.blockers.entry(leaf).or_insert(Blocker::Ordering(at));
                    self.promotes[leaf] = false;
                    if order.then_action == OrderAction::Start {
                        self.starts[leaf] = false;
                    }
                }
            }
        }

        for &(first, then) in &self.model.containment {
            if !self.starts[first] && std::mem::take(&mut self.starts[then]) {
                self.blockers
                    .entry(then)
                    .or_insert(Blocker::Container(first));
                changed = true;
            }
        }

        for leaf in self.starts.ids() {
            let node = self.nodes[leaf].filter(|_| self.starts[leaf]);
            let connection = node.and_then(|node| self.model.nodes[node].connection);
            if connection.is_some_and(|it| !self.starts[it]) {
                self.starts[leaf] = false;
                self.blockers.entry(leaf).or_insert(Blocker::Connection);
                changed = true;
            }
        }

        for (at, colocation) in self.model.colocations.iter().enumerate() {
            let is_for_all = colocation.dependent_role.is_none();
            let is_promoted = colocation.primary_role == Some(Role::Promoted)
                && colocation.dependent_role.is_none();
            // The implicit colocation also stands for the order within a group.
            let follows_blocked_member = colocation.constraint.is_none()
                && !self.starts[colocation.primary]
                && self.state.running[colocation.primary]
                    .is_some_and(|it| it.condition == Condition::Blocked)
                && self.model.is_group_member(colocation.primary);
            let blocked = follows_blocked_member
                || (is_for_all
                    && (self.is_blocked(colocation.primary)
                        || self.is_unassigned_clone(colocation.primary)))
                || (is_promoted && self.is_promotion_blocked(colocation.primary));
            if colocation.score != Score::INFINITY || !colocation.blocks_dependent {
                continue;
            }

            if colocation.dependent_role == Some(Role::Promoted)
                && self.is_blocked(colocation.primary)
            {
                for &leaf in self.model.leaves(colocation.dependent) {
                    if std::mem::take(&mut self.promotes[leaf]) {
                        self.blockers.entry(leaf).or_insert(Blocker::Colocation(at));
                        changed = true;
                    }
                }
            }
            if blocked {
                for &leaf in self.model.leaves(colocation.dependent) {
                    if std::mem::take(&mut self.starts[leaf]) {
                        self.blockers.entry(leaf).or_insert(Blocker::Colocation(at));
                        changed = true;
                    }
                }
            }
        }
        changed
    }

    /// Returns whether an ordering applies between the instances `first` and `then`. For interleaved clones, it applies
    /// only on the same node.
    fn ordering_applies(
        &self,
        order: &ModelOrdering<'_>,
        unit: UnitId,
        first: UnitId,
        then: UnitId,
    ) -> bool {
        let is_free = match self.model.units[unit].kind {
            UnitKind::Clone { clone_min, .. } => clone_min > 0 || order.any_instance_suffices,
            _ => true,
        };
        is_free || !self.model.is_interleaved(order.then) || self.host(first) == self.host(then)
    }

    /// Returns whether the virtual machine `then` must wait for a start on its own guest node, so that neither can start.
    fn waits_for_own_guest(&self, order: &ModelOrdering<'_>, then: UnitId) -> bool {
        if self.model.containment.is_empty()
            || self.state.running[then].is_some()
            || !self.propagates_restarts(order)
        {
            return false;
        }
        let starts = order
            .first
            .iter()
            .filter(|(_, action)| *action == OrderAction::Start);
        let mut nodes = starts
            .flat_map(|(unit, _)| self.model.leaves(*unit))
            .filter_map(|leaf| self.nodes[*leaf]);
        nodes.any(|node| self.model.nodes[node].container == Some(then))
    }

    /// Returns the node assigned to an instance or, in a bundle, to its container.
    fn host(&self, leaf: UnitId) -> Option<NodeId> {
        let node = self.nodes[leaf]?;
        match self.model.nodes[node].container {
            Some(container) if self.model.is_bundle_node(node) => self.nodes[container],
            _ => Some(node),
        }
    }

    /// Returns whether an action is unnecessary because the instance already runs on its assigned node in the required
    /// role.
    fn is_done(&self, action: OrderAction, leaf: UnitId) -> bool {
        let running = self.state.running[leaf];
        running.is_some_and(|running| {
            Some(running.node) == self.nodes[leaf]
                && self.own_restart(leaf).is_none()
                && (action != OrderAction::Promote || running.role == InstanceRole::Promoted)
        })
    }

    fn is_runnable(&self, action: OrderAction, leaf: UnitId) -> bool {
        match action {
            OrderAction::Start => self.starts[leaf],
            OrderAction::Promote => self.starts[leaf] && self.promotes[leaf],
            OrderAction::Stop | OrderAction::Demote => false,
        }
    }

    /// Returns whether the start of a resource is scheduled but unrunnable. Always false for a group, which does not
    /// block its dependents.
    fn is_blocked(&self, unit: UnitId) -> bool {
        if matches!(self.model.units[unit].kind, UnitKind::Group { .. }) {
            return false;
        }
        let leaves = self.model.leaves(unit);
        let mut placed = leaves
            .iter()
            .filter(|leaf| self.nodes[**leaf].is_some())
            .peekable();
        if placed.peek().is_none() {
            // An unassigned resource still gets an (unrunnable) start action if an ordering depends on it.
            let waits =
                |order: &ModelOrdering<'_>| order.first.contains(&(unit, OrderAction::Start));
            return self.model.orderings.iter().any(waits);
        }
        // A blocked resource stays on its node, and so does what is colocated with it.
        placed.all(|leaf| !self.starts[*leaf] && self.state.is_managed(self.model, *leaf))
    }

    /// Returns whether `unit` is a clone without any assigned instance. Its start is still scheduled, which blocks
    /// dependents that were assigned before it, as in a colocation loop.
    fn is_unassigned_clone(&self, unit: UnitId) -> bool {
        let is_clone = self.model.is_clone(unit);
        let leaves = self.model.leaves(unit);
        is_clone && leaves.iter().all(|leaf| self.nodes[*leaf].is_none())
    }

    /// Returns whether a clone has instances chosen for promotion, and all of those promotions are blocked.
    fn is_promotion_blocked(&self, unit: UnitId) -> bool {
        let leaves = self.model.leaves(unit);
        let promoted = leaves
            .iter()
            .filter(|leaf| self.roles[**leaf] == InstanceRole::Promoted);
        let mut promoted = promoted.peekable();
        promoted.peek().is_some()
            && promoted.all(|leaf| !self.promotes[*leaf] || !self.starts[*leaf])
    }

    /// Returns whether the first actions of an ordering are complete or runnable, so that the action of the instance
    /// `then` can run.
    fn is_ordering_satisfied(&self, order: &ModelOrdering<'_>, then: UnitId) -> bool {
        let mut first = order
            .first
            .iter()
            .filter(|(_, action)| action.is_upward())
            .peekable();
        if first.peek().is_none() {
            return true;
        }

        let mut is_done = |(unit, action): &(UnitId, OrderAction)| {
            let UnitKind::Clone {
                instances,
                clone_min,
                ..
            } = &self.model.units[*unit].kind
            else {
                let leaves = self.model.leaves(*unit);
                return leaves.iter().all(|leaf| self.is_runnable(*action, *leaf));
            };

            // An asymmetrical ordering does not hold back an interleaved instance that has no partner on its node.
            let mut leaves = self.model.leaves(*unit).iter();
            if !order.is_symmetrical
                && self.model.is_interleaved(order.then)
                && !leaves.any(|it| self.ordering_applies(order, *unit, *it, then))
            {
                return true;
            }

            let instances = instances.iter().filter(|instance| {
                let leaves = self.model.leaves(**instance);
                let mut leaves = leaves.iter();
                leaves.all(|leaf| {
                    self.ordering_applies(order, *unit, *leaf, then)
                        && self.is_runnable(*action, *leaf)
                })
            });
            instances.count() >= (*clone_min).max(1)
        };
        if order.needs_all {
            first.all(&mut is_done)
        } else {
            first.any(&mut is_done)
        }
    }
}
