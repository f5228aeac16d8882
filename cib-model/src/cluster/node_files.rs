//! What the files of the nodes add to a CIB for a simulation: the votes, the names of the nodes, and the settings of SBD.

use super::nodes::corosync::corosync_nodes;
#[cfg(feature = "simulation")]
use super::quorum::Quorum;
use super::{Cluster, FencingHistory};
use crate::corosync::CorosyncConf;
use crate::corosync::running::RunningVotes;
use crate::corosync::votes::Votes;
use crate::facts::Platform;
use crate::input::Companions;
use crate::text::sort::StableSort as _;

/// The facts from outside the CIB, which an edited copy of the CIB must keep.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct NodeFiles {
    /// Whether a node's SBD settings give Pacemaker no watchdog timeout.
    pub(super) lacks_sbd_timeout: bool,
    /// Whether the SBD settings of a node leave its watchdog to quorum alone. `None` without such a file.
    pub(super) has_diskless_sbd: Option<bool>,
    /// The votes of each different `corosync.conf`.
    pub(super) votes: Vec<Votes>,
    /// The names of the nodes in `corosync.conf`.
    pub(super) node_names: Vec<String>,
    pub(super) running_votes: Option<RunningVotes>,
    /// The recent attempts to fence a node, if the fencer was asked.
    pub(super) fencing_history: Option<FencingHistory>,
    /// Whether ACLs may have removed parts of the CIB.
    pub(super) is_filtered: bool,
    /// The platform that the user has stated.
    pub(super) platform: Option<&'static Platform>,
}

/// Adds the votes of each `corosync.conf`, and its nodes if the CIB has an empty `<nodes/>`.
pub fn with_votes<'c>(mut cluster: Cluster<'c>, companions: &Companions<'_>) -> Cluster<'c> {
    cluster.node_files.votes = distinct_votes(companions);
    let nodes = corosync_nodes(companions).into_iter();
    cluster.node_files.node_names = nodes.map(|(_, name)| name.value.to_owned()).collect();
    cluster.fill_empty_nodes();
    cluster
}

/// Adds the votes of one `corosync.conf`.
pub fn with_votes_of<'c>(mut cluster: Cluster<'c>, conf: &CorosyncConf<'_>) -> Cluster<'c> {
    cluster.node_files.votes = Vec::from_iter(conf.votes());
    cluster
}

/// Returns the votes of the copies of `corosync.conf`, each once, and independent of the order of the files.
pub(super) fn distinct_votes(companions: &Companions<'_>) -> Vec<Votes> {
    let confs = companions.corosync.iter();
    let mut votes: Vec<_> = confs.filter_map(|conf| conf.votes()).collect();
    votes.stable_sort();
    votes.dedup();
    votes
}

/// Gives a cluster the facts that another one has from the files of its nodes, and its time.
pub fn with_files_of<'c>(mut cluster: Cluster<'c>, other: &Cluster<'_>) -> Cluster<'c> {
    cluster.set_node_files(&other.node_files);
    cluster.guest_disks.clone_from(&other.guest_disks);
    cluster.at(other.now)
}

impl Cluster<'_> {
    /// Gives a newly interpreted cluster the facts from outside its CIB.
    pub(crate) fn set_node_files(&mut self, files: &NodeFiles) {
        self.node_files.clone_from(files);
        self.fill_empty_nodes();
    }

    /// Returns whether `corosync.conf` was given, or corosync was asked.
    #[cfg(feature = "simulation")]
    pub(crate) fn knows_votes(&self) -> bool {
        !self.node_files.votes.is_empty() || self.node_files.running_votes.is_some()
    }

    /// Returns whether `wait_for_all` is in effect. `None` without `corosync.conf`.
    #[cfg(feature = "simulation")]
    pub(crate) fn waits_for_all(&self) -> Option<bool> {
        let votes = self.node_files.votes.iter();
        votes.map(|votes| votes.waits_for_all).max()
    }

    /// Returns whether the `online` members keep quorum without the `lost` hosts, which may be members or run the quorum
    /// device. `None` without `corosync.conf`.
    #[cfg(feature = "simulation")]
    pub(crate) fn keeps_quorum(&self, online: &[&str], lost: &[&str]) -> Option<bool> {
        self.knows_votes()
            .then(|| Quorum::new(self, &Companions::default()).keeps_quorum(online, lost))
    }
}
