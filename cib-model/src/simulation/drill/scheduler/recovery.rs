//! Applies failures, node health and the other conditions that only a running cluster has.

use super::{Cause, Scheduler};
use crate::cib::Location;
use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::model::MultipleActive;
use crate::simulation::drill::outcome::InstanceRole;
use crate::simulation::drill::state::Condition;
use crate::value::Score;

impl<'v> Scheduler<'_, 'v> {
    /// Adds the scores of failures, shutdown locks, unmanaged resources and node health.
    pub(super) fn add_recovery_scores(&mut self) {
        let model = self.model;
        let state = self.state;
        let nodes = model.nodes.ids();
        let whole = |unit: UnitId| {
            model
                .clone_of(unit)
                .filter(|_| model.is_anonymous(unit))
                .unwrap_or(unit)
        };

        for (unit, node) in &state.failed {
            self.ban_recursively(whole(*unit), *node, Cause::Failed);
        }

        for (unit, _) in &state.stopped {
            for node in nodes.clone() {
                self.ban_recursively(whole(*unit), node, Cause::Stopped);
            }
        }

        for (unit, own) in &state.locks {
            for node in nodes.clone().filter(|it| it != own) {
                self.ban_recursively(*unit, node, Cause::Locked(*own));
            }
        }

        for (unit, running) in state.running.indexed() {
            let Some(running) = running else { continue };
            if !state.is_managed(model, unit) {
                self.add_score(unit, running.node, Score::INFINITY, Cause::Unmanaged);
            } else if model.units[unit].recovery.multiple_active == MultipleActive::StopOnly
                && state.is_duplicated(unit)
            {
                for node in nodes.clone() {
                    self.ban_recursively(unit, node, Cause::MultipleActive);
                }
            }
        }

        for (unit, node, score) in &model.health {
            self.add_score(*unit, *node, *score, Cause::Health);
        }
    }

    fn add_score(&mut self, unit: UnitId, node: NodeId, score: Score, cause: Cause<'v>) {
        let before = self.snapshot_scores(unit);
        self.scores[unit].add(node, score);
        self.record_changes(unit, before, cause);
    }

    /// Returns the promotion priority of an instance whose role is already decided: an unmanaged instance keeps its role,
    /// and one whose promotion has just failed is not promoted.
    pub(super) fn fixed_promotion_priority(
        &mut self,
        instance: UnitId,
        node: NodeId,
    ) -> Option<Score> {
        let leaf = *self.model.leaves(instance).first()?;
        let running = self.state.running[leaf]?;
        let (score, cause) = match (self.state.is_managed(self.model, leaf), running.role) {
            (false, InstanceRole::Promoted) => (Score::INFINITY, Cause::Unmanaged),
            (false, _) => (Score::MINUS_INFINITY, Cause::NotPromotable),
            _ if running.condition == Condition::PromotionFailed => {
                (Score::MINUS_INFINITY, Cause::Failed)
            }
            _ => return None,
        };
        self.record_promotion_change((instance, node), score, cause);
        Some(score)
    }

    /// Returns the scores that location constraints give the promoted role of a clone on a node.
    pub(super) fn promotion_locations(
        &self,
        clone: UnitId,
        node: NodeId,
    ) -> Vec<(Score, Option<&'v Location<'v>>)> {
        let fixed = self.model.units[clone]
            .promotion
            .iter()
            .filter(|(at, ..)| *at == node);

        let mut scores: Vec<_> = fixed
            .map(|(_, score, location)| (*score, Some(*location)))
            .collect();
        for rule in self
            .model
            .dynamic_promotions
            .iter()
            .filter(|it| it.units.contains(&(clone, true)))
        {
            let runs = |unit: &UnitId| self.state.running[*unit].is_some_and(|it| it.node == node);
            let active = rule
                .setters
                .iter()
                .enumerate()
                .filter(|(_, units)| units.iter().any(runs));
            let case = active.fold(0, |case, (bit, _)| case | 1 << bit);
            let own = rule
                .cases
                .get(case)
                .into_iter()
                .flatten()
                .filter(|(at, _)| *at == node);
            scores.extend(own.map(|(_, score)| (*score, rule.location)));
        }
        scores
    }
}
