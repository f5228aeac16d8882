//! What may be used only once: devices, and addresses that belong to a promoted instance.

use std::cell::LazyCell;

use super::colocated::Neighbours;
use super::{NeedPlace, paths};
use crate::cib::{Location, Setting};
use crate::cluster::{Cluster, ClusterResource, OrderAction, OrderedAction, ResolvedPrimitive};
use crate::facts;

/// A device that two resources may mount at the same time.
#[derive(Debug, Clone, Copy)]
pub struct MountedTwice<'v, 'c> {
    /// The resource that stands first, with the parameter that names the device.
    pub first: (&'v ClusterResource<'c>, Setting<'c>),
    /// The other one.
    pub second: (&'v ClusterResource<'c>, Setting<'c>),
}

/// An address that starts when an instance was promoted, and may be somewhere else.
#[derive(Debug, Clone, Copy)]
pub struct AddressApart<'v, 'c> {
    /// What has the address: a primitive, or a group of nothing but addresses.
    pub address: &'v ClusterResource<'c>,
    /// The promotion that it waits for.
    pub promotion: OrderedAction<'v, 'c>,
}

impl<'c> Cluster<'c> {
    /// The type of the file system that a primitive mounts, if that may be mounted on one node at a time only.
    pub fn local_filesystem(&self, of: &ResolvedPrimitive<'c>) -> Option<Setting<'c>> {
        let is_mount = of.is_agent("ocf", Some("heartbeat"), "Filesystem");
        let kind = self.parameter(of, "fstype").filter(|_| is_mount)?;
        let is_local = facts::is_local_filesystem(kind.value.as_str());
        (is_local && !kind.conditional).then_some(kind)
    }

    /// Devices with a local file system that two resources may mount on different nodes.
    pub fn devices_mounted_twice(&self) -> Vec<MountedTwice<'_, 'c>> {
        if !self.knows_constraints() || self.has_one_node() {
            return Vec::new();
        }
        let mounts = self.resources().iter().filter_map(|resource| {
            let primitive = self.resolved(resource)?;
            self.local_filesystem(primitive)?;
            let device = self.parameter(primitive, "device")?;
            let is_known = !device.conditional && !device.is_hidden();
            let path = paths::tidy(device.value.as_str()).filter(|_| is_known)?;
            let path = paths::logical_volume(&path).unwrap_or(path);
            path.starts_with("/dev/")
                .then_some((path, (resource, device)))
        });
        let mut mounts: Vec<_> = mounts.collect();
        // The sort keeps the order of the document among equals.
        mounts.sort_by(|one, other| one.0.cmp(&other.0));
        let neighbours = Neighbours::new(self);
        let is_together =
            |one, other| matches!(neighbours.place(one, other, false), NeedPlace::Ensured);
        let pairs = mounts.windows(2).filter_map(|pair| match pair {
            [(path, first), (other, second)] if path == other => {
                let are_apart = !is_together(first.0, second.0)
                    && !is_together(second.0, first.0)
                    && self.may_meet(first.0, second.0);
                are_apart.then_some(MountedTwice {
                    first: *first,
                    second: *second,
                })
            }
            _ => None,
        });
        pairs.collect()
    }

    /// Whether location constraints leave a node that both resources may run on. Where there is none, a device of the same
    /// name is another one.
    fn may_meet(&self, one: &ClusterResource<'c>, other: &ClusterResource<'c>) -> bool {
        let reach = |it| self.reach(self.resolved(it)?);
        match (reach(one), reach(other)) {
            (Some(mut one), Some(other)) => {
                one.keep(&other);
                !one.is_empty()
            }
            _ => true,
        }
    }

    /// Addresses that wait for a promotion, and need not run where the promoted instance does.
    pub fn addresses_apart(&self) -> Vec<AddressApart<'_, 'c>> {
        if !self.knows_constraints() || self.has_one_node() {
            return Vec::new();
        }
        let neighbours = LazyCell::new(|| Neighbours::new(self));
        let orderings = self.orderings().into_iter();
        let pairs = orderings.filter_map(|ordering| {
            let (promotion, then) = ordering.pair().filter(|_| !ordering.is_inverse)?;
            let is_meant = promotion.action == OrderAction::Promote
                && then.action == OrderAction::Start
                && self.is_promotable(promotion.resource) == Some(true);
            let address = then.resource;
            let is_there = || {
                let place = neighbours.place(address, promotion.resource, true);
                matches!(place, NeedPlace::Ensured)
            };
            let is_apart = is_meant
                && self.is_address(address)
                && !self.follows_attribute(address)
                && !neighbours.follows_unpromoted(address, promotion.resource)
                && !is_there();
            is_apart.then_some(AddressApart { address, promotion })
        });
        pairs.collect()
    }

    /// Whether a location constraint places a resource by an attribute of nodes, as addresses for readers are: agents of
    /// databases mark the nodes that may have them.
    fn follows_attribute(&self, resource: &ClusterResource<'c>) -> bool {
        let names = |location: &Location<'c>| {
            let meant = location.rsc.as_ref();
            let meant = meant.and_then(|rsc| self.meaning_of(rsc.as_str()));
            meant.is_some_and(|meant| meant.resources().iter().any(|it| it.is(resource)))
        };
        let mut rules = self.cib.locations().filter(|it| !it.rules.is_empty());
        rules.any(names)
    }

    /// Whether all that is in a resource is addresses.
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
