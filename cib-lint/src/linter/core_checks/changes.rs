//! Decides which nodes a change makes worse. A baseline and `cib-lint diff` both ask here.

use cib_rules::internal::{ids, traits};
use foldhash::{HashMap, HashSet};

use super::verdict::{Fenceability, NodeVerdict};
use crate::report::objects::FencingGaps;

/// The way in which the fencing of a node gets worse, the worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Decline {
    Broken,
    /// The node has no device any more, in a fragment. Another file could still define one.
    LastDeviceLost,
    Disputed,
}

impl Decline {
    /// Returns the rest of a sentence about one or several nodes.
    pub(crate) fn predicate(self) -> &'static str {
        match self {
            Self::Broken => "cannot be fenced",
            Self::LastDeviceLost => "will have no fence device",
            Self::Disputed => "may not be fenced",
        }
    }
}

/// A node that fails a gate.
pub(crate) struct WorseNode<'v> {
    /// `None` for a new node.
    pub(crate) old: Option<&'v NodeVerdict>,
    pub(crate) new: &'v NodeVerdict,
    pub(crate) decline: Decline,
}

impl WorseNode<'_> {
    /// Returns the devices that the fencer no longer tries for the node.
    pub(crate) fn lost_devices(&self) -> Vec<String> {
        let devices = self.old.iter().flat_map(|old| &old.devices);
        let lost = devices.filter(|device| !self.new.involves(device));
        lost.cloned().collect()
    }
}

/// The verdicts on the nodes of a cluster before and after a change.
pub(crate) struct VerdictChanges<'v> {
    old: &'v [NodeVerdict],
    new: &'v [NodeVerdict],
    old_by_name: HashMap<String, &'v NodeVerdict>,
}

impl<'v> VerdictChanges<'v> {
    pub(crate) fn new(old: &'v [NodeVerdict], new: &'v [NodeVerdict]) -> Self {
        let old_by_name = old.iter().map(|node| (key(node), node)).collect();
        Self {
            old,
            new,
            old_by_name,
        }
    }

    /// Returns the nodes that are worse than before. If the old nodes are not known, none is.
    pub(crate) fn worse(&self) -> Vec<WorseNode<'v>> {
        if self.old.is_empty() {
            return Vec::new();
        }

        let mut nodes = Vec::new();
        for new in self.new {
            let old = self.old_by_name.get(&key(new)).copied();
            if let Some(decline) = decline(old, new) {
                nodes.push(WorseNode { old, new, decline });
            }
        }
        nodes
    }

    /// Returns the nodes that were broken, and can now be fenced.
    pub(crate) fn repaired(&self) -> impl Iterator<Item = &'v NodeVerdict> {
        self.new.iter().filter(|new| {
            let old = self.old_by_name.get(&key(new));
            new.verdict == Fenceability::Fenceable
                && old.is_some_and(|old| old.verdict == Fenceability::Broken)
        })
    }

    /// Returns the names of the nodes whose fencing the files no longer show, or do not show for a new node. That is no
    /// failure. `lists_nodes` is false if the new files only name nodes, so that one disappears with its last device.
    pub(crate) fn unknown(&self, lists_nodes: bool) -> Vec<String> {
        let is_newly_unknown = |new: &&NodeVerdict| {
            let old = self.old_by_name.get(&key(new)).copied();
            new.verdict == Fenceability::Unknown
                && !self.old.is_empty()
                && decline(old, new).is_none()
                && old.is_none_or(|old| old.verdict == Fenceability::Fenceable)
        };
        let names: HashSet<_> = self.new.iter().map(key).collect();
        let has_vanished = |old: &&NodeVerdict| {
            !lists_nodes && !old.devices.is_empty() && !names.contains(&key(old))
        };

        let nodes = self
            .new
            .iter()
            .filter(is_newly_unknown)
            .chain(self.old.iter().filter(has_vanished));
        nodes.map(|node| node.node.clone()).collect()
    }

    /// Returns the nodes that lacked a working device, with the devices that now serve only them. `None` if the old nodes
    /// are not known.
    pub(crate) fn gaps(&self) -> Option<FencingGaps> {
        if self.old.is_empty() {
            return None;
        }

        let mut gaps = FencingGaps::default();
        for old in self.old {
            if had_gap(old) {
                gaps.objects.insert(old.node.clone());
            } else if old.verdict == Fenceability::Unknown {
                gaps.unknown_nodes.insert(old.node.clone());
            }
        }
        // The votes can hide how bad a weak point is, until they are repaired.
        let is_repaired = |new: &NodeVerdict| {
            let old = self.old_by_name.get(&key(new));
            !is_faulty(new) && old.is_some_and(|old| is_faulty(old))
        };
        gaps.exist = !gaps.objects.is_empty() || self.new.iter().any(is_repaired);

        let (repaired, others): (Vec<_>, Vec<_>) = self
            .new
            .iter()
            .partition(|new| gaps.objects.contains(&new.node));
        let shared: HashSet<_> = others.iter().flat_map(|node| &node.devices).collect();
        let devices = repaired.iter().flat_map(|node| &node.devices);
        gaps.objects
            .extend(devices.filter(|id| !shared.contains(id)).cloned());
        Some(gaps)
    }
}

/// Pacemaker ignores the case of node names.
fn key(node: &NodeVerdict) -> String {
    node.node.to_ascii_lowercase()
}

fn decline(old: Option<&NodeVerdict>, new: &NodeVerdict) -> Option<Decline> {
    let had_device = old.is_some_and(|old| !old.devices.is_empty());
    match (old.map(|old| old.verdict), new.verdict) {
        (Some(Fenceability::Broken), _)
        | (Some(Fenceability::Disputed), Fenceability::Disputed)
        | (_, Fenceability::Fenceable | Fenceability::Unused) => None,
        (_, Fenceability::Broken) => Some(Decline::Broken),
        (_, Fenceability::Disputed) => Some(Decline::Disputed),
        (_, Fenceability::Unknown) if had_device && new.devices.is_empty() => {
            Some(Decline::LastDeviceLost)
        }
        (_, Fenceability::Unknown) => None,
    }
}

/// Returns whether a node lacked a device that works. One that only the votes break has that.
fn had_gap(node: &NodeVerdict) -> bool {
    // A saved verdict has only its rules.
    let is_about_votes =
        |id: &&str| cib_rules::find(id).is_some_and(|rule| traits(rule).explains_lost_quorum);
    let is_decided_by_quorum = node.is_decided_by_quorum
        || (!node.rules.is_empty() && node.rules.iter().all(is_about_votes));
    // A watchdog that resets the survivor is no fallback, although it hides the weak points of the devices.
    let has_broken_watchdog = node
        .rules
        .contains(&ids::WATCHDOG_FENCING_WITHOUT_TIE_BREAKER);
    is_faulty(node) && (!is_decided_by_quorum || has_broken_watchdog)
}

fn is_faulty(node: &NodeVerdict) -> bool {
    matches!(node.verdict, Fenceability::Broken | Fenceability::Disputed)
}
