//! Classifies resources by their purpose.

use crate::cluster::{Cluster, ClusterResource, ResolvedPrimitive};
use crate::facts::{self, ResourceKind};

/// # Resources: kinds of agents
impl<'c> Cluster<'c> {
    /// Returns the purpose of a primitive, as far as its agent shows it.
    pub fn kind_of(&self, of: &ResolvedPrimitive<'c>) -> ResourceKind {
        let name = of.checked_agent_name();
        let unit = of.agent().filter(|_| of.class() == "systemd");
        let unit_type = unit.and_then(|it| Some(it.as_str().rsplit_once('.')?.1));
        let is_auxiliary = of.class() == "stonith"
            || name.starts_with("ocf:pacemaker:")
            || name.contains("Dummy")
            || facts::is_accessory(&name);
        match (facts::agent_needs(&name), unit_type) {
            _ if is_auxiliary || of.agent().is_none() => ResourceKind::Other,
            (Some(needs), _) => needs.kind,
            (None, Some("mount")) => ResourceKind::Mount,
            (None, Some("timer" | "path" | "socket")) => ResourceKind::Other,
            (None, _) => ResourceKind::Service,
        }
    }

    /// Returns the first primitive of this kind in a resource.
    pub fn first_of_kind(
        &self,
        within: &ClusterResource<'c>,
        kind: ResourceKind,
    ) -> Option<&ClusterResource<'c>> {
        let mut primitives = self.primitives_within(within).into_iter();
        primitives.find(|it| self.resolved(it).is_some_and(|it| self.kind_of(it) == kind))
    }
}
