//! Finds the resources that a failure is expected to affect.

use crate::simulation::drill::index::{PerUnit, UnitId};
use crate::simulation::drill::model::Model;
use crate::simulation::drill::state::ClusterState;
use crate::value::Score;

/// For each unit, the units that need it or that form one service with it.
#[derive(Debug)]
pub(in crate::simulation::drill) struct Dependents(PerUnit<Vec<UnitId>>);

impl Dependents {
    pub(super) fn new(model: &Model<'_>) -> Self {
        let mut dependents = model.units.with_each(Vec::new());
        // A group or a positive colocation moves as a whole, whichever part of it fails.
        let nested = model
            .units
            .indexed()
            .filter_map(|(at, unit)| Some((at, unit.parent?)));
        let bundled = model
            .bundles
            .iter()
            .filter_map(|it| Some((it.unit, it.inner?)));

        let colocated = model.colocations.iter().filter(|it| it.score > Score::ZERO);
        for (one, other) in nested
            .chain(bundled)
            .chain(colocated.map(|it| (it.dependent, it.primary)))
        {
            dependents[one].push(other);
            dependents[other].push(one);
        }

        for ordering in model
            .orderings
            .iter()
            .filter(|it| it.then_action.is_upward())
        {
            for (first, _) in &ordering.first {
                dependents[*first].push(ordering.then);
            }
        }

        for rule in model
            .dynamic_locations
            .iter()
            .chain(&model.dynamic_promotions)
        {
            for setter in rule.setters.iter().filter_map(|it| it.first()) {
                dependents[*setter].extend(rule.units.iter().map(|(unit, _)| unit));
            }
        }
        Self(dependents)
    }

    /// Marks the `failed` units and all that depend on them, including what runs on the nodes that they provide.
    pub(in crate::simulation::drill) fn reached_from(
        &self,
        model: &Model<'_>,
        state: &ClusterState,
        failed: impl Iterator<Item = UnitId>,
    ) -> PerUnit<bool> {
        let mut is_reached = model.units.with_each(false);
        let mut pending: Vec<_> = failed.collect();
        while let Some(unit) = pending.pop() {
            if std::mem::replace(&mut is_reached[unit], true) {
                continue;
            }

            pending.extend(&self.0[unit]);
            if let Some(node) = model.units[unit].connects_to {
                pending.extend(
                    model
                        .units
                        .ids()
                        .filter(|it| state.running[*it].is_some_and(|it| it.node == node)),
                );
            }
        }
        is_reached
    }
}
