//! Ranks the actions of one transition in the order in which they complete.

use super::index::UnitId;
use super::model::{Model, UnitKind};
use super::simulator::Drill;
use super::steps::ActionKind;
use crate::cluster::{Cluster, OrderKind, OrderedAction};
use crate::text::hash::HashMap;

/// The order that groups and order constraints give to actions. Dependents stop first, and start last.
#[derive(Debug, Default)]
pub struct ExecutionOrder<'v> {
    depths: HashMap<&'v str, i64>,
}

impl<'v> ExecutionOrder<'v> {
    /// Adds the resources of a drill. They replace those with the same id.
    #[must_use]
    pub fn with(mut self, drill: &Drill<'v, '_>) -> Self {
        if let Ok(model) = &drill.model {
            self.depths.extend(start_depths(model, drill.cluster));
        }
        self
    }

    /// Returns a key that sorts an action after those that it waits for. Independent actions can have the same key.
    pub fn rank(&self, resource: &str, kind: ActionKind) -> (bool, i64) {
        let depth = self.depths.get(resource).copied().unwrap_or(0);
        let is_upward = !matches!(kind, ActionKind::Demote | ActionKind::Stop);
        (is_upward, if is_upward { depth } else { -depth })
    }

    /// Returns whether an action follows another one of the same resource: a stop its demotion, or a promotion its start.
    pub fn is_second(kind: ActionKind) -> bool {
        matches!(kind, ActionKind::Stop | ActionKind::Promote)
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
