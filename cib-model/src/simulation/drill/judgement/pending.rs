//! Finds the services that are still down after the pending actions, and those that wait for a pending fencing.

use super::{Judgement, Shortfall, configured_role, outage};
use crate::simulation::drill::index::UnitId;
use crate::simulation::drill::state::{ClusterState, Condition, FencingCause, Running};
use crate::value::DateTime;

/// The services that do not work, each with [`Shortfall::Down`] or [`Shortfall::Unpromoted`].
type Outages<'v> = Vec<(&'v str, Shortfall<'v>)>;

impl<'v> Judgement<'_, 'v, '_> {
    /// Returns the services that do not work once a running cluster has settled.
    pub fn lasting_outages(&self) -> Outages<'v> {
        let is_blocked = |running: &Running| running.condition == Condition::Blocked;
        let mut failed = Vec::new();
        if self.state.running.iter().flatten().any(is_blocked) {
            let now = self.model.now.unwrap_or(DateTime::from_epoch_seconds(0));
            failed = self.drill.cluster.active_instances(now);
            failed.retain(|instance| instance.failure.is_some());
        }

        self.outages_in(self.state, |id, running| {
            let node = self.model.nodes[running.node].name;
            let has_failed = failed.iter().any(|it| (it.resource, it.node) == (id, node));
            self.state.is_online(running.node) && !(is_blocked(&running) && has_failed)
        })
    }

    /// Returns the cluster nodes and remote nodes whose fencing is due, and the services that are down until then.
    pub fn pending_fencing(&self) -> (Vec<&'v str>, Outages<'v>) {
        let Ok(Some(recorded)) = self.drill.recorded_state(self.model) else {
            return Default::default();
        };
        let nodes = recorded
            .to_fence
            .keys()
            .map(|node| &self.model.nodes[*node]);
        let nodes: Vec<_> = nodes
            .filter(|node| node.container.is_none())
            .map(|node| node.name)
            .collect();
        if nodes.is_empty() {
            return Default::default();
        }

        // A node that is fenced for a failed operation keeps running its other resources.
        let waiting = self.outages_in(recorded, |id, running| {
            match recorded.to_fence.get(&running.node) {
                Some(FencingCause::OperationFailed { resource, .. }) => {
                    self.model.history_ids[*resource].split(':').next() != Some(id)
                }
                Some(cause) => !cause.is_lost(),
                None => !running.condition.is_failed(),
            }
        });
        (nodes, waiting)
    }

    /// Returns the managed services that lack their role in a state. `works` gets the id of a primitive and an instance of it.
    fn outages_in(
        &self,
        state: &ClusterState,
        works: impl Fn(&str, Running) -> bool,
    ) -> Outages<'v> {
        let mut outages = Vec::new();
        for (id, service) in &self.services {
            let working = |unit: &UnitId| {
                let running = state.running[*unit]?;
                works(self.model.units[*unit].id, running).then_some((running.node, running.role))
            };
            let places: Vec<_> = service.units.iter().filter_map(working).collect();
            let first = service.units[0];
            if self.model.units[first].is_managed
                && let Some(shortfall) = outage(configured_role(self.model, first), &places)
            {
                outages.push((*id, shortfall));
            }
        }
        outages
    }
}
