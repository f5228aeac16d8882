//! Sorts the actions of a change into the order in which they complete.

use super::Reconfiguration;
use crate::simulation::drill::execution_order::ExecutionOrder;
use crate::text::sort::StableSort as _;

impl Reconfiguration<'_, '_> {
    /// Returns the position of each action of the latest change.
    pub(crate) fn sequence(&self) -> Vec<usize> {
        // Only the old configuration has the resources that were removed.
        let order = ExecutionOrder::default()
            .with(&self.before)
            .with(self.latest());

        let mut indexes: Vec<_> = (0..self.actions.len()).collect();
        indexes.stable_sort_by_cached_key(|at| {
            let action = &self.actions[*at];
            (
                action.transition,
                order.rank(action.resource, action.kind),
                action.resource,
                ExecutionOrder::is_second(action.kind),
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
