//! Propagates node scores along colocations, so that a primary takes its dependents' preferences into account.

use super::{AssignState, Scheduler};
use crate::drill::model::UnitKind;
use crate::drill::scheduler::scores::{Scores, factor, scale_score};
use crate::value::Score;

/// Options for propagating node scores along a colocation.
#[derive(Debug, Clone, Copy)]
pub(super) struct Propagation {
    pub(super) factor: f32,
    /// The colocation's `node-attribute`. Nodes with the same value are treated as one.
    pub(super) attribute: Option<usize>,
    /// Whether to keep non-negative scores from becoming negative.
    pub(super) keep_non_negative: bool,
    /// Whether to apply the scores even if that leaves the resource without an allowed node.
    pub(super) force: bool,
    /// Whether to follow colocations towards primaries instead of dependents.
    pub(super) towards_primaries: bool,
}

impl Scheduler<'_, '_> {
    /// Adds the node scores of a colocation's dependent to those of its primary `unit`.
    pub(super) fn add_dependent_scores(&mut self, unit: usize, at: usize) {
        let colocation = self.model.colocations[at];
        let propagation = Propagation {
            factor: factor(colocation.score),
            attribute: colocation.attribute,
            keep_non_negative: false,
            force: false,
            towards_primaries: false,
        };
        let mut scores = std::mem::take(&mut self.scores[unit]);
        // Keep a copy in place, because propagation may read this resource's own scores.
        self.scores[unit] = scores.clone();
        self.trace
            .propagation_log
            .begin(at, self.traced.contains(unit));
        self.propagate_scores(colocation.dependent, &mut scores, propagation);
        self.record_propagated_scores(unit);
        self.scores[unit] = scores;
    }

    /// Adds the node scores of `from`, and recursively of its colocated resources, to `to`. Unless forced, skips scores
    /// that would leave no allowed node.
    pub(super) fn propagate_scores(
        &mut self,
        from: usize,
        to: &mut Scores,
        propagation: Propagation,
    ) {
        if self.is_propagating[from] || !self.count_step() {
            return;
        }
        if let UnitKind::Group { members } = &self.model.units[from].kind {
            let first = if propagation.towards_primaries {
                members.last()
            } else {
                members.first()
            };
            let Some(first) = first else { return };
            self.is_propagating[from] = true;
            self.propagate_scores(*first, to, propagation);
            if self.assign_state[from] != AssignState::Unassigned {
                self.propagate_further(from, to, propagation);
            }
            self.is_propagating[from] = false;
            return;
        }
        self.is_propagating[from] = true;
        let mut sum = to.clone();
        let clamped_before = self.clamped_nodes.clone();
        let kept = self.trace.propagation_log.len();
        for (node, score) in to.entries() {
            let own = self.best_score_by_attribute(from, node, propagation.attribute);
            if propagation.factor < 0.0 && own < Score::ZERO || self.clamped_nodes.contains(&node) {
                continue;
            }
            let scaled = scale_score(own, propagation.factor);
            let new = score.plus(scaled);
            if !propagation.keep_non_negative || new >= Score::ZERO || score < Score::ZERO {
                sum[node] = Some(new);
                self.trace.propagation_log.add(node, scaled, from, own);
            } else if score > Score::ZERO {
                self.clamped_nodes.push(node);
                self.trace
                    .propagation_log
                    .add(node, Score::MINUS_INFINITY, from, own);
            }
        }
        if self.has_allowed_node_except(&sum, &self.clamped_nodes) {
            self.propagate_further(from, &mut sum, propagation);
            for node in self.clamped_nodes.drain(..) {
                sum[node] = Some(Score::new(1));
            }
            *to = sum;
        } else {
            self.clamped_nodes = clamped_before;
            if propagation.force {
                *to = sum;
            } else {
                self.trace.propagation_log.truncate(kept);
            }
        }
        self.is_propagating[from] = false;
    }

    fn propagate_further(&mut self, from: usize, to: &mut Scores, propagation: Propagation) {
        let colocations = if propagation.towards_primaries {
            self.colocations_as_dependent(from)
        } else {
            self.colocations_as_primary(from)
        };
        for at in colocations {
            let colocation = self.model.colocations[at];
            if !self.has_influence(at) {
                continue;
            }
            let other = if propagation.towards_primaries {
                colocation.primary
            } else {
                colocation.dependent
            };
            let propagation = Propagation {
                factor: factor(colocation.score) * propagation.factor.signum(),
                attribute: colocation.attribute,
                force: false,
                ..propagation
            };
            self.trace.propagation_log.enter(at);
            self.propagate_scores(other, to, propagation);
            self.trace.propagation_log.leave();
        }
    }

    /// Returns a resource's score on a node, or its best score among the nodes with the same value of `attribute`.
    fn best_score_by_attribute(&self, unit: usize, node: usize, attribute: Option<usize>) -> Score {
        let score = |node: usize| {
            let own = self.scores[unit][node].filter(|_| self.is_up(node));
            own.unwrap_or(Score::MINUS_INFINITY)
        };
        if attribute.is_none() {
            return score(node);
        }
        let nodes = 0..self.model.nodes.len();
        let alike = nodes.filter(|other| self.model.same_attribute_value(attribute, *other, node));
        alike.map(score).max().unwrap_or(Score::MINUS_INFINITY)
    }
}
