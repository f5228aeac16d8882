//! Tells which operations of a resource can fail, and what they mean for its recovery.

use super::Drill;
use crate::simulation::drill::on_fail::{Recovery, interval_of, monitors};
use crate::simulation::drill::outcome::{Event, FailingOperation, InstanceRole};
use crate::value::Duration;

impl<'v> Drill<'v, '_> {
    /// Returns whether the reaction to a failed resource is not known, as when its monitors differ in `on-fail`.
    pub(crate) fn has_unknown_reaction(&self, event: &Event<'v>) -> bool {
        matches!(self.reaction(event), Some(Err(_)))
    }

    /// Returns whether the cluster leaves the resource that fails as it is, because of `on-fail=block` or `ignore`.
    pub(crate) fn leaves_failed(&self, event: &Event<'v>) -> bool {
        let Some(Ok(reaction)) = self.reaction(event) else {
            return false;
        };
        reaction.recovery == Recovery::Block || reaction.is_ignored
    }

    /// Returns the operations that can fail for the instance in `event`, apart from its start and its stop.
    pub(crate) fn failing_operations(&self, event: &Event<'v>) -> Vec<FailingOperation> {
        let mut operations = Vec::new();
        let (Ok(model), Some((unit, running))) = (&self.model, self.failing_instance(event)) else {
            return operations;
        };
        if !self.monitor_intervals(event).is_empty() {
            operations.push(FailingOperation::Monitor);
        }
        if running.role == InstanceRole::Promoted {
            operations.extend([FailingOperation::Promote, FailingOperation::Demote]);
        } else if model.units[unit].allow_migrate {
            operations.extend([FailingOperation::MigrateTo, FailingOperation::MigrateFrom]);
        }
        operations
    }

    /// Returns the intervals of the monitors that watch the instance that fails in `event`.
    pub(crate) fn monitor_intervals(&self, event: &Event<'v>) -> Vec<Duration> {
        let resource = event
            .failing_resource()
            .and_then(|(id, ..)| self.cluster.resource(id));
        let primitive = resource.and_then(|resource| self.cluster.resolved(resource));
        let (Some(primitive), Some((_, running))) = (primitive, self.failing_instance(event))
        else {
            return Vec::new();
        };

        let monitors = monitors(self.cluster, primitive, running.role);
        monitors.into_iter().filter_map(interval_of).collect()
    }
}
