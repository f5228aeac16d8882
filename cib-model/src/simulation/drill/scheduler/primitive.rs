//! Assigns a primitive to a node.

use std::cmp::Ordering;

use super::trace::TieBreaker;
use super::{AssignState, Cause, Scheduler};
use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::model::PlacementStrategy;
use crate::simulation::drill::outcome::InstanceRole;
use crate::simulation::drill::release::Change;
use crate::value::Score;

impl Scheduler<'_, '_> {
    pub(super) fn assign_primitive(
        &mut self,
        unit: UnitId,
        preferred: Option<NodeId>,
    ) -> Option<NodeId> {
        self.assign_state[unit] = AssignState::Assigning;
        self.apply_colocations(unit);
        if self.is_stopped(unit) {
            let before = self.snapshot_scores(unit);
            for node in self.model.nodes.ids() {
                self.scores[unit].ban(node);
            }
            self.record_changes(unit, before, Cause::Stopped);
        }
        let preferred = preferred.or(self.ban_full_nodes(unit));
        let node = if self.state.is_managed(self.model, unit) {
            self.best_node(unit, preferred)
                .filter(|_| !self.is_dropped[unit])
        } else {
            self.state.running[unit].map(|it| it.node)
        };
        self.assign_state[unit] = AssignState::Assigned;
        self.nodes[unit] = node;
        self.roles[unit] = InstanceRole::Stopped;
        if let Some(node) = node {
            self.record_tie_breaks(unit, node, preferred);
            self.assigned_scores[unit] = self.scores[unit][node].unwrap_or(Score::ZERO);
            self.load[node] += 1;
            self.consume_capacity(unit, node, 1);
            self.roles[unit] = InstanceRole::Started;
        }
        node
    }

    /// Applies the colocations of a primitive to its node scores: first those with its primaries, then those of its
    /// dependents.
    fn apply_colocations(&mut self, unit: UnitId) {
        let model = self.model;
        let as_dependent = self.colocations_as_dependent(unit);
        let as_primary = self.colocations_as_primary(unit);
        let is_mandatory_first = self.has(Change::MandatoryColocationsFirst);
        for is_first_pass in [true, false] {
            let is_due = |at: &&usize| {
                is_first_pass == (!is_mandatory_first || model.colocations[**at].is_mandatory())
            };
            for &at in as_dependent.iter().filter(is_due) {
                let before = self.snapshot_scores(unit);
                self.assign_primary_and_apply(unit, at);
                self.record_changes(unit, before, Cause::Colocation(at));
            }
            for &at in as_primary.iter().filter(is_due) {
                self.add_dependent_scores(unit, at);
            }
        }
    }

    /// Compares two nodes with the same score. The better one has more free capacity (`balanced` only), then fewer
    /// assigned resources, then is the `current` node, and then the first by name.
    #[expect(
        clippy::inline_always,
        reason = "the call cost as much as the comparison, for each resource on each node"
    )]
    #[inline(always)]
    pub(super) fn compare_equal_nodes(
        &self,
        one: NodeId,
        other: NodeId,
        current: Option<NodeId>,
    ) -> Ordering {
        let rank = |node: NodeId| self.model.nodes[node].rank;
        if self.model.strategy == PlacementStrategy::Minimal {
            return rank(one).cmp(&rank(other));
        }
        self.has_compared_load.set(true);
        let is_elsewhere = |node: NodeId| current != Some(node);
        self.compare_free_capacity(one, other)
            .then_with(|| self.load[one].cmp(&self.load[other]))
            .then_with(|| is_elsewhere(one).cmp(&is_elsewhere(other)))
            .then_with(|| rank(one).cmp(&rank(other)))
    }

    /// Records why the chosen node won against each node with the same score. Does nothing without tracing.
    fn record_tie_breaks(&mut self, unit: UnitId, node: NodeId, preferred: Option<NodeId>) {
        if !self.is_traced() || !self.model.units[unit].is_managed {
            return;
        }

        let score = self.scores[unit][node];
        let current = self.state.running[unit].map(|it| it.node);
        let stays = current == Some(node) && score > Some(Score::ZERO);

        for other in self.model.nodes.ids() {
            if other == node || !self.is_up(other) || self.scores[unit][other] != score {
                continue;
            }

            let tie_breaker = if stays || preferred == Some(node) {
                TieBreaker::Current
            } else if self.compare_free_capacity(node, other).is_ne() {
                TieBreaker::FreeCapacity
            } else if self.model.strategy == PlacementStrategy::Minimal {
                TieBreaker::Name
            } else if self.load[node] != self.load[other] {
                TieBreaker::Load
            } else if current == Some(node) {
                TieBreaker::Current
            } else {
                TieBreaker::Name
            };
            self.record_remark(unit, other, Cause::LostTieBreak(node, tie_breaker));
        }
    }

    /// Returns the node with the highest score, or the `preferred` or current one if it is as good.
    fn best_node(&self, unit: UnitId, preferred: Option<NodeId>) -> Option<NodeId> {
        let scores = &self.scores[unit];
        let current = self.state.running[unit].map(|it| it.node);
        let best = self.best_score(unit).filter(|it| *it >= Score::ZERO)?;
        let is_best = |node: &NodeId| scores[*node] == Some(best) && self.is_up(*node);
        let stays = best > Score::ZERO && !self.model.units[unit].is_unique;
        let kept = [preferred, current.filter(|_| stays)];
        kept.into_iter().flatten().find(is_best).or_else(|| {
            let nodes = self.model.nodes.ids().filter(is_best);
            nodes.min_by(|one, other| self.compare_equal_nodes(*one, *other, current))
        })
    }

    /// Returns the highest score of a resource on a node that is up.
    fn best_score(&self, unit: UnitId) -> Option<Score> {
        let mut best = None;
        for (node, score) in self.scores[unit].entries() {
            // This runs for each resource on each node, so the cheaper test comes first.
            if Some(score) > best && self.is_up(node) {
                best = Some(score);
            }
        }
        best
    }
}
