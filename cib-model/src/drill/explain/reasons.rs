//! Whose wish moved a score, and over which colocations it came.

use std::cell::Cell;
use std::collections::BTreeMap;

use crate::drill::model::{Kind, Plan};
use crate::drill::scheduler::trace::watched::Watched;
use crate::drill::scheduler::{Cause, Decision, Note, Wish};
use crate::value::Score;

/// So many colocations are followed, one behind the other, to find a reason.
const MOST_DEPTH: usize = 50;

/// A reason for a score.
#[derive(Debug, Clone)]
pub(super) struct Reason<'v> {
    /// The resource that it is about.
    pub(super) unit: usize,
    pub(super) cause: Cause<'v>,
    /// How much that resource is drawn to the node by it.
    pub(super) own: Score,
    /// The colocations from the resource that somebody asks about to that one.
    pub(super) ties: Vec<usize>,
    /// What it adds to the score that somebody asks about.
    pub(super) score: Score,
}

/// What speaks for a resource on a node, or against it.
type Said<'v> = BTreeMap<(usize, usize), Vec<(Score, Cause<'v>)>>;

/// The reasons for the scores of a decision.
pub(super) struct Reasons<'d, 'v> {
    plan: &'d Plan<'v>,
    decision: &'d Decision<'v>,
    placing: Said<'v>,
    promoting: Said<'v>,
    /// How many colocations were followed to reach the reason that is being looked for.
    depth: Cell<usize>,
}

impl<'d, 'v> Reasons<'d, 'v> {
    pub(super) fn new(plan: &'d Plan<'v>, decision: &'d Decision<'v>, watched: &Watched) -> Self {
        let mut placing = Said::new();
        let preferences = plan.preferences.iter();
        for it in preferences.filter(|it| it.score != Score::ZERO && watched.has(it.unit)) {
            let of = placing.entry((it.unit, it.node)).or_default();
            of.push((it.score, Cause::Location(Some(it.location))));
        }
        let add = |said: &mut Said<'v>, notes: &[Note<'v>]| {
            for note in notes {
                let of = said.entry((note.unit, note.node)).or_default();
                of.push((note.score, note.cause));
            }
        };
        add(&mut placing, &decision.notes.placing);
        let mut promoting = Said::new();
        add(&mut promoting, &decision.notes.promoting);
        Self {
            plan,
            decision,
            placing,
            promoting,
            depth: Cell::new(0),
        }
    }

    /// Why a resource has its score for a node.
    pub(super) fn of(&self, unit: usize, node: usize) -> Vec<Reason<'v>> {
        self.explained(self.said(unit, node), unit, node)
    }

    /// How much the instance of a promotable clone is to be promoted on its node, and why.
    pub(super) fn of_promotion(
        &self,
        leaf: usize,
        node: usize,
    ) -> Option<(Score, Vec<Reason<'v>>)> {
        let clone = self.plan.clone_of(leaf)?;
        let instance = self.instance(clone, leaf)?;
        let score = *self.decision.notes.promotion.get(&(instance, node))?;
        let said = self.promoting.get(&(instance, node));
        let said = said.map_or(&[][..], Vec::as_slice);
        if score.is_ban() {
            return Some((score, self.first_bans(said, instance, node)));
        }
        let mut reasons = self.explained(said, instance, node);
        let own = reasons.iter().filter(|it| it.ties.is_empty());
        // Others have no say where it does not want to be promoted.
        if own.fold(Score::ZERO, |sum, it| sum.plus(it.score)) >= Score::ZERO {
            // These count first.
            reasons.splice(..0, self.of(clone, node));
        }
        Some((score, reasons))
    }

    /// Why a resource may not run on a node: the nearest reasons, and what another resource does only if nothing else forbids
    /// it.
    pub(super) fn bans(&self, unit: usize, node: usize) -> Vec<Reason<'v>> {
        let of = &self.decision.scores[unit];
        if of[node].is_none() {
            return vec![direct(unit, Score::MINUS_INFINITY, Cause::Unlisted)];
        }
        let bans = self.first_bans(self.said(unit, node), unit, node);
        let is_remote = self.plan.nodes[node].connection.is_some();
        if bans.is_empty() && is_remote && of[node].is_some_and(Score::is_ban) {
            return vec![direct(unit, Score::MINUS_INFINITY, Cause::Remote)];
        }
        bans
    }

    /// The members of its group that have failed on a node and may start there again.
    pub(super) fn again(&self, unit: usize, node: usize) -> Vec<Reason<'v>> {
        let group = self.plan.units[unit].parent;
        let members = group.filter(|_| self.plan.is_member(unit));
        let members = members.map_or(&[][..], |group| self.plan.children(group));
        let others = members.iter().filter(|it| **it != unit);
        let fails = |it: &&usize| {
            let mut said = self.said(**it, node).iter();
            said.any(|(_, cause)| matches!(cause, Cause::Again))
        };
        let failing = others.filter(fails);
        failing
            .map(|it| direct(*it, Score::ZERO, Cause::Again))
            .collect()
    }

    fn first_bans(&self, said: &[(Score, Cause<'v>)], unit: usize, node: usize) -> Vec<Reason<'v>> {
        let distance = |cause: &Cause<'_>| match cause {
            Cause::Wish(_) => 1,
            Cause::With(_) => 2,
            _ => 0,
        };
        let bans = said.iter().filter(|(score, _)| score.is_ban());
        let mut bans: Vec<_> = bans.copied().collect();
        let nearest = bans.iter().map(|(_, cause)| distance(cause)).min();
        bans.retain(|(_, cause)| Some(distance(cause)) == nearest);
        self.explained(&bans, unit, node)
    }

    fn said(&self, unit: usize, node: usize) -> &[(Score, Cause<'v>)] {
        let said = self.placing.get(&(unit, node));
        said.map_or(&[], Vec::as_slice)
    }

    fn explained(&self, said: &[(Score, Cause<'v>)], unit: usize, node: usize) -> Vec<Reason<'v>> {
        let reasons = said.iter().flat_map(|(score, cause)| match cause {
            Cause::Wish(wish) => self.wished(*score, wish, node),
            Cause::With(tie) => self.with(*score, *tie, node),
            Cause::Full => self.full(unit, node),
            _ => vec![direct(unit, *score, *cause)],
        });
        reasons.collect()
    }

    /// What another resource wants, by its own reasons if these are all.
    fn wished(&self, score: Score, wish: &Wish, node: usize) -> Vec<Reason<'v>> {
        let ties = self.decision.notes.trail.way(wish);
        let reason = |own: Score, cause: Cause<'v>, score: Score| Reason {
            unit: wish.from,
            cause,
            own,
            ties: ties.clone(),
            score,
        };
        let said = self.said(wish.from, node).iter();
        let direct = said.filter(|(own, cause)| {
            *own != Score::ZERO && !matches!(cause, Cause::Wish(_) | Cause::With(_))
        });
        let direct: Vec<_> = direct.collect();
        if wish.own.is_ban() {
            let bans = direct.iter().filter(|(own, _)| own.is_ban());
            let mut bans: Vec<_> = bans
                .map(|(own, cause)| reason(*own, *cause, score))
                .collect();
            if bans.is_empty() {
                bans.push(reason(wish.own, Cause::Wish(*wish), score));
            }
            return bans;
        }
        let sum = direct
            .iter()
            .fold(Score::ZERO, |sum, (own, _)| sum.plus(*own));
        let is_whole = score.number().abs() == wish.own.number().abs();
        match direct[..] {
            [(own, cause)] if *own == wish.own => vec![reason(*own, *cause, score)],
            _ if sum == wish.own && is_whole => {
                let is_against = (score < Score::ZERO) != (wish.own < Score::ZERO);
                let sign = if is_against { -1 } else { 1 };
                let share = |own: Score| Score::new(sign * i64::from(own.number()));
                let reasons = direct.iter();
                let reasons = reasons.map(|(own, cause)| reason(*own, *cause, share(*own)));
                reasons.collect()
            }
            _ => vec![reason(wish.own, Cause::Wish(*wish), score)],
        }
    }

    /// What a colocation says where the other resource has its node. Where that may not be, its own reasons count.
    fn with(&self, score: Score, at: usize, node: usize) -> Vec<Reason<'v>> {
        let tie = &self.plan.ties[at];
        let other = match &self.plan.units[tie.primary].kind {
            Kind::Group { members } => members.last().copied().unwrap_or(tie.primary),
            _ => tie.primary,
        };
        let mut behind = Vec::new();
        if score.is_ban() && tie.score == Score::INFINITY && self.depth.get() < MOST_DEPTH {
            self.depth.update(|depth| depth + 1);
            behind = self.bans(other, node);
            if behind.is_empty() {
                behind = self.instance_bans(other, node);
            }
            self.depth.update(|depth| depth - 1);
        }
        if behind.is_empty() {
            behind.push(Reason {
                unit: other,
                cause: Cause::With(at),
                own: score,
                ties: Vec::new(),
                score,
            });
        }
        for reason in &mut behind {
            reason.ties.insert(0, at);
        }
        behind
    }

    /// Why none of the instances of a clone may run on a node, if that is so.
    fn instance_bans(&self, clone: usize, node: usize) -> Vec<Reason<'v>> {
        let Kind::Clone { instances, .. } = &self.plan.units[clone].kind else {
            return Vec::new();
        };
        let firsts = instances
            .iter()
            .filter_map(|it| self.plan.leaves(*it).first().copied());
        let mut firsts: Vec<_> = firsts.collect();
        // One that has no node tells more than others.
        firsts.sort_by_key(|it| self.decision.nodes[*it].is_some());
        let is_banned = |it: &usize| !self.decision.scores[*it].allows(node);
        let first = firsts.first().filter(|_| firsts.iter().all(is_banned));
        first.map_or_else(Vec::new, |it| self.bans(*it, node))
    }

    /// Why no instance of a clone has room on a node.
    fn full(&self, unit: usize, node: usize) -> Vec<Reason<'v>> {
        let clone = self.plan.clone_of(unit);
        let bans = clone.map(|clone| self.bans(clone, node));
        let bans = bans.filter(|bans| !bans.is_empty());
        bans.unwrap_or_else(|| vec![direct(unit, Score::MINUS_INFINITY, Cause::Full)])
    }

    /// The instance of a clone that a primitive is, or is in.
    fn instance(&self, clone: usize, leaf: usize) -> Option<usize> {
        let mut above = std::iter::successors(Some(leaf), |it| self.plan.units[*it].parent);
        above.find(|it| self.plan.units[*it].parent == Some(clone))
    }
}

fn direct(unit: usize, score: Score, cause: Cause<'_>) -> Reason<'_> {
    Reason {
        unit,
        cause,
        own: score,
        ties: Vec::new(),
        score,
    }
}
