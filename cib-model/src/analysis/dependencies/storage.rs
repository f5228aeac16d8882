//! Finds devices that may be mounted twice, and addresses that are not colocated with their promoted instance.

use std::cell::LazyCell;

use super::NeedPlace;
use super::colocated::ColocationGraph;
use crate::cib::Setting;
use crate::cluster::{Cluster, ClusterResource, OrderAction, OrderedAction, ResolvedPrimitive};
use crate::cluster::{is_filesystem, paths};
use crate::facts;
use crate::text::hash::HashSet;
use crate::text::sort::StableSort as _;
use crate::value::{Role, Score};

/// A device that two resources may mount at the same time.
#[derive(Debug, Clone, Copy)]
pub struct MountedTwice<'v, 'c> {
    /// The resource that comes first in the document, with the parameter that names the device.
    pub first: (&'v ClusterResource<'c>, Setting<'c>),
    /// The second resource, with the parameter that names the device.
    pub second: (&'v ClusterResource<'c>, Setting<'c>),
}

/// An IP address that is ordered after a promotion, but not colocated with the promoted instance.
#[derive(Debug, Clone, Copy)]
pub struct AddressApart<'v, 'c> {
    /// The address resource: a primitive, or a group that contains only addresses.
    pub address: &'v ClusterResource<'c>,
    /// The promotion that the address waits for.
    pub promotion: OrderedAction<'v, 'c>,
}

/// Returns the `Filesystem` resources with the normalized name of their device or export, sorted by that name and
/// then in document order.
fn mounts_by_source<'v, 'c>(
    cluster: &'v Cluster<'c>,
) -> Vec<(String, (&'v ClusterResource<'c>, Setting<'c>))> {
    let mounts = cluster.resources().iter().filter_map(|resource| {
        let primitive = cluster.resolved(resource).filter(|it| is_filesystem(it))?;
        let device = primitive.parameter("device");
        let device = device.filter(|it| !it.conditional && !it.is_hidden())?;
        let name = match device.value.as_str() {
            export if primitive.is_network_mount() => export.trim_end_matches('/').to_owned(),
            device => paths::block_device(device)?,
        };
        Some((name, (resource, device)))
    });
    let mut mounts: Vec<_> = mounts.collect();
    mounts.stable_sort_by(|one, other| one.0.cmp(&other.0));
    mounts
}

/// Returns the devices and exports that two resources mount on different directories, so that both show the same
/// files.
pub fn sources_mounted_twice<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<MountedTwice<'v, 'c>> {
    let mounts = mounts_by_source(cluster);
    let pairs = mounts.windows(2).filter_map(|pair| {
        let [(name, first), (other, second)] = pair else {
            return None;
        };

        // Different options can select different parts, such as the subvolumes of Btrfs.
        let values = |name| {
            [first.0, second.0]
                .map(|mount| Some(cluster.resolved(mount)?.parameter(name)?.value.as_str()))
        };
        let differ = |name| matches!(values(name), [one, other] if one != other);
        let is_twice = name == other
            && differ("directory")
            && !values("directory")
                .into_iter()
                .flatten()
                .any(crate::cib::query::setting::is_hidden)
            && !differ("options")
            && cluster.share_allowed_node(first.0, second.0);
        is_twice.then_some(MountedTwice {
            first: *first,
            second: *second,
        })
    });
    pairs.collect()
}

/// Returns the devices with a local file system that two resources may mount on different nodes.
pub fn devices_mounted_twice<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<MountedTwice<'v, 'c>> {
    if !cluster.knows_orders() || cluster.has_one_node() {
        return Vec::new();
    }

    let mut mounts = mounts_by_source(cluster);
    mounts.retain(|(_, (mount, _))| {
        cluster
            .resolved(mount)
            .is_some_and(|it| cluster.local_filesystem(it).is_some())
    });
    let colocations = ColocationGraph::new(cluster);
    let is_together = |one, other| {
        matches!(
            colocations.check_colocation(one, other, false),
            NeedPlace::Ensured
        )
    };
    let pairs = mounts.windows(2).filter_map(|pair| match pair {
        [(path, first), (other, second)] if path == other => {
            let are_apart = !is_together(first.0, second.0)
                && !is_together(second.0, first.0)
                && cluster.share_allowed_node(first.0, second.0);
            are_apart.then_some(MountedTwice {
                first: *first,
                second: *second,
            })
        }
        _ => None,
    });
    pairs.collect()
}

/// Returns each address that only prefers a promoted instance, with that clone. Other scores can separate the two.
pub(super) fn loosely_colocated_addresses<'v, 'c>(
    cluster: &'v Cluster<'c>,
) -> Vec<(&'v ClusterResource<'c>, &'v ClusterResource<'c>)> {
    let colocations = LazyCell::new(|| ColocationGraph::new(cluster));
    let mut pairs = Vec::new();
    for pair in cluster.colocated_pairs() {
        let address = pair.dependent.resource;
        let clone = pair.primary.resource;
        let mut members = cluster.primitives_within(address).into_iter();
        if pair.primary.role == Some(Role::Promoted)
            && pair.is_about_nodes()
            && pair
                .score
                .is_some_and(|score| Score::ZERO < score && score < Score::INFINITY)
            && let Some(member) = members.find(|member| is_address(cluster, member))
            && !colocations.follows_unpromoted(address, clone)
        {
            pairs.push((member, clone));
        }
    }
    pairs
}

/// Returns the addresses that wait for a promotion but are not colocated with the promoted instance.
pub fn addresses_apart<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<AddressApart<'v, 'c>> {
    if !cluster.knows_orders() || cluster.has_one_node() {
        return Vec::new();
    }

    let colocations = LazyCell::new(|| ColocationGraph::new(cluster));
    let placed_by_rule = LazyCell::new(|| placed_by_rule(cluster));
    let orderings = cluster.orderings().into_iter();
    let pairs = orderings.filter_map(|ordering| {
        let (promotion, then) = ordering.pair().filter(|_| !ordering.is_inverse)?;
        let is_meant = promotion.action == OrderAction::Promote
            && then.action == OrderAction::Start
            && cluster.is_promotable(promotion.resource) == Some(true);
        let address = then.resource;
        let is_there = || {
            let place = colocations.check_colocation(address, promotion.resource, true);
            matches!(place, NeedPlace::Ensured)
        };
        let is_apart = is_meant
            && is_address(cluster, address)
            && !placed_by_rule.contains(&cluster.outermost(address).at)
            && !colocations.follows_unpromoted(address, promotion.resource)
            && !is_there();
        is_apart.then_some(AddressApart { address, promotion })
    });
    pairs.collect()
}

/// Returns the indexes of the top-level resources that a location rule places. This is usual for read-only
/// addresses: database agents mark the eligible nodes with an attribute.
pub(super) fn placed_by_rule(cluster: &Cluster<'_>) -> HashSet<usize> {
    let mut placed = HashSet::default();
    for location in cluster.cib.locations().filter(|it| !it.rules.is_empty()) {
        let names = location.references().map(|(name, _)| name.as_str());
        for target in names.filter_map(|name| cluster.resolve_constraint_target(name)) {
            placed.extend(target.resources().iter().map(|it| cluster.outermost(it).at));
        }
    }
    placed
}

/// Returns whether all primitives in a resource are IP addresses.
fn is_address<'c>(cluster: &Cluster<'c>, resource: &ClusterResource<'c>) -> bool {
    let mut within = cluster.primitives_within(resource).into_iter().peekable();
    within.peek().is_some()
        && within.all(|member| {
            let agent = cluster
                .resolved(member)
                .map(ResolvedPrimitive::checked_agent_name);
            let needs = agent.and_then(|agent| facts::agent_needs(&agent));
            let mut gives = needs.into_iter().flat_map(|needs| needs.gives);
            gives.any(|it| it.source.thing.name == "address")
        })
}
