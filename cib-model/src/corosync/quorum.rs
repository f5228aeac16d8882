//! Quorum settings of `corosync.conf`: votes, tie breakers and the quorum device.

use super::{CorosyncConf, Entry};

/// The quorum device: a vote from outside the cluster.
#[derive(Debug, Clone, Copy)]
pub struct QuorumDevice<'a, 'c> {
    conf: &'a CorosyncConf<'c>,
    /// The `model` entry, such as `model: net`.
    pub model: &'a Entry<'c>,
}

/// The partition that keeps quorum when the cluster splits into two halves with equal votes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EvenSplit {
    /// Both nodes keep quorum, because of `two_node`.
    Both,
    /// The half that `auto_tie_breaker` selects, by default the one with the lowest node id.
    TieBreaker,
    /// The half that the quorum device gives its votes to.
    Device,
    /// Neither half keeps quorum.
    Neither,
}

impl<'c> CorosyncConf<'c> {
    /// Returns which half keeps quorum in an even split (votequorum(5)). Returns `None` if the file has structural
    /// errors or does not use votequorum.
    pub fn even_split(&self) -> Option<EvenSplit> {
        let provider = self.value("quorum.provider")?;
        if provider.value != "corosync_votequorum" || !self.is_whole() {
            return None;
        }
        Some(if self.quorum_device().is_some() {
            EvenSplit::Device
        } else if self.is_on("quorum.auto_tie_breaker") {
            EvenSplit::TieBreaker
        } else if self.is_two_node() && self.members().len() <= 2 {
            EvenSplit::Both
        } else {
            EvenSplit::Neither
        })
    }

    /// Returns the quorum device. A `device` section without a `model` is ignored.
    pub fn quorum_device(&self) -> Option<QuorumDevice<'_, 'c>> {
        let model = self.value("quorum.device.model")?;
        (!model.value.is_empty()).then_some(QuorumDevice { conf: self, model })
    }

    /// Returns whether `two_node` is in effect, so that one of two nodes keeps quorum alone.
    ///
    /// Corosync disables `two_node` if `auto_tie_breaker` is also enabled.
    pub fn is_two_node(&self) -> bool {
        self.is_on("quorum.two_node") && !self.is_on("quorum.auto_tie_breaker")
    }

    /// Returns whether `wait_for_all` is in effect: the cluster has no quorum until all nodes have been online
    /// together. It defaults to on with `two_node`.
    pub fn waits_for_all(&self) -> bool {
        match self.number("quorum.wait_for_all") {
            Some(number) => number > 0,
            None => self.is_on("quorum.two_node"),
        }
    }

    /// Returns the total votes of the `nodelist`, or `None` if it has no nodes.
    pub fn node_votes(&self) -> Option<u64> {
        let members = self.members();
        let votes = members.iter().map(super::Member::votes);
        (!members.is_empty()).then(|| votes.fold(0, u64::saturating_add))
    }

    /// Returns the default of `expected_votes`: the votes of the nodes plus those of the quorum device.
    pub fn counted_votes(&self) -> Option<u64> {
        let nodes = self.node_votes()?;
        let device = self.quorum_device().map_or(0, |device| {
            device.votes().unwrap_or(nodes.saturating_sub(1))
        });
        Some(nodes.saturating_add(device))
    }
}

impl<'a, 'c> QuorumDevice<'a, 'c> {
    /// Returns the device's `votes`, if set explicitly.
    pub fn votes(&self) -> Option<u64> {
        self.conf.number("quorum.device.votes")
    }

    /// Returns the entry for `key` in the section `quorum.device.net`.
    pub fn net(&self, key: &str) -> Option<&'a Entry<'c>> {
        self.conf.value(&format!("quorum.device.net.{key}"))
    }

    /// Returns the device's `algorithm`, by default `ffsplit`.
    pub fn algorithm(&self) -> &'a str {
        self.net("algorithm").map_or("ffsplit", |entry| entry.value)
    }
}

/// Iterates over the `exec_` entries of the quorum device's heuristics.
pub fn heuristics_commands<'a, 'c>(
    conf: &'a CorosyncConf<'c>,
) -> impl Iterator<Item = &'a Entry<'c>> {
    conf.entries().iter().filter(|entry| {
        entry.key.starts_with("exec_")
            && conf
                .section_of(entry)
                .is_some_and(|section| section.path == "quorum.device.heuristics")
    })
}

/// Returns the `mode` of the quorum device's heuristics, if that turns them on.
pub fn heuristics_mode<'a, 'c>(conf: &'a CorosyncConf<'c>) -> Option<&'a Entry<'c>> {
    let mode = conf.value("quorum.device.heuristics.mode")?;
    matches!(
        &*mode.value.to_ascii_lowercase(),
        "on" | "yes" | "1" | "sync"
    )
    .then_some(mode)
}
