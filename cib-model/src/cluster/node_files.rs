//! What the files of the nodes add to a CIB for a simulation: the votes, and whether SBD has a timeout.

use super::Cluster;
#[cfg(feature = "simulation")]
use super::quorum::Quorum;
use crate::corosync::votes::Votes;
use crate::facts::Platform;
use crate::input::Companions;

/// The facts from outside the CIB, which an edited copy of the CIB must keep.
#[derive(Debug, Clone, Default)]
pub(crate) struct NodeFiles {
    /// Whether a node's SBD settings give Pacemaker no watchdog timeout.
    pub(super) lacks_sbd_timeout: bool,
    pub(super) votes: Option<Votes>,
    /// The platform that the user has stated.
    pub(super) platform: Option<&'static Platform>,
}

/// Adds the votes of `corosync.conf`.
pub fn with_votes<'c>(mut cluster: Cluster<'c>, companions: &Companions<'_>) -> Cluster<'c> {
    cluster.node_files.votes = companions.corosync.iter().find_map(|conf| conf.votes());
    cluster
}

/// Gives a cluster the facts that another one has from the files of its nodes, and its time.
pub fn with_files_of<'c>(mut cluster: Cluster<'c>, other: &Cluster<'_>) -> Cluster<'c> {
    cluster.node_files = other.node_files.clone();
    cluster.guest_disks.clone_from(&other.guest_disks);
    cluster.at(other.now)
}

impl Cluster<'_> {
    /// Returns whether `corosync.conf` was given.
    #[cfg(feature = "simulation")]
    pub(crate) fn knows_votes(&self) -> bool {
        self.node_files.votes.is_some()
    }

    /// Returns whether `wait_for_all` is in effect. `None` without `corosync.conf`.
    #[cfg(feature = "simulation")]
    pub(crate) fn waits_for_all(&self) -> Option<bool> {
        Some(self.node_files.votes.as_ref()?.waits_for_all)
    }

    /// Returns whether the `online` members keep quorum without the `lost` hosts, which may be members or run the quorum
    /// device. `None` without `corosync.conf`.
    #[cfg(feature = "simulation")]
    pub(crate) fn keeps_quorum(&self, online: &[&str], lost: &[&str]) -> Option<bool> {
        self.knows_votes()
            .then(|| Quorum::new(self, &Companions::default()).keeps_quorum(online, lost))
    }
}
