//! Methods under the names that earlier versions used. Each calls its successor.

use crate::cib::{
    Cib, ConstraintRef, Operation, Scope, ScopedMeta, ScopedResourceSet, ScopedRule, ScopedSet,
    Setting,
};
use crate::cluster::{
    Cluster, ClusterNode, ClusterResource, ConstraintTarget, Endpoint, FenceDevice, FencingStep,
    RequestedAction, ResolvedPrimitive,
};
use crate::facts::{ClusterOption, MetaAttribute};
#[cfg(feature = "simulation")]
use crate::simulation::drill::{Drill, Event, Outcome};

/// # Earlier names
impl<'c> Cluster<'c> {
    #[doc(hidden)]
    pub fn telling_members(&self, primitive: &ResolvedPrimitive<'c>) -> Vec<&ClusterNode<'c>> {
        self.representative_nodes(primitive)
    }

    #[doc(hidden)]
    pub fn told_everywhere(&self, device: &FenceDevice<'c>) -> Option<RequestedAction<'c>> {
        self.uniform_requested_action(device)
    }

    #[doc(hidden)]
    pub fn tells_virsh_where(&self, device: &FenceDevice<'c>) -> bool {
        self.sets_libvirt_default_uri(device)
    }

    #[doc(hidden)]
    pub fn garbles_flag(&self, of: &ClusterResource<'c>, name: &str) -> bool {
        self.has_invalid_or_misspelled_flag(of, name)
    }

    #[doc(hidden)]
    pub fn meaning_of(&self, name: &str) -> Option<ConstraintTarget<'_, 'c>> {
        self.resolve_constraint_target(name)
    }

    #[doc(hidden)]
    pub fn heeds_health(&self) -> Option<bool> {
        self.uses_node_health()
    }

    #[doc(hidden)]
    pub fn is_for_no_promotion(&self, of: &ClusterResource<'c>) -> bool {
        self.is_intentionally_unpromotable(of)
    }

    #[doc(hidden)]
    pub fn metas_that_hold(
        &self,
        name: &str,
        predicate: impl Fn(&ClusterResource<'c>, &str) -> bool,
    ) -> Vec<(Scope<'c>, Setting<'c>)> {
        self.effective_metas_where(name, predicate)
    }

    #[doc(hidden)]
    pub fn only_runner_beside(
        &self,
        device: &FenceDevice<'c>,
        node: &ClusterNode<'_>,
    ) -> Option<&ClusterNode<'c>> {
        self.only_other_executor(device, node)
    }

    #[doc(hidden)]
    pub fn own_boards(&self) -> Vec<(&ClusterNode<'c>, Endpoint<'c>)> {
        self.nodes_dependent_on_own_bmc()
    }

    #[doc(hidden)]
    pub fn only_board_of(&self, node: &ClusterNode<'c>) -> Option<Endpoint<'c>> {
        self.required_bmc_of(node)
    }

    #[doc(hidden)]
    pub fn held_sets(&self) -> impl Iterator<Item = ScopedSet<'c>> + Clone {
        self.scoped_sets()
    }

    #[doc(hidden)]
    pub fn held_metas(&self) -> impl Iterator<Item = ScopedMeta<'c>> {
        self.scoped_metas()
    }

    #[doc(hidden)]
    pub fn held_rules(&self) -> impl Iterator<Item = ScopedRule<'c>> + Clone {
        self.scoped_rules()
    }
}

/// # Earlier names
impl Cluster<'_> {
    #[doc(hidden)]
    pub fn garbles_option(&self, name: &str) -> bool {
        self.has_invalid_or_misspelled_option(name)
    }

    #[doc(hidden)]
    pub fn option_meant(&self, name: &str) -> Option<&'static ClusterOption> {
        self.suggest_option(name)
    }

    #[doc(hidden)]
    pub fn meta_meant(&self, name: &str) -> Option<&'static MetaAttribute> {
        self.suggest_meta_attribute(name)
    }

    #[doc(hidden)]
    pub fn default_meant(&self, name: &str) -> Option<&'static MetaAttribute> {
        self.suggest_resource_default(name)
    }
}

impl FencingStep<'_, '_> {
    #[doc(hidden)]
    pub fn only_pretends(&self) -> bool {
        self.may_report_false_success()
    }
}

impl<'a> Cib<'a> {
    #[doc(hidden)]
    pub fn held_sets(&self) -> Vec<ScopedSet<'_>> {
        self.scoped_sets()
    }

    #[doc(hidden)]
    pub fn held_metas(&self) -> impl Iterator<Item = ScopedMeta<'_>> {
        self.scoped_metas()
    }

    #[doc(hidden)]
    pub fn held_rules(&self) -> Vec<ScopedRule<'_>> {
        self.scoped_rules()
    }

    #[doc(hidden)]
    pub fn held_operations(&self) -> impl Iterator<Item = (Scope<'_>, &Operation<'a>)> {
        self.scoped_operations()
    }
}

impl Cib<'_> {
    #[doc(hidden)]
    pub fn held_resource_sets(&self) -> Vec<ScopedResourceSet<'_>> {
        self.scoped_resource_sets()
    }

    #[doc(hidden)]
    pub fn named_by_constraints(&self) -> Vec<ConstraintRef<'_>> {
        self.constraint_refs()
    }
}

#[cfg(feature = "simulation")]
impl<'v> Drill<'v, '_> {
    #[doc(hidden)]
    #[deprecated(note = "use `simulate`")]
    pub fn play(&self, event: &Event<'v>) -> Outcome<'v> {
        self.simulate(event)
    }
}
