//! The score of a resource for a node, with the parts that tell why.

use std::cmp::Reverse;

use super::blocked::remark;
use super::reasons::{Reason, Reasons};
use super::words::Words;
use crate::drill::model::Plan;
use crate::drill::outcome::{Alternative, NodeScore, ScorePart};
use crate::drill::scheduler::Cause;
use crate::drill::transition::Settled;
use crate::drill::transition::restart_cause::Trigger;
use crate::value::Score;

/// What is asked, and what the answer is made of.
pub(super) struct Answer<'d, 'v> {
    pub(super) plan: &'d Plan<'v>,
    pub(super) after: &'d Settled<'v>,
    pub(super) reasons: Reasons<'d, 'v>,
    /// The primitives whose scores decide.
    pub(super) units: &'d [usize],
    pub(super) resource: &'d str,
    /// What agents could decide otherwise.
    pub(super) choices: Vec<Alternative<'v>>,
    /// What was stopped and started again where it runs, and by what.
    pub(super) restarted: Vec<(&'v str, usize, Option<&'d Trigger>)>,
}

impl<'v> Answer<'_, 'v> {
    /// The score for a node: of the instance that is there, else of the one that likes the node best.
    pub(super) fn for_node(&self, node: usize) -> Option<NodeScore<'v>> {
        let decision = &self.after.decision;
        let of = |unit: usize| decision.scores[unit][node];
        let mut units = self.units.iter();
        let there = units.find(|it| decision.nodes[**it] == Some(node));
        let unit = *there.or_else(|| self.units.iter().max_by_key(|it| of(**it)))?;
        let placed_by = of(unit).unwrap_or(Score::MINUS_INFINITY);
        let (score, mut reasons) = match self.reasons.of_promotion(unit, node) {
            Some(promotion) if there.is_some() => promotion,
            _ if placed_by.is_ban() => (placed_by, self.reasons.bans(unit, node)),
            _ => (placed_by, self.reasons.of(unit, node)),
        };
        reasons.extend(self.reasons.again(unit, node));
        let is_with_others = reasons.iter().all(|it| matches!(it.cause, Cause::With(_)));
        let is_infinite = score.is_ban() || score == Score::INFINITY;
        let is_left_alone = !self.plan.units[unit].is_managed;
        let mut parts = match self.beside_scores((unit, node), there.is_some()) {
            Some(part) if !score.is_ban() || is_with_others || is_left_alone => vec![ScorePart {
                score: if is_infinite { score.number() } else { 0 },
                ..part
            }],
            _ => {
                let (reasons, is_least) = self.telling(unit, score, there.is_some(), reasons);
                let mut parts = self.parts((unit, node), reasons);
                if let Some(first) = parts.first_mut().filter(|_| is_least) {
                    first.words.insert_str(0, "the least score, because ");
                }
                parts.sort_by_key(|part| Reverse(part.score.unsigned_abs()));
                parts.extend(self.other_choice(unit, node));
                parts
            }
        };
        if there.is_some() {
            parts.extend(self.restart(unit, node));
        }
        Some(NodeScore {
            node: self.plan.nodes[node].name,
            score: score.number(),
            parts,
        })
    }

    /// What decides whatever the scores are.
    fn beside_scores(&self, (unit, node): (usize, usize), is_there: bool) -> Option<ScorePart<'v>> {
        if self.plan.starts_nothing {
            let words =
                "Pacemaker starts nothing: fencing is enabled, and there is no fence device";
            return Some(remark(words, None, None));
        }
        if !self.plan.units[unit].is_managed {
            let words = "Pacemaker does not manage it, and leaves it as it is";
            return Some(remark(words, None, None));
        }
        let is_cloned = self.plan.clone_of(unit).is_some();
        if is_there || !is_cloned {
            let held = self.after.held.get(&unit);
            return held.map(|held| self.words(unit, node).held(*held));
        }
        let mut units = self.units.iter();
        let are_placed = units.all(|it| self.after.decision.nodes[*it].is_some());
        are_placed.then(|| {
            let words = match self.units.len() {
                1 => "the clone has only one instance (`clone-max`)".to_owned(),
                count => format!("the clone has only {count} instances (`clone-max`)"),
            };
            remark(&words, None, None)
        })
    }

    /// Why the resource was stopped and started again on a node.
    fn restart(&self, unit: usize, node: usize) -> Option<ScorePart<'v>> {
        let id = self.plan.units[unit].id;
        let mut restarted = self.restarted.iter();
        let (.., by) = restarted.find(|(other, at, _)| *other == id && *at == node)?;
        by.map(|it| it.part(self.plan))
    }

    /// What the agent may do where the scores of the drill are only what is likely.
    fn other_choice(&self, unit: usize, node: usize) -> Option<ScorePart<'v>> {
        let id = self.plan.units[unit].id;
        let mut choices = self.choices.iter().filter(|it| it.resource == id);
        let is_open = choices.any(|it| it.others.contains(&self.plan.nodes[node].name));
        is_open.then(|| remark("its agent may choose this node instead", None, None))
    }

    /// The reasons that tell why the resource is there, or not. And whether the first leaves it only the least score.
    fn telling(
        &self,
        unit: usize,
        score: Score,
        is_there: bool,
        mut reasons: Vec<Reason<'v>>,
    ) -> (Vec<Reason<'v>>, bool) {
        let is_cloned = self.plan.clone_of(unit).is_some();
        let mut causes = reasons.iter().map(|it| it.cause);
        let stays = causes.any(|it| matches!(it, Cause::Stickiness));
        reasons.retain(|reason| match reason.cause {
            Cause::Loose => !is_there && !stays && !is_cloned,
            Cause::Equal(..) => !is_there && !is_cloned,
            _ => true,
        });
        let mut is_least = false;
        let last_ban = reasons.iter().rposition(|it| it.score.is_ban());
        if let Some(last) = last_ban.filter(|_| !score.is_ban()) {
            // The clone would like the node but for these: of what was said before them, the least score remains.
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

    /// The reasons in words. What reads the same is one.
    fn parts(&self, (unit, node): (usize, usize), reasons: Vec<Reason<'v>>) -> Vec<ScorePart<'v>> {
        let words = self.words(unit, node);
        let mut parts: Vec<ScorePart<'v>> = Vec::new();
        for reason in reasons {
            let part = words.part(&reason);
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

    fn words(&self, unit: usize, node: usize) -> Words<'_, 'v> {
        Words {
            plan: self.plan,
            decision: &self.after.decision,
            unit,
            resource: self.resource,
            was_there: self.after.log.ran(self.plan, unit, node),
        }
    }
}
