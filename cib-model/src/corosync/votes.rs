//! Counts the votes of a partition, as `calculate_quorum` and `are_we_quorate` in corosync's `exec/votequorum.c` do.

use super::qdevice::device_faults;
use super::running::{DeviceState, Flag, RunningMember, RunningVotes};
use super::{CorosyncConf, EvenSplit, Member};

/// The votes of a cluster, independent of the text of `corosync.conf`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "the properties are independent"
)]
pub(crate) struct Votes {
    /// The nodes of the `nodelist`. Empty if there is none, as with multicast.
    pub(crate) voters: Vec<Voter>,
    /// The votes of the quorum device.
    pub(crate) device: u64,
    /// Whether the settings of the quorum device keep it from voting. Corosync expects its votes all the same.
    is_device_broken: bool,
    /// The host that runs the quorum device.
    pub(crate) device_host: Option<String>,
    /// The value of `expected_votes`, or 0. It can exceed the votes of the listed nodes.
    pub(crate) stated: u64,
    pub(crate) two_node: bool,
    pub(crate) tie_breaker: Option<TieBreaker>,
    /// Whether `last_man_standing` lowers the expected votes after nodes have left.
    shrinks: bool,
    /// Whether a cluster that starts has no quorum until all nodes are online.
    pub(crate) waits_for_all: bool,
}

/// A node with its votes.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Voter {
    pub(crate) name: String,
    pub(crate) id: Option<u64>,
    pub(super) votes: u64,
    /// Whether the quorum device runs on this node, and fails with it.
    hosts_device: bool,
    /// Whether this node is known not to get the vote of the quorum device.
    lacks_device: bool,
}

/// The value of `auto_tie_breaker_node`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum TieBreaker {
    Lowest,
    Highest,
    FirstOf(Vec<u64>),
}

/// The nodes that have quorum together before some of them are lost.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Membership {
    pub(crate) nodes: usize,
    /// The votes of these nodes, without those of the quorum device.
    votes: u64,
    pub(crate) expected_votes: u64,
    /// The index of the voter that wins a tie.
    tie_breaker: Option<usize>,
    /// The number of these nodes that do not get the vote of the quorum device.
    without_device: usize,
}

/// Whether the quorum device votes for a partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DeviceVote {
    Given,
    Withheld,
}

impl Voter {
    /// Creates a node with one vote.
    pub(crate) fn new(name: &str, id: Option<u64>) -> Self {
        Self {
            name: name.to_owned(),
            id,
            votes: 1,
            hosts_device: false,
            lacks_device: false,
        }
    }
}

impl TieBreaker {
    fn select(&self, ids: &[u64]) -> Option<u64> {
        match self {
            Self::Lowest => ids.iter().min().copied(),
            Self::Highest => ids.iter().max().copied(),
            Self::FirstOf(listed) => listed.iter().find(|id| ids.contains(id)).copied(),
        }
    }
}

impl Votes {
    /// Returns the settings of a `quorum` section that has at most `two_node`.
    pub(crate) fn plain(two_node: bool) -> Self {
        Self {
            voters: Vec::new(),
            device: 0,
            is_device_broken: false,
            device_host: None,
            stated: 0,
            two_node,
            tie_breaker: None,
            shrinks: false,
            waits_for_all: two_node,
        }
    }

    /// Returns the votes as a running corosync counts them. A voter that is offline is assumed to come back.
    pub(crate) fn as_running(&self, running: &RunningVotes) -> Self {
        let mut votes = self.clone();
        votes.device = running.device_votes;
        votes.is_device_broken = false;
        votes.two_node = running.has(Flag::TwoNode);
        votes.shrinks &= running.has(Flag::LastManStanding);
        votes.waits_for_all = running.has(Flag::WaitForAll);
        let tie_breaker = votes.tie_breaker.take().unwrap_or(TieBreaker::Lowest);
        votes.tie_breaker = running.has(Flag::TieBreaker).then_some(tie_breaker);

        for (member, at) in running.members.iter().zip(self.indexes_of(running)) {
            let at = at.unwrap_or_else(|| {
                votes.voters.push(Voter::new(&member.name, Some(member.id)));
                votes.voters.len() - 1
            });
            votes.voters[at].votes = member.votes;
            votes.voters[at].lacks_device =
                running.has_device() && member.device != DeviceState::Voting;
        }

        let listed = votes.sum(0..votes.voters.len());
        if running.expected_votes > listed.saturating_add(votes.device) {
            votes.stated = running.expected_votes;
        }
        votes
    }

    /// Returns the index of the voter for each online node.
    ///
    /// For a voter without an id, corosync derives one from the address, and shows the name from a reverse lookup. So such a voter
    /// can be any node that matches no other.
    pub(super) fn indexes_of(&self, running: &RunningVotes) -> Vec<Option<usize>> {
        let mut indexes: Vec<_> = running
            .members
            .iter()
            .map(|member| self.index_of(member))
            .collect();
        let mut free: Vec<_> = (0..self.voters.len())
            .filter(|at| self.voters[*at].id.is_none() && !indexes.contains(&Some(*at)))
            .collect();
        for (member, index) in running.members.iter().zip(&mut indexes) {
            if index.is_none() && !free.is_empty() {
                let same_votes = free
                    .iter()
                    .position(|at| self.voters[*at].votes == member.votes);
                *index = Some(free.remove(same_votes.unwrap_or(0)));
            }
        }
        indexes
    }

    /// Finds an online node by its id, or else by its name.
    fn index_of(&self, member: &RunningMember) -> Option<usize> {
        let mut voters = self.voters.iter();
        let by_id = voters.clone().position(|voter| voter.id == Some(member.id));
        by_id.or_else(|| voters.position(|voter| voter.name.eq_ignore_ascii_case(&member.name)))
    }

    /// Returns the membership of the voters with these indexes.
    pub(crate) fn membership(&self, online: &[usize]) -> Membership {
        let votes = self.sum(online.iter().copied());
        let expected_votes = if self.shrinks {
            votes.saturating_add(self.device)
        } else {
            let listed = self.sum(0..self.voters.len());
            listed.saturating_add(self.device).max(self.stated)
        };

        // If the lowest node of the file is already down, the lowest of the others breaks a tie.
        let ids: Vec<_> = online.iter().filter_map(|at| self.voters[*at].id).collect();
        let winner = self.tie_breaker.as_ref().and_then(|rule| rule.select(&ids));
        let is_winner = |at: &usize| winner.is_some() && self.voters[*at].id == winner;
        Membership {
            nodes: online.len(),
            votes,
            expected_votes,
            tie_breaker: online.iter().copied().find(is_winner),
            without_device: self.count_without_device(online),
        }
    }

    /// Returns whether the rest of a membership has quorum after the voters with these indexes are lost at once.
    pub(crate) fn keeps_quorum(
        &self,
        before: &Membership,
        lost: &[usize],
        device: DeviceVote,
    ) -> bool {
        let nodes = before.nodes.saturating_sub(lost.len());
        if nodes == 0 {
            return false;
        }

        let mut votes = before.votes.saturating_sub(self.sum(lost.iter().copied()));
        // All remaining nodes reach the device if each node that lacks it is among the lost, and its host is not.
        let all_have_device = before.without_device == self.count_without_device(lost)
            && !lost.iter().any(|at| self.voters[*at].hosts_device);
        if device == DeviceVote::Given && all_have_device && !self.is_device_broken {
            votes = votes.saturating_add(self.device);
        }

        // With `two_node`, one vote is enough, whatever the weights, and also in a larger cluster.
        let half = before.expected_votes / 2;
        let needed = if self.two_node && nodes <= 2 {
            1
        } else {
            half + 1
        };
        if votes >= needed {
            return true;
        }

        // Half is rounded down: 1 of 3 votes wins a tie, unless so many nodes have left that they may have quorum.
        let has_tie_breaker = before.tie_breaker.is_some_and(|at| !lost.contains(&at));
        has_tie_breaker && votes == half && (lost.len() as u64) < needed
    }

    fn count_without_device(&self, indexes: &[usize]) -> usize {
        let voters = indexes.iter().map(|at| &self.voters[*at]);
        voters.filter(|voter| voter.lacks_device).count()
    }

    fn sum(&self, indexes: impl Iterator<Item = usize>) -> u64 {
        let votes = indexes.map(|at| self.voters[at].votes);
        votes.fold(0, u64::saturating_add)
    }
}

impl<'c> CorosyncConf<'c> {
    /// Returns the votes, or `None` if the file is not complete, has a placeholder for them, or does not use votequorum.
    pub(crate) fn votes(&self) -> Option<Votes> {
        const DECIDING_KEYS: [&str; 5] = [
            "algorithm",
            "auto_tie_breaker",
            "model",
            "two_node",
            "votes",
        ];
        let mut entries = self.entries().iter();
        if entries.any(|entry| DECIDING_KEYS.contains(&entry.key) && entry.is_hidden()) {
            return None;
        }

        // The votes of the quorum device. With a `nodelist`, they are those that corosync counts beyond the nodes.
        let device = match self.even_split()? {
            EvenSplit::Device if self.members().is_empty() => {
                self.quorum_device()?.votes().unwrap_or(1)
            }
            EvenSplit::Device => self.counted_votes()? - self.node_votes()?,
            _ => 0,
        };
        let host = self.quorum_device().and_then(|device| device.net("host"));
        let host = host.map(|entry| entry.value);

        let mut voters = Vec::new();
        for member in self.members() {
            let links = member.links();
            let addresses = links.iter().map(|link| link.address.value);
            let mut names = addresses.chain([member.label()]);
            voters.push(Voter {
                votes: member.votes(),
                hosts_device: host
                    .is_some_and(|host| names.any(|name| name.eq_ignore_ascii_case(host))),
                ..Voter::new(member.label(), member.id())
            });
        }

        // Corosync turns `auto_tie_breaker` off for an odd number of votes, unless `wait_for_all` is on.
        let is_odd = self.node_votes().is_some_and(|votes| votes % 2 == 1);
        let breaks_ties =
            self.is_on("quorum.auto_tie_breaker") && (!is_odd || self.waits_for_all());
        let has_weights = voters.iter().any(|voter| voter.votes > 1);
        Some(Votes {
            voters,
            device,
            is_device_broken: !device_faults(self).is_empty(),
            device_host: host.map(str::to_owned),
            stated: self
                .positive_number("quorum.expected_votes")
                .unwrap_or_default(),
            two_node: self.is_two_node(),
            tie_breaker: breaks_ties.then(|| self.tie_breaker()),
            shrinks: self.is_on("quorum.last_man_standing") && !has_weights,
            waits_for_all: self.waits_for_all(),
        })
    }

    /// Returns the nodes whose failure alone leaves the others without quorum, even if the quorum device votes for them.
    /// Returns `None` if this cannot be determined from the file.
    pub fn essential_members(&self) -> Option<Vec<Member<'_, 'c>>> {
        let mut votes = self.votes().filter(|votes| !votes.voters.is_empty())?;
        votes.is_device_broken = false;
        let all = votes.membership(&(0..votes.voters.len()).collect::<Vec<_>>());
        let mut essential = Vec::new();
        for (at, member) in self.members().into_iter().enumerate() {
            if !votes.keeps_quorum(&all, &[at], DeviceVote::Given) {
                essential.push(member);
            }
        }
        Some(essential)
    }

    /// Returns the id of the node that `auto_tie_breaker` selects, or `None` if `auto_tie_breaker_node` matches no
    /// node.
    pub fn tie_breaker_id(&self) -> Option<u64> {
        let ids: Vec<_> = self.members().iter().filter_map(Member::id).collect();
        self.tie_breaker().select(&ids)
    }

    fn tie_breaker(&self) -> TieBreaker {
        let setting = self.value("quorum.auto_tie_breaker_node");
        match setting.map_or("lowest", |entry| entry.value) {
            "lowest" => TieBreaker::Lowest,
            "highest" => TieBreaker::Highest,
            list => {
                let ids = list.split_whitespace().filter_map(|id| id.parse().ok());
                TieBreaker::FirstOf(ids.collect())
            }
        }
    }
}
