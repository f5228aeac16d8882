//! Sorts the actions of a change into the order in which they complete.

use super::Reconfiguration;
use crate::cluster::{Cluster, OrderKind, OrderedAction};
use crate::simulation::drill::index::UnitId;
use crate::simulation::drill::model::{Model, UnitKind};
use crate::simulation::drill::steps::ActionKind;
use crate::text::hash::HashMap;

impl Reconfiguration<'_, '_> {
    /// Returns the position of each action of the latest change. In a transition, dependents stop first and start last.
    pub(crate) fn sequence(&self) -> Vec<usize> {
        let mut depths = HashMap::default();
        // Only the old configuration has the resources that were removed.
        for drill in [&self.before, self.latest()] {
            if let Ok(model) = &drill.model {
                depths.extend(start_depths(model, drill.cluster));
            }
        }

        let mut indexes: Vec<_> = (0..self.actions.len()).collect();
        indexes.sort_by_cached_key(|at| {
            let action = &self.actions[*at];
            let depth = depths.get(action.resource).copied().unwrap_or(0);
            let is_upward = !matches!(action.kind, ActionKind::Demote | ActionKind::Stop);
            let is_second = matches!(action.kind, ActionKind::Stop | ActionKind::Promote);
            (
                action.transition,
                is_upward,
                if is_upward { depth } else { -depth },
                action.resource,
                is_second,
                action.kind,
            )
        });

        let mut positions = vec![0; indexes.len()];
        for (position, at) in indexes.into_iter().enumerate() {
            positions[at] = position;
        }
        positions
    }
}

/// Returns the length of the longest chain of primitives that must start before each one.
fn start_depths<'v>(model: &Model<'v>, cluster: &Cluster<'_>) -> HashMap<&'v str, i64> {
    let mut successors: HashMap<&str, Vec<&str>> = HashMap::default();
    let mut waiting: HashMap<&str, usize> = HashMap::default();
    let mut add = |first: UnitId, then: UnitId| {
        if let (Some(first), Some(then)) = (model.leaves(first).last(), model.leaves(then).first())
        {
            let first = model.units[*first].id;
            let then = model.units[*then].id;
            if first != then {
                successors.entry(first).or_default().push(then);
                *waiting.entry(then).or_default() += 1;
            }
        }
    };

    for unit in model.units.iter() {
        if let UnitKind::Group { members } = &unit.kind {
            members.windows(2).for_each(|pair| add(pair[0], pair[1]));
        }
    }

    for ordering in model
        .orderings
        .iter()
        .filter(|ordering| ordering.then_action.is_upward())
    {
        for (first, _) in &ordering.first {
            add(*first, ordering.then);
        }
    }

    // The model lacks optional orders, because they do not affect the placement.
    let unit = |step: &OrderedAction<'_, '_>| {
        let primitive = cluster
            .first_primitive(step.resource)
            .filter(|_| step.action.is_upward())?;
        let leaf = *model.instances_of(primitive.id()).first()?;
        std::iter::successors(Some(leaf), |unit| model.units[*unit].parent)
            .find(|unit| model.units[*unit].id == step.resource.id())
    };

    for ordering in cluster
        .orderings()
        .iter()
        .filter(|ordering| ordering.kind == OrderKind::Optional)
    {
        for first in ordering.first.iter().filter_map(unit) {
            ordering
                .then
                .iter()
                .filter_map(unit)
                .for_each(|then| add(first, then));
        }
    }

    for (first, then) in &model.containment {
        add(*first, *then);
    }

    let mut ready: Vec<_> = model
        .primitives
        .keys()
        .copied()
        .filter(|id| !waiting.contains_key(id))
        .collect();

    let mut depths = HashMap::default();
    while let Some(first) = ready.pop() {
        let depth = *depths.entry(first).or_insert(0) + 1;
        for then in successors.remove(first).unwrap_or_default() {
            depths
                .entry(then)
                .and_modify(|known: &mut i64| *known = depth.max(*known))
                .or_insert(depth);
            if *waiting
                .entry(then)
                .and_modify(|count| *count -= 1)
                .or_default()
                == 0
            {
                ready.push(then);
            }
        }
    }
    depths
}
