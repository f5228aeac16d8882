//! Parses the output of `corosync-quorumtool -s`, which shows the votes of a running corosync.
//!
//! ```text
//! Highest expected: 3
//! Flags:            Quorate Qdevice
//!     Nodeid      Votes    Qdevice Name
//!          1          1    A,V,NMW node1 (local)
//!          2          1         NR node2
//!          0          1            Qdevice
//! ```
//!
//! Source: `tools/corosync-quorumtool.c`.

use crate::text::{SourceFile, Span};

/// The quorum settings that a running corosync has loaded, and its present members.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RunningVotes {
    /// The highest expected votes of any member, from which the quorum follows.
    pub expected_votes: u64,
    /// The span of that number.
    pub span: Span,
    /// The nodes that are online.
    pub members: Vec<RunningMember>,
    /// The votes of the quorum device. They are 0 unless its daemon runs on some node.
    pub(super) device_votes: u64,
    flags: Vec<String>,
}

/// A node that is online.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RunningMember {
    /// The name of the node, or its address.
    pub name: String,
    /// The state of the quorum device on this node.
    pub device: DeviceState,
    pub(super) id: u64,
    pub(super) votes: u64,
}

/// The state of the quorum device on one node. Each node counts the votes on its own.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DeviceState {
    /// `corosync-qdevice` does not run.
    NotRunning,
    /// The daemon runs, but has no vote from `corosync-qnetd`.
    NotVoting,
    /// The node has the vote of the device.
    Voting,
}

impl RunningVotes {
    /// Returns `None` if the text does not have the votes, as without `corosync_votequorum`.
    pub fn parse(source: &SourceFile) -> Option<Self> {
        let (_, rest) = source.text().split_once("Highest expected:")?;
        let number = rest.split_whitespace().next()?;
        let start = source.text().len() - rest.trim_start().len();

        let mut running = Self {
            expected_votes: number.parse().ok()?,
            span: Span::from_range(&(start..start + number.len())),
            members: Vec::new(),
            device_votes: 0,
            flags: Vec::new(),
        };
        for line in rest.lines() {
            match line.split_whitespace().collect::<Vec<_>>()[..] {
                ["Flags:", ref flags @ ..] => {
                    running.flags = flags.iter().map(|flag| (*flag).to_owned()).collect();
                }
                // `0 1 Qdevice`, or `0 0 Qdevice (votes 1)` if this node lacks the vote.
                ["0", _, _, "(votes", votes] | ["0", votes, _] => {
                    running.device_votes = votes.trim_end_matches(')').parse().ok()?;
                }
                ref columns => running.members.extend(RunningMember::parse(columns)),
            }
        }
        (!running.members.is_empty()).then_some(running)
    }

    /// Returns whether corosync shows a flag such as `2Node`.
    pub(super) fn has(&self, flag: Flag) -> bool {
        self.flags.iter().any(|shown| shown == flag.shown_name())
    }

    /// Returns whether the cluster is a pair in which neither node has quorum alone.
    pub fn is_pair_without_aid(&self) -> bool {
        self.expected_votes == 2 && !self.has(Flag::TwoNode) && !self.has(Flag::TieBreaker)
    }

    /// Returns whether the online nodes have enough votes, but no quorum until all nodes have joined.
    pub(crate) fn is_blocked_by_wait_for_all(&self) -> bool {
        let device = if self.without_device().next().is_none() {
            self.device_votes
        } else {
            0
        };
        let votes = self
            .members
            .iter()
            .map(|member| member.votes)
            .fold(device, u64::saturating_add);
        let has_enough = self.has(Flag::TwoNode) || votes > self.expected_votes / 2;
        has_enough && self.has(Flag::WaitForAll) && !self.is_quorate()
    }

    pub(crate) fn is_quorate(&self) -> bool {
        self.flags.iter().any(|flag| flag == "Quorate")
    }

    /// Returns whether a node is online, by its name or by its id in the CIB.
    pub(crate) fn has_member(&self, name: &str, id: &str) -> bool {
        let mut members = self.members.iter();
        members.any(|member| member.name.eq_ignore_ascii_case(name) || id.parse() == Ok(member.id))
    }

    /// Returns the online nodes that have no vote from a quorum device.
    pub fn without_device(&self) -> impl Iterator<Item = &RunningMember> {
        let members = self.members.iter();
        members.filter(|member| member.device != DeviceState::Voting)
    }

    /// Returns whether `corosync-qdevice` runs on some node, and could vote.
    pub fn has_device(&self) -> bool {
        self.device_votes > 0
    }
}

impl RunningMember {
    fn parse(columns: &[&str]) -> Option<Self> {
        // Corosync 3.2 can print a text of the quorum device after the name: `n1 [site A] (local)`.
        let is_after_name = |column: &&str| *column == "(local)" || column.starts_with('[');
        let columns = columns.split(is_after_name).next()?;
        // The column of the device is there only if its daemon runs on some node.
        let (id, votes, device, name) = match *columns {
            [id, votes, name] | [id, votes, "NR", name] => {
                (id, votes, DeviceState::NotRunning, name)
            }
            [id, votes, state, name] if state.starts_with("A,V,") => {
                (id, votes, DeviceState::Voting, name)
            }
            [id, votes, _, name] => (id, votes, DeviceState::NotVoting, name),
            _ => return None,
        };
        Some(Self {
            name: name.to_owned(),
            device,
            id: id.parse().ok()?,
            votes: votes.parse().ok()?,
        })
    }
}

/// A setting of the section `quorum` that the line `Flags:` shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Flag {
    TwoNode,
    TieBreaker,
    LastManStanding,
    WaitForAll,
}

impl Flag {
    fn shown_name(self) -> &'static str {
        match self {
            Self::TwoNode => "2Node",
            Self::TieBreaker => "AutoTieBreaker",
            Self::LastManStanding => "LastManStanding",
            Self::WaitForAll => "WaitForAll",
        }
    }

    /// Returns the dotted name of the setting in `corosync.conf`.
    pub(super) fn setting(self) -> &'static str {
        match self {
            Self::TwoNode => "quorum.two_node",
            Self::TieBreaker => "quorum.auto_tie_breaker",
            Self::LastManStanding => "quorum.last_man_standing",
            Self::WaitForAll => "quorum.wait_for_all",
        }
    }
}
