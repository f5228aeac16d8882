//! The parts of resources, groups and bundles.

use crate::cib::{Attr, AttributeSet, Bundle, Container, Group, Primitive, Resource};
use crate::facts;

impl<'a> Resource<'a> {
    /// Returns the resource's `id` attribute.
    pub fn id(&self) -> Option<&Attr<'a, crate::value::Id>> {
        match self {
            Self::Primitive(primitive) => primitive.id.as_ref(),
            Self::Group(group) => group.id.as_ref(),
            Self::Clone(clone) | Self::Master(clone) => clone.id.as_ref(),
            Self::Bundle(bundle) => bundle.id.as_ref(),
        }
    }

    pub(crate) fn meta_attributes(&self) -> &[AttributeSet<'a>] {
        match self {
            Self::Primitive(primitive) => &primitive.meta_attributes,
            Self::Group(group) => &group.meta_attributes,
            Self::Clone(clone) | Self::Master(clone) => &clone.meta_attributes,
            Self::Bundle(bundle) => &bundle.meta_attributes,
        }
    }

    pub(crate) fn instance_attributes(&self) -> &[AttributeSet<'a>] {
        match self {
            Self::Primitive(primitive) => &primitive.instance_attributes,
            Self::Group(group) => &group.instance_attributes,
            Self::Clone(clone) | Self::Master(clone) => &clone.instance_attributes,
            Self::Bundle(bundle) => &bundle.instance_attributes,
        }
    }
}

impl<'a> Group<'a> {
    pub(crate) fn contains_primitive(&self, primitive: &Primitive<'a>) -> bool {
        let own = self.primitives.as_ptr_range();
        own.contains(&std::ptr::from_ref(primitive))
    }
}

impl<'a> Bundle<'a> {
    /// Returns the bundle's `<docker>`, `<podman>` or `<rkt>` element.
    pub fn container(&self) -> Option<&Container<'a>> {
        let containers = [&self.docker, &self.podman, &self.rkt];
        containers.into_iter().flatten().next()
    }

    /// Returns whether the cluster can connect to the containers, because the bundle has an IP range or a control port.
    pub fn is_reached(&self) -> bool {
        let network = self.network.as_ref();
        network.is_some_and(|network| {
            network.ip_range_start.is_some() || network.control_port.is_some()
        })
    }

    /// Returns the Pacemaker Remote port of the containers: `control-port`, or else the default.
    pub fn control_port(&self) -> i64 {
        let port = self
            .network
            .as_ref()
            .and_then(|network| network.control_port.as_ref());
        let port = port.and_then(|port| port.get().ok());
        port.unwrap_or(i64::from(facts::control_port()))
    }

    /// Returns the number of replicas that may be promoted, if `promoted-max` or `masters` is set.
    pub(crate) fn promoted(&self) -> Option<i64> {
        let container = self.container()?;
        let promoted = container.promoted_max.as_ref();
        promoted.or(container.masters.as_ref())?.get().ok()
    }

    /// Returns the number of containers: `replicas`, or else `promoted-max`, and at least one.
    pub fn replicas(&self) -> i64 {
        let container = self.container();
        let replicas = container.and_then(|container| container.replicas.as_ref()?.get().ok());
        replicas.or_else(|| self.promoted()).unwrap_or(1).max(1)
    }
}
