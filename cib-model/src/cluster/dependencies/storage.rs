//! Finds devices that may be mounted twice, and addresses that are not colocated with their promoted instance.

use std::cell::LazyCell;

use super::colocated::ColocationGraph;
use super::{NeedPlace, paths};
use crate::cib::{Location, Setting};
use crate::cluster::{Cluster, ClusterResource, OrderAction, OrderedAction, ResolvedPrimitive};
use crate::facts;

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

impl<'c> Cluster<'c> {
    /// Returns the `fstype` of a `Filesystem` resource if only one node at a time may mount that type.
    pub fn local_filesystem(&self, of: &ResolvedPrimitive<'c>) -> Option<Setting<'c>> {
        let is_mount = of.is_agent("ocf", Some("heartbeat"), "Filesystem");
        let kind = self.parameter(of, "fstype").filter(|_| is_mount)?;
        let is_local = facts::is_local_filesystem(kind.value.as_str());
        (is_local && !kind.conditional).then_some(kind)
    }

    /// Returns the devices with a local file system that two resources may mount on different nodes.
    pub fn devices_mounted_twice(&self) -> Vec<MountedTwice<'_, 'c>> {
        if !self.knows_constraints() || self.has_one_node() {
            return Vec::new();
        }
        let mounts = self.resources().iter().filter_map(|resource| {
            let primitive = self.resolved(resource)?;
            self.local_filesystem(primitive)?;
            let device = self.parameter(primitive, "device")?;
            let is_known = !device.conditional && !device.is_hidden();
            let path = paths::normalize(device.value.as_str()).filter(|_| is_known)?;
            let path = paths::logical_volume(&path).unwrap_or(path);
            path.starts_with("/dev/")
                .then_some((path, (resource, device)))
        });
        let mut mounts: Vec<_> = mounts.collect();
        // The sort is stable, so mounts of the same device stay in document order.
        mounts.sort_by(|one, other| one.0.cmp(&other.0));
        let colocations = ColocationGraph::new(self);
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
                    && self.share_allowed_node(first.0, second.0);
                are_apart.then_some(MountedTwice {
                    first: *first,
                    second: *second,
                })
            }
            _ => None,
        });
        pairs.collect()
    }

    /// Returns whether location constraints allow both resources on a common node. If not, the same path names
    /// different devices.
    fn share_allowed_node(&self, one: &ClusterResource<'c>, other: &ClusterResource<'c>) -> bool {
        let reach = |it| self.allowed_nodes(self.resolved(it)?);
        match (reach(one), reach(other)) {
            (Some(mut one), Some(other)) => {
                one.intersect_with(&other);
                !one.is_empty()
            }
            _ => true,
        }
    }

    /// Returns the addresses that wait for a promotion but are not colocated with the promoted instance.
    pub fn addresses_apart(&self) -> Vec<AddressApart<'_, 'c>> {
        if !self.knows_constraints() || self.has_one_node() {
            return Vec::new();
        }
        let colocations = LazyCell::new(|| ColocationGraph::new(self));
        let orderings = self.orderings().into_iter();
        let pairs = orderings.filter_map(|ordering| {
            let (promotion, then) = ordering.pair().filter(|_| !ordering.is_inverse)?;
            let is_meant = promotion.action == OrderAction::Promote
                && then.action == OrderAction::Start
                && self.is_promotable(promotion.resource) == Some(true);
            let address = then.resource;
            let is_there = || {
                let place = colocations.check_colocation(address, promotion.resource, true);
                matches!(place, NeedPlace::Ensured)
            };
            let is_apart = is_meant
                && self.is_address(address)
                && !self.has_location_rule(address)
                && !colocations.follows_unpromoted(address, promotion.resource)
                && !is_there();
            is_apart.then_some(AddressApart { address, promotion })
        });
        pairs.collect()
    }

    /// Returns whether a location rule places the resource. This is usual for read-only addresses: database agents mark
    /// the eligible nodes with an attribute.
    fn has_location_rule(&self, resource: &ClusterResource<'c>) -> bool {
        let names = |location: &Location<'c>| {
            let meant = location.rsc.as_ref();
            let meant = meant.and_then(|rsc| self.resolve_constraint_target(rsc.as_str()));
            meant.is_some_and(|meant| meant.resources().iter().any(|it| it.is(resource)))
        };
        let mut rules = self.cib.locations().filter(|it| !it.rules.is_empty());
        rules.any(names)
    }

    /// Returns whether all primitives in a resource are IP addresses.
    fn is_address(&self, resource: &ClusterResource<'c>) -> bool {
        let mut within = self.primitives_within(resource).into_iter().peekable();
        within.peek().is_some()
            && within.all(|it| {
                let agent = self.resolved(it).map(ResolvedPrimitive::agent_name);
                let needs = agent.and_then(|agent| facts::agent_needs(&agent));
                let mut gives = needs.into_iter().flat_map(|needs| needs.gives);
                gives.any(|it| it.source.thing.name == "address")
            })
    }
}
