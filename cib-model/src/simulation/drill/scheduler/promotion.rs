//! Chooses which instances of a promotable clone to promote.

use std::cmp::Reverse;

use super::propagate::Propagation;
use super::trace::difference;
use super::{Cause, Scheduler};
use crate::simulation::drill::index::{NodeId, PerNode, UnitId};
use crate::simulation::drill::model::TargetRole;
use crate::simulation::drill::outcome::InstanceRole;
use crate::simulation::drill::release::Change;
use crate::text::hash::HashMap;
use crate::value::{Role, Score};

impl Scheduler<'_, '_> {
    /// Returns the sum of the promotion scores of these primitives on a node, or `None` if no agent has set one.
    fn promotion_score(&self, first: &[UnitId], node: NodeId) -> Option<Score> {
        let scores = first.iter().filter_map(|leaf| {
            self.state
                .promotion
                .get(&(*leaf, self.attribute_node(*leaf, node)?))
        });
        scores.copied().reduce(Score::plus)
    }

    /// Returns the node on which Pacemaker looks for the attributes of an instance on `node`.
    fn attribute_node(&self, unit: UnitId, node: NodeId) -> Option<NodeId> {
        if self.has(Change::ScoreOfAssignedHost) && self.model.has_host_attributes(unit) {
            self.nodes[self.model.nodes[node].container?]
        } else {
            Some(self.state.attribute_node(self.model, unit, node))
        }
    }

    /// Returns, for each node, whether one of the instances runs on it.
    fn occupied_nodes(&self, instances: &[UnitId]) -> PerNode<bool> {
        let mut taken = self.model.nodes.with_each(false);
        for instance in instances {
            if let Some(node) = self.state.node_of(self.model, *instance) {
                taken[node] = true;
            }
        }
        taken
    }

    /// Returns whether the promotion score on a node applies to an instance. A running instance uses only the scores of
    /// its own node and of unoccupied nodes.
    fn promotion_score_applies(
        &self,
        taken: &PerNode<bool>,
        instance: UnitId,
        node: NodeId,
    ) -> bool {
        let own = self.state.node_of(self.model, instance);
        !taken[node] || own.is_none_or(|own| own == node)
    }

    /// Adds positive promotion scores to the node scores of the instances. The highest becomes an instance's priority.
    pub(super) fn add_promotion_scores(&mut self, instances: &[UnitId]) {
        let taken = self.occupied_nodes(instances);
        for instance in instances {
            let score_keys = self.model.promotion_score_keys(instances, *instance);
            for node in self.model.nodes.ids() {
                let is_allowed = self.is_up(node) && self.scores[*instance].allows(node);
                if !is_allowed || !self.promotion_score_applies(&taken, *instance, node) {
                    continue;
                }
                let score = self.promotion_score(score_keys, node);
                if let Some(score) = score.filter(|it| *it > Score::ZERO) {
                    let before = self.snapshot_scores(*instance);
                    self.scores[*instance].add(node, score);
                    self.priorities[*instance] = self.priorities[*instance].max(score);
                    self.record_changes(*instance, before, Cause::Promotion);
                }
            }
        }
    }

    /// Promotes the instances with the highest priority, within `limits` (`promoted-max` and `promoted-node-max`).
    pub(super) fn promote(&mut self, clone: UnitId, instances: &[UnitId], limits: (usize, usize)) {
        let mut candidates = Vec::new();
        let taken = self.occupied_nodes(instances);
        for instance in self.sorted[clone].clone() {
            if let Some(node) = self.nodes[instance] {
                let applies = self.promotion_score_applies(&taken, instance, node);
                let score_keys = self.model.promotion_score_keys(instances, instance);
                self.priorities[instance] = self.promotion_priority(
                    clone,
                    instance,
                    node,
                    if applies { score_keys } else { &[] },
                );
                self.apply_promotion_colocations(instance, node);
                self.apply_bundle_colocations(instance, node);
            }
            let node = self.nodes[instance];

            for &unit in self.model.leaves(instance).iter().chain([&instance]) {
                if self.nodes[unit].is_some() {
                    self.roles[unit] = InstanceRole::Unpromoted;
                }
            }

            candidates.push((
                instance,
                node,
                node.map_or(Score::MINUS_INFINITY, |_| self.priorities[instance]),
            ));
        }

        self.add_colocated_priorities(clone, &mut candidates);
        let priorities: HashMap<_, _> = candidates
            .iter()
            .map(|(instance, _, score)| (*instance, *score))
            .collect();
        let (mut left, max_per_node) = limits;
        // An instance can be passed over if it shares its node.
        let needed = if self.model.is_unique_clone(clone) {
            instances.len()
        } else {
            left
        };
        let sorted = self.sort_instances(
            &self.sorted[clone].clone(),
            needed,
            |scheduler, instance| {
                let leaves = scheduler.model.leaves(instance).iter();
                let role = leaves
                    .filter_map(|it| Some(scheduler.state.running[*it]?.role))
                    .max();
                Reverse((priorities[&instance], role))
            },
        );
        self.sorted[clone].clone_from(&sorted);

        let mut taken = self.model.nodes.with_each(0);
        for instance in sorted {
            let score = priorities[&instance];
            let Some(node) = self.nodes[instance].filter(|node| taken[*node] < max_per_node) else {
                continue;
            };
            if left == 0 || score < Score::ZERO {
                continue;
            }

            left -= 1;
            taken[node] += 1;
            self.roles[instance] = InstanceRole::Promoted;

            for &leaf in self.model.leaves(instance) {
                self.roles[leaf] = InstanceRole::Promoted;
            }
        }
    }

    /// Returns the promotion priority of an instance from its agent's score and location constraints.
    fn promotion_priority(
        &mut self,
        clone: UnitId,
        instance: UnitId,
        node: NodeId,
        score_keys: &[UnitId],
    ) -> Score {
        let model = self.model;
        let place = (instance, node);
        let leaves = model.leaves(instance);
        let is_whole = leaves.iter().all(|leaf| self.nodes[*leaf].is_some());
        let mut tickets = model.tickets.iter();
        let lacked = tickets.find(|(unit, ..)| *unit == clone);
        if !is_whole
            || lacked.is_some()
            || model.units[instance].target_role == TargetRole::Unpromoted
        {
            let cause = lacked.map_or(Cause::NotPromotable, |(_, ticket, _)| Cause::Ticket(ticket));
            self.record_promotion_change(place, Score::MINUS_INFINITY, cause);
            return Score::MINUS_INFINITY;
        }
        if let Some(fixed) = self.fixed_promotion_priority(instance, node) {
            return fixed;
        }

        let known = self.promotion_score(score_keys, node);
        let mut score = known.unwrap_or(Score::new(-1));
        self.record_promotion_change(place, score, Cause::Promotion);

        for (more, location) in self.promotion_locations(clone, node) {
            score = score.plus(more);
            self.record_promotion_change(place, more, Cause::Location(location));
        }
        score
    }

    /// Applies the colocations of an assigned instance to its promotion priority.
    fn apply_promotion_colocations(&mut self, instance: UnitId, node: NodeId) {
        let Some(&first) = self.model.leaves(instance).first() else {
            return;
        };
        // In a group, they apply to the first member.
        if first != instance && !self.has(Change::CountPromotionColocationOnce) {
            return;
        }

        for &at in &*self.colocations_as_dependent(instance) {
            let colocation = &self.model.colocations[at];
            let before = self.priorities[instance];
            self.priorities[first] = before;
            self.apply_colocation(first, colocation.primary, colocation);
            let after = self.priorities[first];
            self.priorities[instance] = after;
            if after != before {
                self.record_promotion_change(
                    (instance, node),
                    difference(before, after),
                    Cause::Colocation(at),
                );
            }
        }
    }

    /// Adds the scores of resources colocated with the promoted role to the priority of each eligible instance.
    /// Dependents of the clone then see these priorities in its node scores.
    fn add_colocated_priorities(
        &mut self,
        clone: UnitId,
        candidates: &mut [(UnitId, Option<NodeId>, Score)],
    ) {
        for (_, node, score) in &*candidates {
            if let Some(node) = node.filter(|_| *score >= Score::ZERO) {
                self.scores[clone].add(node, *score);
            }
        }

        self.is_propagating[clone] = true;
        for &at in &*self.colocations_as_dependent(clone) {
            let colocation = &self.model.colocations[at];
            if colocation.dependent_role == Some(Role::Promoted)
                && !self.has(Change::CountPromotionColocationOnce)
            {
                let propagation = Propagation {
                    force: colocation.score == Score::INFINITY,
                    ..self.propagation(at)
                };
                self.propagate_to(clone, colocation.primary, propagation);
                self.record_propagated_priorities(candidates);
            }
        }

        for &at in &*self.colocations_as_primary(clone) {
            let colocation = &self.model.colocations[at];
            if colocation.primary_role == Some(Role::Promoted) && self.has_influence(at) {
                let propagation = Propagation {
                    keep_non_negative: true,
                    ..self.propagation(at)
                };
                self.propagate_to(clone, colocation.dependent, propagation);
                self.record_propagated_priorities(candidates);
            }
        }

        self.is_propagating[clone] = false;
        for (instance, node, score) in candidates {
            let Some(node) = *node else { continue };
            if *score >= Score::ZERO && self.state.is_managed(self.model, *instance) {
                *score = self.scores[clone][node].unwrap_or(*score);
            }
            self.record_final_priority((*instance, node), *score);
        }
    }
}
