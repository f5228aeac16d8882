//! Traces each score change back through colocations to the resource and setting that caused it.

use std::cell::Cell;

use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::model::{Model, UnitKind};
use crate::simulation::drill::scheduler::{Cause, Decision, PropagatedScore, ScoreChange};
use crate::text::hash::HashMap;
use crate::text::sort::StableSort as _;
use crate::value::Score;

/// The longest chain of colocations that is followed to find a reason.
const MAX_DEPTH: usize = 50;

/// One contribution to a node score, traced back to its origin.
#[derive(Debug, Clone)]
pub(super) struct Reason<'v> {
    /// The resource where the contribution originates.
    pub(super) unit: UnitId,
    pub(super) cause: Cause<'v>,
    /// The contribution to the originating resource's own score on the node.
    pub(super) own: Score,
    /// The chain of colocations from the queried resource to the originating one.
    pub(super) colocations: Vec<usize>,
    /// The contribution to the queried resource's score.
    pub(super) score: Score,
}

/// Score changes and their causes, keyed by resource and node.
type ScoreChanges<'v> = HashMap<(UnitId, NodeId), Vec<(Score, Cause<'v>)>>;

/// The score changes of one scheduler decision.
pub(super) struct ChangeIndex<'v> {
    placing: ScoreChanges<'v>,
    promoting: ScoreChanges<'v>,
}

impl<'v> ChangeIndex<'v> {
    pub(super) fn new(model: &Model<'v>, decision: &Decision<'v>) -> Self {
        let mut placing = ScoreChanges::default();
        let location_scores = model.location_scores.iter();
        for location in location_scores.filter(|it| it.score != Score::ZERO) {
            let entries = placing.entry((location.unit, location.node)).or_default();
            entries.push((location.score, Cause::Location(Some(location.location))));
        }

        let add = |changes: &mut ScoreChanges<'v>, recorded: &[ScoreChange<'v>]| {
            for change in recorded {
                let entries = changes.entry((change.unit, change.node)).or_default();
                entries.push((change.score, change.cause));
            }
        };
        add(&mut placing, &decision.trace.placing);
        let mut promoting = ScoreChanges::default();
        add(&mut promoting, &decision.trace.promoting);
        Self { placing, promoting }
    }
}

/// Looks up the reasons behind the scores of one scheduler decision.
pub(super) struct Reasons<'d, 'v> {
    model: &'d Model<'v>,
    decision: &'d Decision<'v>,
    changes: &'d ChangeIndex<'v>,
    /// The current recursion depth along colocations, limited by [`MAX_DEPTH`].
    depth: Cell<usize>,
}

impl<'d, 'v> Reasons<'d, 'v> {
    pub(super) fn new(
        model: &'d Model<'v>,
        decision: &'d Decision<'v>,
        changes: &'d ChangeIndex<'v>,
    ) -> Self {
        Self {
            model,
            decision,
            changes,
            depth: Cell::new(0),
        }
    }

    /// Returns the reasons for a resource's score on a node.
    pub(super) fn for_assignment(&self, unit: UnitId, node: NodeId) -> Vec<Reason<'v>> {
        self.expand_changes(self.changes_for(unit, node), unit, node)
    }

    /// Returns the promotion priority of a clone instance on its node, and the reasons for it.
    pub(super) fn for_promotion(
        &self,
        leaf: UnitId,
        node: NodeId,
    ) -> Option<(Score, Vec<Reason<'v>>)> {
        let clone = self.model.clone_of(leaf)?;
        let instance = self.enclosing_instance(clone, leaf)?;
        let score = *self.decision.trace.promotion.get(&(instance, node))?;
        let changes = self.changes.promoting.get(&(instance, node));
        let changes = changes.map_or(&[][..], Vec::as_slice);
        if score.is_ban() {
            return Some((score, self.most_direct_bans(changes, instance, node)));
        }

        let mut reasons = self.expand_changes(changes, instance, node);
        let own = reasons.iter().filter(|it| it.colocations.is_empty());
        // Colocated resources have no influence if the instance's own priority is negative.
        if own.fold(Score::ZERO, |sum, it| sum.plus(it.score)) >= Score::ZERO {
            // The scheduler applies the clone's node scores first.
            reasons.splice(..0, self.for_assignment(clone, node));
        }
        Some((score, reasons))
    }

    /// Returns the most direct reasons why a resource is banned from a node. Bans that come from other resources are
    /// returned only if the resource has none of its own.
    pub(super) fn bans(&self, unit: UnitId, node: NodeId) -> Vec<Reason<'v>> {
        let entries = &self.decision.scores[unit];
        if entries[node].is_none() {
            return vec![direct_reason(
                unit,
                Score::MINUS_INFINITY,
                Cause::NotOptedIn,
            )];
        }
        let bans = self.most_direct_bans(self.changes_for(unit, node), unit, node);
        let is_remote = self.model.nodes[node].connection.is_some();
        if bans.is_empty() && is_remote && entries[node].is_some_and(Score::is_ban) {
            return vec![direct_reason(unit, Score::MINUS_INFINITY, Cause::Remote)];
        }
        bans
    }

    /// Returns a reason for each other member of the resource's group that has failed on the node and may restart
    /// there.
    pub(super) fn retried_group_members(&self, unit: UnitId, node: NodeId) -> Vec<Reason<'v>> {
        let group = self.model.units[unit].parent;
        let members = group.filter(|_| self.model.is_group_member(unit));
        let members = members.map_or(&[][..], |group| self.model.children(group));
        let others = members.iter().filter(|it| **it != unit);
        let fails = |candidate: &&UnitId| {
            let mut changes = self.changes_for(**candidate, node).iter();
            changes.any(|(_, cause)| matches!(cause, Cause::FailedAndRetried))
        };
        let failing = others.filter(fails);
        failing
            .map(|it| direct_reason(*it, Score::ZERO, Cause::FailedAndRetried))
            .collect()
    }

    fn most_direct_bans(
        &self,
        changes: &[(Score, Cause<'v>)],
        unit: UnitId,
        node: NodeId,
    ) -> Vec<Reason<'v>> {
        let distance = |cause: &Cause<'_>| match cause {
            Cause::Propagated(_) => 1,
            Cause::Colocation(_) => 2,
            _ => 0,
        };
        let mut bans: Vec<_> = changes
            .iter()
            .filter(|(score, _)| score.is_ban())
            .copied()
            .collect();
        let nearest = bans.iter().map(|(_, cause)| distance(cause)).min();
        bans.retain(|(_, cause)| Some(distance(cause)) == nearest);
        self.expand_changes(&bans, unit, node)
    }

    fn changes_for(&self, unit: UnitId, node: NodeId) -> &[(Score, Cause<'v>)] {
        let changes = self.changes.placing.get(&(unit, node));
        changes.map_or(&[], Vec::as_slice)
    }

    fn expand_changes(
        &self,
        changes: &[(Score, Cause<'v>)],
        unit: UnitId,
        node: NodeId,
    ) -> Vec<Reason<'v>> {
        let reasons = changes.iter().flat_map(|(score, cause)| match cause {
            Cause::Propagated(propagated) => self.propagated_reasons(*score, propagated, node),
            Cause::Colocation(colocation) => self.colocation_reasons(*score, *colocation, node),
            Cause::InstanceLimit => self.instance_limit_reasons(unit, node),
            _ => vec![direct_reason(unit, *score, *cause)],
        });
        reasons.collect()
    }

    /// Explains a score propagated from another resource. It is split into that resource's direct reasons if they
    /// account for all of it.
    fn propagated_reasons(
        &self,
        score: Score,
        propagated: &PropagatedScore,
        node: NodeId,
    ) -> Vec<Reason<'v>> {
        let colocations = self
            .decision
            .trace
            .propagation_log
            .colocation_path(propagated);
        let reason = |own: Score, cause: Cause<'v>, score: Score| Reason {
            unit: propagated.from,
            cause,
            own,
            colocations: colocations.clone(),
            score,
        };
        let changes = self.changes_for(propagated.from, node).iter();
        let direct: Vec<_> = changes
            .filter(|(own, cause)| {
                *own != Score::ZERO && !matches!(cause, Cause::Propagated(_) | Cause::Colocation(_))
            })
            .collect();
        if propagated.own.is_ban() {
            let mut bans: Vec<_> = direct
                .iter()
                .filter(|(own, _)| own.is_ban())
                .map(|(own, cause)| reason(*own, *cause, score))
                .collect();
            if bans.is_empty() {
                bans.push(reason(
                    propagated.own,
                    Cause::Propagated(*propagated),
                    score,
                ));
            }
            return bans;
        }

        let sum = direct
            .iter()
            .fold(Score::ZERO, |sum, (own, _)| sum.plus(*own));
        let is_whole = score.number().abs() == propagated.own.number().abs();
        match direct[..] {
            [(own, cause)] if *own == propagated.own => vec![reason(*own, *cause, score)],
            _ if sum == propagated.own && is_whole => {
                let has_opposite_sign = (score < Score::ZERO) != (propagated.own < Score::ZERO);
                let sign = if has_opposite_sign { -1 } else { 1 };
                let share = |own: Score| Score::new(sign * i64::from(own.number()));
                let reasons = direct
                    .iter()
                    .map(|(own, cause)| reason(*own, *cause, share(*own)));
                reasons.collect()
            }
            _ => vec![reason(
                propagated.own,
                Cause::Propagated(*propagated),
                score,
            )],
        }
    }

    /// Explains a score from a colocation whose primary is already assigned. If the primary of a mandatory colocation
    /// is banned from the node, returns the reasons for that ban.
    fn colocation_reasons(&self, score: Score, at: usize, node: NodeId) -> Vec<Reason<'v>> {
        let colocation = &self.model.colocations[at];
        let other = match &self.model.units[colocation.primary].kind {
            UnitKind::Group { members } => members.last().copied().unwrap_or(colocation.primary),
            _ => colocation.primary,
        };
        let mut after = Vec::new();
        if score.is_ban() && colocation.score == Score::INFINITY && self.depth.get() < MAX_DEPTH {
            self.depth.update(|depth| depth + 1);
            after = self.bans(other, node);
            if after.is_empty() {
                after = self.instance_bans(other, node);
            }
            self.depth.update(|depth| depth - 1);
        }
        if after.is_empty() {
            after.push(Reason {
                unit: other,
                cause: Cause::Colocation(at),
                own: score,
                colocations: Vec::new(),
                score,
            });
        }

        for reason in &mut after {
            reason.colocations.insert(0, at);
        }
        after
    }

    /// Returns the reasons why all instances of a clone are banned from a node, or nothing if one is allowed.
    fn instance_bans(&self, clone: UnitId, node: NodeId) -> Vec<Reason<'v>> {
        let UnitKind::Clone { instances, .. } = &self.model.units[clone].kind else {
            return Vec::new();
        };
        let mut firsts: Vec<_> = instances
            .iter()
            .filter_map(|it| self.model.leaves(*it).first().copied())
            .collect();
        // Prefer an unassigned instance: its bans are the most informative.
        firsts.stable_sort_by_key(|it| self.decision.nodes[*it].is_some());
        let is_banned = |it: &UnitId| !self.decision.scores[*it].allows(node);
        let first = firsts.first().filter(|_| firsts.iter().all(is_banned));
        first.map_or_else(Vec::new, |it| self.bans(*it, node))
    }

    /// Explains why a node cannot take another instance of a clone: a ban of the clone, or else the limit per node.
    fn instance_limit_reasons(&self, unit: UnitId, node: NodeId) -> Vec<Reason<'v>> {
        let clone = self.model.clone_of(unit);
        let bans = clone.map(|clone| self.bans(clone, node));
        let bans = bans.filter(|bans| !bans.is_empty());
        bans.unwrap_or_else(|| {
            vec![direct_reason(
                unit,
                Score::MINUS_INFINITY,
                Cause::InstanceLimit,
            )]
        })
    }

    /// Returns the clone instance that is or contains the primitive `leaf`.
    fn enclosing_instance(&self, clone: UnitId, leaf: UnitId) -> Option<UnitId> {
        let mut above = std::iter::successors(Some(leaf), |it| self.model.units[*it].parent);
        above.find(|it| self.model.units[*it].parent == Some(clone))
    }
}

fn direct_reason(unit: UnitId, score: Score, cause: Cause<'_>) -> Reason<'_> {
    Reason {
        unit,
        cause,
        own: score,
        colocations: Vec::new(),
        score,
    }
}
