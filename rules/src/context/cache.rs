//! What several rules ask of the same configuration and takes long to work out: answered once.

use std::sync::{Arc, OnceLock};

use cib_model::Cluster;
use cib_model::cib::{Order, Setting};
use cib_model::cluster::{
    ColocatedPair, ColocationConflict, FenceDevice, KnownParameter, Need, OnOwnTarget, Ordering,
    ResolvedPrimitive, Target, UnplaceableResource,
};
use cib_model::connection::Defect;
use cib_model::drill::Drill;
use cib_model::facts::AgentSuggestion;
use foldhash::{HashMap, HashMapExt as _, HashSet, HashSetExt as _};

use crate::context::Context;

/// A list that several rules read. For an `Arc<[T]>` it would be copied when it is made.
type Shared<T> = Arc<Vec<T>>;

/// A fence device, its only target, and whether it may run there.
type OnTarget<'c> = (&'c FenceDevice<'c>, Target<'c>, OnOwnTarget<'c>);

/// A fence device, one of its parameters, and a defect in that parameter.
type DeviceDefect<'c> = (&'c FenceDevice<'c>, Setting<'c>, Defect);

/// A primitive, and its parameters that its agent knows.
type WithParameters<'c> = (&'c ResolvedPrimitive<'c>, Vec<KnownParameter<'c, 'c>>);

/// An order constraint, and what it says; none where that is not known.
type WithOrderings<'c> = (&'c Order<'c>, Option<Vec<Ordering<'c, 'c>>>);

/// The answers that are known by now.
#[derive(Debug, Default)]
pub(crate) struct Answers<'c> {
    colocations: OnceLock<Shared<ColocatedPair<'c, 'c>>>,
    conflicts: OnceLock<Vec<ColocationConflict<'c, 'c>>>,
    stranded: OnceLock<Vec<UnplaceableResource<'c, 'c>>>,
    agents_meant: OnceLock<Shared<Used<'c, 'c>>>,
    on_own_targets: OnceLock<Shared<OnTarget<'c>>>,
    connection_defects: OnceLock<Shared<DeviceDefect<'c>>>,
    has_unfenceable_node: OnceLock<bool>,
    needs: OnceLock<Shared<Need<'c, 'c>>>,
    orders: OnceLock<Shared<WithOrderings<'c>>>,
    with_old_names: OnceLock<Shared<WithParameters<'c>>>,
    shared_parameters: OnceLock<HashSet<&'c str>>,
    parameters_in_rules: OnceLock<HashSet<&'c str>>,
    drill: OnceLock<Arc<Drill<'c, 'c>>>,
}

/// What is in a list, for a rule that reports in the meantime.
fn each<T: Copy>(list: &Shared<T>) -> impl Iterator<Item = T> + use<T> {
    let list = Arc::clone(list);
    (0..list.len()).filter_map(move |at| list.get(at).copied())
}

impl<'c> Context<'c> {
    /// [`Cluster::colocations`].
    pub(crate) fn colocations(&self) -> impl Iterator<Item = ColocatedPair<'c, 'c>> + use<'c> {
        let known = &self.answers.colocations;
        each(known.get_or_init(|| self.cluster.colocations().into()))
    }

    /// [`Cluster::colocation_conflicts`].
    pub(crate) fn colocation_conflicts(&self) -> Vec<ColocationConflict<'c, 'c>> {
        let known = &self.answers.conflicts;
        let find = || self.cluster.colocation_conflicts();
        known.get_or_init(find).clone()
    }

    /// [`Cluster::resources_without_node`].
    pub(crate) fn resources_without_node(&self) -> Vec<UnplaceableResource<'c, 'c>> {
        let known = &self.answers.stranded;
        let find = || self.cluster.resources_without_node();
        known.get_or_init(find).clone()
    }

    /// [`agents_meant`].
    pub(crate) fn agents_meant(&self) -> Shared<Used<'c, 'c>> {
        let known = &self.answers.agents_meant;
        Arc::clone(known.get_or_init(|| agents_meant(self.cluster).into()))
    }

    /// [`Cluster::on_own_target`], for all devices.
    pub(crate) fn on_own_targets(&self) -> impl Iterator<Item = OnTarget<'c>> + use<'c> {
        let known = self.answers.on_own_targets.get_or_init(|| {
            let devices = self.cluster.fence_devices().iter();
            let on_target = devices.filter_map(|device| {
                let (target, relation) = self.cluster.on_own_target(device)?;
                Some((device, target, relation))
            });
            on_target.collect::<Vec<_>>().into()
        });
        each(known)
    }

    /// [`Cluster::connection_defects`], for all devices.
    pub(crate) fn connection_defects(&self) -> Shared<DeviceDefect<'c>> {
        let find = || {
            let devices = self.cluster.fence_devices().iter();
            let defects = devices.flat_map(|device| {
                let defects = self.cluster.connection_defects(device).into_iter();
                defects.map(move |(setting, defect)| (device, setting, defect))
            });
            defects.collect::<Vec<_>>().into()
        };
        Arc::clone(self.answers.connection_defects.get_or_init(find))
    }

    /// Whether [`Cluster::unfenceable_nodes`] has any.
    pub(crate) fn has_unfenceable_node(&self) -> bool {
        let find = || {
            self.cluster
                .unfenceable_nodes(self.companions)
                .next()
                .is_some()
        };
        *self.answers.has_unfenceable_node.get_or_init(find)
    }

    /// [`Cluster::needs`].
    pub(crate) fn needs(&self) -> Shared<Need<'c, 'c>> {
        let known = &self.answers.needs;
        Arc::clone(known.get_or_init(|| self.cluster.needs().into()))
    }

    /// [`Cluster::orderings_of`] all order constraints.
    pub(crate) fn orders(&self) -> Shared<WithOrderings<'c>> {
        let find = || {
            let orders = self.cluster.cib.orders();
            let with_orderings = orders.map(|order| (order, self.cluster.orderings_of(order)));
            with_orderings.collect::<Vec<_>>().into()
        };
        Arc::clone(self.answers.orders.get_or_init(find))
    }

    /// The fire drill, which knows what runs after the start once somebody has asked.
    pub(crate) fn drill(&self) -> Arc<Drill<'c, 'c>> {
        let known = &self.answers.drill;
        Arc::clone(known.get_or_init(|| Arc::new(Drill::new(self.cluster))))
    }

    /// [`Cluster::known_parameters`] of the primitives that have some under an old name.
    pub(crate) fn primitives_with_old_names(&self) -> Shared<WithParameters<'c>> {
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
            let all = self.cluster.primitives().iter();
            let all = all.map(|primitive| (primitive, self.cluster.known_parameters(primitive)));
            let with_old_names = all.filter(|(_, known)| known.iter().any(has_old));
            with_old_names.collect::<Vec<_>>().into()
        };
        Arc::clone(self.answers.with_old_names.get_or_init(find))
    }

    /// Whether one value of a parameter of that name is given to several resources.
    pub(crate) fn is_shared_parameter(&self, name: &str) -> bool {
        let shared = self.answers.shared_parameters.get_or_init(|| {
            let all = self.cluster.given_parameters();
            let shared = all.iter().filter(|given| given.to.len() != 1);
            shared.map(|given| given.setting.name).collect()
        });
        shared.contains(name)
    }

    /// Whether rules compare node attributes with a parameter of that name.
    pub(crate) fn is_parameter_in_rules(&self, name: &str) -> bool {
        let find = || HashSet::from_iter(self.cluster.parameters_in_rules());
        let known = self.answers.parameters_in_rules.get_or_init(find);
        known.contains(name)
    }
}

/// A use of an unknown agent that was probably meant to be a known one.
#[derive(Debug)]
pub(crate) struct Used<'v, 'c> {
    /// The first resource, if several are made from one template.
    pub(crate) primitive: &'v ResolvedPrimitive<'c>,
    pub(crate) meant: AgentSuggestion,
}

/// The unknown agents whose names are similar to known ones. An agent of a template is listed once.
fn agents_meant<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<Used<'v, 'c>> {
    // A name is compared with all known ones, and many resources have the same.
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
        let meant = meant.clone()?;
        Some(Used { primitive, meant })
    });
    used.collect()
}
