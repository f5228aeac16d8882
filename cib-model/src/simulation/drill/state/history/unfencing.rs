//! Reads the pending unfencing from the status section.

use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::simulation::drill::definitions::{
    UNFENCES_ALL_NODES, provides_unfencing, requires_unfencing,
};
use crate::simulation::drill::model::Model;
use crate::simulation::drill::state::{ClusterState, Condition};

/// Marks the instances that restart because the status section shows that an unfencing device has changed.
pub(super) fn apply_recorded(model: &Model<'_>, cluster: &Cluster<'_>, state: &mut ClusterState) {
    let instances = |has: for<'c> fn(&Cluster<'c>, &ResolvedPrimitive<'c>) -> bool| {
        let primitives = cluster
            .primitives()
            .iter()
            .filter(move |it| has(cluster, it));
        primitives
            .flat_map(|it| model.instances_of(it.id()))
            .copied()
    };
    let devices = instances(provides_unfencing).filter_map(|it| state.running[it]);
    let changed =
        devices.filter(|it| matches!(it.condition, Condition::Redefined | Condition::Reloading));
    let mut nodes: Vec<_> = changed.map(|it| it.node).collect();
    if nodes.is_empty() || !model.fencing_enabled {
        return;
    }

    // Another node is unfenced again only if it records the definition with which it was unfenced.
    let statuses = cluster.node_statuses().into_iter();
    let others = statuses.filter(|status| {
        cluster.version >= UNFENCES_ALL_NODES
            && cluster
                .transient_attribute(status, "#digests-all")
                .is_some()
    });
    nodes.extend(others.filter_map(|it| model.node_index(it.name)));

    for unit in instances(requires_unfencing) {
        if state.running[unit]
            .is_some_and(|it| nodes.contains(&it.node) && !it.condition.is_failed())
        {
            state.set_condition(unit, Condition::Redefined);
        }
    }
}
