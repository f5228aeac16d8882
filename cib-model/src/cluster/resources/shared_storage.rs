//! Finds resources that use storage which several nodes write to concurrently.

use crate::cluster::{Cluster, ResolvedPrimitive, read};
use crate::value::Integer;

/// A kind of concurrent storage access, which requires fencing on every node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SharedStorage {
    /// The distributed lock manager (DLM).
    LockManager,
    /// A cluster file system: GFS2 or OCFS2.
    FileSystem,
    /// DRBD promoted on more than one node.
    DualPrimary,
}

/// # Resources: shared storage
impl<'c> Cluster<'c> {
    /// Returns the primitives that manage storage which several nodes write to concurrently.
    pub fn shared_storage(&self) -> impl Iterator<Item = (&ResolvedPrimitive<'c>, SharedStorage)> {
        let primitives = self.primitives().iter();
        primitives.filter_map(|primitive| Some((primitive, self.shared_storage_kind(primitive)?)))
    }

    fn shared_storage_kind(&self, primitive: &ResolvedPrimitive<'c>) -> Option<SharedStorage> {
        let is = |provider, name| primitive.is_agent("ocf", Some(provider), name);
        if is("pacemaker", "controld") {
            return Some(SharedStorage::LockManager);
        }
        if is("heartbeat", "Filesystem") {
            let kind = primitive.parameter("fstype")?;
            let shared = matches!(kind.value.as_str(), "gfs2" | "ocfs2");
            return shared.then_some(SharedStorage::FileSystem);
        }
        let drbd = is("linbit", "drbd") || is("heartbeat", "drbd");
        let most = || {
            let promoted = self.meta(primitive, "promoted-max");
            read::<Integer>(promoted.or_else(|| self.meta(primitive, "master-max")))
        };
        (drbd && most().is_some_and(|most| most > 1)).then_some(SharedStorage::DualPrimary)
    }
}

/// Returns the resource that runs DLM, through its agent or as a service of the system.
pub fn dlm<'v, 'c>(cluster: &'v Cluster<'c>) -> Option<&'v ResolvedPrimitive<'c>> {
    cluster.primitives().iter().find(|primitive| {
        let is_service = matches!(primitive.class(), "systemd" | "service" | "lsb");
        let is_dlm_unit = primitive
            .agent()
            .is_some_and(|agent| matches!(agent.as_str(), "dlm" | "dlm.service"));
        (is_service && is_dlm_unit) || primitive.is_agent("ocf", Some("pacemaker"), "controld")
    })
}
