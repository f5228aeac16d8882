//! Finds resources that need more capacity than any node has.

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::{ClusterResource, ResourceElement};
use cib_model::internal::hides_capacities;
use cib_model::value::{Amount, Boolean, Scalar as _};
use foldhash::{HashMap, HashMapExt as _, HashSet, HashSetExt as _};

/// A resource that fits on no node if Pacemaker considers utilization.
pub(crate) struct ExcessiveDemand<'c> {
    pub(crate) resource: &'c ClusterResource<'c>,
    /// The group, if the resource alone would fit.
    pub(crate) group: Option<&'c ClusterResource<'c>>,
    pub(crate) demand: Setting<'c>,
    /// The demand of the resource and of the earlier members of its group.
    pub(crate) sum: i64,
    /// The largest capacity, or `None` if no node has any.
    pub(crate) largest: Option<Setting<'c>>,
}

/// Returns the first excessive demand for each utilization attribute of each resource or group.
pub(crate) fn excessive_demands<'c>(cluster: &'c Cluster<'c>) -> Vec<ExcessiveDemand<'c>> {
    let Some(largest) = MaxCapacities::from_cluster(cluster) else {
        return Vec::new();
    };

    // The running totals per group and attribute, and the pairs that are already reported.
    let mut needed: HashMap<(&str, &str), i64> = HashMap::new();
    let mut reported = HashSet::new();
    let mut excessive = Vec::new();
    for resource in cluster.resources() {
        let Some(primitive) = cluster.resolved(resource) else {
            continue;
        };
        if uses_no_capacity(cluster, resource) {
            continue;
        }

        let group = cluster
            .container_of(resource)
            .filter(|group| is_colocated_group(cluster, group));
        let unit = group.map_or(resource.id(), ClusterResource::id);

        for demand in cluster.demands(primitive) {
            let Some(amount) = known_amount(&demand).filter(|amount| *amount > 0) else {
                continue;
            };

            let sum = needed.entry((unit, demand.name)).or_default();
            *sum += amount;
            let Some(room) = largest
                .max_capacity(demand.name)
                .filter(|room| *room < *sum)
            else {
                continue;
            };

            if reported.insert((unit, demand.name)) {
                excessive.push(ExcessiveDemand {
                    resource,
                    group: group.filter(|_| amount <= room),
                    demand,
                    sum: *sum,
                    largest: largest
                        .by_attribute
                        .get(demand.name)
                        .and_then(|(_, room)| *room),
                });
            }
        }
    }
    excessive
}

/// Returns whether the resource uses no node capacity because it is disabled, or in a bundle, which has its own nodes.
fn uses_no_capacity(cluster: &Cluster<'_>, resource: &ClusterResource<'_>) -> bool {
    let outermost = cluster.outermost(resource);
    let primitive = cluster.resolved(resource);
    matches!(outermost.element, ResourceElement::Bundle(_))
        || primitive.is_some_and(|primitive| cluster.is_stopped(primitive).is_some())
}

fn is_colocated_group(cluster: &Cluster<'_>, group: &ClusterResource<'_>) -> bool {
    let collocated = cluster.meta_of(group, "collocated");
    group.is_group()
        && collocated
            .is_none_or(|it| !it.conditional && Boolean::read(it.value.as_str()) == Ok(true))
}

/// Returns the utilization value, unless it is conditional, masked or invalid.
fn known_amount(setting: &Setting<'_>) -> Option<i64> {
    let known = !setting.conditional && !setting.is_hidden();
    let read = Amount::read(setting.value.as_str()).ok();
    read.map(i64::from).filter(|_| known)
}

/// The largest capacity that any node has, for each utilization attribute.
struct MaxCapacities<'c> {
    by_attribute: HashMap<&'c str, (i64, Option<Setting<'c>>)>,
    unknown: HashSet<&'c str>,
}

impl<'c> MaxCapacities<'c> {
    /// Returns `None` if the nodes or their capacities are unknown.
    fn from_cluster(cluster: &Cluster<'c>) -> Option<Self> {
        if hides_capacities(cluster.parsed()) {
            return None;
        }

        let mut largest = Self {
            by_attribute: HashMap::new(),
            unknown: HashSet::new(),
        };

        for node in cluster.nodes()? {
            for capacity in cluster.capacities(node) {
                let Some(amount) = known_amount(&capacity) else {
                    largest.unknown.insert(capacity.name);
                    continue;
                };

                let room = largest
                    .by_attribute
                    .entry(capacity.name)
                    .or_insert((0, None));
                if room.1.is_none() || room.0 < amount {
                    *room = (amount, Some(capacity));
                }
            }
        }
        Some(largest)
    }

    /// Returns the largest capacity for an attribute, or `None` if it is unknown on some node.
    fn max_capacity(&self, name: &str) -> Option<i64> {
        let room = self.by_attribute.get(name).map_or(0, |(room, _)| *room);
        (!self.unknown.contains(name)).then_some(room)
    }
}
