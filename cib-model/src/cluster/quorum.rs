//! Decides whether the nodes that remain after a failure or a split may act. All commands ask here.

use std::borrow::Cow;

use super::fencing::logic::any;
use super::fencing::named_nodes::fencing_members;
use super::nodes::corosync::node_ids;
use super::nodes::lowercase_key;
use super::{Cluster, NoQuorumPolicy, host_name};
use crate::corosync::votes::{DeviceVote, Membership, Voter, Votes};
use crate::host::is_same_host;
use crate::input::Companions;
use crate::text::hash::HashMap;

/// Corosync supports far fewer nodes. This limits those that only `expected_votes` implies.
const MAX_IMPLIED_NODES: u64 = 128;

/// The votes of `corosync.conf`, matched with the nodes of the CIB.
///
/// Without that file, each node is assumed to have one vote, and a pair to have `two_node`.
#[derive(Debug)]
pub struct Quorum<'v, 'c> {
    pub(super) cluster: &'v Cluster<'c>,
    votes: Cow<'v, Votes>,
    is_assumed: bool,
    /// The index of the voter of each cluster node, by its name in lower case. A node that corosync lacks cannot join.
    voter_of: HashMap<Cow<'v, str>, usize>,
    /// The voters that the CIB lacks.
    absent: Vec<usize>,
    /// The members before a failure, if the absent voters are down.
    without_absent: Membership,
    /// The same if they run. An answer is known only if it holds for both.
    with_absent: Membership,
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
    /// Uses the first `corosync.conf` among the related files, or else the one that the cluster was loaded with.
    pub fn new(cluster: &'v Cluster<'c>, companions: &Companions<'_>) -> Self {
        let members = fencing_members(cluster).unwrap_or_default();
        let names: Vec<&str> = members.into_iter().map(|node| &*node.name).collect();
        let ids = node_ids(cluster);

        let given = companions.corosync.iter().find_map(|conf| conf.votes());
        let loaded = cluster.node_files.votes.as_ref();
        let known = given.map(Cow::Owned).or(loaded.map(Cow::Borrowed));
        let is_assumed = known.is_none();
        let mut votes = known.unwrap_or_else(|| {
            let has_two_node = names.len() == 2 && !is_openais(cluster);
            Cow::Owned(Votes::plain(has_two_node))
        });
        if votes.voters.is_empty() {
            let of_nodes = votes.stated.saturating_sub(votes.device);
            votes.to_mut().voters = implied_voters(&names, &ids, of_nodes);
        }

        let voter_of = match_voters(&names, &ids, &votes.voters);
        let mut is_present = vec![false; votes.voters.len()];
        for name in &names {
            if let Some(at) = voter_of.get(&lowercase_key(name)) {
                is_present[*at] = true;
            }
        }
        let all: Vec<_> = (0..votes.voters.len()).collect();
        let (present, absent): (Vec<_>, Vec<_>) = all.iter().partition(|at| is_present[**at]);
        Self {
            cluster,
            is_assumed,
            voter_of,
            absent,
            without_absent: votes.membership(&present),
            with_absent: votes.membership(&all),
            votes,
        }
    }

    /// Returns whether there is no usable `corosync.conf`.
    pub fn is_assumed(&self) -> bool {
        self.is_assumed
    }

    /// Returns whether a node of a pair is taken to have quorum alone, which only `corosync.conf` could show.
    pub fn assumes_two_node(&self) -> bool {
        self.is_assumed
            && self.votes.two_node
            && !self.is_ignored()
            && !self.cluster.is_before_corosync_2()
    }

    /// Returns the number of nodes that vote.
    pub fn voting_nodes(&self) -> usize {
        self.votes.voters.len()
    }

    /// Returns the expected votes, including those of the quorum device.
    pub fn expected_votes(&self) -> u64 {
        self.with_absent.expected_votes
    }

    /// Returns the setting that decides a tie, if there is one.
    pub fn aid(&self) -> Option<QuorumAid> {
        if self.votes.device > 0 {
            Some(QuorumAid::Device)
        } else if self.votes.tie_breaker.is_some() {
            Some(QuorumAid::TieBreaker)
        } else if self.votes.two_node {
            Some(QuorumAid::TwoNode)
        } else {
            None
        }
    }

    /// Returns the names of the nodes that `corosync.conf` has and the CIB lacks. It is unknown whether they vote.
    pub fn absent_nodes(&self) -> impl Iterator<Item = &str> {
        self.absent.iter().map(|at| &*self.votes.voters[*at].name)
    }

    /// Returns whether `corosync.conf` has a cluster node, so that it can join.
    #[cfg(feature = "simulation")]
    pub(crate) fn has_voter(&self, name: &str) -> bool {
        !self.voters(&[name]).is_empty()
    }

    /// Returns each voting node with whether the others may act after its failure. Empty for a single node.
    pub fn single_failures(&self) -> impl Iterator<Item = (&str, Option<bool>)> {
        let voters = self.votes.voters.iter().enumerate();
        let voters = voters.filter(|_| self.voting_nodes() > 1);
        voters.map(|(at, voter)| {
            let has_quorum = self.has_quorum_after(&[at], DeviceVote::Given);
            (&*voter.name, self.may_act(has_quorum))
        })
    }

    /// Returns whether the other nodes may fence after these hosts have failed, because they have quorum or ignore its
    /// loss. A host can be a node, or run the quorum device.
    pub fn may_act_without(&self, hosts: &[&str]) -> Option<bool> {
        let has_quorum = self.has_quorum_after(&self.voters(hosts), self.device_vote(hosts));
        self.may_act(has_quorum)
    }

    /// Returns whether nodes may fence and recover resources, given whether they have quorum.
    pub(super) fn may_act(&self, has_quorum: Option<bool>) -> Option<bool> {
        let setting = self.cluster.option("no-quorum-policy");
        let is_open = setting.is_some_and(|setting| setting.conditional || setting.is_hidden());
        any([has_quorum, (!is_open).then(|| self.is_ignored())])
    }

    /// Returns whether `no-quorum-policy` is `ignore`.
    pub fn is_ignored(&self) -> bool {
        let policy = self.cluster.no_quorum_policy();
        matches!(policy, Some((NoQuorumPolicy::Ignore, _)))
    }

    /// Returns whether the partition with the nodes `own` has quorum after it has lost contact with the `others`.
    pub(super) fn has_quorum_in_split(&self, own: &[&str], others: &[&str]) -> Option<bool> {
        let lost = self.voters(others);
        if self.is_unknown_tie(&lost) {
            return None;
        }

        // The device votes for the larger partition. Between equal ones, heuristics and connections decide.
        let (worst, best) = match own.len().cmp(&others.len()) {
            std::cmp::Ordering::Greater => (DeviceVote::Given, DeviceVote::Given),
            std::cmp::Ordering::Equal => (DeviceVote::Withheld, DeviceVote::Given),
            std::cmp::Ordering::Less => (DeviceVote::Withheld, DeviceVote::Withheld),
        };
        let surely = self.has_quorum_without_absent(&lost, worst);
        let possibly = self.votes.keeps_quorum(&self.with_absent, &lost, best);
        (surely == possibly).then_some(surely)
    }

    /// Returns whether the `online` nodes keep quorum without the `lost` hosts.
    #[cfg(feature = "simulation")]
    pub(super) fn keeps_quorum(&self, online: &[&str], lost: &[&str]) -> bool {
        let online = self.voters(online);
        let mut lost_voters = self.voters(lost);
        lost_voters.retain(|at| online.contains(at));
        let before = self.votes.membership(&online);
        self.votes
            .keeps_quorum(&before, &lost_voters, self.device_vote(lost))
    }

    fn has_quorum_after(&self, lost: &[usize], device: DeviceVote) -> Option<bool> {
        if self.is_unknown_tie(lost) {
            return None;
        }

        // A document that lists no nodes says nothing against those of corosync.
        let with_absent = self.votes.keeps_quorum(&self.with_absent, lost, device);
        if self.cluster.nodes().is_none() {
            return Some(with_absent);
        }

        let mut lost_present = lost.to_vec();
        lost_present.retain(|at| self.absent.binary_search(at).is_err());
        let without_absent = self.has_quorum_without_absent(&lost_present, device);
        (with_absent == without_absent).then_some(with_absent)
    }

    /// Returns whether the remaining nodes have quorum if those that the CIB lacks have never joined.
    fn has_quorum_without_absent(&self, lost: &[usize], device: DeviceVote) -> bool {
        // With `wait_for_all`, such a cluster never gets quorum.
        let has_started = self.absent.is_empty() || !self.votes.waits_for_all;
        has_started && self.votes.keeps_quorum(&self.without_absent, lost, device)
    }

    /// Returns whether exactly half of four or more nodes are lost, so that only `corosync.conf` can tell.
    fn is_unknown_tie(&self, lost: &[usize]) -> bool {
        self.is_assumed && lost.len() > 1 && lost.len() * 2 == self.voting_nodes()
    }

    fn voters(&self, names: &[&str]) -> Vec<usize> {
        let voter = |name: &&str| self.voter_of.get(&*lowercase_key(name)).copied();
        let mut voters: Vec<_> = names.iter().filter_map(voter).collect();
        voters.sort_unstable();
        voters.dedup();
        voters
    }

    fn device_vote(&self, lost: &[&str]) -> DeviceVote {
        match &self.votes.device_host {
            Some(host) if lost.iter().any(|name| is_same_host(name, host)) => DeviceVote::Withheld,
            _ => DeviceVote::Given,
        }
    }
}

/// Returns whether Pacemaker counts the votes itself, without `two_node`.
fn is_openais(cluster: &Cluster<'_>) -> bool {
    let stack = cluster.option("cluster-infrastructure");
    stack.is_some_and(|stack| stack.value.as_str().contains("openais"))
}

/// Returns the voters of a cluster without a `nodelist`: the nodes of the CIB, and as many more as `expected_votes` needs.
fn implied_voters(names: &[&str], ids: &HashMap<&str, u64>, expected_votes: u64) -> Vec<Voter> {
    let of_cib = names
        .iter()
        .map(|name| Voter::new(name, ids.get(name).copied()));
    let numbers = names.len() as u64 + 1..=expected_votes.min(MAX_IMPLIED_NODES);
    let unnamed = numbers.map(|number| Voter::new(&format!("node {number}"), None));
    of_cib.chain(unnamed).collect()
}

/// Finds the voter of each node: by its name, else by its short name, else by its id, else by its position.
fn match_voters<'n>(
    names: &[&'n str],
    ids: &HashMap<&str, u64>,
    voters: &[Voter],
) -> HashMap<Cow<'n, str>, usize> {
    let mut by_name = HashMap::default();
    let mut by_short_name = HashMap::default();
    let mut by_id = HashMap::default();
    for (at, voter) in voters.iter().enumerate() {
        by_name.entry(lowercase_key(&voter.name)).or_insert(at);
        by_short_name.entry(host_name(&voter.name)).or_insert(at);
        by_id.extend(voter.id.map(|id| (id, at)));
    }

    let mut voter_of = HashMap::default();
    let mut is_taken = vec![false; voters.len()];
    let mut unmatched = names.to_vec();
    let mut assign = |find: &dyn Fn(&str) -> Option<usize>| {
        unmatched.retain(|name| match find(name) {
            Some(at) if !is_taken[at] => {
                is_taken[at] = true;
                voter_of.insert(lowercase_key(name), at);
                false
            }
            _ => true,
        });
    };
    assign(&|name| by_name.get(&*lowercase_key(name)).copied());
    assign(&|name| by_short_name.get(&*host_name(name)).copied());
    assign(&|name| by_id.get(ids.get(name)?).copied());

    // `corosync.conf` may have only addresses, and crm text no ids.
    let free = (0..voters.len()).filter(|at| !is_taken[*at]);
    voter_of.extend(unmatched.into_iter().map(lowercase_key).zip(free));
    voter_of
}
