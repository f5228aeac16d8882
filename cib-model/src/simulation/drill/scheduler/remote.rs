//! Decides whether a remote or guest node is available.

use super::{AssignState, Scheduler};
use crate::simulation::drill::index::UnitId;

impl Scheduler<'_, '_> {
    /// Returns whether it is decided which remote and guest nodes can run resources.
    pub(super) fn has_assigned_connections(&self) -> bool {
        let mut connections = self.model.nodes.iter().filter_map(|node| node.connection);
        connections.all(|connection| {
            let container = self.model.units[connection].container;
            self.is_assigned(connection) && container.is_none_or(|it| self.is_assigned(it))
        })
    }

    /// Returns whether the node of a connection can run resources. Until the connection is assigned, its current state
    /// decides.
    // This would keep `is_up` from being inlined, which runs for each resource on each node.
    #[inline(never)]
    pub(super) fn is_connected(&self, connection: UnitId) -> bool {
        let mut needed = [Some(connection), self.model.units[connection].container]
            .into_iter()
            .flatten();
        if self.assign_state[connection] == AssignState::Assigned {
            return needed.all(|needed_unit| {
                self.nodes[needed_unit].is_some()
                    || self.assign_state[needed_unit] != AssignState::Assigned
            });
        }
        needed.all(|it| self.state.running[it].is_some_and(|it| !it.condition.is_failed()))
            && !self.is_stopped(connection)
    }
}
