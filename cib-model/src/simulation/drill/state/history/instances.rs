//! Chooses the instance that an active resource belongs to.

use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::model::Model;
use crate::simulation::drill::state::ClusterState;

/// Returns an instance of a primitive that is not running yet, and can run on `node`. `number` selects a unique instance.
pub(in crate::simulation::drill) fn free_instance(
    model: &Model<'_>,
    state: &ClusterState,
    id: &str,
    number: Option<u32>,
    node: NodeId,
) -> Option<UnitId> {
    let instances = model.instances_of(id);
    let runs_there = |candidate: &UnitId| {
        !model.units[*candidate].is_unique
            && state.running[*candidate].is_some_and(|it| it.node == node)
    };
    if instances.iter().any(runs_there) {
        return None;
    }

    let free = instances.iter().copied().filter(|at| {
        let unit = &model.units[*at];
        let is_own = match model.nodes[node]
            .container
            .filter(|_| unit.is_replica && model.is_bundle_node(node))
        {
            Some(container) => model.units[container].number == unit.number,
            None => !unit.is_unique || number.is_none_or(|it| it == unit.number),
        };
        is_own && state.running[*at].is_none()
    });
    // In a cloned group, prefer the instance whose other members run on this node.
    let group_node = |unit: UnitId| {
        let group = model.units[unit]
            .parent
            .filter(|_| model.is_group_member(unit) && model.clone_of(unit).is_some());
        state.node_of(model, group.filter(|_| !model.units[unit].is_unique)?)
    };
    let mut unused = free.clone();
    free.into_iter()
        .find(|it| group_node(*it) == Some(node))
        .or_else(|| unused.find(|it| group_node(*it).is_none()))
}
