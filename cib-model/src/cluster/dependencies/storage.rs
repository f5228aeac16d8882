//! Finds devices that may be mounted twice, and addresses that are not colocated with their promoted instance.

use std::cell::LazyCell;

use super::colocated::ColocationGraph;
use super::{NeedPlace, paths};
use crate::cib::Setting;
use crate::cluster::{Cluster, ClusterResource, OrderAction, OrderedAction, ResolvedPrimitive};
use crate::facts;
use crate::text::hash::HashSet;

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
        let is_mount = is_filesystem(of);
        let kind = self.parameter(of, "fstype").filter(|_| is_mount)?;
        let is_local = facts::is_local_filesystem(kind.value.as_str());
        (is_local && !kind.conditional).then_some(kind)
    }

    /// Returns whether a `Filesystem` resource mounts an export such as `server:/path` or `//server/share`.
    pub(super) fn is_network_mount(&self, of: &ResolvedPrimitive<'c>) -> bool {
        let device = self.parameter(of, "device").filter(|_| is_filesystem(of));
        device.is_some_and(|device| {
            device.value.as_str().contains(":/") || device.value.as_str().starts_with("//")
        })
    }

    /// Returns the `Filesystem` resources with the normalized name of their device or export, sorted by that name and
    /// then in document order.
    fn mounts_by_source(&self) -> Vec<(String, (&ClusterResource<'c>, Setting<'c>))> {
        let mounts = self.resources().iter().filter_map(|resource| {
            let primitive = self.resolved(resource).filter(|it| is_filesystem(it))?;
            let device = self.parameter(primitive, "device");
            let device = device.filter(|it| !it.conditional && !it.is_hidden())?;
            let name = match device.value.as_str() {
                export if self.is_network_mount(primitive) => {
                    export.trim_end_matches('/').to_owned()
                }
                device => paths::block_device(device)?,
            };
            Some((name, (resource, device)))
        });
        let mut mounts: Vec<_> = mounts.collect();
        mounts.sort_by(|one, other| one.0.cmp(&other.0));
        mounts
    }

    /// Returns the devices and exports that two resources mount on different directories, so that both show the same
    /// files.
    pub fn sources_mounted_twice(&self) -> Vec<MountedTwice<'_, 'c>> {
        let mounts = self.mounts_by_source();
        let pairs = mounts.windows(2).filter_map(|pair| {
            let [(name, first), (other, second)] = pair else {
                return None;
            };
            // Different options can select different parts, such as the subvolumes of Btrfs.
            let values = |name| {
                [first.0, second.0]
                    .map(|it| Some(self.parameter(self.resolved(it)?, name)?.value.as_str()))
            };
            let differ = |name| matches!(values(name), [one, other] if one != other);
            let is_twice = name == other
                && differ("directory")
                && !differ("options")
                && self.share_allowed_node(first.0, second.0);
            is_twice.then_some(MountedTwice {
                first: *first,
                second: *second,
            })
        });
        pairs.collect()
    }

    /// Returns the devices with a local file system that two resources may mount on different nodes.
    pub fn devices_mounted_twice(&self) -> Vec<MountedTwice<'_, 'c>> {
        if !self.knows_constraints() || self.has_one_node() {
            return Vec::new();
        }
        let mut mounts = self.mounts_by_source();
        mounts.retain(|(_, (mount, _))| {
            self.resolved(mount)
                .is_some_and(|it| self.local_filesystem(it).is_some())
        });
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

    /// Returns whether location constraints allow both resources on a common node. If not, the same name
    /// refers to different devices or services.
    pub fn share_allowed_node(
        &self,
        one: &ClusterResource<'c>,
        other: &ClusterResource<'c>,
    ) -> bool {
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
        let placed_by_rule = LazyCell::new(|| self.placed_by_rule());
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
                && !placed_by_rule.contains(&self.outermost(address).at)
                && !colocations.follows_unpromoted(address, promotion.resource)
                && !is_there();
            is_apart.then_some(AddressApart { address, promotion })
        });
        pairs.collect()
    }

    /// Returns the indexes of the top-level resources that a location rule places. This is usual for read-only
    /// addresses: database agents mark the eligible nodes with an attribute.
    pub(super) fn placed_by_rule(&self) -> HashSet<usize> {
        let mut placed = HashSet::default();
        for location in self.cib.locations().filter(|it| !it.rules.is_empty()) {
            let target = location.rsc.as_ref();
            if let Some(target) = target.and_then(|it| self.resolve_constraint_target(it.as_str()))
            {
                placed.extend(target.resources().iter().map(|it| self.outermost(it).at));
            }
        }
        placed
    }

    /// Returns whether all primitives in a resource are IP addresses.
    fn is_address(&self, resource: &ClusterResource<'c>) -> bool {
        let mut within = self.primitives_within(resource).into_iter().peekable();
        within.peek().is_some()
            && within.all(|member| {
                let agent = self
                    .resolved(member)
                    .map(ResolvedPrimitive::checked_agent_name);
                let needs = agent.and_then(|agent| facts::agent_needs(&agent));
                let mut gives = needs.into_iter().flat_map(|needs| needs.gives);
                gives.any(|it| it.source.thing.name == "address")
            })
    }
}

fn is_filesystem(primitive: &ResolvedPrimitive<'_>) -> bool {
    let is_copy = primitive
        .copied_agent()
        .is_some_and(|it| it.kind() == "Filesystem");
    is_copy || primitive.is_agent("ocf", Some("heartbeat"), "Filesystem")
}
