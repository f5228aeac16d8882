//! Finds dependencies between resources, and checks whether the constraints guarantee them.
//!
//! [`facts::agent_needs`] lists what each agent provides and needs. A need counts only if another resource in the
//! configuration provides it, because anything else may come from outside the cluster. Unclear cases are not reported.
//! If several resources provide the same thing, constraints with one of them are enough.
//!
//! `inferred` adds needs from the parameters of any agent. `unordered` and `uncolocated` know only the kind of each
//! resource, and find constraints that are probably missing.

mod attributes;
mod colocated;
mod confined;
mod inferred;
mod kinds;
mod ordered;
pub(super) mod paths;
mod providers;
mod storage;
mod uncolocated;
mod unordered;

use std::cell::LazyCell;

pub use attributes::MisnamedAttribute;
pub(super) use attributes::SetAttributes;
use colocated::ColocationGraph;
pub use confined::Confined;
use ordered::OrderGraph;
use providers::{Requirement, Supply, SupplyIndex, supplies_of_resource};
pub use storage::{AddressApart, MountedTwice};
pub use uncolocated::{ApartReason, Uncolocated};
pub use unordered::Unordered;

use super::{
    Cluster, ClusterResource, ConstraintTarget, OrderAction, OrderedAction, ResourceElement,
};
use crate::cib::{Colocation, Setting};
use crate::facts::{self, ResourceKind, Thing};
use crate::text::hash::{HashMap, HashSet};
use crate::value::Role;

/// The maximum number of resources or actions to visit when following a chain of constraints.
const MAX_STEPS: usize = 2000;

/// A dependency between two resources: one needs something, such as a mount, that the other provides.
#[derive(Debug, Clone)]
pub struct Need<'v, 'c> {
    /// The dependent primitive.
    pub taker: &'v ClusterResource<'c>,
    /// The primitive that provides the needed thing.
    pub giver: &'v ClusterResource<'c>,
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

impl<'c> Cluster<'c> {
    /// Returns the dependencies between resources in document order. The list is empty if the resources or constraints
    /// are incomplete.
    pub fn needs(&self) -> Vec<Need<'_, 'c>> {
        self.checked_needs()
            .into_iter()
            .map(|(need, _)| need)
            .collect()
    }

    /// Returns the pairs of resources that should run on the same node, whether or not constraints ensure that.
    pub fn partners(&self) -> Vec<Partners<'_, 'c>> {
        let (needs, are_local): (Vec<_>, Vec<_>) = self.checked_needs().into_iter().unzip();
        let local = needs
            .iter()
            .zip(are_local)
            .filter(|(_, is_local)| *is_local);
        let local = local.map(|(need, _)| Partners {
            dependent: need.taker,
            provider: need.giver,
            is_promoted: need.is_promoted,
        });
        let by_kind = self
            .uncolocated(&needs)
            .into_iter()
            .filter(|it| it.is_likely);
        let addresses = self.addresses_apart().into_iter().filter_map(|apart| {
            let first = |of| self.primitives_within(of).first().copied();
            Some(Partners {
                dependent: first(apart.address)?,
                provider: first(apart.promotion.resource)?,
                is_promoted: true,
            })
        });
        local
            .chain(by_kind.map(|it| it.partners))
            .chain(addresses)
            .collect()
    }

    /// Returns whether the document has all resources and constraints.
    fn knows_dependencies(&self) -> bool {
        self.knows_relations() && !self.resources().iter().any(has_unknown_children)
    }

    /// Returns each need, and whether it requires this very provider on the dependent's node.
    fn checked_needs<'v>(&'v self) -> Vec<(Need<'v, 'c>, bool)> {
        if !self.knows_dependencies() {
            return Vec::new();
        }
        let supplies = self.supplies();
        if supplies.is_empty() {
            return Vec::new();
        }
        let requirements = self.requirements();
        let known = SupplyIndex::new(&supplies, &requirements);
        let checker = LazyCell::new(|| DependencyChecker::new(self));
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
            .map(|(it, _)| (it.taker.at, it.giver.at))
            .collect();
        let inferred = self.inferred_requirements(&supplies);
        let inferred = inferred
            .iter()
            .filter(|it| !self.is_mention(it))
            .filter_map(check);
        needs.extend(inferred.filter(|(need, is_local)| {
            // A resource that deliberately starts before an address only refers to it.
            let is_meant = *is_local || !matches!(need.order, NeedOrder::Reversed);
            is_meant && self.is_plausible(need) && seen.insert((need.taker.at, need.giver.at))
        }));
        let tops = |taker, giver| (self.outermost(taker).at, self.outermost(giver).at);
        let mut seen: HashSet<_> = needs
            .iter()
            .map(|(it, _)| tops(it.taker, it.giver))
            .collect();
        for (requirement, supply) in self.requirements_from_constraints(&supplies) {
            if seen.insert(tops(requirement.taker, supply.giver)) {
                let need = checker.check_need(&requirement, supply);
                // The backing device of DRBD starts first.
                if !matches!(need.order, NeedOrder::Reversed) {
                    needs.push((need, true));
                }
            }
        }
        needs.sort_by_key(|(it, _)| it.taker.at);
        needs
    }

    /// Returns the cluster addresses that a service has in a parameter, but is not ordered with. The service may not
    /// need such an address to start, so these are not among the [`needs`](Self::needs).
    pub fn unordered_mentions(&self) -> Vec<Need<'_, 'c>> {
        let mut supplies = self.supplies();
        supplies.retain(|it| it.thing == facts::ADDRESS);
        if supplies.is_empty() || !self.knows_dependencies() {
            return Vec::new();
        }
        let mut mentions = self.inferred_requirements(&supplies);
        mentions.retain(|it| self.is_mention(it));
        let known = SupplyIndex::new(&supplies, &mentions);
        let checker = LazyCell::new(|| DependencyChecker::new(self));
        let needs = mentions
            .iter()
            .filter_map(|it| Some(checker.check_need(it, known.providers(it).first()?)));
        // An address that follows the service is meant for its clients.
        let is_own = |need: &Need<'_, 'c>| {
            matches!(
                checker
                    .colocations
                    .check_colocation(need.giver, need.taker, false),
                NeedPlace::Ensured
            )
        };
        needs
            .filter(|it| matches!(it.order, NeedOrder::Missing) && !is_own(it))
            .collect()
    }

    /// Returns whether an inferred requirement is only an address that a service may connect to.
    fn is_mention(&self, requirement: &Requirement<'_, 'c>) -> bool {
        let taker = self.resolved(requirement.taker);
        requirement.is_anywhere_enough
            && taker.is_some_and(|it| self.kind_of(it) == ResourceKind::Service)
    }

    /// Returns whether an inferred need can be real. A clone cannot depend on a path that only one node has.
    fn is_plausible(&self, need: &Need<'_, 'c>) -> bool {
        let [taker, giver] = [need.taker, need.giver].map(|it| is_collective(&self.outermost(it)));
        !taker || giver || !need.thing.nested
    }
}

/// Checks dependencies against the colocations, orders and groups of a cluster.
struct DependencyChecker<'v, 'c> {
    cluster: &'v Cluster<'c>,
    colocations: ColocationGraph<'v, 'c>,
    orders: OrderGraph<'v, 'c>,
    /// For each top-level resource, the indexes of its constraints whose effect varies. See `unclear_constraints`.
    unclear: HashMap<usize, HashSet<usize>>,
}

impl<'v, 'c> DependencyChecker<'v, 'c> {
    fn new(cluster: &'v Cluster<'c>) -> Self {
        Self {
            cluster,
            colocations: ColocationGraph::new(cluster),
            orders: OrderGraph::new(cluster),
            unclear: unclear_constraints(cluster),
        }
    }

    /// Returns the dependency on the first of several providers for which the constraints are sufficient.
    fn first_met_need(
        &self,
        requirement: &Requirement<'v, 'c>,
        supplies: &[&Supply<'v, 'c>],
    ) -> Option<Need<'v, 'c>> {
        let met = |supply: &&Supply<'v, 'c>| {
            Some(self.check_need(requirement, supply)).filter(Need::is_met)
        };
        let outermost = self.cluster.outermost(requirement.taker);
        match self.orders.resources_before(requirement.taker) {
            // Only a provider that is ordered before the resource can meet its need.
            Some(providers) if !self.unclear.contains_key(&outermost.at) => {
                let providers = providers.into_iter();
                providers
                    .flat_map(|at| supplies_of_resource(supplies, at))
                    .find_map(met)
            }
            _ => supplies.iter().find_map(met),
        }
    }

    fn check_need(
        &self,
        requirement: &Requirement<'v, 'c>,
        supply: &Supply<'v, 'c>,
    ) -> Need<'v, 'c> {
        let (place, order) = if self.share_unclear_constraint(requirement.taker, supply.giver) {
            (NeedPlace::Ensured, NeedOrder::Ensured)
        } else {
            let order = self.check_order(requirement, supply);
            let giver = self.cluster.outermost(supply.giver);
            // A clone usually runs on all nodes, so an order is enough.
            let is_everywhere = giver.is_clone() && !supply.is_promoted;
            let place = if is_everywhere && !matches!(order, NeedOrder::Missing) {
                NeedPlace::Ensured
            } else {
                self.check_colocation(requirement, supply)
            };
            (place, order)
        };
        Need {
            taker: requirement.taker,
            giver: supply.giver,
            thing: requirement.thing,
            value: requirement.value.clone(),
            provided: supply.value.clone(),
            named: requirement.named,
            is_promoted: supply.is_promoted,
            place,
            order,
        }
    }

    fn share_unclear_constraint(
        &self,
        one: &ClusterResource<'c>,
        other: &ClusterResource<'c>,
    ) -> bool {
        match [one, other].map(|it| self.unclear.get(&self.cluster.outermost(it).at)) {
            [Some(one), Some(other)] => !one.is_disjoint(other),
            _ => false,
        }
    }

    fn check_colocation(
        &self,
        requirement: &Requirement<'v, 'c>,
        supply: &Supply<'v, 'c>,
    ) -> NeedPlace<'c> {
        if requirement.is_anywhere_enough {
            return NeedPlace::Ensured;
        }
        self.colocations
            .check_colocation(requirement.taker, supply.giver, supply.is_promoted)
    }

    fn check_order(
        &self,
        requirement: &Requirement<'v, 'c>,
        supply: &Supply<'v, 'c>,
    ) -> NeedOrder<'v, 'c> {
        use OrderAction::{Promote, Start, Stop};
        let (taker, giver) = (requirement.taker.at, supply.giver.at);
        let is_before = |first, then, always| self.orders.is_before(first, then, always);
        // A resource in a promotable clone is promoted by promoting the clone.
        let action = if supply.is_promoted { Promote } else { Start };
        // If the search reaches its limit, assume that the order exists.
        if is_before((giver, action), (taker, Start), false) != Some(false) {
            let stays = || is_before((taker, Stop), (giver, Stop), true) != Some(false);
            return if !requirement.is_needed_in_migration || stays() {
                NeedOrder::Ensured
            } else {
                NeedOrder::NotInMigration
            };
        }
        if supply.is_promoted && is_before((giver, Start), (taker, Start), false) == Some(true) {
            let said = self
                .orders
                .find_start_order(supply.giver, requirement.taker);
            return NeedOrder::BeforePromotion(said);
        }
        if is_before((taker, Start), (giver, Start), false) == Some(true) {
            NeedOrder::Reversed
        } else {
            NeedOrder::Missing
        }
    }
}

/// Returns the constraints that refer to a resource inside a clone or have a `<lifetime>`, as indexes by top-level
/// resource.
fn unclear_constraints(cluster: &Cluster<'_>) -> HashMap<usize, HashSet<usize>> {
    let orders = cluster.cib.orders().map(|order| {
        let names = cluster.ordered_names(order).into_iter();
        let names: Vec<_> = names.map(|it| it.name.as_str()).collect();
        (names, order.lifetime.is_some())
    });
    let colocations = cluster.cib.colocations().map(|colocation| {
        let ends = [&colocation.rsc, &colocation.with_rsc]
            .into_iter()
            .flatten();
        let sets = colocation.resource_sets.iter();
        let sets = sets.flat_map(|set| &cluster.resource_set(set).references);
        let names = ends.chain(sets.filter_map(|it| it.id.as_ref()));
        let names: Vec<_> = names.map(crate::cib::Attr::as_str).collect();
        (names, colocation.lifetime.is_some())
    });
    let mut unclear: HashMap<usize, HashSet<usize>> = HashMap::default();
    for (number, (names, is_limited)) in orders.chain(colocations).enumerate() {
        let meant: Vec<ConstraintTarget<'_, '_>> = names
            .into_iter()
            .filter_map(|name| cluster.resolve_constraint_target(name))
            .collect();
        let resources = || meant.iter().flat_map(ConstraintTarget::resources);
        if is_limited || resources().any(|it| cluster.is_instance(it)) {
            for resource in resources() {
                let outermost = cluster.outermost(resource);
                unclear.entry(outermost.at).or_default().insert(number);
            }
        }
    }
    unclear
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
