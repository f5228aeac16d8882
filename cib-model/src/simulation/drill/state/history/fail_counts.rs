//! Bans resources from the nodes on which they have reached their migration threshold.

use std::collections::BTreeMap;

use crate::cluster::Cluster;
use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::model::Model;
use crate::simulation::drill::state::ClusterState;
use crate::simulation::drill::state::strays::split_instance;
use crate::text::hash::HashSet;
use crate::value::Score;

/// The fail counts that have not expired, by unit and node. An anonymous clone uses its first instance.
pub(super) struct FailCounts(BTreeMap<(UnitId, NodeId), Score>);

impl FailCounts {
    /// Reads the fail counts. Without the current time, those that can expire are omitted.
    pub(super) fn read(model: &Model<'_>, cluster: &Cluster<'_>) -> Self {
        let counts = cluster.fail_counts().into_iter().filter_map(|count| {
            let unit = counting_unit(model, count.resource)?;
            let timeout = model.units[unit].recovery.failure_timeout;
            let end = count
                .last
                .zip(timeout)
                .map(|(last, timeout)| last.saturating_add(timeout));
            let has_expired =
                end.is_some_and(|end| model.now.is_none_or(|now| now.epoch_seconds() > end));
            let node = model.node_index(count.node.name)?;
            (!has_expired && count.total > Score::ZERO).then_some(((unit, node), count.total))
        });
        Self(counts.collect())
    }

    pub(super) fn contains(&self, unit: UnitId, node: NodeId) -> bool {
        self.0.contains_key(&(unit, node))
    }

    /// Removes a count that Pacemaker is about to clear.
    pub(super) fn clear(&mut self, unit: UnitId, node: NodeId) {
        self.0.remove(&(unit, node));
    }

    /// Bans each resource that has reached its threshold, except the `exempt` ones.
    pub(super) fn add_bans(
        &self,
        model: &Model<'_>,
        exempt: &HashSet<UnitId>,
        state: &mut ClusterState,
    ) {
        let mut totals = self.0.clone();
        // Outside a bundle, the failures of what runs in a container also count for the container.
        for (&(unit, node), count) in &self.0 {
            if let Some(container) = model.units[unit]
                .container
                .filter(|it| !model.units[*it].is_replica)
            {
                let total = totals.entry((container, node)).or_insert(Score::ZERO);
                *total = total.plus(*count);
            }
        }

        let reached = totals.into_iter().filter(|((unit, _), total)| {
            !exempt.contains(unit)
                && model.units[*unit]
                    .recovery
                    .threshold
                    .is_some_and(|it| *total >= it)
        });
        state.failed.extend(reached.map(|(place, _)| place));
    }
}

/// Returns the unit under which the failures of an instance such as `db:1` are counted.
pub(super) fn counting_unit(model: &Model<'_>, instance: &str) -> Option<UnitId> {
    let (id, number) = split_instance(instance);
    let mut units = model.instances_of(id).iter().copied();
    units.find(|candidate| {
        let unit = &model.units[*candidate];
        match number {
            Some(number) if unit.is_unique => unit.number == number,
            Some(_) => model.clone_of(*candidate).is_some(),
            None => true,
        }
    })
}
