//! Finds the instances that keep their node in a transition, but must restart.

use super::Actions;
use crate::cluster::OrderAction;
use crate::simulation::drill::index::{PerUnit, UnitId};
use crate::simulation::drill::model::{ModelOrdering, MultipleActive, UnitKind};
use crate::simulation::drill::outcome::InstanceRole;
use crate::simulation::drill::state::{ClusterState, Condition};

/// The reason why an instance restarts on the same node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::simulation::drill) enum RestartReason {
    /// The instance itself has failed.
    Failed,
    /// The configuration of the instance has changed.
    Redefined,
    /// The preceding group member `first` starts or restarts.
    InGroup { first: UnitId },
    /// The container or address `first`, which the instance needs, starts or restarts.
    InContainer { first: UnitId },
    /// The ordering with the index `order` forces the restart, because the instance `first` starts, stops or is
    /// promoted.
    Ordered { order: usize, first: UnitId },
}

impl Actions<'_, '_> {
    /// Returns the reason why an instance must stop whatever the other resources do.
    pub(super) fn own_restart(&self, leaf: UnitId) -> Option<RestartReason> {
        let state = self.state;
        let running = state.running[leaf].filter(|_| state.is_managed(self.model, leaf))?;
        let keeps_one =
            self.model.units[leaf].recovery.multiple_active == MultipleActive::StopUnexpected;
        let has_failed = running.condition.is_failed()
            || running.condition == Condition::Restarting
            || (self.fenced.contains_key(&running.node) && self.nodes[leaf] == Some(running.node))
            || (state.is_duplicated(leaf) && !keeps_one)
            || state
                .migration_target(leaf)
                .is_some_and(|it| self.nodes[leaf] != Some(it));
        if has_failed {
            return Some(RestartReason::Failed);
        }
        (running.condition == Condition::Redefined).then_some(RestartReason::Redefined)
    }

    /// Returns whether an ordering restarts its second resource. One that any of several starts satisfies does not.
    pub(super) fn propagates_restarts(&self, order: &ModelOrdering<'_>) -> bool {
        let needs_some = |(unit, _): &(UnitId, OrderAction)| match self.model.units[*unit].kind {
            UnitKind::Clone { clone_min, .. } => clone_min > 0 || order.any_instance_suffices,
            _ => false,
        };
        order.then_action == OrderAction::Start
            && order.is_symmetrical
            && order.needs_all
            && !order.first.iter().any(needs_some)
    }

    /// Returns each container or address with the instance that needs it, including those on guest nodes.
    fn contained(&self) -> impl Iterator<Item = (UnitId, UnitId)> {
        let nodes = self.nodes.indexed();
        let guests =
            nodes.filter_map(|(leaf, node)| Some((self.model.nodes[(*node)?].container?, leaf)));
        self.model.containment.iter().copied().chain(guests)
    }

    /// Returns the restart reason of each instance: its own failure, or an action that is ordered before it.
    pub(super) fn restarts(&self, state: &ClusterState) -> PerUnit<Option<RestartReason>> {
        let is_new = |leaf: UnitId| {
            let node = state.running[leaf].map(|it| it.node);
            let is_broken =
                self.own_restart(leaf) == Some(RestartReason::Failed) || state.is_duplicated(leaf);
            let is_live =
                self.model.units[leaf].allow_migrate && node.is_some_and(|it| state.is_online(it));
            self.starts[leaf] && ((node != self.nodes[leaf] && !is_live) || is_broken)
        };
        let is_newly_promoted = |leaf: UnitId| {
            let role = state.running[leaf]
                .filter(|it| it.condition != Condition::Demoting)
                .map(|it| it.role);
            self.starts[leaf] && self.promotes[leaf] && role != Some(InstanceRole::Promoted)
        };
        // A promoted instance is demoted before it moves, and no resource waits for its start.
        let is_demoted = |leaf: UnitId| {
            let old = state.running[leaf].filter(|it| state.is_online(it.node));
            old.is_some_and(|it| it.role == InstanceRole::Promoted) && !self.promotes[leaf]
        };

        let own = |leaf: UnitId| {
            let stays = state.running[leaf].map(|it| it.node) == self.nodes[leaf];
            // A resource that moves also migrates, unless it has failed.
            self.own_restart(leaf)
                .filter(|it| self.starts[leaf] && (stays || *it == RestartReason::Failed))
        };
        let mut restarts: PerUnit<_> = self.starts.ids().map(own).collect();
        let stays = |leaf: UnitId| {
            self.starts[leaf]
                && state.running[leaf].is_some()
                && !is_new(leaf)
                && state.is_managed(self.model, leaf)
        };

        // Marks group members restarted by a stop ordering. These do not restart resources ordered after their group.
        let mut quiet = self.starts.with_each(false);
        let mut changed = true;
        while changed {
            changed = false;
            for (leaf, after) in self.restarts_from_stop_orderings(state, &restarts) {
                changed = true;
                restarts[leaf].get_or_insert(after);
                quiet[leaf] = self.model.is_group_member(leaf);
            }

            for (first, then) in self.model.group_neighbors() {
                let is_forced = is_new(first) || restarts[first].is_some();
                if is_forced && stays(then) && restarts[then].is_none() {
                    restarts[then] = Some(RestartReason::InGroup { first });
                    quiet[then] = quiet[first];
                    changed = true;
                }
            }

            for (first, then) in self.contained() {
                if (is_new(first) || restarts[first].is_some())
                    && stays(then)
                    && restarts[then].is_none()
                {
                    restarts[then] = Some(RestartReason::InContainer { first });
                    changed = true;
                }
            }

            let orderings = self
                .model
                .orderings
                .iter()
                .enumerate()
                .filter(|(_, it)| self.propagates_restarts(it));

            for (at, order) in orderings {
                for &leaf in self.model.leaves(order.then) {
                    if !stays(leaf) || restarts[leaf].is_some() {
                        continue;
                    }

                    let first = order.first.iter().find_map(|(unit, action)| {
                        let mut first = self.model.leaves(*unit).iter().copied();
                        // To what is no clone, only the instance on its own node matters. Any replica of a bundle does.
                        let is_near_only = self.model.is_clone(*unit)
                            && self.model.bundle(*unit).is_none()
                            && !self.model.is_clone(order.then);
                        let is_new = |candidate: UnitId| match action {
                            OrderAction::Promote => is_newly_promoted(candidate),
                            _ => is_new(candidate),
                        };
                        // The restart of an unpromoted instance repeats no promotion.
                        let is_again = |candidate: UnitId| {
                            restarts[candidate].is_some()
                                && !quiet[candidate]
                                && (*action != OrderAction::Promote || self.promotes[candidate])
                        };
                        // A live migration need not wait for a demotion.
                        let migrates = state.running[leaf].map(|it| it.node) != self.nodes[leaf];
                        first.find(|candidate| {
                            action.is_upward()
                                && !(migrates && *action == OrderAction::Promote)
                                && (is_new(*candidate) || is_again(*candidate))
                                && (!is_near_only
                                    || (self.nodes[*candidate] == self.nodes[leaf]
                                        && !is_demoted(*candidate)))
                                && self.ordering_applies(order, *unit, *candidate, leaf)
                        })
                    });
                    restarts[leaf] = first.map(|first| RestartReason::Ordered { order: at, first });
                    changed |= restarts[leaf].is_some();
                }
            }
        }
        restarts
    }

    /// Returns the instances that keep their node, but restart because their stop is ordered after another stop.
    fn restarts_from_stop_orderings(
        &self,
        state: &ClusterState,
        restarts: &PerUnit<Option<RestartReason>>,
    ) -> Vec<(UnitId, RestartReason)> {
        let stays = |leaf: &UnitId| {
            let node = state.running[*leaf].map(|it| it.node);
            node.is_some() && self.starts[*leaf] && node == self.nodes[*leaf]
        };
        let stops = |leaf: &UnitId| {
            state.running[*leaf].is_some() && (!stays(leaf) || restarts[*leaf].is_some())
        };
        let machine = |leaf: UnitId| {
            state.running[leaf].map(|it| ClusterState::machine(&state.running, self.model, it.node))
        };

        let mut found = Vec::new();
        for (at, order) in self.model.orderings.iter().enumerate() {
            if order.then_action != OrderAction::Stop || !order.is_symmetrical {
                continue;
            }

            let then = self.model.leaves(order.then).iter().copied();
            for leaf in then.filter(|it| stays(it) && restarts[*it].is_none()) {
                let mut stopped = order
                    .first
                    .iter()
                    .filter(|(_, action)| *action == OrderAction::Stop);
                let first = stopped.find_map(|(unit, _)| {
                    // Between two stops, it is the `interleave` of the first clone that counts.
                    let is_near_only = match self.model.units[order.then].kind {
                        UnitKind::Clone { .. } => self.model.is_interleaved(*unit),
                        UnitKind::Group { .. } => false,
                        UnitKind::Primitive => self.model.is_clone(*unit),
                    };
                    let mut leaves = self.model.leaves(*unit).iter().copied();
                    leaves.find(|it| stops(it) && (!is_near_only || machine(*it) == machine(leaf)))
                });
                found
                    .extend(first.map(|first| (leaf, RestartReason::Ordered { order: at, first })));
            }
        }
        found
    }
}
