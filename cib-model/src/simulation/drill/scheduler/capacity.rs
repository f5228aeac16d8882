//! Applies node capacities and resource utilization when `placement-strategy` is not `default`.

use std::cmp::{Ordering, Reverse};

use super::propagate::Propagation;
use super::{AssignState, Cause, Scheduler};
use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::model::{PlacementStrategy, UnitKind};
use crate::simulation::drill::release::Change;
use crate::simulation::drill::scores::Scores;
use crate::value::Score;

impl Scheduler<'_, '_> {
    /// Bans the nodes that lack the capacity for a resource together with its mandatory colocations. If no node has
    /// that much, bans only the nodes that cannot fit the resource alone, and returns the one with the most room.
    pub(super) fn ban_full_nodes(&mut self, unit: UnitId) -> Option<NodeId> {
        if self.model.strategy == PlacementStrategy::Default {
            return None;
        }

        let own = self.model.units[unit].utilization.clone();
        let mut all = own.clone();
        for other in self.unassigned_colocated(unit) {
            let utilization = &self.model.units[other].utilization;
            all.iter_mut()
                .zip(utilization)
                .for_each(|(sum, it)| *sum += it);
        }

        let has_room = |node: NodeId, utilization: &[i64]| {
            let mut pairs = self.free[node].iter().zip(utilization);
            pairs.all(|(free, needed)| free >= needed)
        };
        let nodes = self.model.nodes.ids();
        let allowed = nodes
            .clone()
            .filter(|node| self.is_up(*node) && self.scores[unit].allows(*node));
        let fits = allowed.clone().any(|node| has_room(node, &all));
        let roomiest = allowed
            .filter(|_| !fits)
            .min_by(|one, other| self.compare_capacity(*one, *other));
        let utilization = if fits { all } else { own };
        let full: Vec<_> = nodes
            .filter(|node| !has_room(*node, &utilization))
            .collect();
        let before = self.snapshot_scores(unit);

        for node in full {
            self.scores[unit].ban(node);
        }

        self.record_changes(unit, before, Cause::Capacity);
        roomiest
    }

    /// Returns the unassigned resources that must run with `unit`, through any chain of mandatory colocations.
    fn unassigned_colocated(&self, unit: UnitId) -> Vec<UnitId> {
        let mut found = vec![unit];
        let mut at = 0;
        while let Some(one) = found.get(at).copied() {
            at += 1;
            let as_dependent = self.colocations_as_dependent(one);
            let as_primary = self.colocations_as_primary(one);

            let primaries = as_dependent
                .iter()
                .map(|at| (*at, self.model.colocations[*at].primary));
            let dependents = as_primary
                .iter()
                .map(|at| (*at, self.model.colocations[*at].dependent));
            for (colocation, other) in primaries.chain(dependents) {
                let is_clone = self.model.is_clone(other);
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
    pub(super) fn consume_capacity(&mut self, unit: UnitId, node: NodeId, sign: i64) {
        let utilization = &self.model.units[unit].utilization;
        let free = self.free[node].iter_mut();
        free.zip(utilization)
            .for_each(|(free, needed)| *free -= sign * needed);
    }

    /// Compares two nodes by their free capacity, if the strategy is `balanced`.
    pub(super) fn compare_free_capacity(&self, one: NodeId, other: NodeId) -> Ordering {
        if self.model.strategy == PlacementStrategy::Balanced {
            self.compare_capacity(one, other)
        } else {
            Ordering::Equal
        }
    }

    /// Compares two nodes. The one with more free capacity in more attributes sorts first.
    // Few clusters need this, so it stays out of the loops that inline `compare_equal_nodes`.
    #[inline(never)]
    fn compare_capacity(&self, one: NodeId, other: NodeId) -> Ordering {
        let pairs = self.free[one].iter().zip(&self.free[other]);
        let sum: i64 = pairs.map(|(one, other)| (other - one).signum()).sum();
        sum.cmp(&0)
    }

    /// Returns the top-level resources in assignment order: by priority and then, if utilization is used, by node
    /// scores.
    pub(super) fn assignment_order(&mut self) -> Vec<UnitId> {
        let mut top = self.model.top.clone();
        if self.model.strategy == PlacementStrategy::Default {
            return top;
        }

        let mut nodes: Vec<NodeId> = Vec::new();
        for node in self.model.nodes.ids() {
            let rank = |it: NodeId| self.model.nodes[it].rank;
            let comes_after = |other: &NodeId| {
                (self.is_up(*other).cmp(&self.is_up(node)))
                    .then(self.compare_free_capacity(node, *other))
                    .then(rank(node).cmp(&rank(*other)))
                    .is_lt()
            };
            let at = nodes.iter().position(comes_after).unwrap_or(nodes.len());
            nodes.insert(at, node);
        }

        let mut keys = self.model.units.with_each(None);
        for unit in &top {
            let scores = self.scores_with_primaries(*unit);
            let score = |node: Option<NodeId>| {
                Reverse(
                    node.and_then(|it| scores[it])
                        .unwrap_or(Score::MINUS_INFINITY),
                )
            };
            let current = self
                .model
                .leaves(*unit)
                .iter()
                .find_map(|it| self.state.running[*it]);
            let all: Vec<_> = nodes.iter().map(|node| score(Some(*node))).collect();
            keys[*unit] = Some((
                Reverse(self.model.units[*unit].priority),
                score(current.map(|it| it.node)),
                all,
            ));
        }

        top.sort_by(|one, other| keys[*one].cmp(&keys[*other]));
        top
    }

    /// Returns the node scores of a resource, with those of its primaries added. A group has those of its last member.
    fn scores_with_primaries(&mut self, unit: UnitId) -> Scores {
        let is_group = matches!(self.model.units[unit].kind, UnitKind::Group { .. });
        let last_member = self
            .model
            .children(unit)
            .last()
            .copied()
            .filter(|_| is_group);
        let from = last_member.unwrap_or(unit);
        let mut scores = self.scores[from].clone();
        // Where the first member does not have the colocations of the group yet, they follow.
        let group = (from != unit && !self.has(Change::StaticInheritance)).then_some(unit);
        (self.is_propagating[unit], self.is_propagating[from]) = (true, true);

        for dependent in std::iter::once(from).chain(group) {
            if !self.has_allowed_node(&scores) {
                break;
            }

            for &at in &*self.colocations_as_dependent(dependent) {
                let propagation = Propagation {
                    towards_primaries: true,
                    ..self.propagation(at)
                };
                self.propagate_scores(self.model.colocations[at].primary, &mut scores, propagation);
            }
        }

        (self.is_propagating[unit], self.is_propagating[from]) = (false, false);
        scores
    }
}
