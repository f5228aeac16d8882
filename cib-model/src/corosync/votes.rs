//! Counts the votes of a partition (votequorum(5)).

use std::cmp::Ordering;

use super::{CorosyncConf, EvenSplit, Member};

/// The votes of a cluster, independent of the text of `corosync.conf`.
#[derive(Debug, Clone)]
pub(crate) struct Votes {
    pub(crate) members: Vec<Voter>,
    /// The votes of the quorum device.
    device: u64,
    /// The host that runs the quorum device.
    pub(crate) device_host: Option<String>,
    /// Whether the quorum device gives its votes to the partition.
    pub(crate) device_answers: bool,
    /// The value of `expected_votes`, or 0. It can exceed the votes of the listed nodes.
    stated: u64,
    split: EvenSplit,
    tie_breaker: Option<u64>,
    /// Whether `last_man_standing` lowers the expected votes after nodes have left.
    shrinks: bool,
    /// Whether a cluster that starts has no quorum until all nodes are online.
    pub(crate) waits_for_all: bool,
}

#[derive(Debug, Clone)]
pub(crate) struct Voter {
    pub(crate) name: String,
    pub(crate) id: Option<u64>,
    votes: u64,
}

impl Votes {
    /// Returns whether the members `after` have quorum, if the others of `before` are lost at once. Both are indexes.
    pub(crate) fn is_quorate(&self, before: &[usize], after: &[usize]) -> bool {
        let sum = |indexes: &[usize]| {
            indexes
                .iter()
                .map(|at| self.members[*at].votes)
                .fold(self.device, u64::saturating_add)
        };
        let all: Vec<_> = (0..self.members.len()).collect();
        let expected = if self.shrinks {
            sum(before)
        } else {
            sum(&all).max(self.stated)
        };
        let missing = if self.device_answers { 0 } else { self.device };
        let present = sum(after).saturating_sub(missing);
        match (present.saturating_mul(2).cmp(&expected), self.split) {
            (Ordering::Greater, _) | (Ordering::Equal, EvenSplit::Both) => true,
            (Ordering::Equal, EvenSplit::TieBreaker) => {
                self.tie_breaker.is_some()
                    && after
                        .iter()
                        .any(|at| self.members[*at].id == self.tie_breaker)
            }
            _ => false,
        }
    }
}

impl<'c> CorosyncConf<'c> {
    /// Returns the votes, or `None` if the file lists no nodes or does not use votequorum.
    pub(crate) fn votes(&self) -> Option<Votes> {
        let voter = |member: &Member<'_, '_>| Voter {
            name: member.label().to_owned(),
            id: member.id(),
            votes: member.votes(),
        };
        let host = self.quorum_device().and_then(|device| device.net("host"));
        Some(Votes {
            device_host: host.map(|entry| entry.value.to_owned()),
            device_answers: true,
            members: self.members().iter().map(voter).collect(),
            device: self.counted_votes()? - self.node_votes()?,
            stated: self.timeout("quorum.expected_votes").unwrap_or_default(),
            split: self.even_split()?,
            tie_breaker: self.tie_breaker_id(),
            shrinks: self.is_on("quorum.last_man_standing"),
            waits_for_all: self.waits_for_all(),
        })
    }

    /// Returns the nodes whose failure alone leaves the others without quorum. Returns `None` if this cannot be
    /// determined from the file, or if a quorum device decides.
    pub fn essential_members(&self) -> Option<Vec<Member<'_, 'c>>> {
        let votes = self
            .votes()
            .filter(|votes| votes.split != EvenSplit::Device)?;
        let total = self.node_votes()?;
        let all = (0..votes.members.len()).collect::<Vec<_>>();
        let mut essential = Vec::new();
        for (at, member) in self.members().into_iter().enumerate() {
            if member.votes().saturating_mul(2) >= total
                && !votes.is_quorate(&all, &[&all[..at], &all[at + 1..]].concat())
            {
                essential.push(member);
            }
        }
        Some(essential)
    }

    /// Returns the id of the node that `auto_tie_breaker` selects, or `None` if `auto_tie_breaker_node` matches no
    /// node.
    pub fn tie_breaker_id(&self) -> Option<u64> {
        let members = self.members();
        let ids: Vec<_> = members.iter().filter_map(Member::id).collect();
        let setting = self.value("quorum.auto_tie_breaker_node");
        match setting.map_or("lowest", |entry| entry.value) {
            "lowest" => ids.into_iter().min(),
            "highest" => ids.into_iter().max(),
            list => {
                let mut listed = list.split_whitespace().filter_map(|id| id.parse().ok());
                listed.find(|id| ids.contains(id))
            }
        }
    }
}
