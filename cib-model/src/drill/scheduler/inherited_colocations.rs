//! Collects the colocations of a resource, including those inherited from its group or clone.

use std::borrow::Cow;

use super::{AssignState, Scheduler};
use crate::drill::model::UnitKind;
use crate::value::Score;

/// The side of a colocation that a resource is on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Side {
    Dependent,
    Primary,
}

/// An iterator over colocation indexes. It borrows the list in the common case that nothing is inherited.
pub(super) struct ColocationIndexes<'p> {
    all: Cow<'p, [usize]>,
    next: usize,
}

impl<'p> ColocationIndexes<'p> {
    fn new(all: Cow<'p, [usize]>) -> Self {
        Self { all, next: 0 }
    }
}

impl Iterator for ColocationIndexes<'_> {
    type Item = usize;

    fn next(&mut self) -> Option<usize> {
        self.next += 1;
        self.all.get(self.next - 1).copied()
    }
}

impl<'p> Scheduler<'p, '_> {
    /// Returns the colocations in which the resource is the dependent. The first member of a group inherits those of
    /// the group, and a clone instance inherits those of the clone that apply per instance.
    pub(super) fn colocations_as_dependent(&self, unit: usize) -> ColocationIndexes<'p> {
        ColocationIndexes::new(self.colocations(unit, Side::Dependent))
    }

    /// Returns the colocations in which the resource is the primary, including inherited ones. The last member of a
    /// group inherits those of the group.
    pub(super) fn colocations_as_primary(&self, unit: usize) -> ColocationIndexes<'p> {
        ColocationIndexes::new(self.colocations(unit, Side::Primary))
    }

    #[inline]
    fn colocations(&self, unit: usize, side: Side) -> Cow<'p, [usize]> {
        let model = self.model;
        let colocations = match side {
            Side::Dependent => Cow::from(&model.units[unit].as_dependent),
            Side::Primary => Cow::from(&model.units[unit].as_primary),
        };
        let parent = model.units[unit].parent;
        match parent.filter(|it| self.assign_state[*it] != AssignState::Unassigned) {
            Some(parent) => self.with_inherited(colocations, (unit, parent), side),
            None => colocations,
        }
    }

    fn with_inherited(
        &self,
        mut colocations: Cow<'p, [usize]>,
        (unit, parent): (usize, usize),
        side: Side,
    ) -> Cow<'p, [usize]> {
        let model = self.model;
        match &model.units[parent].kind {
            UnitKind::Group { members } => {
                let inheriting_member = match side {
                    Side::Dependent => members.first(),
                    Side::Primary => members.last(),
                };
                if inheriting_member != Some(&unit) {
                    return colocations;
                }
                let more = self.colocations(parent, side);
                if colocations.is_empty() && more.len() == 1 {
                    return more;
                }
                self.merge_inherited(&mut colocations, &more, side);
            }
            UnitKind::Clone { .. } => {
                let is_for_each = |colocation: &usize| {
                    let score = model.colocations[*colocation].score;
                    self.has_spare_nodes[parent]
                        || score < Score::ZERO
                        || side == Side::Dependent && score == Score::INFINITY
                };
                let own: Vec<_> = ColocationIndexes::new(self.colocations(parent, side))
                    .filter(is_for_each)
                    .collect();
                for _ in 0..=self.attempts[unit] {
                    self.merge_inherited(&mut colocations, &own, side);
                }
            }
            UnitKind::Primitive => {}
        }
        colocations
    }

    /// Merges inherited colocations into a sorted list. Each is inserted before those with the same other resource,
    /// which reverses their order.
    fn merge_inherited(&self, colocations: &mut Cow<'p, [usize]>, more: &[usize], side: Side) {
        let rank = |at: usize| {
            let ranks = self.model.colocations[at].ranks;
            match side {
                Side::Dependent => ranks.0,
                Side::Primary => ranks.1,
            }
        };
        for colocation in more {
            let at = colocations.partition_point(|it| rank(*it) < rank(*colocation));
            colocations.to_mut().insert(at, *colocation);
        }
    }

    /// Returns whether the dependent of a colocation influences the placement of the primary.
    pub(super) fn has_influence(&self, colocation: usize) -> bool {
        let colocation = &self.model.colocations[colocation];
        colocation.influence || !self.state.is_running(self.model, colocation.primary)
    }
}
