//! Decides whether the nodes that remain after a failure or a split may act. All commands ask here.

pub(crate) mod sbd;
mod tally;

use std::borrow::Cow;
use std::ops::Not as _;

use sbd::has_diskless_sbd;
use tally::{CibNodes, Tally};

use super::fencing::logic::{all, any};
use super::fencing::named_nodes::fencing_members;
use super::node_files::distinct_votes;
use super::{Cluster, ClusterNode, NoQuorumPolicy, NodeKind};
use crate::corosync::running::RunningVotes;
use crate::corosync::votes::Votes;
use crate::input::Companions;
use crate::text::sort::StableSort as _;

/// The votes of a cluster, matched with the nodes of the CIB.
///
/// The copies of `corosync.conf` and the running corosync can differ. Nodes then have quorum only if they have it with
/// each of these. Without any, each node is assumed to have one vote, and a pair to have `two_node`, or a quorum
/// device if sbd runs without a disk.
#[derive(Debug)]
pub struct Quorum<'v, 'c> {
    pub(crate) cluster: &'v Cluster<'c>,
    /// The votes with which the fewest failures are survived. Reports describe these.
    worst: Tally<'v>,
    others: Vec<Tally<'v>>,
    is_assumed: bool,
    has_diskless_sbd: Option<bool>,
    /// Whether the resources on both nodes of a pair have the same total priority. Only a simulation knows that.
    pub(crate) has_equal_priorities: Option<bool>,
}

/// The setting that gives quorum to nodes that have no majority.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum QuorumAid {
    /// `two_node` is on.
    TwoNode,
    /// `auto_tie_breaker` is in effect.
    TieBreaker,
    /// There is a quorum device.
    Device,
}

impl<'v, 'c> Quorum<'v, 'c> {
    /// Uses each `corosync.conf` among the related files, or else those that the cluster was loaded with.
    pub fn new(cluster: &'v Cluster<'c>, companions: &Companions<'_>) -> Self {
        Self::with_files_of(cluster, cluster, companions)
    }

    /// Like [`Quorum::new`], for a changed configuration that keeps the files and the running corosync of `other`.
    pub fn with_files_of(
        cluster: &'v Cluster<'c>,
        other: &'v Cluster<'_>,
        companions: &Companions<'_>,
    ) -> Self {
        let nodes = CibNodes::new(cluster);
        let mut written: Vec<_> = distinct_votes(companions)
            .into_iter()
            .map(Cow::Owned)
            .collect();
        if written.is_empty() {
            written.extend(other.node_files.votes.iter().map(Cow::Borrowed));
        }

        let mut tallies: Vec<_> = written
            .into_iter()
            .map(|votes| Tally::new(&nodes, votes))
            .collect();
        // The running corosync may not have loaded these files, so its votes count as a further copy.
        if let Some(running) = &other.node_files.running_votes {
            let mut loaded: Vec<_> = tallies
                .iter()
                .map(|tally| tally.votes.as_running(running))
                .collect();
            if loaded.is_empty() {
                loaded.push(votes_without_file(&nodes, running));
            }
            for votes in loaded {
                if tallies.iter().all(|tally| *tally.votes != votes) {
                    tallies.push(Tally::new(&nodes, Cow::Owned(votes)));
                }
            }
        }

        // The worst sorts last.
        // Among equals, `two_node` is the worse, because both halves of a split then fence.
        tallies.stable_sort_by_cached_key(|tally| (tally.quorum_losses(), tally.votes.two_node));
        let is_assumed = tallies.is_empty();
        let has_diskless_sbd = has_diskless_sbd(cluster);
        let worst = tallies.pop().unwrap_or_else(|| {
            let needs_aid = nodes.count() == 2 && !is_openais(cluster);
            let needs_device = needs_aid && has_diskless_sbd == Some(true);
            let mut votes = Votes::plain(needs_aid && !needs_device);
            votes.device = needs_device.into();
            Tally::new(&nodes, Cow::Owned(votes))
        });
        Self {
            cluster,
            worst,
            others: tallies,
            is_assumed,
            has_diskless_sbd,
            has_equal_priorities: None,
        }
    }

    /// Returns whether there is no usable `corosync.conf`, and corosync was not asked.
    pub fn is_assumed(&self) -> bool {
        self.is_assumed
    }

    /// Describes what `corosync.conf` is assumed to have, so that a node of a pair can continue alone.
    pub fn assumed_aid(&self) -> Option<&'static str> {
        if !self.is_assumed || self.aid().is_none() || self.cluster.is_before_corosync_2() {
            None
        } else if self.has_diskless_sbd != Some(false) {
            Some(
                "a quorum device with a `sync_timeout` below the watchdog timeout, instead of `two_node`",
            )
        } else if self.is_ignored() {
            None
        } else {
            Some("`two_node` or a quorum device")
        }
    }

    /// Returns whether sbd resets either node of a pair when the other is gone.
    pub fn resets_survivor(&self) -> Option<bool> {
        let has_two_node = !self.is_assumed
            && self.voting_nodes() == 2
            && self.tallies().any(|tally| tally.votes.two_node);
        all([Some(has_two_node), self.has_diskless_sbd])
    }

    /// Returns whether the running corosync of one node was asked. It does not show what the others have loaded.
    pub fn is_from_running_node(&self) -> bool {
        self.cluster.node_files.running_votes.is_some()
    }

    /// Returns the number of nodes that vote.
    pub fn voting_nodes(&self) -> usize {
        self.worst.votes.voters.len()
    }

    /// Returns the expected votes, including those of the quorum device.
    pub fn expected_votes(&self) -> u64 {
        self.worst.expected_votes()
    }

    /// Returns whether a `corosync.conf` sets `expected_votes`, which does not follow the `nodelist`.
    pub fn has_fixed_expected_votes(&self) -> bool {
        let mut written = self.cluster.node_files.votes.iter();
        written.any(|votes| votes.stated > 0)
    }

    /// Returns the setting that decides a tie, if there is one.
    pub fn aid(&self) -> Option<QuorumAid> {
        let votes = &self.worst.votes;
        if votes.device > 0 {
            Some(QuorumAid::Device)
        } else if votes.tie_breaker.is_some() {
            Some(QuorumAid::TieBreaker)
        } else if votes.two_node {
            Some(QuorumAid::TwoNode)
        } else {
            None
        }
    }

    /// Returns the names of the nodes that `corosync.conf` has and the CIB lacks. It is unknown whether they vote.
    pub fn absent_nodes(&self) -> impl Iterator<Item = &str> {
        self.worst.absent_nodes()
    }

    /// Returns whether a cluster node is not online, and is certainly missing in each `corosync.conf`.
    pub fn cannot_join(&self, name: &str) -> bool {
        self.lacks(name) && !is_in_membership(self.cluster, name)
    }

    /// Returns whether a cluster node is certainly missing in each `corosync.conf`.
    pub(crate) fn lacks(&self, name: &str) -> bool {
        self.tallies().all(|tally| tally.lacks(name))
    }

    /// Returns each voting node with whether the others may act after its failure. Empty for a single node.
    pub fn single_failures(&self) -> impl Iterator<Item = (&str, Option<bool>)> {
        let failures = self.worst.single_failures();
        failures.map(|(name, has_quorum)| {
            let others = self.others.iter();
            let others = others.map(|tally| tally.has_quorum_without(&[name]));
            (name, self.may_act(all(others.chain([has_quorum]))))
        })
    }

    /// Returns whether the other nodes may fence after these hosts have failed, because they have quorum or ignore its
    /// loss. A host can be a node, or run the quorum device.
    pub fn may_act_without(&self, hosts: &[&str]) -> Option<bool> {
        if self.is_unknown_tie(hosts) {
            return self.may_act(None);
        }
        let answers = self.tallies().map(|tally| tally.has_quorum_without(hosts));
        match all(answers) {
            // No vote is lost, so sbd sees no change.
            Some(true) if self.worst.voters(hosts).is_empty() => Some(true),
            has_quorum => self.may_act(has_quorum),
        }
    }

    /// Returns whether the nodes that remain after a loss stay alive and may fence, given whether they have quorum.
    pub(super) fn may_act(&self, has_quorum: Option<bool>) -> Option<bool> {
        let setting = self.cluster.option("no-quorum-policy");
        let is_open = setting.is_some_and(|setting| setting.conditional || setting.is_hidden());
        // `ignore` replaces quorum only if the policy is certain, and no diskless sbd resets nodes without quorum.
        let needs_no_quorum = all([
            (!is_open).then(|| self.is_ignored()),
            self.has_diskless_sbd.map(bool::not),
        ]);
        all([
            any([has_quorum, needs_no_quorum]),
            self.resets_survivor().map(bool::not),
        ])
    }

    /// Returns whether nodes without quorum may continue: the policy is `ignore`, and sbd is not known to reset them.
    pub fn is_optional(&self) -> bool {
        self.is_ignored() && self.has_diskless_sbd != Some(true)
    }

    /// Returns whether `no-quorum-policy` is `ignore`.
    pub fn is_ignored(&self) -> bool {
        let policy = self.cluster.no_quorum_policy();
        matches!(policy, Some((NoQuorumPolicy::Ignore, _)))
    }

    /// Returns whether the partition with the nodes `own` has quorum after it has lost contact with the `others`.
    pub(super) fn has_quorum_in_split(&self, own: &[&str], others: &[&str]) -> Option<bool> {
        if self.is_unknown_tie(others) {
            return None;
        }
        self.worst.has_quorum_in_split(own, others)
    }

    /// Returns whether the `online` nodes keep a quorum that sbd accepts without the `lost` hosts.
    #[cfg(feature = "simulation")]
    pub(super) fn keeps_quorum(&self, online: &[&str], lost: &[&str]) -> bool {
        let is_reset = self.resets_survivor() == Some(true) && !self.worst.voters(lost).is_empty();
        !is_reset && self.tallies().all(|tally| tally.keeps_quorum(online, lost))
    }

    /// Like [`keeps_quorum`](Self::keeps_quorum), with one vote for each node. `None` if that assumption does not decide:
    /// for a pair, for a tie, and if the `online` nodes have quorum although they are no majority.
    #[cfg(feature = "simulation")]
    pub(crate) fn keeps_assumed_quorum(&self, online: &[&str], lost: &[&str]) -> Option<bool> {
        let is_decided =
            self.voting_nodes() > 2 && !self.is_unknown_tie(lost) && self.keeps_quorum(online, &[]);
        is_decided.then(|| self.keeps_quorum(online, lost))
    }

    /// Returns whether exactly half of four or more nodes are lost, so that only `corosync.conf` can tell.
    fn is_unknown_tie(&self, lost: &[&str]) -> bool {
        let count = self.worst.voters(lost).len();
        self.is_assumed && count > 1 && count * 2 == self.voting_nodes()
    }

    fn tallies(&self) -> impl Iterator<Item = &Tally<'v>> {
        std::iter::once(&self.worst).chain(&self.others)
    }
}

/// Like [`Quorum::cannot_join`], with the files that the cluster was loaded with.
pub fn cannot_join(cluster: &Cluster<'_>, name: &str) -> bool {
    // Callers ask for each of many remote nodes, so these cases must not count the votes.
    let is_member = cluster
        .node(name)
        .is_some_and(|node| node.kind == NodeKind::Member);
    is_member
        && !cluster.node_files.votes.is_empty()
        && Quorum::new(cluster, &Companions::default()).cannot_join(name)
}

/// Returns the [`fencing_members`], except those that cannot join. Only these take part in a split.
pub fn voting_members<'v, 'c>(cluster: &'v Cluster<'c>) -> Option<Vec<&'v ClusterNode<'c>>> {
    let mut members = fencing_members(cluster)?;
    if !cluster.node_files.votes.is_empty() {
        let quorum = Quorum::new(cluster, &Companions::default());
        members.retain(|node| !quorum.cannot_join(&node.name));
    }
    Some(members)
}

/// Returns whether the status section shows a node as a present member of corosync.
pub fn is_in_membership(cluster: &Cluster<'_>, name: &str) -> bool {
    if let Some(running) = votes_instead_of_status(cluster) {
        return is_running_member(cluster, running, name);
    }
    cluster.node_statuses().iter().any(|status| {
        status.name.eq_ignore_ascii_case(name) && status.state.is_in_cluster() == Some(true)
    })
}

/// Returns the cluster nodes that could join, but are not members of this partition.
pub fn missing_members<'v>(cluster: &'v Cluster<'_>) -> Vec<&'v str> {
    let members = voting_members(cluster).unwrap_or_default();
    let names = members.into_iter().map(|node| &*node.name);
    names
        .filter(|name| !is_in_membership(cluster, name))
        .collect()
}

/// Returns the [`missing_members`] of a partition without quorum, whatever the policy says. They may form another
/// partition, which runs the services.
pub fn missing_without_quorum<'v>(cluster: &'v Cluster<'_>) -> Vec<&'v str> {
    if shows_no_quorum(cluster) {
        return missing_members(cluster);
    }

    // The status can be a moment behind corosync.
    let running = cluster.node_files.running_votes.as_ref();
    let Some(running) = running.filter(|running| !running.is_quorate()) else {
        return Vec::new();
    };
    let members = voting_members(cluster).unwrap_or_default();
    let names = members.into_iter().map(|node| &*node.name);
    names
        .filter(|name| !is_running_member(cluster, running, name))
        .collect()
}

/// Returns the running votes, if the CIB has no node states.
///
/// Until a node that starts alone has elected itself, after `dc-deadtime`, its CIB has none, and the `have-quorum` from
/// before. (Seen for 20 seconds with Pacemaker 2.1.5.)
fn votes_instead_of_status<'v>(cluster: &'v Cluster<'_>) -> Option<&'v RunningVotes> {
    let running = cluster.node_files.running_votes.as_ref()?;
    cluster.node_statuses().is_empty().then_some(running)
}

fn is_running_member(cluster: &Cluster<'_>, running: &RunningVotes, name: &str) -> bool {
    let mut elements = cluster.cib.nodes();
    let element = elements.find(|node| node.uname.as_ref().is_some_and(|it| it.as_str() == name));
    running.has_member(name, element.map_or("", |node| node.id()))
}

fn shows_no_quorum(cluster: &Cluster<'_>) -> bool {
    if let Some(running) = votes_instead_of_status(cluster) {
        return !running.is_quorate();
    }
    let quorum = cluster.cib.have_quorum.as_ref();
    quorum.is_some_and(|quorum| quorum.get() == Ok(false)) && !cluster.node_statuses().is_empty()
}

/// Returns whether this partition has no quorum, and the policy does not ignore that. Without node states, corosync decides.
pub fn lacks_quorum(cluster: &Cluster<'_>) -> bool {
    let is_ignored = cluster
        .no_quorum_policy()
        .is_some_and(|(policy, setting)| policy == NoQuorumPolicy::Ignore || setting.conditional);
    shows_no_quorum(cluster) && !is_ignored
}

/// Returns whether the cluster lacks quorum only because some node has not joined since the others started.
pub fn is_blocked_by_wait_for_all(cluster: &Cluster<'_>) -> bool {
    let files = &cluster.node_files;
    let is_waiting = match (&files.running_votes, &files.votes[..]) {
        (Some(running), _) => running.is_blocked_by_wait_for_all(),
        // With `two_node`, nothing else keeps a node from having quorum.
        (None, [written]) => written.two_node && written.waits_for_all,
        (None, _) => false,
    };
    is_waiting && lacks_quorum(cluster)
}

/// Returns the votes of a running corosync. Only if it expects more than are online, the other nodes of the CIB vote.
fn votes_without_file(nodes: &CibNodes<'_>, running: &RunningVotes) -> Votes {
    let online = Votes::plain(false).as_running(running);
    // `as_running` states the expected votes only if some of them are missing.
    let all_are_online = online.stated == 0;
    if all_are_online {
        return online;
    }
    // Without a nodelist, the tally takes the nodes of the CIB as voters.
    let implied = Tally::new(nodes, Cow::Owned(Votes::plain(false)));
    implied.votes.as_running(running)
}

/// Returns whether Pacemaker counts the votes itself, without `two_node`.
fn is_openais(cluster: &Cluster<'_>) -> bool {
    let stack = cluster.option("cluster-infrastructure");
    stack.is_some_and(|stack| stack.value.as_str().contains("openais"))
}
