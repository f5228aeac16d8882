//! Propagates node scores along colocations, so that a primary takes its dependents' preferences into account.

use super::Scheduler;
use crate::simulation::drill::index::{Id as _, NodeId, UnitId};
use crate::simulation::drill::model::{ModelColocation, UnitKind};
use crate::simulation::drill::release::Change;
use crate::simulation::drill::scores::{Scores, factor, scale_score};
use crate::value::Score;

/// Options for propagating node scores along a colocation.
#[derive(Debug, Clone, Copy)]
pub(super) struct Propagation {
    pub(super) colocation: usize,
    pub(super) factor: f32,
    /// The only node whose score is wanted, or `None` for all nodes.
    pub(super) node: Option<NodeId>,
    /// Whether to keep non-negative scores from becoming negative.
    pub(super) keep_non_negative: bool,
    /// Whether to apply the scores even if that leaves the resource without an allowed node.
    pub(super) force: bool,
    /// Whether to follow colocations towards primaries instead of dependents.
    pub(super) towards_primaries: bool,
}

impl Scheduler<'_, '_> {
    /// Returns the default options for propagating along a colocation.
    pub(super) fn propagation(&self, colocation: usize) -> Propagation {
        Propagation {
            colocation,
            factor: factor(self.model.colocations[colocation].score),
            node: None,
            keep_non_negative: false,
            force: false,
            towards_primaries: false,
        }
    }

    /// Adds the node scores of a colocation's dependent to those of its primary `unit`, if it has influence.
    pub(super) fn add_dependent_scores(&mut self, unit: UnitId, at: usize) {
        if self.has_influence(at) {
            let propagation = Propagation {
                keep_non_negative: self.model.is_clone(unit),
                ..self.propagation(at)
            };
            self.propagate_to(unit, self.model.colocations[at].dependent, propagation);
            self.record_propagated_scores(unit);
        }
    }

    /// Adds the node scores of `from` to those of `unit`, and leaves their origins in the propagation log.
    pub(super) fn propagate_to(&mut self, unit: UnitId, from: UnitId, propagation: Propagation) {
        // Work on a copy, because propagation may read this resource's own scores.
        let mut scores = self.scores[unit].clone();
        self.trace
            .propagation_log
            .begin(propagation.colocation, self.is_traced());
        match &self.model.units[from].kind {
            UnitKind::Group { members } if !self.has(Change::GroupDependentsThroughLastMember) => {
                let was_propagating = std::mem::replace(&mut self.is_propagating[from], true);
                if let Some(first) = members.first().filter(|_| !was_propagating) {
                    self.propagate_scores(*first, &mut scores, propagation);
                    let positive = Propagation {
                        factor: 1.0,
                        ..propagation
                    };
                    self.propagate_further(from, &mut scores, positive);
                }
                self.is_propagating[from] = was_propagating;
            }
            _ => self.propagate_scores(from, &mut scores, propagation),
        }
        self.scores[unit] = scores;
    }

    /// Adds the node scores of `from`, and recursively of its colocated resources, to `to`. Unless forced, skips scores
    /// that would leave no allowed node.
    pub(super) fn propagate_scores(
        &mut self,
        from: UnitId,
        to: &mut Scores,
        propagation: Propagation,
    ) {
        if self.is_propagating[from] || !self.count_step() {
            return;
        }

        self.is_propagating[from] = true;
        match &self.model.units[from].kind {
            UnitKind::Group { members } => {
                if let (Some(first), Some(last)) = (members.first(), members.last()) {
                    self.propagate_scores(*first, to, propagation);
                    // These releases follow the colocations of the last member a second time.
                    if !self.has(Change::StaticInheritance) && self.has_allowed_node(to) {
                        let next = if propagation.towards_primaries {
                            from
                        } else {
                            *last
                        };
                        self.propagate_further(next, to, propagation);
                    }
                }
            }
            _ => self.propagate_own_scores(from, to, propagation),
        }
        self.is_propagating[from] = false;
    }

    fn propagate_own_scores(&mut self, from: UnitId, to: &mut Scores, propagation: Propagation) {
        let colocation = &self.model.colocations[propagation.colocation];
        let yields =
            propagation.factor < 0.0 && self.may_yield_to_dependent(propagation.colocation);
        let stickiness = self.model.units[colocation.primary].stickiness.number();
        let group = self.group_with_locations(from, colocation);
        let mut sum = to.clone();
        let clamped = self.clamped_nodes.len();
        let logged = self.trace.propagation_log.len();
        let is_plain = group.is_none() && colocation.attribute.is_none() && !self.is_traced();
        let from_scores = &self.scores[from];

        for node in self.propagated_nodes(propagation) {
            // Most scores are 0, which changes nothing.
            if is_plain && from_scores[node] == Some(Score::ZERO) && self.is_up(node) {
                continue;
            }
            let Some(score) = to[node].filter(|_| !self.clamped_nodes.contains(&node)) else {
                continue;
            };

            let own = self.best_score_by_attribute((from, group), node, colocation.attribute);
            // Two negative scores do not make a node attractive, unless the dependent has nowhere else to go.
            if propagation.factor < 0.0
                && own < Score::ZERO
                && !(yields && stickiness < -own.number())
            {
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

        let is_allowed = |node: NodeId| {
            sum.allows(node) && self.is_up(node) && !self.clamped_nodes.contains(&node)
        };
        if self.propagated_nodes(propagation).any(is_allowed) {
            self.propagate_further(from, &mut sum, propagation);
        } else if !propagation.force {
            self.clamped_nodes.truncate(clamped);
            self.trace.propagation_log.truncate(logged);
            return;
        }

        for node in self.clamped_nodes.drain(..) {
            sum[node] = Some(Score::new(1));
        }
        *to = sum;
    }

    /// Continues a propagation along the colocations of `from`.
    pub(super) fn propagate_further(
        &mut self,
        from: UnitId,
        to: &mut Scores,
        propagation: Propagation,
    ) {
        let colocations = if propagation.towards_primaries {
            self.colocations_as_dependent(from)
        } else {
            self.colocations_as_primary(from)
        };
        let factor_so_far = if self.has(Change::MultiplyFactors) {
            propagation.factor
        } else {
            propagation.factor.signum()
        };

        for &at in &*colocations {
            let colocation = &self.model.colocations[at];
            let other = if propagation.towards_primaries {
                colocation.primary
            } else if self.has_influence(at) {
                colocation.dependent
            } else {
                continue;
            };
            let propagation = Propagation {
                colocation: at,
                factor: factor(colocation.score) * factor_so_far,
                force: false,
                ..propagation
            };
            self.trace.propagation_log.enter(at);
            self.propagate_scores(other, to, propagation);
            self.trace.propagation_log.leave();
        }
    }

    fn propagated_nodes(&self, propagation: Propagation) -> impl Iterator<Item = NodeId> + use<> {
        let only = propagation.node.map(NodeId::position);
        only.map_or(0..self.model.nodes.len(), |at| at..at + 1)
            .map(NodeId::new)
    }

    /// Returns whether the primary of a colocation may make room for the dependent, because that has only one node left.
    fn may_yield_to_dependent(&self, colocation: usize) -> bool {
        let scores = self.scores[self.model.colocations[colocation].dependent].entries();
        self.has(Change::YieldToDependent)
            && self.has_influence(colocation)
            && scores.filter(|(_, score)| *score >= Score::ZERO).count() == 1
    }

    /// Returns the group whose location scores are added to those of `from`, if that is a later member and the
    /// dependent of a colocation constraint.
    fn group_with_locations(
        &self,
        from: UnitId,
        colocation: &ModelColocation<'_>,
    ) -> Option<UnitId> {
        let group = self.model.units[from].parent?;
        let applies = self.has(Change::PropagateGroupLocations)
            && colocation.dependent == from
            && colocation.constraint.is_some()
            && self.model.is_group_member(from)
            && self.model.children(group).first() != Some(&from);
        applies.then_some(group)
    }

    /// Returns a resource's score on a node, or its best score among the nodes with the same value of `attribute`. The
    /// score of `group` is added.
    #[inline]
    fn best_score_by_attribute(
        &self,
        (unit, group): (UnitId, Option<UnitId>),
        node: NodeId,
        attribute: Option<usize>,
    ) -> Score {
        if attribute.is_none() {
            return self.usable_score(unit, group, node);
        }
        let alike = self
            .model
            .nodes
            .ids()
            .filter(|other| self.model.same_attribute_value(attribute, *other, node));
        alike
            .map(|it| self.usable_score(unit, group, it))
            .max()
            .unwrap_or(Score::MINUS_INFINITY)
    }

    #[inline]
    fn usable_score(&self, unit: UnitId, group: Option<UnitId>, node: NodeId) -> Score {
        let own = self.scores[unit][node].filter(|_| self.is_up(node));
        let own = own.unwrap_or(Score::MINUS_INFINITY);
        group
            .and_then(|it| self.scores[it][node])
            .map_or(own, |it| own.plus(it))
    }
}
