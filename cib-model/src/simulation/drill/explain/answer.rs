//! Builds the [`NodeScore`] of a resource for one node, including the parts that explain it.

use std::cmp::Reverse;

use super::phrases::ReasonFormatter;
use super::reasons::{Reason, Reasons};
use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::model::Model;
use crate::simulation::drill::outcome::remark;
use crate::simulation::drill::outcome::{Alternative, NodeScore, ScorePart};
use crate::simulation::drill::scheduler::Cause;
use crate::simulation::drill::state::Condition;
use crate::simulation::drill::transition::Settled;
use crate::simulation::drill::transition::restart_cause::RestartCause;
use crate::simulation::drill::transition::traced::TracedTransition;
use crate::text::sort::StableSort as _;
use crate::value::Score;

/// The resource to explain, and the simulation results that the explanation is built from.
pub(super) struct NodeExplainer<'d, 'v> {
    pub(super) model: &'d Model<'v>,
    pub(super) after: &'d Settled<'v>,
    /// The transition that has decided the placement of the resource.
    pub(super) transition: &'d TracedTransition<'v>,
    pub(super) reasons: Reasons<'d, 'v>,
    /// The primitives whose scores decide the placement of the resource.
    pub(super) units: &'d [UnitId],
    pub(super) resource: &'d str,
    /// The promotions that could go to another node with different promotion scores.
    pub(super) choices: &'d [Alternative<'v>],
    /// The primitives that restarted in place, each with its node and the cause of the restart.
    pub(super) restarted: &'d [(&'v str, NodeId, Option<RestartCause>)],
}

impl<'v> NodeExplainer<'_, 'v> {
    /// Returns the explained score for a node. For a clone, uses the instance assigned to the node, or else the
    /// instance with the highest score there.
    pub(super) fn explain_node(&self, node: NodeId) -> Option<NodeScore<'v>> {
        let decision = &self.transition.decision;
        let score_of = |unit: UnitId| decision.scores[unit][node];
        let mut units = self.units.iter();
        let there = units.find(|it| decision.nodes[**it] == Some(node));
        let unit = *there.or_else(|| self.units.iter().max_by_key(|it| score_of(**it)))?;
        let node_score = score_of(unit).unwrap_or(Score::MINUS_INFINITY);
        let (score, mut reasons) = match self.reasons.for_promotion(unit, node) {
            Some(promotion) if there.is_some() => promotion,
            _ if node_score.is_ban() => (node_score, self.reasons.bans(unit, node)),
            _ => (node_score, self.reasons.for_assignment(unit, node)),
        };
        reasons.extend(self.reasons.retried_group_members(unit, node));
        let is_with_others = reasons
            .iter()
            .all(|it| matches!(it.cause, Cause::Colocation(_)));
        let is_infinite = score.is_ban() || score == Score::INFINITY;
        let is_left_alone = !self.after.state.is_managed(self.model, unit);
        let mut parts = match self.overriding_reason((unit, node), there.is_some()) {
            Some(part) if !score.is_ban() || is_with_others || is_left_alone => vec![ScorePart {
                score: if is_infinite { score.number() } else { 0 },
                ..part
            }],
            _ => {
                let (reasons, is_least) =
                    self.relevant_reasons(unit, score, there.is_some(), reasons);
                let mut parts = self.merged_parts((unit, node), reasons);
                if let Some(first) = parts.first_mut().filter(|_| is_least) {
                    first.words.insert_str(0, "the least score, because ");
                }
                parts.stable_sort_by_key(|part| Reverse(part.score.unsigned_abs()));
                parts.extend(self.alternative_remark(unit, node));
                parts
            }
        };
        if there.is_some() {
            parts.extend(self.restart_remark(unit, node));
        }
        Some(NodeScore {
            node: self.model.nodes[node].name,
            score: score.number(),
            parts,
        })
    }

    /// Returns a reason that overrides all scores, such as an unmanaged resource, a blocked start or `clone-max`.
    fn overriding_reason(
        &self,
        (unit, node): (UnitId, NodeId),
        is_there: bool,
    ) -> Option<ScorePart<'v>> {
        if self.model.starts_disabled {
            let words =
                "Pacemaker starts nothing: fencing is enabled, and there is no fence device";
            return Some(remark(words, None, None));
        }
        if self.after.state.running[unit].is_some_and(|it| it.condition == Condition::Blocked) {
            return Some(remark(
                "it is blocked: Pacemaker leaves it as it is",
                None,
                None,
            ));
        }
        if !self.after.state.is_managed(self.model, unit) {
            let words = "Pacemaker does not manage it, and leaves it as it is";
            return Some(remark(words, None, None));
        }

        let is_cloned = self.model.clone_of(unit).is_some();
        if is_there || !is_cloned {
            let blocker = self.transition.blockers.get(&unit);
            return blocker.map(|blocker| self.formatter(unit, node).describe_blocker(*blocker));
        }

        let mut units = self.units.iter();
        let are_placed = units.all(|it| self.transition.decision.nodes[*it].is_some());
        are_placed.then(|| {
            let words = match self.units.len() {
                1 => "the clone has only one instance (`clone-max`)".to_owned(),
                count => format!("the clone has only {count} instances (`clone-max`)"),
            };
            remark(&words, None, None)
        })
    }

    /// Returns a part that explains why the resource restarted on a node, if it did.
    fn restart_remark(&self, unit: UnitId, node: NodeId) -> Option<ScorePart<'v>> {
        let id = self.model.units[unit].id;
        let mut restarted = self.restarted.iter();
        let (.., by) = restarted.find(|(other, at, _)| *other == id && *at == node)?;
        by.as_ref().map(|it| it.to_score_part(self.model))
    }

    /// Returns a remark if the agent could have the instance on this node promoted instead, by setting other promotion
    /// scores.
    fn alternative_remark(&self, unit: UnitId, node: NodeId) -> Option<ScorePart<'v>> {
        let id = self.model.units[unit].id;
        let mut choices = self.choices.iter().filter(|it| it.resource == id);
        let is_open = choices.any(|it| it.others.contains(&self.model.nodes[node].name));
        is_open.then(|| remark("its agent may choose this node instead", None, None))
    }

    /// Keeps only the reasons that explain why the resource is or is not on the node. The flag is true if the first
    /// reason reduced the score to 1 instead of banning the node.
    fn relevant_reasons(
        &self,
        unit: UnitId,
        score: Score,
        is_there: bool,
        mut reasons: Vec<Reason<'v>>,
    ) -> (Vec<Reason<'v>>, bool) {
        let is_cloned = self.model.clone_of(unit).is_some();
        let mut causes = reasons.iter().map(|it| it.cause);
        let stays = causes.any(|it| matches!(it, Cause::Stickiness));
        reasons.retain(|reason| match reason.cause {
            Cause::NoStickiness => !is_there && !stays && !is_cloned,
            Cause::LostTieBreak(..) => !is_there && !is_cloned,
            _ => true,
        });
        let mut is_least = false;
        let last_ban = reasons.iter().rposition(|it| it.score.is_ban());
        if let Some(last) = last_ban.filter(|_| !score.is_ban()) {
            // These bans only reduced the clone's positive score to 1, so all earlier contributions are replaced by
            // that 1.
            let mut later = reasons.split_off(last + 1);
            reasons.retain(|it| it.score.is_ban());
            for reason in &mut reasons {
                reason.score = Score::ZERO;
            }

            let least = Score::new(1);
            let sum = later.iter().fold(least, |sum, it| sum.plus(it.score));
            let first = reasons.first_mut().filter(|_| sum == score);
            if let Some(first) = first {
                first.score = least;
                is_least = true;
                later.retain(|it| it.score != Score::ZERO);
                reasons.append(&mut later);
            }
        }
        (reasons, is_least)
    }

    /// Converts reasons to score parts. Parts with identical text are merged, and their scores added.
    fn merged_parts(
        &self,
        (unit, node): (UnitId, NodeId),
        reasons: Vec<Reason<'v>>,
    ) -> Vec<ScorePart<'v>> {
        let formatter = self.formatter(unit, node);
        let mut parts: Vec<ScorePart<'v>> = Vec::new();
        for reason in reasons {
            let part = formatter.score_part(&reason);
            match parts.iter_mut().find(|it| it.words == part.words) {
                Some(known) => {
                    let sum = i64::from(known.score) + i64::from(part.score);
                    known.score = Score::new(sum).number();
                }
                None => parts.push(part),
            }
        }
        parts
    }

    fn formatter(&self, unit: UnitId, node: NodeId) -> ReasonFormatter<'_, 'v> {
        ReasonFormatter {
            model: self.model,
            decision: &self.transition.decision,
            unit,
            resource: self.resource,
            was_there: self.after.log.ran_initially(self.model, unit, node),
            is_score_assumed: self
                .after
                .state
                .lacks_recorded_score(self.model, unit, node),
        }
    }
}
