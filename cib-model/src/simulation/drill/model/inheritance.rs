//! Lists the colocations of each resource, including those that it inherits, as Pacemaker 2.1.7 and later do.

use super::{Model, UnitKind};
use crate::simulation::drill::index::{PerUnit, UnitId};
use crate::value::Score;

/// The side of a colocation that a resource is on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::simulation::drill) enum Side {
    Dependent,
    Primary,
}

/// Returns the own and inherited colocations of each resource, indexed by [`Side`].
pub(super) fn all_colocations(model: &Model<'_>) -> PerUnit<[Vec<usize>; 2]> {
    let of_unit = |unit| [Side::Dependent, Side::Primary].map(|side| collect(model, unit, side));
    model.units.ids().map(of_unit).collect()
}

fn collect(model: &Model<'_>, unit: UnitId, side: Side) -> Vec<usize> {
    let mut list = model.own_colocations(unit, side).to_vec();
    let parent = model.units[unit].parent;
    let mut candidates = [Some(unit), parent].into_iter().flatten();
    let group = candidates.find(|it| matches!(model.units[*it].kind, UnitKind::Group { .. }));
    if let Some(group) = group.filter(|it| *it != unit && !model.represents_group(unit, side)) {
        for at in model.colocations_after_unmanaged(group, unit, side) {
            model.insert_colocation(&mut list, at, side);
        }
        return list;
    }

    for ancestor in std::iter::successors(parent, |it| model.units[*it].parent) {
        let more = model.own_colocations(ancestor, side);
        if list.is_empty() {
            list = more.to_vec();
        } else {
            // Into a list that has entries, Pacemaker inserts the parent's first colocation in place of each one.
            for _ in more {
                model.insert_colocation(&mut list, more[0], side);
            }
        }
    }

    let members = group.into_iter().flat_map(|it| model.children(it));
    let of_members = members
        .filter(|it| **it != unit)
        .flat_map(|it| model.own_colocations(*it, side));
    for at in of_members.filter(|at| model.colocations[**at].constraint.is_some()) {
        model.insert_colocation(&mut list, *at, side);
    }
    list
}

impl Model<'_> {
    /// Returns the colocations that name the resource itself on the given side.
    pub(in crate::simulation::drill) fn own_colocations(
        &self,
        unit: UnitId,
        side: Side,
    ) -> &[usize] {
        match side {
            Side::Dependent => &self.units[unit].as_dependent,
            Side::Primary => &self.units[unit].as_primary,
        }
    }

    /// Returns whether a group member gets the colocations of its group: the first member as the dependent, and the
    /// last as the primary.
    pub(in crate::simulation::drill) fn represents_group(
        &self,
        member: UnitId,
        side: Side,
    ) -> bool {
        let members = self.units[member]
            .parent
            .map_or(&[][..], |it| self.children(it));
        Some(&member)
            == match side {
                Side::Dependent => members.first(),
                Side::Primary => members.last(),
            }
    }

    /// Returns the mandatory colocations of a group if an unmanaged member comes before `member`, which must then
    /// respect them itself.
    pub(in crate::simulation::drill) fn colocations_after_unmanaged(
        &self,
        group: UnitId,
        member: UnitId,
        side: Side,
    ) -> Vec<usize> {
        let own = &self.units[group].as_dependent;
        let mut earlier = self.children(group).iter().take_while(|it| **it != member);
        if side == Side::Primary || own.is_empty() || earlier.all(|it| self.units[*it].is_managed) {
            return Vec::new();
        }
        own.iter()
            .copied()
            .filter(|at| self.colocations[*at].score == Score::INFINITY)
            .collect()
    }

    /// Inserts a colocation into a sorted list, before those with the same other resource.
    pub(in crate::simulation::drill) fn insert_colocation(
        &self,
        list: &mut Vec<usize>,
        colocation: usize,
        side: Side,
    ) {
        let rank = |at: usize| match side {
            Side::Dependent => self.colocations[at].ranks.0,
            Side::Primary => self.colocations[at].ranks.1,
        };
        let position = list.iter().position(|it| rank(*it) >= rank(colocation));
        list.insert(position.unwrap_or(list.len()), colocation);
    }
}
