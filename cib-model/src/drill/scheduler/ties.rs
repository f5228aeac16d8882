//! The colocations of a resource: its own, and those of the group or clone that it is in.

use std::borrow::Cow;

use super::{Progress, Scheduler};
use crate::drill::model::Kind;
use crate::value::Score;

/// The end of a tie that a resource is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Side {
    Dependent,
    Primary,
}

/// The numbers of some ties. Most resources have only their own, which are not copied.
pub(super) struct Ties<'p> {
    all: Cow<'p, [usize]>,
    next: usize,
}

impl<'p> Ties<'p> {
    fn new(all: Cow<'p, [usize]>) -> Self {
        Self { all, next: 0 }
    }
}

impl Iterator for Ties<'_> {
    type Item = usize;

    fn next(&mut self) -> Option<usize> {
        self.next += 1;
        self.all.get(self.next - 1).copied()
    }
}

impl<'p> Scheduler<'p, '_> {
    /// The ties by which others place a resource. The first member of a group has those of the group, and an instance
    /// those of its clone that hold for each instance.
    pub(super) fn ties_placing(&self, unit: usize) -> Ties<'p> {
        Ties::new(self.ties(unit, Side::Dependent))
    }

    /// The ties by which a resource places others, likewise; those of a group are with its last member.
    pub(super) fn ties_placed(&self, unit: usize) -> Ties<'p> {
        Ties::new(self.ties(unit, Side::Primary))
    }

    #[inline]
    fn ties(&self, unit: usize, side: Side) -> Cow<'p, [usize]> {
        let plan = self.plan;
        let ties = match side {
            Side::Dependent => Cow::from(&plan.units[unit].placed_by),
            Side::Primary => Cow::from(&plan.units[unit].places),
        };
        let parent = plan.units[unit].parent;
        match parent.filter(|it| self.progress[*it] != Progress::Open) {
            Some(parent) => self.with_inherited(ties, (unit, parent), side),
            None => ties,
        }
    }

    fn with_inherited(
        &self,
        mut ties: Cow<'p, [usize]>,
        (unit, parent): (usize, usize),
        side: Side,
    ) -> Cow<'p, [usize]> {
        let plan = self.plan;
        match &plan.units[parent].kind {
            Kind::Group { members } => {
                let speaker = match side {
                    Side::Dependent => members.first(),
                    Side::Primary => members.last(),
                };
                if speaker != Some(&unit) {
                    return ties;
                }
                let more = self.ties(parent, side);
                if ties.is_empty() && more.len() == 1 {
                    return more;
                }
                self.inherit(&mut ties, &more, side);
            }
            Kind::Clone { .. } => {
                let is_for_each = |tie: &usize| {
                    let score = plan.ties[*tie].score;
                    self.is_scarce[parent]
                        || score < Score::ZERO
                        || side == Side::Dependent && score == Score::INFINITY
                };
                let own: Vec<_> = Ties::new(self.ties(parent, side))
                    .filter(is_for_each)
                    .collect();
                for _ in 0..=self.attempts[unit] {
                    self.inherit(&mut ties, &own, side);
                }
            }
            Kind::Primitive => {}
        }
        ties
    }

    /// Adds the ties of what a resource is in, each before those with the same resource: that turns their order round.
    fn inherit(&self, ties: &mut Cow<'p, [usize]>, more: &[usize], side: Side) {
        let rank = |at: usize| {
            let ranks = self.plan.ties[at].ranks;
            match side {
                Side::Dependent => ranks.0,
                Side::Primary => ranks.1,
            }
        };
        for tie in more {
            let at = ties.partition_point(|it| rank(*it) < rank(*tie));
            ties.to_mut().insert(at, *tie);
        }
    }

    /// Whether a resource that is placed by another has a say in where that goes.
    pub(super) fn has_influence(&self, tie: usize) -> bool {
        let tie = &self.plan.ties[tie];
        tie.influence || !self.now.runs(self.plan, tie.primary)
    }
}
