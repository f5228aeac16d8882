//! What nodes have and resources need, where the cluster places resources by that.

use super::resources::Places;
use super::unknown::because;
use super::{Plan, Strategy};
use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::drill::NotKnown;
use crate::value::{Amount, Scalar as _};

/// Reads the strategy, the capacities of nodes, and the needs of resources.
pub(super) fn add<'v>(
    plan: &mut Plan<'v>,
    cluster: &'v Cluster<'_>,
    places: &Places,
) -> Result<(), NotKnown<'v>> {
    let Some(setting) = cluster.option("placement-strategy") else {
        return Ok(());
    };
    plan.strategy = match setting.value.as_str() {
        "utilization" => Strategy::Utilization,
        "balanced" => Strategy::Balanced,
        "minimal" => {
            let reason = "the drill does not cover the placement strategy `minimal`";
            return Err(because(reason, Some(setting.value.span())));
        }
        _ => return Ok(()),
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
    for node in &mut plan.nodes {
        let capacities = cluster.node(node.name).map(|it| cluster.capacities(it));
        node.capacity = amounts(capacities.unwrap_or_default());
    }
    for resource in cluster.resources() {
        let Some(resolved) = cluster.resolved(resource) else {
            continue;
        };
        let needs = amounts(cluster.demands(resolved));
        for unit in places.get(&resource.at()).into_iter().flatten() {
            plan.units[*unit].needs.clone_from(&needs);
        }
    }
    let kinds = kinds.len();
    for node in &mut plan.nodes {
        node.capacity.resize(kinds, 0);
    }
    for unit in &mut plan.units {
        unit.needs.resize(kinds, 0);
    }
    Ok(())
}
