//! Checks whether the constraints guarantee one dependency.

use super::colocated::ColocationGraph;
use super::ordered::OrderGraph;
use super::providers::{Requirement, Supply, supplies_of_resource};
use super::{Need, NeedOrder, NeedPlace};
use crate::cluster::{Cluster, ClusterResource, ConstraintTarget, OrderAction};
use crate::text::hash::{HashMap, HashSet};

/// Checks dependencies against the colocations, orders and groups of a cluster.
pub(super) struct DependencyChecker<'v, 'c> {
    cluster: &'v Cluster<'c>,
    pub(super) colocations: ColocationGraph<'v, 'c>,
    orders: OrderGraph<'v, 'c>,
    /// For each top-level resource, the indexes of its constraints whose effect varies. See `unclear_constraints`.
    unclear: HashMap<usize, HashSet<usize>>,
}

impl<'v, 'c> DependencyChecker<'v, 'c> {
    pub(super) fn new(cluster: &'v Cluster<'c>) -> Self {
        Self {
            cluster,
            colocations: ColocationGraph::new(cluster),
            orders: OrderGraph::new(cluster),
            unclear: unclear_constraints(cluster),
        }
    }

    /// Returns whether a search has reached its limit, so that a need only counts as met.
    pub(super) fn has_given_up(&self) -> bool {
        self.colocations.has_given_up.get() || self.orders.has_given_up.get()
    }

    /// Returns the dependency on the first of several providers for which the constraints are sufficient.
    pub(super) fn first_met_need(
        &self,
        requirement: &Requirement<'v, 'c>,
        supplies: &[&Supply<'v, 'c>],
    ) -> Option<Need<'v, 'c>> {
        let met = |supply: &&Supply<'v, 'c>| {
            Some(self.check_need(requirement, supply)).filter(Need::is_met)
        };
        let outermost = self.cluster.outermost(requirement.dependent);
        match self.orders.resources_before(requirement.dependent) {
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

    pub(super) fn check_need(
        &self,
        requirement: &Requirement<'v, 'c>,
        supply: &Supply<'v, 'c>,
    ) -> Need<'v, 'c> {
        let (place, order) =
            if self.share_unclear_constraint(requirement.dependent, supply.provider) {
                (NeedPlace::Ensured, NeedOrder::Ensured)
            } else {
                let order = self.check_order(requirement, supply);
                let provider = self.cluster.outermost(supply.provider);
                // A clone usually runs on all nodes, so an order is enough.
                let is_everywhere = provider.is_clone() && !supply.is_promoted;
                let place = if is_everywhere && !matches!(order, NeedOrder::Missing) {
                    NeedPlace::Ensured
                } else {
                    self.check_colocation(requirement, supply)
                };
                (place, order)
            };
        Need {
            dependent: requirement.dependent,
            provider: supply.provider,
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
        self.colocations.check_colocation(
            requirement.dependent,
            supply.provider,
            supply.is_promoted,
        )
    }

    fn check_order(
        &self,
        requirement: &Requirement<'v, 'c>,
        supply: &Supply<'v, 'c>,
    ) -> NeedOrder<'v, 'c> {
        use OrderAction::{Promote, Start, Stop};
        let dependent = requirement.dependent.at;
        let provider = supply.provider.at;
        let is_before = |first, then, always| self.orders.is_before(first, then, always);
        // A resource in a promotable clone is promoted by promoting the clone.
        let action = if supply.is_promoted { Promote } else { Start };
        // If the search reaches its limit, assume that the order exists.
        if is_before((provider, action), (dependent, Start), false) != Some(false) {
            let stays = || is_before((dependent, Stop), (provider, Stop), true) != Some(false);
            return if !requirement.is_needed_in_migration || stays() {
                NeedOrder::Ensured
            } else {
                NeedOrder::NotInMigration
            };
        }
        if supply.is_promoted
            && is_before((provider, Start), (dependent, Start), false) == Some(true)
        {
            let said = self
                .orders
                .find_start_order(supply.provider, requirement.dependent);
            return NeedOrder::BeforePromotion(said);
        }

        let starts_before =
            |action| is_before((dependent, Start), (provider, action), false) == Some(true);
        if starts_before(Start) || (supply.is_promoted && starts_before(Promote)) {
            NeedOrder::Reversed
        } else {
            NeedOrder::Missing
        }
    }
}

/// Returns the constraints that refer to a resource inside a clone or have a `<lifetime>`, as indexes by top-level
/// resource.
pub(super) fn unclear_constraints(cluster: &Cluster<'_>) -> HashMap<usize, HashSet<usize>> {
    let orders = cluster.cib.orders().map(|order| {
        let names: Vec<_> = cluster
            .ordered_names(order)
            .into_iter()
            .map(|it| it.name.as_str())
            .collect();
        (names, order.lifetime.is_some())
    });
    let colocations = cluster.cib.colocations().map(|colocation| {
        let ends = [&colocation.rsc, &colocation.with_rsc]
            .into_iter()
            .flatten();
        let sets = colocation
            .resource_sets
            .iter()
            .flat_map(|set| &cluster.resource_set(set).references);
        let names: Vec<_> = ends
            .chain(sets.filter_map(|it| it.id.as_ref()))
            .map(crate::cib::Attr::as_str)
            .collect();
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
