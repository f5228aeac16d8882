//! Compares the votes of `corosync.conf` with those of the running corosync.

use super::CorosyncConf;
use super::running::{Flag, RunningVotes};
use super::votes::{DeviceVote, Votes};

/// A setting that the running corosync does not have as `corosync.conf` specifies it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Unloaded<'r> {
    /// A setting such as `quorum.two_node` is on in only one of the two.
    Switch {
        /// The dotted name.
        setting: &'static str,
        /// Whether it is on in the file.
        is_on_in_file: bool,
    },
    /// The file expects this number of votes.
    ExpectedVotes(u64),
    /// The file lacks the quorum device that votes.
    Device,
    /// The file lacks the online node with this name.
    Node(&'r str),
    /// The file lists only this number of nodes. It has no ids, so the missing ones are not known.
    NodeCount(usize),
    /// An online node has other votes in the file.
    NodeVotes {
        /// The name of the node.
        node: &'r str,
        /// The votes that it has now.
        running: u64,
        /// The votes that it has in the file.
        written: u64,
    },
}

impl RunningVotes {
    /// Returns the differences from a file. There are none if the file does not show its votes.
    pub fn unloaded(&self, conf: &CorosyncConf<'_>) -> Vec<Unloaded<'_>> {
        let Some(written) = conf.votes() else {
            return Vec::new();
        };

        let mut found = self.unloaded_switches(conf, &written);
        if self.has_device() && conf.quorum_device().is_none() {
            found.push(Unloaded::Device);
        }
        found.extend(self.unloaded_nodes(&written));
        found.extend(self.unloaded_expected_votes(conf, &written));
        found
    }

    /// Returns whether `two_node` and the quorum device are in effect as they are written.
    pub(crate) fn has_aid_of(&self, written: &Votes) -> bool {
        self.has(Flag::TwoNode) == written.two_node && self.has_device() == (written.device > 0)
    }

    fn unloaded_nodes(&self, written: &Votes) -> Vec<Unloaded<'_>> {
        // Without a `nodelist`, any node may join.
        if written.voters.is_empty() {
            return Vec::new();
        }
        if self.members.len() > written.voters.len()
            && written.voters.iter().any(|voter| voter.id.is_none())
        {
            return vec![Unloaded::NodeCount(written.voters.len())];
        }

        let mut found = Vec::new();
        for (member, at) in self.members.iter().zip(written.indexes_of(self)) {
            match at.map(|at| written.voters[at].votes) {
                None => found.push(Unloaded::Node(&member.name)),
                Some(votes) if votes != member.votes => found.push(Unloaded::NodeVotes {
                    node: &member.name,
                    running: member.votes,
                    written: votes,
                }),
                Some(_) => {}
            }
        }
        found
    }

    fn unloaded_switches(&self, conf: &CorosyncConf<'_>, written: &Votes) -> Vec<Unloaded<'_>> {
        let mut switches = vec![
            (Flag::TwoNode, written.two_node),
            (Flag::TieBreaker, written.tie_breaker.is_some()),
            (
                Flag::LastManStanding,
                conf.is_on(Flag::LastManStanding.setting()),
            ),
        ];
        // Unless it is written, `wait_for_all` follows `two_node`, also in a reload.
        if conf.value(Flag::WaitForAll.setting()).is_some() {
            switches.push((Flag::WaitForAll, written.waits_for_all));
        }

        let mut found = Vec::new();
        for (flag, is_on_in_file) in switches {
            // `two_node: 1` with `wait_for_all: 1` needs only a reload.
            let follows_two_node = flag == Flag::WaitForAll && is_on_in_file && written.two_node;
            if self.has(flag) != is_on_in_file && (found.is_empty() || !follows_two_node) {
                found.push(Unloaded::Switch {
                    setting: flag.setting(),
                    is_on_in_file,
                });
            }
        }
        found
    }

    fn unloaded_expected_votes(
        &self,
        conf: &CorosyncConf<'_>,
        written: &Votes,
    ) -> Option<Unloaded<'_>> {
        // With these settings, corosync itself changes the number as nodes come and go.
        let is_dynamic = self.has(Flag::LastManStanding)
            || conf.is_on("quorum.allow_downscale")
            || conf.is_on("quorum.expected_votes_tracking");
        if is_dynamic {
            return None;
        }

        // Corosync starts with `expected_votes`, or else with the votes of the nodes. It then raises the number to the
        // votes that it has seen, including those of the device.
        let initial = match written.stated {
            0 => conf.node_votes()?,
            stated => stated,
        };
        let online = self.members.iter().map(|member| member.votes);
        let least = initial.max(online.fold(written.device, u64::saturating_add));
        let most = least.max(conf.counted_votes().unwrap_or(u64::MAX));
        if (least..=most).contains(&self.expected_votes) {
            return None;
        }
        Some(Unloaded::ExpectedVotes(least))
    }

    /// Returns whether the nodes that are online would have quorum with the votes of a file.
    pub fn has_quorum_with(&self, conf: &CorosyncConf<'_>) -> bool {
        let Some(written) = conf.votes().filter(|votes| !votes.voters.is_empty()) else {
            return true;
        };
        let online: Vec<_> = written.indexes_of(self).into_iter().flatten().collect();
        written.keeps_quorum(&written.membership(&online), &[], DeviceVote::Given)
    }
}
