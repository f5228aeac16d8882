//! Executes scheduler decisions as transitions: drops blocked actions, and computes the next cluster state.

mod log;
pub(super) mod restart_cause;
mod restarts;

use std::collections::BTreeMap;

use log::TransitionLog;
pub(super) use restarts::RestartReason;

use super::model::{Model, ModelOrdering, UnitKind};
use super::outcome::InstanceRole;
use super::scheduler::trace::selection::TracedResources;
use super::scheduler::{Decision, schedule};
use super::state::{ClusterState, Running};
use crate::cluster::OrderAction;
use crate::value::{Role, Score};

/// The maximum number of transitions before the cluster is considered never to settle.
const MAX_TRANSITIONS: usize = 25;

/// The reason why a simulation did not reach a stable state.
#[derive(Debug, Clone, Copy)]
pub(super) enum SettleError {
    TooLarge,
    /// The transition limit was reached. Contains an instance that still changed in the last transition.
    Endless(Option<usize>),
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
}

/// The result of one transition.
struct Transition {
    next: ClusterState,
    /// The restart reason of each instance, or `None` if it does not restart.
    restarts: Vec<Option<RestartReason>>,
    blockers: BTreeMap<usize, Blocker>,
}

/// A stable cluster state, with the data that explains how it was reached.
#[derive(Debug)]
pub(super) struct Settled<'v> {
    pub(super) state: ClusterState,
    /// The last decision that changed the queried resources. This is the final decision if none did, or if one of them
    /// is blocked.
    pub(super) decision: Decision<'v>,
    /// The instances whose start or promotion was blocked in `decision`, with the reasons.
    pub(super) blockers: BTreeMap<usize, Blocker>,
    pub(super) log: TransitionLog<'v>,
}

/// Runs the scheduler and executes its transitions until the state no longer changes.
pub(super) fn settle<'v>(
    model: &Model<'v>,
    from: &ClusterState,
    traced: &TracedResources,
) -> Result<Settled<'v>, SettleError> {
    settle_observed(model, from, traced, |_, _, _| {})
}

/// Like [`settle`], and calls `observe` for each transition, with the states before and after it and its restarts.
pub(super) fn settle_observed<'v>(
    model: &Model<'v>,
    from: &ClusterState,
    traced: &TracedResources,
    mut observe: impl FnMut(&ClusterState, &ClusterState, &[Option<RestartReason>]),
) -> Result<Settled<'v>, SettleError> {
    let mut state = from.clone();
    let (mut last_change, mut last_changed_unit) = (None, None);
    let mut log = TransitionLog::default();
    for _ in 0..MAX_TRANSITIONS {
        let decision = schedule(model, &state, traced).ok_or(SettleError::TooLarge)?;
        let Transition {
            mut next,
            restarts,
            blockers,
        } = execute_transition(model, &state, &decision);
        log.add(model, (&state, &next), &restarts);
        observe(&state, &next, &restarts);
        next.normalize_clones(model);
        if next == state {
            // If a queried resource is still blocked, the final decision explains it better than an earlier move.
            let waits = traced.queried.iter().any(|it| blockers.contains_key(it));
            let (decision, blockers) = last_change
                .filter(|_| !waits)
                .unwrap_or((decision, blockers));
            return Ok(Settled {
                state,
                decision,
                blockers,
                log,
            });
        }
        let has_changed =
            |it: &usize| state.running[*it] != next.running[*it] || restarts[*it].is_some();
        // Keep the decision that restarts a related failed resource: it explains more than the later ones.
        let is_again = state
            .pending_failure
            .is_some_and(|it| traced.contains(it) && restarts[it].is_some());
        if is_again || traced.queried.iter().any(has_changed) {
            last_change = Some((decision, blockers));
        }
        last_changed_unit = (0..model.units.len()).find(has_changed);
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
    let mut actions = Actions {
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
        blockers: BTreeMap::new(),
    };
    while actions.block_unrunnable() {}
    let restarts = actions.restarts(state);
    let mut next = state.clone();
    next.pending_failure = None;
    next.redefined.clear();
    for (at, unit) in model.units.iter().enumerate() {
        // An unmanaged resource is left as it is while its node is online.
        let is_left_alone =
            !unit.is_managed && state.running[at].is_some_and(|it| state.is_online(it.node));
        if matches!(unit.kind, UnitKind::Primitive) && !is_left_alone {
            // Even if starts are disabled, running resources keep running.
            let may_run = |node: &usize| {
                !model.starts_disabled || state.running[at].is_some_and(|it| it.node == *node)
            };
            let node = decision.nodes[at].filter(|it| actions.starts[at] && may_run(it));
            let role = match decision.roles[at] {
                // A promoted instance that restarts is promoted again only in the next transition.
                InstanceRole::Promoted if !actions.promotes[at] || restarts[at].is_some() => {
                    InstanceRole::Unpromoted
                }
                role => role,
            };
            next.running[at] = node.map(|node| Running { node, role });
        }
    }
    Transition {
        next,
        restarts,
        blockers: actions.blockers,
    }
}

/// The start and promote actions of one transition, and which of them are still runnable.
struct Actions<'p, 'v> {
    model: &'p Model<'v>,
    state: &'p ClusterState,
    nodes: &'p [Option<usize>],
    roles: &'p [InstanceRole],
    starts: Vec<bool>,
    promotes: Vec<bool>,
    blockers: BTreeMap<usize, Blocker>,
}

impl Actions<'_, '_> {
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
                    && !self.is_ordering_satisfied(order, leaf)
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
        for leaf in 0..self.starts.len() {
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
            let blocked = is_for_all
                && (self.is_blocked(colocation.primary)
                    || self.is_unassigned_clone(colocation.primary))
                || is_promoted && self.is_promotion_blocked(colocation.primary);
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
        unit: usize,
        first: usize,
        then: usize,
    ) -> bool {
        let is_interleaved = matches!(
            self.model.units[order.then].kind,
            UnitKind::Clone {
                interleave: true,
                ..
            }
        );
        let is_free = match self.model.units[unit].kind {
            UnitKind::Clone { clone_min, .. } => clone_min > 0 || order.any_instance_suffices,
            _ => true,
        };
        is_free || !is_interleaved || self.nodes[first] == self.nodes[then]
    }

    /// Returns whether an action is unnecessary because the instance already runs on its assigned node in the required
    /// role.
    fn is_done(&self, action: OrderAction, leaf: usize) -> bool {
        let running = self.state.running[leaf];
        running.is_some_and(|it| {
            Some(it.node) == self.nodes[leaf]
                && self.state.pending_failure != Some(leaf)
                && !self.state.redefined.contains(&leaf)
                && (action != OrderAction::Promote || it.role == InstanceRole::Promoted)
        })
    }

    fn is_runnable(&self, action: OrderAction, leaf: usize) -> bool {
        match action {
            OrderAction::Start => self.starts[leaf],
            OrderAction::Promote => self.starts[leaf] && self.promotes[leaf],
            OrderAction::Stop | OrderAction::Demote => false,
        }
    }

    /// Returns whether the start of a resource is scheduled but unrunnable. Always false for a group, which does not
    /// block its dependents.
    fn is_blocked(&self, unit: usize) -> bool {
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
        placed.all(|leaf| !self.starts[*leaf])
    }

    /// Returns whether `unit` is a clone without any assigned instance. Its start is still scheduled, which blocks
    /// dependents that were assigned before it, as in a colocation loop.
    fn is_unassigned_clone(&self, unit: usize) -> bool {
        let is_clone = matches!(self.model.units[unit].kind, UnitKind::Clone { .. });
        let leaves = self.model.leaves(unit);
        is_clone && leaves.iter().all(|leaf| self.nodes[*leaf].is_none())
    }

    /// Returns whether a clone has instances chosen for promotion, and all of those promotions are blocked.
    fn is_promotion_blocked(&self, unit: usize) -> bool {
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
    fn is_ordering_satisfied(&self, order: &ModelOrdering<'_>, then: usize) -> bool {
        let mut first = order
            .first
            .iter()
            .filter(|(_, action)| action.is_upward())
            .peekable();
        if first.peek().is_none() {
            return true;
        }
        let mut is_done = |(unit, action): &(usize, OrderAction)| {
            let UnitKind::Clone {
                instances,
                clone_min,
                ..
            } = &self.model.units[*unit].kind
            else {
                let leaves = self.model.leaves(*unit);
                return leaves.iter().all(|leaf| self.is_runnable(*action, *leaf));
            };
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
