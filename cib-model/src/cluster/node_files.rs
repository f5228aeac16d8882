//! What the files of the nodes add to a CIB for a simulation: the votes, and whether SBD has a timeout.

use super::{Cluster, ClusterNode};
use crate::corosync::votes::Votes;
use crate::facts::Platform;
use crate::host::is_same_host;
use crate::input::Companions;

/// The facts from outside the CIB, which an edited copy of the CIB must keep.
#[derive(Debug, Clone, Default)]
pub(crate) struct NodeFiles {
    /// Whether a node's SBD settings give Pacemaker no watchdog timeout.
    pub(super) lacks_sbd_timeout: bool,
    votes: Option<Votes>,
    /// The platform that the user has stated.
    pub(super) platform: Option<&'static Platform>,
}

/// Adds the votes of `corosync.conf`.
pub fn with_votes<'c>(mut cluster: Cluster<'c>, companions: &Companions<'_>) -> Cluster<'c> {
    cluster.node_files.votes = companions.corosync.iter().find_map(|conf| conf.votes());
    cluster
}

/// Gives a cluster the facts that another one has from the files of its nodes.
pub fn with_files_of<'c>(mut cluster: Cluster<'c>, other: &Cluster<'_>) -> Cluster<'c> {
    cluster.node_files = other.node_files.clone();
    cluster.guest_disks.clone_from(&other.guest_disks);
    cluster
}

impl Cluster<'_> {
    /// Returns whether `corosync.conf` was given.
    pub(crate) fn knows_votes(&self) -> bool {
        self.node_files.votes.is_some()
    }

    /// Returns whether `wait_for_all` is in effect. `None` without `corosync.conf`.
    pub(crate) fn waits_for_all(&self) -> Option<bool> {
        Some(self.node_files.votes.as_ref()?.waits_for_all)
    }

    /// Returns whether the `online` members keep quorum without the `lost` hosts, which may be members or run the quorum
    /// device. `None` unless `corosync.conf` has all members.
    pub(crate) fn keeps_quorum(&self, online: &[&str], lost: &[&str]) -> Option<bool> {
        let votes = self.node_files.votes.as_ref()?;
        let mut before = Vec::new();
        let mut after = Vec::new();
        for name in online {
            let node = self.node(name)?;
            let index = voter_index(self, votes, node)?;
            before.push(index);
            if !lost.iter().any(|name| node.is_named(name)) {
                after.push(index);
            }
        }

        if let Some(host) = &votes.device_host
            && lost.iter().any(|name| is_same_host(name, host))
        {
            let mut votes = votes.clone();
            votes.device_answers = false;
            return Some(votes.is_quorate(&before, &after));
        }
        Some(votes.is_quorate(&before, &after))
    }
}

/// Finds a node by its name, or else by its id: `corosync.conf` may have only its address.
fn voter_index(cluster: &Cluster<'_>, votes: &Votes, node: &ClusterNode<'_>) -> Option<usize> {
    votes
        .members
        .iter()
        .position(|voter| node.is_named(&voter.name))
        .or_else(|| {
            let element = cluster.cib.nodes().find(|element| {
                element
                    .uname
                    .as_ref()
                    .is_some_and(|name| node.is_named(name.as_str()))
            })?;
            let id = element.id.as_ref()?.as_str().parse().ok()?;
            votes.members.iter().position(|voter| voter.id == Some(id))
        })
}
