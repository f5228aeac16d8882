//! Decides the order in which the instances of a clone are assigned and promoted.

use std::cmp::Reverse;

use super::Scheduler;
use super::propagate::Propagation;
use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::release::Change;
use crate::simulation::drill::scores::Scores;
use crate::value::Score;

impl Scheduler<'_, '_> {
    /// Sorts instances by `first_key`, and equal ones by how good a claim they have to their current node. Only
    /// the order of the first `needed` instances is exact.
    pub(super) fn sort_instances<K: Ord + Copy>(
        &mut self,
        instances: &[UnitId],
        needed: usize,
        first_key: impl Fn(&Self, UnitId) -> K,
    ) -> Vec<UnitId> {
        let mut keyed = Vec::with_capacity(instances.len());
        for &instance in instances {
            let current = self.state.node_of(self.model, instance);
            let node = current.filter(|it| self.scores[instance].allows(*it));
            let key = (
                first_key(self, instance),
                current != node,
                Reverse(self.priorities[instance]),
                node.is_none(),
                node.map(|it| (!self.is_up(it), self.has_failed(instance))),
            );
            keyed.push((key, node, Reverse(Score::ZERO), instance));
        }

        keyed.sort_by_key(|it| it.0);
        // Evaluating all colocations is expensive, so do it only to break ties.
        let mut sorted = 0;
        for tie in keyed.chunk_by_mut(|one, other| one.0 == other.0) {
            let is_needed = sorted < needed;
            sorted += tie.len();
            if !is_needed || tie.len() == 1 || tie[0].1.is_none() {
                continue;
            }

            for (_, node, score, instance) in &mut *tie {
                *score =
                    Reverse(node.map_or(Score::ZERO, |it| self.colocation_score(*instance, it)));
            }

            let number = |instance: UnitId| self.model.units[instance].number;
            if self.has(Change::NumericInstanceOrder) {
                tie.sort_by_key(|(.., score, instance)| (*score, number(*instance)));
            } else {
                // These releases leave two instances as they are if the first has a negative score.
                merge_sort(tie, &|(.., one, first), (.., other, second)| {
                    if one == other {
                        number(*first).to_string() <= number(*second).to_string()
                    } else {
                        one < other || one.0 < Score::ZERO
                    }
                });
            }
        }
        keyed.into_iter().map(|(.., instance)| instance).collect()
    }

    /// Returns whether a primitive of the instance has failed, and is not recovered yet.
    fn has_failed(&self, instance: UnitId) -> bool {
        let mut leaves = self.model.leaves(instance).iter();
        leaves.any(|it| self.state.running[*it].is_some_and(|it| it.condition.is_failed()))
    }

    /// Returns the score that the colocations of an instance's clone give to one node.
    fn colocation_score(&mut self, instance: UnitId, node: NodeId) -> Score {
        let clone = self.model.units[instance].parent;
        let unit = clone
            .filter(|_| !self.has(Change::StaticInheritance))
            .unwrap_or(instance);
        let mut scores = Scores::uniform(self.model.nodes.len(), None);
        scores[node] = Some(Score::ZERO);
        let as_dependent = self.colocations_as_dependent(unit);

        let as_primary = self.colocations_as_primary(unit);
        let primaries = as_dependent.iter().map(|at| (*at, false));
        for (at, is_dependent) in primaries.chain(as_primary.iter().map(|at| (*at, true))) {
            if is_dependent && !self.has_influence_on(at, instance) {
                continue;
            }

            let colocation = &self.model.colocations[at];
            let other = if is_dependent {
                colocation.dependent
            } else {
                colocation.primary
            };
            let propagation = Propagation {
                node: Some(node),
                keep_non_negative: is_dependent,
                force: true,
                ..self.propagation(at)
            };
            self.propagate_scores(other, &mut scores, propagation);
        }
        scores[node].unwrap_or(Score::ZERO)
    }
}

/// Sorts by merging halves, as `GLib` does. The standard library's sort cannot be used, because `stays_first` is not a
/// total order.
fn merge_sort<T: Copy>(items: &mut [T], stays_first: &impl Fn(&T, &T) -> bool) {
    if items.len() < 2 {
        return;
    }
    let mut left = items[..items.len() / 2].to_vec();
    let mut right = items[items.len() / 2..].to_vec();
    merge_sort(&mut left, stays_first);
    merge_sort(&mut right, stays_first);
    let mut left = &left[..];
    let mut right = &right[..];
    for item in items {
        let takes_left = right.is_empty() || (!left.is_empty() && stays_first(&left[0], &right[0]));
        let side = if takes_left { &mut left } else { &mut right };
        (*item, *side) = (side[0], &side[1..]);
    }
}
