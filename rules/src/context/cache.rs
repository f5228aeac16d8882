//! Caches the results of expensive queries that several rules make.

use std::sync::{Arc, OnceLock};

use cib_model::Cluster;
use cib_model::analysis::{self, ColocationConflict, Need, Uncolocated};
use cib_model::cib::{Order, Setting};
use cib_model::cluster::{
    ColocatedPair, FenceDevice, KnownParameter, OnOwnTarget, Ordering, ResolvedPrimitive, Target,
    UnmetRequirement, UnplaceableResource,
};
use cib_model::connection::Defect;
use cib_model::drill::Drill;
use cib_model::facts::AgentSuggestion;
use cib_model::internal::has_run_agent;
use cib_model::internal::{
    Budget, InfrastructureNeed, count_runs, infrastructure_needs, needs_within_limit,
    similar_fence_agents,
};
use foldhash::{HashMap, HashMapExt as _, HashSet, HashSetExt as _};

use crate::context::Context;
use crate::context::core_parts::CoreParts;
use crate::context::host_lists::Diagnoses;

/// A list that several rules read. Unlike `Arc<[T]>`, it is built from a `Vec` without copying.
type SharedList<T> = Arc<Vec<T>>;

/// A fence device, its only target, and whether it may run there.
type SingleTargetDevice<'c> = (&'c FenceDevice<'c>, Target<'c>, OnOwnTarget<'c>);

/// A fence device, one of its parameters, and a defect in that parameter.
type DeviceDefect<'c> = (&'c FenceDevice<'c>, Setting<'c>, Defect);

/// A primitive, and those of its parameters that its agent declares.
type PrimitiveParameters<'c> = (&'c ResolvedPrimitive<'c>, Vec<KnownParameter<'c, 'c>>);

/// An order constraint and the orderings that it expands to, or `None` if they are unknown.
type ExpandedOrder<'c> = (&'c Order<'c>, Option<Vec<Ordering<'c, 'c>>>);

/// Query results that are computed on first use.
#[derive(Debug, Default)]
pub(crate) struct QueryCache<'c> {
    colocations: OnceLock<SharedList<ColocatedPair<'c, 'c>>>,
    conflicts: OnceLock<Vec<ColocationConflict<'c, 'c>>>,
    unplaceable: OnceLock<Vec<UnplaceableResource<'c, 'c>>>,
    misspelt_agents: OnceLock<SharedList<MisspeltAgent<'c, 'c>>>,
    single_target_devices: OnceLock<SharedList<SingleTargetDevice<'c>>>,
    connection_defects: OnceLock<SharedList<DeviceDefect<'c>>>,
    pub(super) host_lists: OnceLock<Arc<Diagnoses<'c>>>,
    core_parts: OnceLock<CoreParts>,
    has_unfenceable_node: OnceLock<bool>,
    needs: OnceLock<(SharedList<Need<'c, 'c>>, bool)>,
    infrastructure_needs: OnceLock<SharedList<InfrastructureNeed<'c, 'c>>>,
    uncolocated: OnceLock<SharedList<Uncolocated<'c, 'c>>>,
    unmet_requirements: OnceLock<SharedList<UnmetRequirement<'c, 'c>>>,
    orders: OnceLock<SharedList<ExpandedOrder<'c>>>,
    written_orderings: OnceLock<SharedList<Ordering<'c, 'c>>>,
    with_old_names: OnceLock<SharedList<PrimitiveParameters<'c>>>,
    shared_parameters: OnceLock<HashSet<&'c str>>,
    parameters_in_rules: OnceLock<HashSet<&'c str>>,
    drill: OnceLock<Arc<Drill<'c, 'c>>>,
}

/// Iterates over a shared list without borrowing the context, so that a rule can report findings in the loop.
fn iter_shared<T: Copy>(list: &SharedList<T>) -> impl Iterator<Item = T> + use<T> {
    let list = Arc::clone(list);
    (0..list.len()).filter_map(move |at| list.get(at).copied())
}

impl<'c> Context<'c> {
    /// Returns the cached result of [`Cluster::colocated_pairs`].
    pub(crate) fn colocations(&self) -> impl Iterator<Item = ColocatedPair<'c, 'c>> + use<'c> {
        let known = &self.cache.colocations;
        iter_shared(known.get_or_init(|| self.cluster.colocated_pairs().into()))
    }

    /// Returns the cached result of [`analysis::colocation_conflicts`].
    pub(crate) fn colocation_conflicts(&self) -> Vec<ColocationConflict<'c, 'c>> {
        let known = &self.cache.conflicts;
        let find = || analysis::colocation_conflicts(self.cluster);
        known.get_or_init(find).clone()
    }

    /// Returns the cached result of [`Cluster::resources_without_node`].
    pub(crate) fn resources_without_node(&self) -> Vec<UnplaceableResource<'c, 'c>> {
        let known = &self.cache.unplaceable;
        let find = || self.cluster.resources_without_node();
        known.get_or_init(find).clone()
    }

    /// Returns the cached result of [`misspelt_agents`].
    pub(crate) fn misspelt_agents(&self) -> SharedList<MisspeltAgent<'c, 'c>> {
        let known = &self.cache.misspelt_agents;
        Arc::clone(known.get_or_init(|| misspelt_agents(self.cluster).into()))
    }

    /// Returns the cached results of [`Cluster::on_own_target`] for all fence devices.
    pub(crate) fn single_target_devices(
        &self,
    ) -> impl Iterator<Item = SingleTargetDevice<'c>> + use<'c> {
        let known = self.cache.single_target_devices.get_or_init(|| {
            let devices = self.cluster.fence_devices().iter();
            let on_target = devices.filter_map(|device| {
                let (target, relation) = self.cluster.on_own_target(device)?;
                Some((device, target, relation))
            });
            on_target.collect::<Vec<_>>().into()
        });
        iter_shared(known)
    }

    /// Returns the cached results of [`Cluster::connection_defects`] for all fence devices.
    pub(crate) fn connection_defects(&self) -> SharedList<DeviceDefect<'c>> {
        let find = || {
            let devices = self.cluster.fence_devices().iter();
            let defects = devices.flat_map(|device| {
                let defects = self.cluster.connection_defects(device).into_iter();
                defects.map(move |(setting, defect)| (device, setting, defect))
            });
            defects.collect::<Vec<_>>().into()
        };
        Arc::clone(self.cache.connection_defects.get_or_init(find))
    }

    /// Returns the elements that the core checks depend on.
    pub(crate) fn core_parts(&self) -> &CoreParts {
        self.cache
            .core_parts
            .get_or_init(|| CoreParts::new(self.cluster))
    }

    /// Returns whether [`Cluster::unfenceable_nodes`] finds any node.
    pub(crate) fn has_unfenceable_node(&self) -> bool {
        let find = || {
            self.cluster
                .unfenceable_nodes(self.companions)
                .next()
                .is_some()
        };
        *self.cache.has_unfenceable_node.get_or_init(find)
    }

    /// Returns the cached result of [`infrastructure_needs`].
    pub(crate) fn infrastructure_needs(&self) -> SharedList<InfrastructureNeed<'c, 'c>> {
        let find = || infrastructure_needs(self.cluster, self.companions, self.hosts).into();
        Arc::clone(self.cache.infrastructure_needs.get_or_init(find))
    }

    /// Returns the cached result of [`analysis::needs`].
    pub(crate) fn needs(&self) -> SharedList<Need<'c, 'c>> {
        self.needs_within_limit().0
    }

    /// Returns the cached result of [`needs_within_limit`].
    pub(crate) fn needs_within_limit(&self) -> (SharedList<Need<'c, 'c>>, bool) {
        let find = || {
            let (needs, is_over_limit) = needs_within_limit(self.cluster);
            (needs.into(), is_over_limit)
        };
        self.cache.needs.get_or_init(find).clone()
    }

    /// Returns the cached result of [`analysis::uncolocated`].
    pub(crate) fn uncolocated(&self) -> impl Iterator<Item = Uncolocated<'c, 'c>> + use<'c> {
        let known = &self.cache.uncolocated;
        iter_shared(known.get_or_init(|| analysis::uncolocated(self.cluster, &self.needs()).into()))
    }

    /// Returns the cached result of [`Cluster::unmet_requirements`].
    pub(crate) fn unmet_requirements(
        &self,
    ) -> impl Iterator<Item = UnmetRequirement<'c, 'c>> + use<'c> {
        let known = &self.cache.unmet_requirements;
        iter_shared(known.get_or_init(|| self.cluster.unmet_requirements().into()))
    }

    /// Returns the cached results of [`Cluster::orderings_of`] for all order constraints.
    pub(crate) fn orders(&self) -> SharedList<ExpandedOrder<'c>> {
        let find = || {
            let orders = self.cluster.cib.orders();
            let with_orderings = orders.map(|order| (order, self.cluster.orderings_of(order)));
            with_orderings.collect::<Vec<_>>().into()
        };
        Arc::clone(self.cache.orders.get_or_init(find))
    }

    /// Returns the steps of all order constraints as they are written, without the reverse steps.
    pub(crate) fn written_orderings(&self) -> SharedList<Ordering<'c, 'c>> {
        let find = || {
            let orders = self.orders();
            let steps = orders.iter().flat_map(|(_, steps)| steps).flatten();
            Arc::new(steps.filter(|step| !step.is_inverse).cloned().collect())
        };
        Arc::clone(self.cache.written_orderings.get_or_init(find))
    }

    /// Returns the shared failure simulator, which computes the initial placement only once.
    pub(crate) fn drill(&self) -> Arc<Drill<'c, 'c>> {
        let known = &self.cache.drill;
        Arc::clone(known.get_or_init(|| Arc::new(Drill::new(self.cluster))))
    }

    /// Returns the work of the simulations so far.
    #[doc(hidden)]
    pub fn simulated_work(&self) -> usize {
        self.cache.drill.get().map_or(0, |drill| {
            Budget::used_by_rules(self.cluster, count_runs(drill))
        })
    }

    /// Returns [`Cluster::known_parameters`] for each primitive that sets a parameter under a deprecated name.
    pub(crate) fn primitives_with_old_names(&self) -> SharedList<PrimitiveParameters<'c>> {
        let is_old = |primitive: &ResolvedPrimitive<'_>, name: &str| {
            let written = primitive
                .known_agent()
                .and_then(|it| it.parameter_for(name));
            written.is_some_and(|it| it.deprecated || !it.replaced_by.is_empty())
        };
        let has_old = |known: &KnownParameter<'_, '_>| {
            let mut written = known.settings.iter().map(|(_, written)| written);
            written.any(|it| it.deprecated || it.name != known.parameter.name)
        };
        let find = || {
            if !self.cluster.has_parameter(&is_old) {
                return Arc::default();
            }

            let all = self
                .cluster
                .primitives()
                .iter()
                .map(|primitive| (primitive, self.cluster.known_parameters(primitive)));
            let with_old_names = all.filter(|(_, known)| known.iter().any(has_old));
            with_old_names.collect::<Vec<_>>().into()
        };
        Arc::clone(self.cache.with_old_names.get_or_init(find))
    }

    /// Returns whether a setting of this parameter is shared by several resources.
    pub(crate) fn is_shared_parameter(&self, name: &str) -> bool {
        let shared = self.cache.shared_parameters.get_or_init(|| {
            let all = self.cluster.given_parameters();
            let shared = all.iter().filter(|given| given.to.len() != 1);
            shared.map(|given| given.setting.name).collect()
        });
        shared.contains(name)
    }

    /// Returns whether a Pacemaker rule compares a node attribute with this parameter.
    pub(crate) fn is_parameter_in_rules(&self, name: &str) -> bool {
        let find = || HashSet::from_iter(self.cluster.parameters_in_rules());
        let known = self.cache.parameters_in_rules.get_or_init(find);
        known.contains(name)
    }
}

/// An unknown agent whose name is probably a misspelling of a known one.
#[derive(Debug)]
pub(crate) struct MisspeltAgent<'v, 'c> {
    /// The resource that uses the agent; the first one, if several share a template.
    pub(crate) primitive: &'v ResolvedPrimitive<'c>,
    pub(crate) meant: AgentSuggestion,
}

/// Returns the unknown agents whose names are similar to known ones. The agent of a template is listed once.
fn misspelt_agents<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<MisspeltAgent<'v, 'c>> {
    // Cache the suggestions: each search scans all known names, and many resources use the same agent.
    let mut by_name = HashMap::new();
    let mut seen = HashSet::new();
    let primitives = cluster.primitives().iter();
    let unknown = primitives.filter(|primitive| primitive.known_agent().is_none());
    let used = unknown.filter_map(|primitive| {
        let kind = primitive.agent()?;
        if !seen.insert(std::ptr::from_ref(kind)) {
            return None;
        }

        let meant = by_name.entry(primitive.agent_name());
        let meant = meant.or_insert_with_key(|name| AgentSuggestion::by(name));
        let meant = meant
            .clone()
            .or_else(|| similar_by_parameters(cluster, primitive))?;
        (!has_run_agent(cluster, primitive)).then_some(MisspeltAgent { primitive, meant })
    });
    used.collect()
}

/// Suggests the fence agents that have a similar name, and all the parameters of a device.
fn similar_by_parameters(
    cluster: &Cluster<'_>,
    primitive: &ResolvedPrimitive<'_>,
) -> Option<AgentSuggestion> {
    let device = cluster.fence_device(primitive.id())?;
    let settings = device.parameters();
    let mut names: Vec<_> = settings.iter().map(|setting| setting.name).collect();
    names.retain(|name| !name.starts_with("pcmk_"));
    let similar = similar_fence_agents(device.agent(), &names);
    (!similar.is_empty()).then_some(AgentSuggestion::Incomplete(similar))
}
