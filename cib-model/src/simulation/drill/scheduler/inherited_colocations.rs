//! Collects the colocations of a resource, including those inherited from its group or clone.

use std::borrow::Cow;

use super::{AssignState, Scheduler};
use crate::simulation::drill::index::UnitId;
use crate::simulation::drill::model::{Side, UnitKind};
use crate::simulation::drill::release::Change;
use crate::value::Score;

impl<'p> Scheduler<'p, '_> {
    /// Returns the colocations in which the resource is the dependent, including inherited ones.
    pub(super) fn colocations_as_dependent(&self, unit: UnitId) -> Cow<'p, [usize]> {
        self.colocations(unit, Side::Dependent)
    }

    /// Returns the colocations in which the resource is the primary, including inherited ones.
    pub(super) fn colocations_as_primary(&self, unit: UnitId) -> Cow<'p, [usize]> {
        self.colocations(unit, Side::Primary)
    }

    #[inline]
    fn colocations(&self, unit: UnitId, side: Side) -> Cow<'p, [usize]> {
        if self.has(Change::StaticInheritance) {
            return Cow::from(&self.model.all_colocations[unit][side as usize]);
        }
        // When the assignment of a group begins, it hands its colocations over to its members.
        let is_group = matches!(self.model.units[unit].kind, UnitKind::Group { .. });
        if is_group && self.assign_state[unit] != AssignState::Unassigned {
            return Cow::default();
        }
        self.inherited_so_far(unit, side)
    }

    /// Returns the colocations of a resource in the releases that pass them on when the parent is assigned.
    fn inherited_so_far(&self, unit: UnitId, side: Side) -> Cow<'p, [usize]> {
        let model = self.model;
        let mut list = Cow::from(model.own_colocations(unit, side));
        let parent = model.units[unit].parent;
        let Some(parent) = parent.filter(|it| self.assign_state[*it] != AssignState::Unassigned)
        else {
            return list;
        };

        if !model.is_group_member(unit) {
            let applies_to_each = |at: &&usize| {
                let score = model.colocations[**at].score;
                self.has_spare_nodes[parent]
                    || score < Score::ZERO
                    || (side == Side::Dependent && score == Score::INFINITY)
            };

            for _ in 0..self.attempts[unit] {
                for at in model
                    .own_colocations(parent, side)
                    .iter()
                    .filter(applies_to_each)
                {
                    if self.has(Change::SortInheritedColocations) {
                        model.insert_colocation(list.to_mut(), *at, side);
                    } else {
                        list.to_mut().insert(0, *at);
                    }
                }
            }
        } else if !self.has(Change::SortInheritedColocations) {
            if model.represents_group(unit, side) {
                list.to_mut().extend(&*self.inherited_so_far(parent, side));
            }
        } else {
            let more = if model.represents_group(unit, side) {
                self.inherited_so_far(parent, side)
            } else {
                Cow::from(model.colocations_after_unmanaged(parent, unit, side))
            };
            if list.is_empty() && more.len() == 1 {
                return more;
            }

            for at in &*more {
                model.insert_colocation(list.to_mut(), *at, side);
            }
        }
        list
    }

    /// Returns whether the dependent of a colocation influences the placement of the primary.
    pub(super) fn has_influence(&self, colocation: usize) -> bool {
        self.has_influence_on(colocation, self.model.colocations[colocation].primary)
    }

    /// Returns whether the dependent of a colocation influences the placement of `unit`, the primary or an instance of it.
    pub(super) fn has_influence_on(&self, colocation: usize, unit: UnitId) -> bool {
        let dependent = &self.model.units[self.model.colocations[colocation].dependent];
        if dependent.is_replica && dependent.connects_to.is_some() {
            // A connection does not move a healthy container.
            return self.state.running[unit].is_none() || self.state.has_failed(unit);
        }
        self.model.colocations[colocation].influence
            || !self.has(Change::Influence)
            || !self.state.is_running(self.model, unit)
    }
}
