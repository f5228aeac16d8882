//! Finds dependencies between resources, and checks whether the constraints guarantee them.
//!
//! [`facts::agent_needs`] lists what each agent provides and needs. A need counts only if another resource in the
//! configuration provides it, because anything else may come from outside the cluster. Unclear cases are not reported.
//! If several resources provide the same thing, constraints with one of them are enough.
//!
//! `inferred` adds needs from the parameters of any agent. `unordered` and `uncolocated` know only the kind of each
//! resource, and find constraints that are probably missing. `infrastructure` matches fence devices, SBD and corosync with the
//! same providers, and `disks` compares the disks of fence devices with those of resources.

mod checker;
mod colocated;
mod confined;
pub(crate) mod disks;
mod inferred;
pub(crate) mod infrastructure;
mod ordered;
mod partition;
mod providers;
mod storage;
mod uncolocated;
mod unordered;

use std::cell::LazyCell;

use checker::DependencyChecker;
pub use confined::{Confined, confined_services};
use inferred::{inferred_requirements, requirements_from_constraints};
use providers::{Requirement, SupplyIndex, requirements, supplies};
pub use storage::{
    AddressApart, MountedTwice, addresses_apart, devices_mounted_twice, sources_mounted_twice,
};
pub use uncolocated::{ApartReason, Uncolocated, uncolocated};
pub use unordered::{Unordered, unordered, unordered_stops};

use crate::cib::{Colocation, Setting};
use crate::cluster::{Cluster, ClusterResource, OrderedAction, ResourceElement};
use crate::facts::{self, ResourceKind, Thing};
use crate::text::hash::HashSet;
use crate::text::sort::StableSort as _;
use crate::value::Role;

/// The maximum number of resources or actions to visit when following a chain of constraints.
const MAX_STEPS: usize = 2000;

/// A dependency between two resources: one needs something, such as a mount, that the other provides.
#[derive(Debug, Clone)]
pub struct Need<'v, 'c> {
    /// The primitive that has the need.
    pub dependent: &'v ClusterResource<'c>,
    /// The primitive that provides the needed thing.
    pub provider: &'v ClusterResource<'c>,
    /// The kind of thing that is needed.
    pub thing: Thing,
    /// The name or path of the needed thing. Empty if a cluster has only one of its kind.
    pub value: String,
    /// The name or path as the provider specifies it, such as the mount point that contains the needed path.
    pub provided: String,
    /// The dependent's parameter that names the needed thing.
    pub named: Option<Setting<'c>>,
    /// Whether only the promoted instance of the provider satisfies the need.
    pub is_promoted: bool,
    /// Whether the resources are colocated, if the need requires that.
    pub place: NeedPlace<'c>,
    /// Whether the provider is ordered before the dependent.
    pub order: NeedOrder<'v, 'c>,
}

/// Two primitives that work only on the same node.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct Partners<'v, 'c> {
    /// The resource that needs the other one.
    pub dependent: &'v ClusterResource<'c>,
    /// The resource that is needed.
    pub provider: &'v ClusterResource<'c>,
    /// Whether the promoted instance of the provider is needed.
    pub is_promoted: bool,
}

/// Whether a dependent resource is colocated with its provider.
#[derive(Debug, Clone, Copy)]
pub enum NeedPlace<'c> {
    /// The resources are colocated, or the provider may run on any node.
    Ensured,
    /// This colocation accepts any instance of the provider, but the promoted one is needed.
    AnyRole(&'c Colocation<'c>),
    /// No constraint keeps the dependent on the provider's node.
    Missing,
}

/// Whether a dependent resource is ordered after its provider.
#[derive(Debug, Clone, Copy)]
pub enum NeedOrder<'v, 'c> {
    /// The dependent starts after the provider and stops before it.
    Ensured,
    /// The dependent waits for the provider's start, but not for its promotion. Contains the start action if a single
    /// constraint orders it.
    BeforePromotion(Option<OrderedAction<'v, 'c>>),
    /// The dependent starts before the provider.
    Reversed,
    /// The start is ordered, but the order is optional, so the provider may stop during a live migration of the
    /// dependent.
    NotInMigration,
    /// No order makes the dependent wait for the provider.
    Missing,
}

impl Need<'_, '_> {
    /// Describes the needed thing for use in a message. `shown` formats each value, for example with backticks.
    pub fn title(&self, shown: impl Fn(&str) -> String) -> String {
        let title = self.thing.title.replace("{}", &shown(&self.value));
        title.replace("{provided}", &shown(&self.provided))
    }

    /// Returns whether the constraints guarantee both the colocation and the order.
    pub fn is_met(&self) -> bool {
        matches!(self.place, NeedPlace::Ensured) && matches!(self.order, NeedOrder::Ensured)
    }
}

/// Returns the dependencies between resources in document order. The list is empty if the resources or constraints
/// are incomplete.
pub fn needs<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<Need<'v, 'c>> {
    needs_within_limit(cluster).0
}

/// Like [`needs`], and also returns whether a chain of constraints was too long to follow.
pub fn needs_within_limit<'v, 'c>(cluster: &'v Cluster<'c>) -> (Vec<Need<'v, 'c>>, bool) {
    let checked = checked_needs(cluster);
    let needs = checked.needs.into_iter().map(|(need, _)| need);
    (needs.collect(), checked.is_over_limit)
}

/// Returns the pairs of resources that should run on the same node, whether or not constraints ensure that.
pub fn partners<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<Partners<'v, 'c>> {
    let (needs, are_local): (Vec<_>, Vec<_>) = checked_needs(cluster).needs.into_iter().unzip();
    let local = needs
        .iter()
        .zip(are_local)
        .filter(|(_, is_local)| *is_local);
    let local = local.map(|(need, _)| Partners {
        dependent: need.dependent,
        provider: need.provider,
        is_promoted: need.is_promoted,
    });
    let by_kind = uncolocated(cluster, &needs)
        .into_iter()
        .filter(|it| it.is_likely);
    let ordered = addresses_apart(cluster)
        .into_iter()
        .map(|apart| (apart.address, apart.promotion.resource));
    let addresses = ordered
        .chain(storage::loosely_colocated_addresses(cluster))
        .filter_map(|(address, clone)| {
            let first = |of| cluster.primitives_within(of).first().copied();
            Some(Partners {
                dependent: first(address)?,
                provider: first(clone)?,
                is_promoted: true,
            })
        });
    local
        .chain(by_kind.map(|it| it.partners))
        .chain(addresses)
        .collect()
}

/// Returns whether the document has all resources and constraints.
fn knows_dependencies(cluster: &Cluster<'_>) -> bool {
    cluster.knows_relations() && !cluster.resources().iter().any(has_unknown_children)
}

#[derive(Default)]
struct CheckedNeeds<'v, 'c> {
    needs: Vec<(Need<'v, 'c>, bool)>,
    is_over_limit: bool,
}

/// Returns each need, and whether it requires this very provider on the dependent's node.
fn checked_needs<'v, 'c>(cluster: &'v Cluster<'c>) -> CheckedNeeds<'v, 'c> {
    if !knows_dependencies(cluster) {
        return CheckedNeeds::default();
    }

    let supplies = supplies(cluster);
    if supplies.is_empty() {
        return CheckedNeeds::default();
    }

    let requirements = requirements(cluster);
    let known = SupplyIndex::new(&supplies, &requirements);
    let checker = LazyCell::new(|| DependencyChecker::new(cluster));
    let check = |requirement: &Requirement<'v, 'c>| match known.providers(requirement) {
        [] => None,
        [only] => Some((
            checker.check_need(requirement, only),
            !requirement.is_anywhere_enough,
        )),
        // Only the nodes know which of several providers is the real one.
        several => Some((checker.first_met_need(requirement, several)?, false)),
    };
    let mut needs: Vec<_> = requirements.iter().filter_map(check).collect();
    let mut seen: HashSet<_> = needs
        .iter()
        .map(|(it, _)| (it.dependent.at, it.provider.at))
        .collect();
    let inferred = inferred_requirements(cluster, &supplies);
    let inferred = inferred
        .iter()
        .filter(|it| !is_remote_address(cluster, it))
        .filter_map(check);
    needs.extend(inferred.filter(|(need, is_local)| {
        // A resource that deliberately starts before an address only refers to it.
        let is_meant = *is_local || !matches!(need.order, NeedOrder::Reversed);
        is_meant
            && is_plausible(cluster, need)
            && seen.insert((need.dependent.at, need.provider.at))
    }));
    let tops = |dependent, provider| {
        (
            cluster.outermost(dependent).at,
            cluster.outermost(provider).at,
        )
    };
    let mut seen: HashSet<_> = needs
        .iter()
        .map(|(it, _)| tops(it.dependent, it.provider))
        .collect();

    for (requirement, supply) in requirements_from_constraints(cluster, &supplies) {
        if seen.insert(tops(requirement.dependent, supply.provider)) {
            let need = checker.check_need(&requirement, supply);
            // The backing device of DRBD starts first.
            if !matches!(need.order, NeedOrder::Reversed) {
                needs.push((need, true));
            }
        }
    }

    needs.stable_sort_by_key(|(it, _)| it.dependent.at);
    CheckedNeeds {
        is_over_limit: !needs.is_empty() && checker.has_given_up(),
        needs,
    }
}

/// Returns the cluster addresses that a service has in a parameter, but is not ordered with. The service may not
/// need such an address to start, so these are not among the [`needs`].
pub fn unordered_mentions<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<Need<'v, 'c>> {
    let mut supplies = supplies(cluster);
    supplies.retain(|it| it.thing == facts::ADDRESS);
    if supplies.is_empty() || !knows_dependencies(cluster) {
        return Vec::new();
    }

    let mut mentions = inferred_requirements(cluster, &supplies);
    mentions.retain(|it| is_remote_address(cluster, it));
    let known = SupplyIndex::new(&supplies, &mentions);
    let checker = LazyCell::new(|| DependencyChecker::new(cluster));
    let needs = mentions
        .iter()
        .filter_map(|it| Some(checker.check_need(it, known.providers(it).first()?)));
    // An address that follows the service is meant for its clients.
    let is_own = |need: &Need<'_, 'c>| {
        matches!(
            checker
                .colocations
                .check_colocation(need.provider, need.dependent, false),
            NeedPlace::Ensured
        )
    };
    needs
        .filter(|it| matches!(it.order, NeedOrder::Missing) && !is_own(it))
        .collect()
}

/// Returns whether an inferred requirement is only an address that a service may connect to.
fn is_remote_address<'c>(cluster: &Cluster<'c>, requirement: &Requirement<'_, 'c>) -> bool {
    let dependent = cluster.resolved(requirement.dependent);
    requirement.is_anywhere_enough && dependent.is_some_and(|it| it.kind() == ResourceKind::Service)
}

/// Returns whether an inferred need can be real. A clone cannot depend on a path that only one node has.
fn is_plausible<'c>(cluster: &Cluster<'c>, need: &Need<'_, 'c>) -> bool {
    let [dependent, provider] =
        [need.dependent, need.provider].map(|it| is_collective(&cluster.outermost(it)));
    !dependent || provider || !need.thing.nested
}

/// Returns whether a group has child elements that Pacemaker does not know, so that intended members may be missing.
fn has_unknown_children(resource: &ClusterResource<'_>) -> bool {
    matches!(resource.element, ResourceElement::Group(group) if !group.extra.elements.is_empty())
}

/// Returns whether the resource is a clone or bundle, which may run on several nodes.
fn is_collective(resource: &ClusterResource<'_>) -> bool {
    matches!(
        resource.element,
        ResourceElement::Clone { .. } | ResourceElement::Bundle(_)
    )
}

fn is_promoted(role: Option<Role>) -> bool {
    role == Some(Role::Promoted)
}
