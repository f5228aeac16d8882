//! Lists the possible events, and computes the cluster state after each one.

use super::Drill;
use super::placement::placement;
use super::quorum::acts_without;
use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::model::{Model, Unit};
use crate::simulation::drill::on_fail::{Reaction, Recovery};
use crate::simulation::drill::outcome::{Event, NotKnown, Placement};

use crate::simulation::drill::assumptions::Assumptions;
use crate::simulation::drill::state::{
    ClusterState, Condition, FencingCause, NodeState, Running, history,
};
use crate::simulation::drill::transition::Settled;

impl<'v> Drill<'v, '_> {
    /// Returns all events in report order: `Start`, the events of each node, a failure of each hypervisor, then a
    /// failure of each running instance. Returns only `Start` if the initial state cannot be predicted.
    pub fn events(&self) -> Vec<Event<'v>> {
        let mut events = vec![Event::Start];
        let (Ok(model), Ok(initial_state)) = (&self.model, self.initial_state()) else {
            return events;
        };

        for (index, node) in model
            .nodes
            .indexed()
            .filter(|(_, node)| node.connection.is_none())
        {
            if !initial_state.is_online(index) {
                events.push(Event::NodeReturns(node.name));
                continue;
            }

            events.extend([
                Event::NodeFails(node.name),
                Event::NodeReturns(node.name),
                Event::NodeStandby(node.name),
            ]);
        }

        events.extend(self.hypervisor_events(model));
        let running = placement(model, initial_state)
            .instances
            .into_iter()
            .filter(|it| !model.instances_of(it.resource).is_empty());
        events.extend(running.filter_map(|active| {
            Some(Event::ResourceFails {
                resource: active.resource,
                instance: active.instance,
                node: active.node?,
            })
        }));
        events
    }

    /// Returns the remote nodes that are connected before any event, without guest nodes.
    pub(crate) fn remote_nodes(&self) -> Vec<&'v str> {
        let (Ok(model), Ok(state)) = (&self.model, self.initial_state()) else {
            return Vec::new();
        };
        let remotes = model.nodes.indexed().filter(|(at, node)| {
            node.connection.is_some() && node.container.is_none() && state.is_connected(model, *at)
        });
        remotes.map(|(_, node)| node.name).collect()
    }

    /// Returns the placement recorded in the status section, before any pending actions. As in `crm_mon`, it includes
    /// failed resources, orphans, and those on unclean nodes.
    ///
    /// Returns `None` if there is no status, or if the drill cannot interpret it.
    pub fn found(&self) -> Option<Placement<'v>> {
        let model = self.model.as_ref().ok()?;
        let state = history::read(model, self.cluster, None).ok()??;
        Some(placement(model, &state))
    }

    /// Returns the placement after an event, using the assumed promotion scores. This equals
    /// [`Outcome::after`](crate::drill::Outcome::after), but is cheaper than [`Drill::simulate`].
    pub fn placement_after(&self, event: &Event<'v>) -> Result<Placement<'v>, NotKnown<'v>> {
        let model = self.model.as_ref().map_err(Clone::clone)?;
        // This is the state that all other events start from, so it is simulated only once.
        if *event == Event::Now
            && let Ok(state) = self.initial_state()
        {
            return Ok(placement(model, state));
        }
        Ok(placement(model, &self.settled_after(model, event)?.state))
    }

    /// Returns what runs before any event. Empty if that is not known.
    pub(crate) fn initial_placement(&self) -> Placement<'v> {
        match (&self.model, self.initial_state()) {
            (Ok(model), Ok(state)) => placement(model, state),
            _ => Placement::default(),
        }
    }

    /// Returns whether a primitive is inside a clone.
    pub(crate) fn is_cloned(&self, resource: &str) -> bool {
        let resource = self.cluster.resource(resource);
        resource.is_some_and(|it| self.cluster.is_instance(it))
    }

    /// Returns the instance that fails in `event`, and its state before.
    pub(in crate::simulation::drill) fn failing_instance(
        &self,
        event: &Event<'v>,
    ) -> Option<(UnitId, Running)> {
        let (resource, instance, node) = event.failing_resource()?;
        let model = self.model.as_ref().ok()?;
        let state = self.initial_state().as_ref().ok()?;
        let node = model.node_index(node)?;
        let units = model.instances_of(resource).iter();
        let mut units =
            units.filter(|unit| instance.is_none_or(|it| it == model.units[**unit].number));
        units.find_map(|unit| Some((*unit, state.running[*unit].filter(|it| it.node == node)?)))
    }

    /// Returns how the cluster reacts to a resource failure. Returns `None` for other events, or if the resource is not
    /// running.
    pub(in crate::simulation::drill) fn reaction(
        &self,
        event: &Event<'v>,
    ) -> Option<Result<Reaction, NotKnown<'v>>> {
        let (unit, running) = self.failing_instance(event)?;
        let unit = &self.model.as_ref().ok()?.units[unit];
        Some(Reaction::new(self.cluster, event, unit, running.role))
    }

    /// Returns whether the failure of a resource may take its node out of service, or restart its container.
    pub(crate) fn may_affect_node(&self, event: &Event<'v>) -> bool {
        let (Ok(model), Some((unit, _)), Some(Ok(reaction))) = (
            &self.model,
            self.failing_instance(event),
            self.reaction(event),
        ) else {
            return true;
        };
        model.units[unit].container.is_some()
            || matches!(reaction.recovery, Recovery::Standby | Recovery::Fence)
    }

    /// Applies an event, and runs transitions until the cluster settles.
    pub(in crate::simulation::drill) fn settled_after(
        &self,
        model: &Model<'v>,
        event: &Event<'v>,
    ) -> Result<Settled<'v>, NotKnown<'v>> {
        self.simulate_with(model, event, Assumptions::default())
    }

    /// Applies an event under the given assumptions, and runs transitions until the cluster settles.
    pub(in crate::simulation::drill) fn simulate_with(
        &self,
        model: &Model<'v>,
        event: &Event<'v>,
        assumptions: Assumptions,
    ) -> Result<Settled<'v>, NotKnown<'v>> {
        self.settle(model, &self.apply_event(model, event, assumptions)?)
    }

    /// Returns the state right after an event, before the cluster reacts to it.
    pub(in crate::simulation::drill) fn apply_event(
        &self,
        model: &Model<'v>,
        event: &Event<'v>,
        assumptions: Assumptions,
    ) -> Result<ClusterState, NotKnown<'v>> {
        let mut state = match event {
            Event::Start => ClusterState::cold_start(model),
            Event::Now => self.present_state(model)?,
            _ => self.initial_state().clone()?,
        };
        if let Some(agent_scores) = assumptions.agent_scores {
            state.use_agent_scores(model, agent_scores);
        }
        match event {
            Event::Start | Event::Now => return Ok(state),
            Event::NodeFails(name) if self.remote_nodes().contains(name) => {
                state.lose_remote_node(model, node_index(model, name)?);
            }
            Event::NodeFails(name) => {
                state.fail_node(model, failing_node(model, name)?);
                if acts_without(self, &[name]) == Some(false) {
                    self.lose_quorum(model, &mut state)?;
                }
            }
            Event::HypervisorFails(host) => self.fail_hypervisor(model, &mut state, host)?,
            Event::NodeStandby(name) => state.nodes[node_index(model, name)?] = NodeState::Standby,
            Event::NodeReturns(name) => {
                let node = failing_node(model, name)?;
                state.fail_node(model, node);
                state = self.settle(model, &state)?.state;
                state.nodes[node] = model.nodes[node].online_state();
                state.forget_node(model, node);
            }
            Event::ResourceFails { resource, node, .. }
            | Event::ResourceKeepsFailing { resource, node, .. }
            | Event::MonitorFails { resource, node, .. }
            | Event::FailsOnce { resource, node, .. }
            | Event::StartFailsOnce { resource, node, .. } => {
                let node = node_index(model, node)?;
                let Some(((unit, _), reaction)) =
                    self.failing_instance(event).zip(self.reaction(event))
                else {
                    return Err(NotKnown::new(format!("`{resource}` does not run there")));
                };

                apply_reaction(model, &mut state, (unit, node), reaction?)?;
                let expires = matches!(event, Event::StartFailsOnce { .. })
                    && model.units[unit].recovery.failure_timeout.is_some();
                state.expiring = expires.then_some((unit, node));
            }
        }
        state.force_stickiness = assumptions.force_stickiness;
        Ok(state)
    }
}

/// Updates the cluster state for a resource that fails on a node, according to its `on-fail` policy.
fn apply_reaction<'v>(
    model: &Model<'v>,
    state: &mut ClusterState,
    (unit, node): (UnitId, NodeId),
    reaction: Reaction,
) -> Result<(), NotKnown<'v>> {
    let failing = &model.units[unit];
    match reaction.recovery {
        Recovery::Restart => {
            // Outside a bundle, the failures of what runs in a container also count for the container.
            let container = failing.container.filter(|_| !failing.is_replica);
            let counting = [Some(unit), container].into_iter().flatten();
            state.failed.extend(
                counting
                    .filter(|it| reaction.bans(&model.units[*it]))
                    .map(|it| (it, node)),
            );
            state
                .stopped
                .extend(failing.recovery.waits_to_reconnect.then_some((unit, node)));
            if let Some(container) = failing.container {
                state.set_condition(container, Condition::Restarting);
            }
        }
        Recovery::Stay => return Ok(()),
        Recovery::Stop => state.stopped.push((unit, node)),
        Recovery::Standby => state.nodes[node] = NodeState::Standby,
        Recovery::Fence if model.dc == Some(node) => {
            return Err(NotKnown::new("a rule asks which node leads the cluster"));
        }
        Recovery::Fence => state.fail_node(model, node),
        Recovery::Block => state.set_condition(unit, Condition::Blocked),
    }
    state.set_condition(unit, Condition::Failed);
    if let Some(remote) = fenced_remote(model, failing).filter(|_| state.has_failed(unit)) {
        state.fence(model, remote, FencingCause::ConnectionLost);
    }
    state.fence_broken_guests(model);
    Ok(())
}

/// Returns the remote node that is fenced when `unit`, its connection, fails.
pub(in crate::simulation::drill) fn fenced_remote(
    model: &Model<'_>,
    unit: &Unit<'_>,
) -> Option<NodeId> {
    unit.connects_to
        .filter(|_| model.fencing_enabled && unit.is_managed && unit.container.is_none())
}

fn node_index<'v>(model: &Model<'v>, name: &str) -> Result<NodeId, NotKnown<'v>> {
    let index = model.node_index(name);
    index.ok_or_else(|| NotKnown::new(format!("there is no node `{name}`")))
}

/// Returns the index of a node, if the drill can simulate its failure.
pub(in crate::simulation::drill) fn failing_node<'v>(
    model: &Model<'v>,
    name: &str,
) -> Result<NodeId, NotKnown<'v>> {
    let node = node_index(model, name)?;
    if model.dc == Some(node) {
        Err(NotKnown::new("a rule asks which node leads the cluster"))
    } else if model.nodes[node].connection.is_some() {
        Err(NotKnown::new(format!(
            "`{name}` is not a cluster node; let its connection resource fail instead"
        )))
    } else {
        Ok(node)
    }
}
