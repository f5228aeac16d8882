//! Classifies `Filesystem` resources.

use crate::cib::Setting;
use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::facts;

/// # Resources: file systems
impl<'c> Cluster<'c> {
    /// Returns the `fstype` of a `Filesystem` resource if only one node at a time may mount that type.
    pub fn local_filesystem(&self, of: &ResolvedPrimitive<'c>) -> Option<Setting<'c>> {
        let is_mount = is_filesystem(of);
        let kind = of.parameter("fstype").filter(|_| is_mount)?;
        let is_local = facts::is_local_filesystem(kind.value.as_str());
        (is_local && !kind.conditional).then_some(kind)
    }
}

impl ResolvedPrimitive<'_> {
    /// Returns whether a `Filesystem` resource mounts an export such as `server:/path` or `//server/share`.
    pub(crate) fn is_network_mount(&self) -> bool {
        let device = self.parameter("device").filter(|_| is_filesystem(self));
        device.is_some_and(|device| {
            device.value.as_str().contains(":/") || device.value.as_str().starts_with("//")
        })
    }
}

pub(crate) fn is_filesystem(primitive: &ResolvedPrimitive<'_>) -> bool {
    let is_copy = primitive
        .copied_agent()
        .is_some_and(|it| it.kind() == "Filesystem");
    is_copy || primitive.is_agent("ocf", Some("heartbeat"), "Filesystem")
}
