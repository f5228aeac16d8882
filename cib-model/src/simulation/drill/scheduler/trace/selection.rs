//! Selects the resources to trace: the queried ones, and those that can influence their placement.

use std::collections::VecDeque;

use crate::simulation::drill::index::UnitId;
use crate::simulation::drill::model::Model;

/// The maximum number of traced resources. The closest ones, by colocations and group or clone membership, are chosen.
const MAX_TRACED: usize = 1_000;

/// The set of resources whose score changes are recorded. The default is empty, which disables tracing.
#[derive(Debug, Default)]
pub(in crate::simulation::drill) struct TracedResources {
    /// The primitives whose placement is to be explained.
    pub(in crate::simulation::drill) queried: Vec<UnitId>,
    /// The queried primitives and the resources that may influence them, sorted by index.
    related: Vec<UnitId>,
}

impl TracedResources {
    pub(in crate::simulation::drill) fn new(model: &Model<'_>, queried: Vec<UnitId>) -> Self {
        let mut is_known = model.units.with_each(false);
        let mut queue: VecDeque<UnitId> = queried.iter().copied().collect();
        let mut related = Vec::new();
        while let Some(unit) = queue.pop_front() {
            if std::mem::replace(&mut is_known[unit], true) {
                continue;
            }

            related.push(unit);
            if related.len() >= MAX_TRACED {
                break;
            }

            let resource = &model.units[unit];
            let primaries = resource
                .as_dependent
                .iter()
                .map(|colocation| model.colocations[*colocation].primary);
            let dependents = resource
                .as_primary
                .iter()
                .map(|colocation| model.colocations[*colocation].dependent);
            queue.extend(resource.parent);
            queue.extend(primaries.chain(dependents));
            queue.extend(model.children(unit));
        }

        related.sort_unstable();
        Self { queried, related }
    }

    /// Returns whether the score changes of a resource are recorded.
    pub(in crate::simulation::drill) fn contains(&self, unit: UnitId) -> bool {
        self.related.binary_search(&unit).is_ok()
    }
}
