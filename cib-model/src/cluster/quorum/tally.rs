//! Matches the votes of one `corosync.conf`, or of the running corosync, with the nodes of the CIB, and counts them.

use std::borrow::Cow;

use crate::cluster::fencing::named_nodes::fencing_members;
use crate::cluster::nodes::corosync::node_ids;
use crate::cluster::nodes::lowercase_key;
use crate::cluster::{Cluster, host_name};
use crate::corosync::votes::{DeviceVote, Membership, Voter, Votes};
use crate::host::is_same_host;
use crate::text::hash::HashMap;

/// Corosync supports far fewer nodes. This limits those that only `expected_votes` implies.
const MAX_IMPLIED_NODES: u64 = 128;

/// The cluster nodes of a CIB.
pub(super) struct CibNodes<'v> {
    names: Vec<&'v str>,
    ids: HashMap<&'v str, u64>,
    /// Whether the document lists its nodes, so that it has no others.
    are_listed: bool,
}

impl<'v> CibNodes<'v> {
    pub(super) fn new(cluster: &'v Cluster<'_>) -> Self {
        let members = fencing_members(cluster).unwrap_or_default();
        Self {
            names: members.into_iter().map(|node| &*node.name).collect(),
            ids: node_ids(cluster),
            are_listed: cluster.nodes().is_some(),
        }
    }

    pub(super) fn count(&self) -> usize {
        self.names.len()
    }

    /// Returns the voters of a cluster without a `nodelist`: these nodes, and as many more as `expected_votes` needs.
    fn implied_voters(&self, expected_votes: u64) -> Vec<Voter> {
        let names = self.names.iter();
        let of_cib = names.map(|name| Voter::new(name, self.ids.get(name).copied()));
        let numbers = self.count() as u64 + 1..=expected_votes.min(MAX_IMPLIED_NODES);
        let unnamed = numbers.map(|number| Voter::new(&format!("node {number}"), None));
        of_cib.chain(unnamed).collect()
    }

    /// Finds the voter of each node: by its name, else by its short name, else by its id, else by its position. Also
    /// returns the nodes that certainly have none.
    fn match_voters(&self, voters: &[Voter]) -> (HashMap<Cow<'v, str>, usize>, Vec<&'v str>) {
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
        let mut unmatched = self.names.clone();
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
        assign(&|name| by_id.get(self.ids.get(name)?).copied());
        if !is_taken.contains(&false) {
            return (voter_of, unmatched);
        }

        // `corosync.conf` may have only addresses, and crm text no ids.
        let free = (0..voters.len()).filter(|at| !is_taken[*at]);
        voter_of.extend(unmatched.into_iter().map(lowercase_key).zip(free));
        (voter_of, Vec::new())
    }
}

/// One set of votes, matched with the nodes of the CIB.
#[derive(Debug)]
pub(super) struct Tally<'v> {
    pub(super) votes: Cow<'v, Votes>,
    /// The index of the voter of each cluster node, by its name in lower case.
    voter_of: HashMap<Cow<'v, str>, usize>,
    /// The cluster nodes that corosync lacks, in lower case and sorted.
    unlisted: Vec<Cow<'v, str>>,
    /// The voters that the CIB lacks.
    absent: Vec<usize>,
    /// The members before a failure, if the absent voters are down.
    without_absent: Membership,
    /// The same if they run. An answer is known only if it holds for both.
    with_absent: Membership,
    /// Whether the CIB lists its nodes. Otherwise, it says nothing against those of corosync.
    knows_nodes: bool,
}

impl<'v> Tally<'v> {
    pub(super) fn new(nodes: &CibNodes<'v>, mut votes: Cow<'v, Votes>) -> Self {
        if votes.voters.is_empty() {
            let of_nodes = votes.stated.saturating_sub(votes.device);
            votes.to_mut().voters = nodes.implied_voters(of_nodes);
        }

        let (voter_of, unlisted) = nodes.match_voters(&votes.voters);
        let mut unlisted: Vec<_> = unlisted.into_iter().map(lowercase_key).collect();
        unlisted.sort_unstable();

        let mut is_present = vec![false; votes.voters.len()];
        for name in &nodes.names {
            if let Some(at) = voter_of.get(&lowercase_key(name)) {
                is_present[*at] = true;
            }
        }
        let all: Vec<_> = (0..votes.voters.len()).collect();
        let (present, absent): (Vec<_>, Vec<_>) = all.iter().partition(|at| is_present[**at]);
        Self {
            voter_of,
            unlisted,
            absent,
            without_absent: votes.membership(&present),
            with_absent: votes.membership(&all),
            knows_nodes: nodes.are_listed,
            votes,
        }
    }

    pub(super) fn expected_votes(&self) -> u64 {
        self.with_absent.expected_votes
    }

    pub(super) fn absent_nodes(&self) -> impl Iterator<Item = &str> {
        self.absent.iter().map(|at| &*self.votes.voters[*at].name)
    }

    /// Returns whether a cluster node certainly has no voter.
    pub(super) fn lacks(&self, name: &str) -> bool {
        self.unlisted.binary_search(&lowercase_key(name)).is_ok()
    }

    /// Returns each voter with whether the others have quorum after its failure. Empty for a single node.
    pub(super) fn single_failures(&self) -> impl Iterator<Item = (&str, Option<bool>)> {
        let voters = self.votes.voters.iter().enumerate();
        let voters = voters.filter(|_| self.votes.voters.len() > 1);
        voters.map(|(at, voter)| {
            let has_quorum = self.has_quorum_after(&[at], DeviceVote::Given);
            (&*voter.name, has_quorum)
        })
    }

    /// Returns how many single failures certainly cost the quorum, and how many possibly.
    pub(super) fn quorum_losses(&self) -> (usize, usize) {
        let count = |answer| {
            let failures = self.single_failures();
            failures
                .filter(|(_, has_quorum)| *has_quorum == answer)
                .count()
        };
        (count(Some(false)), count(None))
    }

    /// Returns whether the other nodes have quorum after these hosts have failed.
    pub(super) fn has_quorum_without(&self, hosts: &[&str]) -> Option<bool> {
        self.has_quorum_after(&self.voters(hosts), self.device_vote(hosts))
    }

    pub(super) fn has_quorum_in_split(&self, own: &[&str], others: &[&str]) -> Option<bool> {
        // The device votes for the larger partition. Between equal ones, heuristics and connections decide.
        let (worst, best) = match own.len().cmp(&others.len()) {
            std::cmp::Ordering::Greater => (DeviceVote::Given, DeviceVote::Given),
            std::cmp::Ordering::Equal => (DeviceVote::Withheld, DeviceVote::Given),
            std::cmp::Ordering::Less => (DeviceVote::Withheld, DeviceVote::Withheld),
        };
        let lost = self.voters(others);
        let surely = self.has_quorum_without_absent(&lost, worst);
        let possibly = self.votes.keeps_quorum(&self.with_absent, &lost, best);
        (surely == possibly).then_some(surely)
    }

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
        let with_absent = self.votes.keeps_quorum(&self.with_absent, lost, device);
        if !self.knows_nodes {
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

    /// Returns the indexes of the voters of these nodes.
    pub(super) fn voters(&self, names: &[&str]) -> Vec<usize> {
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
