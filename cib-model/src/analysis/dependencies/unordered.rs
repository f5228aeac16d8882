//! Finds resources that must run with a mount, device, address or service, but do not wait for it.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use super::Need;
use super::checker::unclear_constraints;
use super::knows_dependencies;
use super::ordered::OrderGraph;
use super::partition::{Member, NodeMates, Partition, has_known_kind};
use crate::cib::{Colocation, Order};
use crate::cluster::{Cluster, ClusterResource, ColocatedPair, OrderAction, ResolvedPrimitive};
use crate::facts::{self, ResourceKind};
use crate::text::hash::{HashMap, HashSet};
use crate::value::{Boolean, Scalar as _};

/// The maximum number of resources of one kind to check in a set of colocated resources. Each check is a search.
const MAX_CHECKED: usize = 16;

/// A resource that must run with a mount, device, address or service, but does not start after it.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct Unordered<'v, 'c> {
    /// The service, or a mount that may need a device.
    pub dependent: &'v ClusterResource<'c>,
    /// The resource that it runs with.
    pub provider: &'v ClusterResource<'c>,
    /// The kind of the provider.
    pub kind: ResourceKind,
    /// The colocation between the two, if there is a direct one.
    pub colocation: Option<&'c Colocation<'c>>,
    /// Whether the dependent is ordered before the provider.
    pub is_reversed: bool,
    /// Whether the dependent very probably uses the provider.
    pub is_likely: bool,
}

/// Returns the resources that probably lack an order, judging by their kinds, and whether a set of colocated resources
/// was too large to check. Resources whose need for such a provider is among the known `needs` are skipped.
pub fn unordered<'v, 'c>(
    cluster: &'v Cluster<'c>,
    needs: &[Need<'v, 'c>],
) -> (Vec<Unordered<'v, 'c>>, bool) {
    if !knows_dependencies(cluster) {
        return (Vec::new(), false);
    }

    let mut pairs = cluster.colocated_pairs();
    pairs.retain(ColocatedPair::is_together);
    let partition = Partition::new(cluster, &pairs);
    let orders = LazyCell::new(|| OrderGraph::new(cluster));
    let unclear = unclear_constraints(cluster);
    let explained: HashSet<_> = needs
        .iter()
        .map(|it| (it.dependent.at, it.thing.name))
        .collect();
    let followers = followers_of_single_resources(cluster, &pairs);
    // A clone that also runs on the nodes without an address cannot need it.
    let runs_without_address = |gap: &Unordered<'_, 'c>| {
        let [top, other] = [gap.dependent, gap.provider].map(|it| cluster.outermost(it));
        gap.kind == ResourceKind::Address
            && top.is_clone()
            && !other.is_clone()
            && !followers.contains(&top.at)
    };

    let mut found = Vec::new();
    let mut is_over_limit = false;
    for set in &partition.sets {
        let providers = |kind| providers_for(&partition, set, kind);
        let storage = match providers(ResourceKind::Mount) {
            mounts if mounts.is_empty() => (providers(ResourceKind::Device), facts::DEVICE),
            mounts => (mounts, facts::MOUNT),
        };

        for (kind, (providers, thing)) in [
            (ResourceKind::Service, storage),
            (
                ResourceKind::Service,
                (providers(ResourceKind::Address), facts::ADDRESS),
            ),
            (
                ResourceKind::Mount,
                (providers(ResourceKind::Device), facts::DEVICE),
            ),
        ] {
            let dependents = set.of(kind);
            if providers.is_empty() || dependents.is_empty() {
                continue;
            }
            if dependents.len().max(providers.len()) > MAX_CHECKED {
                is_over_limit = true;
                continue;
            }

            let mut reported = HashSet::default();
            let gaps = unordered_in(cluster, &partition, &orders, dependents, &providers);
            found.extend(gaps.into_iter().filter(|gap| {
                let [top, other] = [gap.dependent, gap.provider].map(|it| cluster.outermost(it).at);
                !explained.contains(&(gap.dependent.at, thing.name))
                    && !unclear.contains_key(&top)
                    && !unclear.contains_key(&other)
                    && !runs_without_address(gap)
                    && reported.insert(top)
            }));
        }
    }

    let reported: HashSet<_> = found
        .iter()
        .map(|it| it.dependent)
        .chain(
            needs
                .iter()
                .filter(|it| !it.is_met())
                .map(|need| need.dependent),
        )
        .map(|it| cluster.outermost(it).at)
        .collect();
    let services = unordered_services(cluster, &pairs).into_iter();
    found.extend(services.filter(|it| !reported.contains(&cluster.outermost(it.dependent).at)));
    (found, is_over_limit)
}

/// Returns the positions of the top-level resources that must follow a resource with only one instance.
fn followers_of_single_resources<'c>(
    cluster: &Cluster<'c>,
    pairs: &[ColocatedPair<'_, 'c>],
) -> HashSet<usize> {
    pairs
        .iter()
        .filter(|pair| !cluster.outermost(pair.primary.resource).is_clone())
        .map(|pair| cluster.outermost(pair.dependent.resource).at)
        .collect()
}

/// Returns the services that must run with another service, and that no order constraint names.
fn unordered_services<'v, 'c>(
    cluster: &'v Cluster<'c>,
    pairs: &[ColocatedPair<'v, 'c>],
) -> Vec<Unordered<'v, 'c>> {
    let orderings = cluster.orderings();
    let ordered = orderings
        .iter()
        .flat_map(|it| it.first.iter().chain(&it.then));
    let mut skipped: HashSet<_> = ordered
        .map(|it| cluster.outermost(it.resource).at)
        .collect();
    let mut services = HashMap::default();
    let mut service = |of: &ClusterResource<'c>| {
        *services
            .entry(of.at)
            .or_insert_with(|| cluster.first_of_kind(of, ResourceKind::Service))
    };
    let found = pairs.iter().filter_map(|pair| {
        let dependent = service(pair.dependent.resource)?;
        let provider = service(pair.primary.resource)?;
        let agent = |it| cluster.resolved(it).map(ResolvedPrimitive::agent_name);
        let [top, other] = [dependent, provider].map(|it| cluster.outermost(it));
        let is_known = |it| cluster.resolved(it).is_some_and(has_known_kind);
        let is_gap = is_known(dependent)
            && is_known(provider)
            && agent(dependent) != agent(provider)
            && !top.is(&other)
            && cluster.is_promotable(dependent) == Some(false);
        (is_gap && skipped.insert(top.at)).then_some(Unordered {
            dependent,
            provider,
            kind: ResourceKind::Service,
            colocation: Some(pair.colocation),
            is_reversed: false,
            // A clone runs on most nodes anyway, so the only reason to follow it is to use it.
            is_likely: other.is_clone(),
        })
    });
    found.collect()
}

/// Returns the `needs` for storage whose start is ordered, but whose stop is not.
pub fn unordered_stops<'n, 'v, 'c>(
    cluster: &'v Cluster<'c>,
    needs: &'n [Need<'v, 'c>],
) -> Vec<&'n Need<'v, 'c>> {
    let is_asymmetrical = |order: &Order<'_>| {
        order
            .symmetrical
            .as_ref()
            .is_some_and(|it| Boolean::read(it.as_str()) == Ok(false))
    };
    if !cluster.cib.orders().any(is_asymmetrical) {
        return Vec::new();
    }

    let orders = OrderGraph::new(cluster);
    let unclear = unclear_constraints(cluster);
    let storage = needs.iter().filter(|it| it.thing.nested && it.is_met());
    let unordered = storage.filter(|need| {
        let action = if need.is_promoted {
            OrderAction::Demote
        } else {
            OrderAction::Stop
        };
        !unclear.contains_key(&cluster.outermost(need.dependent).at)
            && orders.is_before(
                (need.dependent.at, OrderAction::Stop),
                (need.provider.at, action),
                false,
            ) == Some(false)
    });
    unordered.collect()
}

/// Returns the dependents that start after none of the providers.
fn unordered_in<'v, 'c>(
    cluster: &'v Cluster<'c>,
    partition: &Partition<'v, 'c>,
    orders: &OrderGraph<'v, 'c>,
    dependents: &[Member<'v, 'c>],
    providers: &[Member<'v, 'c>],
) -> Vec<Unordered<'v, 'c>> {
    let has_provider =
        |before: BTreeSet<usize>| providers.iter().any(|it| before.contains(&it.resource.at));
    let (waiting, early): (Vec<&Member<'_, '_>>, Vec<_>) = dependents.iter().partition(|member| {
        orders
            .resources_before(member.resource)
            .is_none_or(has_provider)
    });
    // If another resource waits for the providers, they may exist only for that one.
    let is_only_user = waiting.is_empty();
    let gaps = early.into_iter().filter_map(|dependent| {
        let resource = dependent.resource;
        let direct = providers
            .iter()
            .find_map(|it| Some((it, Some(partition.colocation(resource, it.resource)?))));
        let (provider, colocation) = direct.or(providers.first().map(|it| (it, None)))?;
        let is_reversed = providers.iter().any(|provider| {
            let [first, then] = [resource, provider.resource].map(|it| (it.at, OrderAction::Start));
            orders.is_before(first, then, false) != Some(false)
        });
        let binds = dependent.facts.is_some_and(|it| it.binds);
        // A reversed order constraint is deliberate. The order of a group may not be.
        let top = cluster.outermost(resource);
        let is_misplaced =
            top.is_group() && top.is(&cluster.outermost(provider.resource)) && is_only_user;
        let (is_reported, is_likely) = match provider.kind {
            // Many guides start the address last, so that clients arrive when the service is ready.
            ResourceKind::Address if is_reversed => {
                (is_misplaced && binds && !is_proxy(dependent), false)
            }
            ResourceKind::Address => {
                let may_listen = dependent.primitive.class() != "ocf";
                (
                    binds || (may_listen && colocation.is_some() && is_only_user),
                    binds,
                )
            }
            // A network mount may need the service, such as a client daemon.
            _ if is_reversed => (
                is_misplaced && (dependent.is_server() || !provider.primitive.is_network_mount()),
                has_known_kind(dependent.primitive),
            ),
            _ => (true, is_only_user && has_known_kind(dependent.primitive)),
        };
        let is_reported = is_reported
            && cluster.is_promotable(resource) == Some(false)
            && !dependent.primitive.is_network_mount();
        is_reported.then_some(Unordered {
            dependent: resource,
            provider: provider.resource,
            kind: provider.kind,
            colocation,
            is_reversed,
            is_likely,
        })
    });
    gaps.collect()
}

/// Returns whether a service is `HAProxy`, which guides for Google Cloud start before the address as a health check.
fn is_proxy(service: &Member<'_, '_>) -> bool {
    service.primitive.agent_name().contains("haproxy")
}

/// Returns the providers of one kind that run with a set: its own, or else those across a colocation with a clone.
/// Returns at most one more than [`MAX_CHECKED`].
fn providers_for<'v, 'c>(
    partition: &Partition<'v, 'c>,
    set: &NodeMates<'v, 'c>,
    kind: ResourceKind,
) -> Vec<Member<'v, 'c>> {
    if set.has(kind) {
        return set.of(kind).iter().take(MAX_CHECKED + 1).copied().collect();
    }

    let neighbours = set.neighbours.iter().map(|it| &partition.sets[*it]);
    // A clone does not use the storage or address of a single service that follows it.
    let shared = neighbours.filter(|neighbour| {
        neighbour.is_clone
            || (kind == ResourceKind::Address && !neighbour.has(ResourceKind::Service))
    });
    shared
        .flat_map(|it| it.of(kind))
        .take(MAX_CHECKED + 1)
        .copied()
        .collect()
}
