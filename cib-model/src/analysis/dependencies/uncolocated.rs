//! Finds addresses, their helpers and storage that nothing keeps on the node where they are needed.

use super::checker::unclear_constraints;
use super::colocated::are_pinned_to_same_node;
use super::knows_dependencies;
use super::partition::{Member, NodeMates, Partition};
use super::providers::supplies;
use super::storage::addresses_apart;
use super::storage::placed_by_rule;
use super::{Need, Partners, is_collective};
use crate::cluster::{Cluster, ClusterResource, ColocatedPair, OrderAction, OrderKind};
use crate::facts::{self, ResourceKind};
use crate::text::Span;
use crate::text::hash::{HashMap, HashSet};
use crate::value::{Role, Score};

/// Two resources that belong on one node, judging by their kinds, but are not colocated.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct Uncolocated<'v, 'c> {
    /// The two resources.
    pub partners: Partners<'v, 'c>,
    /// The evidence that they belong together.
    pub reason: ApartReason,
    /// Whether they very probably belong together.
    pub is_likely: bool,
}

/// The evidence that two resources belong on one node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum ApartReason {
    /// The dependent is a helper of an address. The provider is its address, or the first one if that is unknown.
    Helper {
        /// Whether the helper names the address, or the cluster has only one.
        is_certain: bool,
    },
    /// The order constraint at this span connects them, and no other service runs with the address or storage.
    Ordered(Span),
    /// The dependent is an address that runs with no service, and the provider a server that runs with no address.
    Alone,
    /// The dependent is an address, and the colocation at this span accepts any instance of a promotable clone.
    AnyRole(Span),
}

/// Returns the resources that probably lack a colocation, judging by their kinds. Pairs that are among the known
/// `needs` are skipped.
pub fn uncolocated<'v, 'c>(
    cluster: &'v Cluster<'c>,
    needs: &[Need<'v, 'c>],
) -> Vec<Uncolocated<'v, 'c>> {
    if !knows_dependencies(cluster) || cluster.has_one_node() {
        return Vec::new();
    }

    let (pairs, negative): (Vec<_>, Vec<_>) = cluster
        .colocated_pairs()
        .into_iter()
        .partition(|it| it.score > Some(Score::ZERO));
    let partition = Partition::new(cluster, &pairs);
    let mut found = helpers_apart(cluster, &partition);
    found.extend(addresses_with_any_role(cluster, &partition, &pairs));
    found.extend(ordered_apart(cluster, &partition));
    found.extend(lone_addresses(cluster, &partition));
    if found.is_empty() {
        return found;
    }

    let top = |it: &ClusterResource<'c>| cluster.outermost(it).at;
    let needs = needs
        .iter()
        .filter(|it| !it.is_met())
        .map(|it| [it.dependent, it.provider]);
    let kept_apart = negative
        .iter()
        .map(|it| [it.dependent.resource, it.primary.resource]);
    let reported = addresses_apart(cluster)
        .into_iter()
        .map(|it| [it.address, it.promotion.resource]);
    let mut known: HashSet<_> = needs
        .chain(kept_apart)
        .chain(reported)
        .map(|it| it.map(top))
        .flat_map(|[one, other]| [(one, other), (other, one)])
        .collect();
    let unclear = unclear_constraints(cluster);
    let placed_by_rule = placed_by_rule(cluster);
    found.retain(|missing| {
        let Partners {
            dependent,
            provider,
            is_promoted,
        } = missing.partners;
        // A rule on an attribute of the agent is the usual way to place the address of a replica.
        let is_unclear = unclear.contains_key(&top(dependent))
            || (is_promoted && placed_by_rule.contains(&top(dependent)));
        !is_unclear
            && !are_pinned_to_same_node(cluster, dependent, provider)
            && known.insert((top(dependent), top(provider)))
            && known.insert((top(provider), top(dependent)))
    });
    found
}

/// Returns the helpers that do not run with their address, or with no address at all.
fn helpers_apart<'v, 'c>(
    cluster: &'v Cluster<'c>,
    partition: &Partition<'v, 'c>,
) -> Vec<Uncolocated<'v, 'c>> {
    let single = || partition.sets.iter().filter(|it| !it.is_clone);
    let addresses: Vec<_> = single()
        .flat_map(|it| it.of(ResourceKind::Address))
        .collect();
    let helpers: Vec<_> = single()
        .flat_map(|it| it.of(ResourceKind::Helper))
        .collect();
    let (Some(first), false) = (addresses.first(), helpers.is_empty()) else {
        return Vec::new();
    };

    let unaided: Vec<_> = single()
        .filter(|it| !it.has(ResourceKind::Helper))
        .filter_map(|it| it.of(ResourceKind::Address).first())
        .collect();
    let supplies = supplies(cluster)
        .into_iter()
        .filter(|it| it.thing == facts::ADDRESS);
    let by_value: HashMap<_, _> = supplies.map(|it| (it.value, it.provider)).collect();
    let apart = helpers.into_iter().filter_map(|helper| {
        let set = partition.set(helper.resource);
        let template = helper.facts.map_or(&[][..], |it| it.helps);
        let (address, is_certain) = if template.is_empty() {
            // A helper that runs with a service needs no address resource, unless an address lacks its helper.
            let is_spare = !set.has(ResourceKind::Service) && !set.has_promotable;
            let address = unaided.first().copied().or(is_spare.then_some(*first))?;
            (!set.has(ResourceKind::Address)).then_some((address.resource, unaided.len() == 1))?
        } else {
            let (value, _) = helper.primitive.expand_name_pattern(template).pop()?;
            (*by_value.get(&value)?, true)
        };
        let is_apart = !partition.are_together(helper.resource, address)
            && !is_collective(&cluster.outermost(address));
        is_apart.then_some(Uncolocated {
            partners: Partners {
                dependent: helper.resource,
                provider: address,
                is_promoted: false,
            },
            reason: ApartReason::Helper { is_certain },
            is_likely: true,
        })
    });
    apart.collect()
}

/// Returns the addresses that are colocated with a promotable clone, but not with a role of it.
fn addresses_with_any_role<'v, 'c>(
    cluster: &'v Cluster<'c>,
    partition: &Partition<'v, 'c>,
    pairs: &[ColocatedPair<'v, 'c>],
) -> Vec<Uncolocated<'v, 'c>> {
    let apart = pairs.iter().filter_map(|pair| {
        let dependent = pair.dependent.resource;
        let clone = pair.primary.resource;
        let is_any_role = !matches!(pair.primary.role, Some(Role::Promoted | Role::Unpromoted))
            && cluster.is_promotable(clone) == Some(true)
            && cluster.several_promoted(clone).is_none()
            && !is_collective(&cluster.outermost(dependent))
            && !partition.set(dependent).has_promotable;
        let service =
            is_any_role.then(|| partition.first_of_kind(clone, ResourceKind::Service))??;
        let address = partition.first_of_kind(dependent, ResourceKind::Address)?;
        Some(Uncolocated {
            partners: Partners {
                dependent: address,
                provider: service,
                is_promoted: true,
            },
            reason: ApartReason::AnyRole(pair.primary.name.span()),
            is_likely: true,
        })
    });
    apart.collect()
}

/// Returns the services that are ordered with an address or storage which runs with no service.
fn ordered_apart<'v, 'c>(
    cluster: &'v Cluster<'c>,
    partition: &Partition<'v, 'c>,
) -> Vec<Uncolocated<'v, 'c>> {
    let mut found = Vec::new();
    for ordering in cluster.orderings() {
        let Some((first, then)) = ordering.pair() else {
            continue;
        };

        let are_starts = first.action == OrderAction::Start && then.action == OrderAction::Start;
        if !are_starts
            || ordering.is_inverse
            || ordering.kind == OrderKind::Serialize
            || partition.are_together(first.resource, then.resource)
        {
            continue;
        }

        for (bare, user, kind) in [
            (first, then, ResourceKind::Mount),
            (first, then, ResourceKind::Device),
            (first, then, ResourceKind::Address),
            (then, first, ResourceKind::Address),
        ] {
            let set = partition.set(user.resource);
            let is_gap = is_unused(partition.set(bare.resource))
                && !set.has(kind)
                && (kind == ResourceKind::Address
                    || !is_collective(&cluster.outermost(user.resource)));
            let ends = is_gap.then(|| {
                let mount = || {
                    partition
                        .first_of_kind(user.resource, ResourceKind::Mount)
                        .filter(|_| kind == ResourceKind::Device)
                };
                let user = mount()
                    .or_else(|| partition.first_of_kind(user.resource, ResourceKind::Service))?;
                Some((user, partition.first_of_kind(bare.resource, kind)?))
            });
            if let Some((user, bare)) = ends.flatten() {
                let partners = match kind {
                    ResourceKind::Address => address_of(cluster, bare, user),
                    _ => Partners {
                        dependent: user,
                        provider: bare,
                        is_promoted: false,
                    },
                };
                found.push(Uncolocated {
                    partners,
                    reason: ApartReason::Ordered(then.said),
                    is_likely: !set.is_clone,
                });
            }
        }
    }
    found
}

/// Returns the addresses that run with no service, if exactly one set of servers runs with no address.
fn lone_addresses<'v, 'c>(
    cluster: &'v Cluster<'c>,
    partition: &Partition<'v, 'c>,
) -> Vec<Uncolocated<'v, 'c>> {
    let mut servers = partition.sets.iter().filter_map(|set| {
        let mut near = set
            .neighbours
            .iter()
            .map(|it| &partition.sets[*it])
            .chain([set]);
        let is_unreachable = !set.is_clone
            && !near.any(|it| it.has(ResourceKind::Address) || it.has(ResourceKind::Helper));
        set.of(ResourceKind::Service)
            .iter()
            .find(|it| is_unreachable && it.is_server())
    });
    let (Some(server), None) = (servers.next(), servers.next()) else {
        return Vec::new();
    };

    let lone: Vec<&Member<'_, '_>> = partition
        .sets
        .iter()
        .filter(|it| is_unused(it))
        .filter_map(|it| it.of(ResourceKind::Address).first())
        .collect();
    let [address] = lone[..] else {
        return Vec::new();
    };

    vec![Uncolocated {
        partners: address_of(cluster, address.resource, server.resource),
        reason: ApartReason::Alone,
        is_likely: true,
    }]
}

/// Pairs an address with a service. If the service is promotable, the address belongs to the promoted instance.
fn address_of<'v, 'c>(
    cluster: &'v Cluster<'c>,
    address: &'v ClusterResource<'c>,
    service: &'v ClusterResource<'c>,
) -> Partners<'v, 'c> {
    Partners {
        dependent: address,
        provider: service,
        is_promoted: cluster.is_promotable(service) == Some(true),
    }
}

/// Returns whether a set has only addresses and storage, and follows no clone.
fn is_unused(set: &NodeMates<'_, '_>) -> bool {
    !set.is_clone
        && set.neighbours.is_empty()
        && !set.has(ResourceKind::Service)
        && !set.has(ResourceKind::Other)
}
