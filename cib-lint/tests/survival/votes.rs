//! Counts votes as votequorum(5) and corosync-qdevice(8) describe it. [`crate::real_corosync`] checks the results.

use crate::cluster::{Algorithm, Corosync, Node, TieBreaker};

/// What has happened to the nodes outside a partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Others {
    Down,
    /// They form a second partition, which also reaches the quorum device.
    Running,
}

impl Corosync {
    /// Returns whether a partition has quorum, after all nodes that exist have been members together.
    pub(crate) fn has_quorum(&self, partition: &[Node], others: Others) -> bool {
        // `two_node` turns `wait_for_all` on, and a stale entry never joins.
        let waits_for_all = self.two_node;
        if waits_for_all && self.has_stale_entry {
            return false;
        }

        // `auto_tie_breaker` turns `two_node` off. The size of the cluster does not: one of five nodes has quorum too.
        if self.two_node && self.tie_breaker.is_none() && partition.len() <= 2 {
            return true;
        }

        let mut votes = self.votes_of(partition);
        if self.device_votes_for(partition, others) {
            votes += self.device_votes();
        }
        let expected = self.effective_expected_votes();
        if votes * 2 == expected {
            return self
                .tie_winner()
                .is_some_and(|node| partition.contains(&node));
        }
        votes * 2 > expected
    }

    /// Returns whether the settings are wrong even if they pass every single failure and split.
    pub(crate) fn has_unfit_setting(&self) -> bool {
        // Too few expected votes give a minority quorum at startup, and too many cost a node.
        let has_wrong_sum = self
            .expected_votes
            .is_some_and(|expected| expected != self.listed_votes());
        // `ffsplit` is defined only for an even number of nodes.
        let listed = self.listed_nodes().len();
        let has_wrong_algorithm = self.device == Some(Algorithm::Ffsplit) && listed % 2 == 1;
        // Corosync turns the tie breaker off for an odd number of votes.
        let has_idle_tie_breaker = self.tie_breaker.is_some() && self.listed_votes() % 2 == 1;
        has_wrong_sum
            || has_wrong_algorithm
            || has_idle_tie_breaker
            || (self.two_node && listed > 2)
    }

    /// Returns whether two partitions can have the same votes, and nothing decides between them.
    pub(crate) fn can_tie(&self) -> bool {
        self.device.is_none() && self.tie_breaker.is_none() && self.listed_votes().is_multiple_of(2)
    }

    /// Returns these settings for a cluster in which the node of the stale entry runs. The files cannot rule that out.
    pub(crate) fn with_all_listed_nodes(&self) -> Self {
        Self {
            size: self.listed_nodes().len(),
            has_stale_entry: false,
            ..self.clone()
        }
    }

    fn votes_of(&self, nodes: &[Node]) -> usize {
        let votes = |node: &Node| match node {
            Node(1) => self.first_node_votes.unwrap_or(1),
            _ => 1,
        };
        nodes.iter().map(votes).sum()
    }

    fn listed_votes(&self) -> usize {
        self.votes_of(&self.listed_nodes()) + self.device_votes()
    }

    /// Returns the expected votes. Corosync raises a number that is below the votes that it has seen.
    fn effective_expected_votes(&self) -> usize {
        let seen = self.votes_of(&self.nodes()) + self.device_votes();
        self.expected_votes.unwrap_or(self.listed_votes()).max(seen)
    }

    fn tie_winner(&self) -> Option<Node> {
        match self.tie_breaker? {
            TieBreaker::Lowest => Some(Node(1)),
            TieBreaker::Highest => Some(Node(self.size)),
        }
    }

    fn device_votes(&self) -> usize {
        match self.device {
            None => 0,
            Some(Algorithm::Ffsplit) => 1,
            Some(Algorithm::Lms | Algorithm::FfsplitWithoutVotes) => self.listed_nodes().len() - 1,
        }
    }

    fn device_votes_for(&self, partition: &[Node], others: Others) -> bool {
        let rivals = match others {
            Others::Down => 0,
            Others::Running => self.size - partition.len(),
        };
        // Of two equal partitions, the device prefers the one with the lowest node id.
        let is_best =
            partition.len() > rivals || (partition.len() == rivals && partition.contains(&Node(1)));
        match self.device {
            None | Some(Algorithm::FfsplitWithoutVotes) => false,
            Some(Algorithm::Ffsplit) => is_best && partition.len() * 2 >= self.listed_nodes().len(),
            Some(Algorithm::Lms) => is_best,
        }
    }
}
