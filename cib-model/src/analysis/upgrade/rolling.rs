//! Decides whether nodes of two releases can form one cluster. Source: "Upgrading" in Pacemaker Administration.

use crate::cluster::Cluster;
use crate::corosync::Generation;
use crate::facts::Platform;
use crate::input::Companions;
use crate::value::Version;

/// Whether a cluster can be upgraded node by node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum RollingUpgrade {
    /// Corosync 2 and 3 cannot talk to each other.
    OtherCorosync,
    /// The new Pacemaker needs at least this release on the other nodes.
    NeedsPacemaker(Version),
    /// The target is an older release, which cannot join the cluster.
    Downgrade,
    /// The present release of Pacemaker or corosync is not known.
    Unknown,
    /// Neither Pacemaker nor corosync prevents it.
    Possible,
}

impl RollingUpgrade {
    /// Judges the upgrade to a release, and optionally to a platform.
    pub fn of(
        cluster: &Cluster<'_>,
        companions: &Companions<'_>,
        target: Version,
        platform: Option<&Platform>,
    ) -> Self {
        let corosync = companions
            .corosync
            .first()
            .map_or_else(|| cluster.corosync_generation(), |conf| conf.generation());
        let gets_corosync_3 = platform
            .map(|it| !it.has_corosync_2())
            .or((target.major >= 3).then_some(true));
        let oldest = if target.major >= 3 {
            Version::new(2, 0, 0)
        } else {
            Version::new(1, 1, 11)
        };
        match (corosync, gets_corosync_3) {
            (Generation::Older, Some(true)) | (Generation::Current, Some(false)) => {
                Self::OtherCorosync
            }
            _ if !cluster.surely_runs(cluster.version) => Self::Unknown,
            _ if cluster.version > target => Self::Downgrade,
            _ if cluster.version < oldest && target.major > 1 => Self::NeedsPacemaker(oldest),
            (Generation::Unknown, Some(_)) => Self::Unknown,
            (Generation::Older, None) if cluster.version.major < target.major => Self::Unknown,
            _ => Self::Possible,
        }
    }
}
