//! Assigns clone instances to nodes.

use super::{AssignState, Cause, Scheduler};
use crate::simulation::drill::index::{NodeId, PerNode, UnitId};
use crate::simulation::drill::model::UnitKind;
use crate::simulation::drill::outcome::InstanceRole;
use crate::simulation::drill::release::Change;
use crate::simulation::drill::scores::Scores;

/// The number of a clone's instances that are assigned to each node, and the limit for it.
#[derive(Clone)]
struct Distribution {
    clone: UnitId,
    per_node: PerNode<usize>,
    max_per_node: usize,
}

impl Scheduler<'_, '_> {
    pub(super) fn assign_clone(&mut self, clone: UnitId) {
        let UnitKind::Clone {
            instances,
            max_per_node,
            promoted,
            ..
        } = &self.model.units[clone].kind
        else {
            return;
        };

        if promoted.is_some() {
            self.add_promotion_scores(instances);
        }
        self.assign_state[clone] = AssignState::Assigning;

        for &at in &*self.colocations_as_dependent(clone) {
            self.assign(self.model.colocations[at].primary, None);
        }
        for &at in &*self.colocations_as_primary(clone) {
            self.add_dependent_scores(clone, at);
        }

        self.distribute_instances(clone, instances, *max_per_node);
        if let Some(limits) = promoted {
            self.promote(clone, instances, *limits);
        }
        self.assign_state[clone] = AssignState::Assigned;
    }

    /// Distributes the instances of a clone. Running instances keep their node, up to an even share per node; the rest
    /// are assigned afterwards.
    pub(super) fn distribute_instances(
        &mut self,
        clone: UnitId,
        instances: &[UnitId],
        max_per_node: usize,
    ) {
        let available = self.scores[clone]
            .entries()
            .filter(|(node, _)| self.is_up(*node))
            .count();
        self.has_spare_nodes[clone] = instances.len() < available;
        let even_share = (instances.len() / available.max(1)).max(1);
        let mut distribution = Distribution {
            clone,
            per_node: self.model.nodes.with_each(0),
            max_per_node,
        };
        let sorted = self.sort_instances(instances, instances.len(), |_, _| ());
        self.sorted[clone].clone_from(&sorted);

        let mut unplaced = instances.len();
        for &instance in &sorted {
            let Some(node) = self.state.node_of(self.model, instance) else {
                continue;
            };

            // A group does not count as failed here, even if a member has failed.
            let has_failed =
                self.state.running[instance].is_some_and(|it| it.condition.is_failed());
            let is_candidate =
                self.assign_state[instance] == AssignState::Unassigned && !has_failed;
            if is_candidate
                && distribution.per_node[node] < even_share
                && self.is_up(node)
                && self.keep_instance(instance, node, &distribution, unplaced)
            {
                distribution.per_node[node] += 1;
                unplaced -= 1;
            }
        }

        for &instance in &sorted {
            if self.assign_state[instance] == AssignState::Unassigned {
                self.attempts[instance] += 1;
                self.ban_occupied_nodes(instance, &distribution);
                if let Some(node) = self.assign(instance, None) {
                    distribution.per_node[node] += 1;
                }
            }
        }
    }

    /// Tries to assign an instance to its current node, and returns whether it stays there. `unplaced` is the number of
    /// instances that have no node yet, including this one.
    fn keep_instance(
        &mut self,
        instance: UnitId,
        node: NodeId,
        distribution: &Distribution,
        unplaced: usize,
    ) -> bool {
        self.attempts[instance] += 1;
        if !self.scores[instance].allows(node) {
            return false;
        }
        if self.has(Change::KeepInstances) {
            return self.keep_unless_needed_elsewhere(instance, node, distribution, unplaced);
        }

        self.ban_occupied_nodes(instance, distribution);
        let before = self.scores[instance].clone();
        let trace_len = self.trace.placing.len();
        let placed = self.assign(instance, Some(node));
        // If another node scores higher, retry after the instances that stay. A group cannot be unassigned, so it moves
        // there even if another instance has that node.
        if placed.is_some_and(|it| it != node) && self.model.children(instance).is_empty() {
            self.unassign(instance);
            self.discard_records(instance, trace_len);
            self.scores[instance] = before;
        }
        placed == Some(node)
    }

    /// Reserves each better node for another instance, and keeps this one on its node if enough instances are left.
    fn keep_unless_needed_elsewhere(
        &mut self,
        instance: UnitId,
        node: NodeId,
        distribution: &Distribution,
        unplaced: usize,
    ) -> bool {
        let units = std::iter::once(&instance).chain(self.model.children(instance));
        let before: Vec<(UnitId, Scores)> =
            units.map(|it| (*it, self.scores[*it].clone())).collect();
        let trace_len = self.trace.placing.len();

        let mut reserved = std::borrow::Cow::Borrowed(distribution);
        for _ in 0..unplaced {
            self.ban_occupied_nodes(instance, &reserved);
            let placed = self.assign(instance, Some(node));
            if placed == Some(node) {
                return true;
            }

            self.discard_records(instance, trace_len);
            for (unit, scores) in &before {
                self.scores[*unit].clone_from(scores);
            }

            let Some(better) = placed else {
                // The members of a group stay without a node.
                self.assign_state[instance] = AssignState::Unassigned;
                break;
            };

            reserved.to_mut().per_node[better] += 1;
            self.unassign(instance);
        }
        false
    }

    /// Bans an instance from the nodes that are full, or where its clone is not allowed.
    fn ban_occupied_nodes(&mut self, instance: UnitId, distribution: &Distribution) {
        for &unit in std::iter::once(&instance).chain(self.model.children(instance)) {
            let before = self.snapshot_scores(unit);
            for (node, count) in distribution.per_node.indexed() {
                if *count >= distribution.max_per_node
                    || !self.scores[distribution.clone].allows(node)
                {
                    self.scores[unit].ban(node);
                }
            }
            self.record_changes(unit, before, Cause::InstanceLimit);
        }
    }

    /// Undoes the assignment of a resource and its descendants.
    pub(super) fn unassign(&mut self, unit: UnitId) {
        for child in self.model.children(unit) {
            self.unassign(*child);
        }
        if let (UnitKind::Primitive, Some(node)) = (&self.model.units[unit].kind, self.nodes[unit])
        {
            self.load[node] -= 1;
            self.consume_capacity(unit, node, -1);
        }
        self.nodes[unit] = None;
        self.roles[unit] = InstanceRole::Stopped;
        self.assign_state[unit] = AssignState::Unassigned;
    }
}
