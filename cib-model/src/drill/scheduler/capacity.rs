//! Applies node capacities and resource utilization when `placement-strategy` is not `default`.

use std::cmp::{Ordering, Reverse};

use super::propagate::Propagation;
use super::{AssignState, Cause, Scheduler};
use crate::drill::model::{PlacementStrategy, UnitKind};
use crate::value::Score;

impl Scheduler<'_, '_> {
    /// Bans the nodes that lack the capacity for a resource together with its mandatory colocations. If no node has
    /// that much, bans only the nodes that cannot fit the resource alone.
    pub(super) fn ban_full_nodes(&mut self, unit: usize) {
        if self.model.strategy == PlacementStrategy::Default {
            return;
        }
        let own = self.model.units[unit].utilization.clone();
        let mut all = own.clone();
        for other in self.unassigned_colocated(unit) {
            let utilization = &self.model.units[other].utilization;
            all.iter_mut()
                .zip(utilization)
                .for_each(|(sum, it)| *sum += it);
        }
        let has_room = |node: usize, utilization: &[i64]| {
            let mut pairs = self.free[node].iter().zip(utilization);
            pairs.all(|(free, needed)| free >= needed)
        };
        let nodes = 0..self.model.nodes.len();
        let fits = nodes
            .clone()
            .any(|node| self.is_up(node) && self.scores[unit].allows(node) && has_room(node, &all));
        let utilization = if fits { all } else { own };
        let full: Vec<_> = nodes
            .filter(|node| !has_room(*node, &utilization))
            .collect();
        let before = self.snapshot_scores(unit);
        for node in full {
            self.scores[unit].ban(node);
        }
        self.record_changes(unit, before, Cause::Capacity);
    }

    /// Returns the unassigned resources that must run with `unit`, through any chain of mandatory colocations.
    fn unassigned_colocated(&self, unit: usize) -> Vec<usize> {
        let mut found = vec![unit];
        let mut at = 0;
        while let Some(one) = found.get(at).copied() {
            at += 1;
            let placing = self.colocations_as_dependent(one);
            let placing =
                placing.map(|colocation| (colocation, self.model.colocations[colocation].primary));
            let placed = self.colocations_as_primary(one);
            let placed =
                placed.map(|colocation| (colocation, self.model.colocations[colocation].dependent));
            for (colocation, other) in placing.chain(placed) {
                let is_clone = matches!(self.model.units[other].kind, UnitKind::Clone { .. });
                if is_clone || self.model.colocations[colocation].score != Score::INFINITY {
                    continue;
                }
                // A group has no utilization of its own, but it can have colocations.
                for one in self.model.leaves(other).iter().copied().chain([other]) {
                    if self.assign_state[one] == AssignState::Unassigned && !found.contains(&one) {
                        found.push(one);
                    }
                }
            }
        }
        found.split_off(1)
    }

    /// Subtracts a resource's utilization from the free capacity of a node. A `sign` of `-1` releases it again.
    pub(super) fn consume_capacity(&mut self, unit: usize, node: usize, sign: i64) {
        let utilization = &self.model.units[unit].utilization;
        let free = self.free[node].iter_mut();
        free.zip(utilization)
            .for_each(|(free, needed)| *free -= sign * needed);
    }

    /// Compares two nodes for the `balanced` strategy. The node with more free capacity in more attributes sorts first.
    pub(super) fn compare_free_capacity(&self, one: usize, other: usize) -> Ordering {
        if self.model.strategy != PlacementStrategy::Balanced {
            return Ordering::Equal;
        }
        let pairs = self.free[one].iter().zip(&self.free[other]);
        let sum: i64 = pairs.map(|(one, other)| (other - one).signum()).sum();
        sum.cmp(&0)
    }

    /// Returns the top-level resources in assignment order: by priority and then, if utilization is used, by node
    /// scores.
    pub(super) fn assignment_order(&mut self) -> Vec<usize> {
        let mut top = self.model.top.clone();
        if self.model.strategy == PlacementStrategy::Default {
            return top;
        }
        let mut nodes: Vec<usize> = Vec::new();
        for node in 0..self.model.nodes.len() {
            let rank = |it: usize| self.model.nodes[it].rank;
            let comes_after = |it: &usize| {
                self.compare_free_capacity(node, *it)
                    .then(rank(node).cmp(&rank(*it)))
                    .is_lt()
            };
            let at = nodes.iter().position(comes_after).unwrap_or(nodes.len());
            nodes.insert(at, node);
        }
        let mut keys = vec![None; self.model.units.len()];
        for unit in &top {
            let mut scores = self.scores[*unit].clone();
            // A group is banned from any node on which one of its members has failed.
            let failed = self.state.failed.iter();
            for (_, node) in failed.filter(|it| self.model.units[it.0].parent == Some(*unit)) {
                scores.ban(*node);
            }
            let propagation = Propagation {
                factor: 1.0,
                attribute: None,
                keep_non_negative: false,
                force: true,
                towards_primaries: true,
            };
            for colocation in self.colocations_as_dependent(*unit) {
                let primary = self.model.colocations[colocation].primary;
                let factor = crate::drill::scheduler::scores::factor(
                    self.model.colocations[colocation].score,
                );
                self.propagate_scores(
                    primary,
                    &mut scores,
                    Propagation {
                        factor,
                        ..propagation
                    },
                );
            }
            let current = self
                .state
                .node_of(self.model, *unit)
                .and_then(|node| scores[node]);
            let all: Vec<_> = nodes.iter().map(|node| Reverse(scores[*node])).collect();
            keys[*unit] = Some((
                Reverse(self.model.units[*unit].priority),
                Reverse(current),
                all,
            ));
        }
        top.sort_by(|one, other| keys[*one].cmp(&keys[*other]));
        top
    }
}
