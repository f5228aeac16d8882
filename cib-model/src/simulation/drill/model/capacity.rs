//! Reads node capacities and resource utilization into the model.

use super::resources::UnitMap;
use super::{Model, PlacementStrategy};
use crate::cib::Setting;
use crate::cib::gap::hides_capacities;
use crate::cluster::Cluster;
use crate::simulation::drill::outcome::NotKnown;
use crate::value::{Amount, Scalar as _};

/// Reads `placement-strategy` and, if that uses utilization, the node capacities and resource requirements.
pub(super) fn add_utilization<'v>(
    model: &mut Model<'v>,
    cluster: &'v Cluster<'_>,
    unit_map: &UnitMap,
) {
    let Some(setting) = cluster.option("placement-strategy") else {
        return;
    };

    model.strategy = match setting.value.as_str() {
        "utilization" => PlacementStrategy::Utilization,
        "balanced" => PlacementStrategy::Balanced,
        "minimal" => PlacementStrategy::Minimal,
        _ => return,
    };
    let mut kinds: Vec<&str> = Vec::new();
    let mut amounts = |settings: Vec<Setting<'v>>| {
        let mut amounts = vec![0; kinds.len()];
        for setting in settings {
            let amount = Amount::read(setting.value.as_str()).unwrap_or(0);
            let kind = kinds.iter().position(|known| *known == setting.name);
            if let Some(kind) = kind {
                amounts[kind] = i64::from(amount);
            } else {
                kinds.push(setting.name);
                amounts.push(i64::from(amount));
            }
        }
        amounts
    };

    for node in model.nodes.iter_mut() {
        let capacities = cluster.node(node.name).map(|it| cluster.capacities(it));
        node.capacity = amounts(capacities.unwrap_or_default());
    }

    for resource in cluster.resources() {
        let Some(resolved) = cluster.resolved(resource) else {
            continue;
        };
        let utilization = amounts(cluster.demands(resolved));
        for unit in unit_map.get(&resource.at()).into_iter().flatten() {
            model.units[*unit].utilization.clone_from(&utilization);
        }
    }

    // A container takes the utilization of its primitive from the host.
    for replica in model.bundles.iter().flat_map(|it| &it.replicas) {
        if let Some(primitive) = replica.primitive {
            model.units[replica.container].utilization =
                std::mem::take(&mut model.units[primitive].utilization);
        }
    }

    let kinds = kinds.len();
    for node in model.nodes.iter_mut() {
        node.capacity.resize(kinds, 0);
    }
    for unit in model.units.iter_mut() {
        unit.utilization.resize(kinds, 0);
    }
}

/// Fails if the placement depends on capacities that the input omits.
pub(super) fn check_shown<'v>(cluster: &Cluster<'_>) -> Result<(), NotKnown<'v>> {
    let uses_capacities = cluster
        .option("placement-strategy")
        .is_some_and(|strategy| strategy.value.as_str() != "default");
    if uses_capacities
        && hides_capacities(cluster.parsed())
        && cluster
            .primitives()
            .iter()
            .any(|it| !cluster.demands(it).is_empty())
    {
        return Err(NotKnown::new(
            "the input does not show the utilization of the nodes",
        ));
    }
    Ok(())
}
