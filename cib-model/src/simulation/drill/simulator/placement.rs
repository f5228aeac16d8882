//! Converts a cluster state into the public [`Placement`].

use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::model::Model;
use crate::simulation::drill::outcome::{Instance, InstanceRole, Placement};
use crate::simulation::drill::state::{ClusterState, Condition, StrayKind};
use crate::text::sort::StableSort as _;

/// Converts a cluster state into a [`Placement`], replacing indexes with resource and node names.
pub(in crate::simulation::drill) fn placement<'v>(
    model: &Model<'v>,
    state: &ClusterState,
) -> Placement<'v> {
    let host = |node: NodeId| {
        let container = model.nodes[node]
            .container
            .filter(|_| model.is_bundle_node(node))?;
        Some(model.nodes[state.running[container]?.node].name)
    };
    let bundle = |units: &[UnitId]| {
        let unit = *units.first()?;
        let bundle = model.bundle(model.units[unit].parent?)?;
        let is_container = bundle.replicas.iter().any(|it| it.container == unit);
        (is_container && bundle.inner.is_none()).then(|| model.units[bundle.unit].id)
    };

    let mut instances = Vec::new();
    for (resource, units) in &model.primitives {
        let bundle = bundle(units);
        let first = instances.len();
        instances.extend(units.iter().filter_map(|at| {
            let unit = &model.units[*at];
            let running = state.running[*at]?;
            Some(Instance {
                resource,
                instance: (unit.is_unique || unit.is_replica).then_some(unit.number),
                node: Some(model.nodes[running.node].name),
                host: host(running.node),
                role: running.role,
                is_blocked: running.condition == Condition::Blocked,
                bundle,
            })
        }));
        instances[first..].stable_sort_by_key(|it| (it.instance, it.node));
        if instances.len() == first {
            instances.push(Instance {
                resource,
                instance: None,
                node: None,
                host: None,
                role: InstanceRole::Stopped,
                is_blocked: false,
                bundle,
            });
        }
    }

    let strays = state
        .strays
        .iter()
        .filter(|it| !matches!(it.kind, StrayKind::MigrationSource(_)));

    for stray in strays {
        let (resource, number) = stray.name(model);
        let mut units = model
            .instances_of(resource)
            .iter()
            .map(|it| &model.units[*it]);
        let replica = units
            .next()
            .filter(|it| it.is_replica && matches!(stray.kind, StrayKind::Duplicate(_)));
        let instance = Instance {
            resource,
            instance: number.or(replica.map(|it| it.number)),
            node: Some(model.nodes[stray.running.node].name),
            host: host(stray.running.node),
            role: stray.running.role,
            is_blocked: stray.running.condition == Condition::Blocked,
            bundle: bundle(model.instances_of(resource)),
        };
        instances.retain(|it| it.resource != resource || it.node.is_some());
        let key = |it: &Instance<'v>| (it.resource, it.instance, it.node);
        instances.insert(
            instances.partition_point(|it| key(it) <= key(&instance)),
            instance,
        );
    }
    Placement { instances }
}
