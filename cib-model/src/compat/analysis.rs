//! The analyses under their earlier paths, as methods and types of `cluster`.

pub(crate) mod types {
    pub use crate::analysis::{
        AddressApart, AntiColocationConflict, ApartReason, ColocationConflict, ColocationLink,
        Confined, DropReason, DroppedWith, Failover, MountedTwice, Need, NeedOrder, NeedPlace,
        OrderingCause, OrderingLoop, OrderingStep, Partners, RetiredOption, TimeoutChain,
        TimeoutLink, TimerOrigin, TimerValue, Uncolocated, Unordered, Upgrade, UpgradeEffect,
    };
}

use types::{
    AddressApart, ColocationConflict, Confined, DroppedWith, Failover, MountedTwice, Need,
    OrderingLoop, Partners, RetiredOption, TimeoutChain, Uncolocated, Unordered, Upgrade,
    UpgradeEffect,
};

use crate::analysis;
use crate::cluster::Cluster;
use crate::facts::Retired;
use crate::input::{Companions, HostFiles};

/// # Shortcuts for the functions of `analysis`
#[doc(hidden)]
impl<'c> Cluster<'c> {
    #[deprecated(note = "use `analysis::addresses_apart`")]
    pub fn addresses_apart(&self) -> Vec<AddressApart<'_, 'c>> {
        analysis::addresses_apart(self)
    }

    #[deprecated(note = "use `analysis::colocation_conflicts`")]
    pub fn colocation_conflicts(&self) -> Vec<ColocationConflict<'_, 'c>> {
        analysis::colocation_conflicts(self)
    }

    #[deprecated(note = "use `analysis::confined_services`")]
    pub fn confined_services(&self) -> Vec<Confined<'_, 'c>> {
        analysis::confined_services(self)
    }

    #[deprecated(note = "use `analysis::current_effect`")]
    pub fn fate(&self, retired: &Retired) -> Option<UpgradeEffect> {
        analysis::current_effect(self, retired)
    }

    #[deprecated(note = "use `analysis::devices_mounted_twice`")]
    pub fn devices_mounted_twice(&self) -> Vec<MountedTwice<'_, 'c>> {
        analysis::devices_mounted_twice(self)
    }

    #[deprecated(note = "use `analysis::dropped_with_resources`")]
    pub fn dropped_with_resources(&self, upgrade: Upgrade) -> Vec<DroppedWith<'c>> {
        analysis::dropped_with_resources(self, upgrade)
    }

    #[deprecated(note = "use `analysis::needs`")]
    pub fn needs(&self) -> Vec<Need<'_, 'c>> {
        analysis::needs(self)
    }

    #[deprecated(note = "use `analysis::ordering_loops`")]
    pub fn ordering_loops(&self) -> Vec<OrderingLoop<'_, 'c>> {
        analysis::ordering_loops(self)
    }

    #[deprecated(note = "use `analysis::partners`")]
    pub fn partners(&self) -> Vec<Partners<'_, 'c>> {
        analysis::partners(self)
    }

    #[deprecated(note = "use `analysis::retired_options`")]
    pub fn retired_options(&self, upgrade: Option<Upgrade>) -> Vec<RetiredOption<'c>> {
        analysis::retired_options(self, upgrade)
    }

    #[deprecated(note = "use `analysis::sources_mounted_twice`")]
    pub fn sources_mounted_twice(&self) -> Vec<MountedTwice<'_, 'c>> {
        analysis::sources_mounted_twice(self)
    }

    #[deprecated(note = "use `analysis::timeout_chain`")]
    pub fn timeout_chain(
        &self,
        companions: &Companions<'_>,
        hosts: &HostFiles<'_>,
    ) -> TimeoutChain<'c> {
        analysis::timeout_chain(self, companions, hosts)
    }

    #[deprecated(note = "use `analysis::uncolocated`")]
    pub fn uncolocated<'v>(&'v self, needs: &[Need<'v, 'c>]) -> Vec<Uncolocated<'v, 'c>> {
        analysis::uncolocated(self, needs)
    }

    #[deprecated(note = "use `analysis::unordered`")]
    pub fn unordered<'v>(&'v self, needs: &[Need<'v, 'c>]) -> Vec<Unordered<'v, 'c>> {
        analysis::unordered(self, needs)
    }

    #[deprecated(note = "use `analysis::unordered_mentions`")]
    pub fn unordered_mentions(&self) -> Vec<Need<'_, 'c>> {
        analysis::unordered_mentions(self)
    }

    #[deprecated(note = "use `analysis::unordered_stops`")]
    pub fn unordered_stops<'n, 'v>(&'v self, needs: &'n [Need<'v, 'c>]) -> Vec<&'n Need<'v, 'c>> {
        analysis::unordered_stops(self, needs)
    }

    #[deprecated(note = "use `analysis::worst_failover`")]
    pub fn worst_failover(
        &self,
        chain: &TimeoutChain<'c>,
        companions: &Companions<'_>,
    ) -> Failover {
        analysis::worst_failover(self, chain, companions)
    }
}
