//! Applies what the same history means with a new configuration. For example, a monitor that failed long ago puts its node in
//! standby as soon as it gets `on-fail=standby`.
//!
//! The state has already recovered from what the history meant with the old configuration, so only the differences apply.

use std::collections::BTreeSet;

use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::model::Model;
use crate::simulation::drill::state::{ClusterState, Condition, NodeState};

/// The status section, as one configuration reads it.
#[derive(Clone, Copy)]
pub(super) struct Reading<'r, 'v> {
    pub(super) model: &'r Model<'v>,
    pub(super) recorded: &'r ClusterState,
}

/// Updates a state that belongs to the model of `new`. `cleared` has the resources and nodes whose failures no longer count.
pub(super) fn apply<'v>(
    [old, new]: [Reading<'_, 'v>; 2],
    cleared: &BTreeSet<(&'v str, &'v str)>,
    state: &mut ClusterState,
) {
    let model = new.model;
    for (at, node) in model.nodes.indexed() {
        let Some(old_at) = old
            .model
            .node_index(node.name)
            .filter(|_| state.is_online(at))
        else {
            continue;
        };
        match (old.forces_standby(old_at), new.forces_standby(at)) {
            (false, true) => state.nodes[at] = NodeState::Standby,
            (true, false) => state.nodes[at] = node.online_state(),
            _ => {}
        }
    }

    for (at, unit) in model.units.indexed() {
        let Some(running) = state.running[at].filter(|it| state.is_online(it.node)) else {
            continue;
        };
        let name = model.nodes[running.node].name;
        let Some(old_node) = old.model.node_index(name) else {
            continue;
        };
        let before = old.trouble(unit.id, unit.is_unique.then_some(unit.number), old_node);
        let after = new.trouble(unit.id, unit.is_unique.then_some(unit.number), running.node);
        if before != after && !cleared.contains(&(unit.id, name)) {
            set_condition(state, at, after);
        }
    }
}

/// Replaces the trouble of an instance. Unlike [`ClusterState::set_condition`], this can end a block.
fn set_condition(state: &mut ClusterState, unit: UnitId, trouble: Option<Condition>) {
    if let Some(running) = &mut state.running[unit]
        && (trouble.is_some() || running.condition == Condition::Blocked)
    {
        running.condition = trouble.unwrap_or(Condition::Healthy);
    }
}

impl Reading<'_, '_> {
    /// Returns whether the status puts a node in standby, and the configuration does not.
    fn forces_standby(self, node: NodeId) -> bool {
        self.recorded.nodes[node] == NodeState::Standby
            && self.model.nodes[node].online_state() == NodeState::Up
    }

    /// Returns the condition of an instance on a node, if a failure or a lost ticket causes it.
    fn trouble(self, id: &str, number: Option<u32>, node: NodeId) -> Option<Condition> {
        let instances = self.model.instances_of(id).iter();
        let running = instances
            .filter(|it| number.is_none_or(|number| self.model.units[**it].number == number))
            .find_map(|it| self.recorded.running[*it].filter(|running| running.node == node))?;
        match running.condition {
            Condition::Healthy
            | Condition::Starting
            | Condition::Redefined
            | Condition::Reloading => None,
            trouble => Some(trouble),
        }
    }
}
