//! Starts a drill from the recorded state, after nodes have returned or failures are cleaned up.

use crate::cluster::Cluster;
use crate::simulation::drill::outcome::{Event, InstanceRole, NotKnown};
use crate::simulation::drill::simulator::Drill;
use crate::simulation::drill::state::NodeState;
use crate::value::DateTime;

/// A kind of temporary condition, which a simulation can leave out.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ConditionKind {
    /// The cluster, a node or a resource is in maintenance mode, or a resource is unmanaged.
    Maintenance,
    /// A node is offline or unclean, and its votes are missing.
    Absence,
    /// A node is online, but takes no resources: it is in standby, or is shutting down.
    Standby,
    /// A failure bans a resource.
    Failure,
    /// A manual ban or move has left a constraint.
    Ban,
}

impl<'v, 'c> Drill<'v, 'c> {
    /// Creates a drill whose events start once the status no longer has conditions of these kinds. The rest of the status
    /// stays, such as node attributes and the state of replicas.
    pub(in crate::simulation) fn after_conditions(
        cluster: &'v Cluster<'c>,
        ended: &[ConditionKind],
    ) -> Result<Self, NotKnown<'v>> {
        let mut drill = Self::new(cluster);
        let model = drill.model.as_ref().map_err(Clone::clone)?;
        let mut state = drill.initial_state().clone()?;
        for (index, node) in model.nodes.indexed() {
            match state.nodes[index] {
                NodeState::Down if ended.contains(&ConditionKind::Absence) => {
                    state.forget_node(model, index);
                }
                NodeState::Standby if ended.contains(&ConditionKind::Standby) => {}
                _ => continue,
            }
            state.nodes[index] = node.online_state();
        }
        if ended.contains(&ConditionKind::Failure) {
            state.failed.clear();
            state.stopped.clear();
        }

        let settled = drill.settle(model, &state)?;
        drill.initial_state = Ok(settled.state).into();
        Ok(drill)
    }

    /// Returns the time for date rules and failure timeouts.
    pub(in crate::simulation) fn now(&self) -> Option<DateTime> {
        self.model.as_ref().ok()?.now
    }

    /// Returns the event of this drill that corresponds to one of `other`. The failing instance can run on another node.
    pub(in crate::simulation) fn corresponding<'o>(
        &self,
        other: &Drill<'o, '_>,
        event: &Event<'o>,
    ) -> Option<Event<'v>>
    where
        'o: 'v,
    {
        let Some((resource, instance, old_node)) = event.failing_resource() else {
            return Some(event.clone());
        };

        let was_promoted = other.failing_instance(event)?.1.role == InstanceRole::Promoted;
        let running = self.initial_placement().instances.into_iter();
        let candidates = running.filter(|it| {
            (it.resource, it.instance) == (resource, instance)
                && (it.role == InstanceRole::Promoted) == was_promoted
        });
        let nodes = candidates.filter_map(|it| it.node);
        let new_node = nodes.min_by_key(|node| *node != old_node)?;

        let mut event: Event<'v> = event.clone();
        if let Event::ResourceFails { node, .. }
        | Event::ResourceKeepsFailing { node, .. }
        | Event::MonitorFails { node, .. }
        | Event::FailsOnce { node, .. }
        | Event::StartFailsOnce { node, .. } = &mut event
        {
            *node = new_node;
        }
        Some(event)
    }
}
