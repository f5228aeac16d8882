//! Determines which nodes can execute a fence device.
//!
//! A node's fencer registers a device unless the device's location score on that node is negative. The device need not
//! be started there, and colocations do not count (`daemons/fenced/fenced_cib.c`; tested with a live fencer). A ban that
//! has expired can still count: see [`lingering_bans`].

use std::borrow::Cow;
use std::collections::BTreeMap;

use super::FenceDevice;
use super::expired_bans::lingering_bans;
use super::logic::any;
use crate::cluster::constraints::allowed_nodes::NodeSet;
use crate::cluster::{Cluster, ClusterNode, NodeKind};

/// The cluster nodes that may execute a fence device. It is cached, because every target of the device queries it.
#[derive(Debug, Clone)]
pub(crate) struct Executors {
    /// The answer for each node that constraints treat individually, by node index.
    by_node: BTreeMap<usize, Option<bool>>,
    /// The answer for all other nodes.
    default: Option<bool>,
    counts: Counts,
}

/// The numbers of cluster nodes that may execute a device, that may not, and for which that is unknown.
#[derive(Debug, Clone, Copy, Default)]
struct Counts {
    allowed: usize,
    banned: usize,
    unknown: usize,
}

/// Whether a device is usable by its target, and by another cluster node. `None` is unknown.
#[derive(Debug, Clone, Copy)]
pub(super) struct UsableBy {
    pub(super) target: Option<bool>,
    pub(super) other_node: Option<bool>,
}

/// A subset of the cluster nodes, such as one partition.
pub(super) struct MemberSubset {
    indexes: NodeSet,
    count: usize,
}

impl Counts {
    fn for_answer(&mut self, may_execute: Option<bool>) -> &mut usize {
        match may_execute {
            Some(true) => &mut self.allowed,
            Some(false) => &mut self.banned,
            None => &mut self.unknown,
        }
    }
}

impl UsableBy {
    pub(super) fn both(answer: Option<bool>) -> Self {
        Self {
            target: answer,
            other_node: answer,
        }
    }
}

impl Executors {
    fn may_execute(&self, index: usize) -> Option<bool> {
        self.by_node.get(&index).copied().unwrap_or(self.default)
    }

    /// Counts the cluster nodes, except the one with this index.
    fn counts_without(&self, index: Option<usize>) -> Counts {
        let mut counts = self.counts;
        if let Some(index) = index {
            *counts.for_answer(self.may_execute(index)) -= 1;
        }
        counts
    }

    /// Returns whether any node of the subset may execute the device.
    fn any_may_execute(&self, subset: &MemberSubset) -> Option<bool> {
        let mut answers = Vec::new();
        for (index, answer) in &self.by_node {
            if subset.indexes.contains(*index) {
                answers.push(*answer);
            }
        }

        if subset.count > answers.len() {
            answers.push(self.default);
        }
        any(answers)
    }
}

/// # Fencing: the nodes that may use a device
impl<'c> Cluster<'c> {
    /// Returns each cluster node with whether it may execute the device (`None` if that is unknown).
    ///
    /// If the document lists no nodes, uses those that it names, if any. Remote and guest nodes never execute fence devices.
    pub fn runners(
        &self,
        device: &FenceDevice<'c>,
    ) -> impl Iterator<Item = (&ClusterNode<'c>, Option<bool>)> {
        let executors = self.cached_executors(device);
        self.indexed_members()
            .map(move |(index, node)| (node, executors.may_execute(index)))
    }

    /// Returns whether `node` itself, and whether another cluster node, may execute a device. Both are `None` if the
    /// nodes are unknown.
    pub(super) fn usable_by_target_and_others(
        &self,
        device: &FenceDevice<'c>,
        node: &ClusterNode<'_>,
    ) -> UsableBy {
        if self.fencing_nodes().is_none() {
            return UsableBy::both(None);
        }

        let executors = self.cached_executors(device);
        let itself = self.member_index(node);
        let target = itself.map_or(Some(false), |index| executors.may_execute(index));

        // The only node of a cluster is fenced only after a failed stop, and then fences itself.
        if itself.is_some() && self.member_indexes().len() == 1 {
            return UsableBy::both(target);
        }

        let other_node = match executors.counts_without(itself) {
            Counts { allowed: 1.., .. } => Some(true),
            Counts { unknown: 1.., .. } => None,
            _ => Some(false),
        };
        UsableBy { target, other_node }
    }

    /// Returns the only cluster node other than `node` that may possibly execute the device, if there is exactly one.
    pub fn only_other_executor(
        &self,
        device: &FenceDevice<'c>,
        node: &ClusterNode<'_>,
    ) -> Option<&ClusterNode<'c>> {
        let executors = self.cached_executors(device);
        let itself = self.member_index(node);
        let others = executors.counts_without(itself);
        if others.allowed + others.unknown != 1 {
            return None;
        }

        self.indexed_members()
            .find(|(index, _)| {
                Some(*index) != itself && executors.may_execute(*index) != Some(false)
            })
            .map(|(_, other)| other)
    }

    /// Returns whether a node may execute the device, or `None` if that is unknown. Only cluster nodes can.
    pub fn may_use(&self, device: &FenceDevice<'c>, node: &ClusterNode<'_>) -> Option<bool> {
        let index = self.member_index(node);
        index.map_or(Some(false), |index| {
            self.cached_executors(device).may_execute(index)
        })
    }

    /// Returns whether every cluster node other than `node` may definitely execute the device.
    pub fn may_all_others_use(&self, device: &FenceDevice<'c>, node: &ClusterNode<'_>) -> bool {
        let others = self
            .cached_executors(device)
            .counts_without(self.member_index(node));
        others.banned == 0 && others.unknown == 0
    }

    /// Returns whether any node of the subset may execute the device.
    pub(super) fn may_be_used_by_any(
        &self,
        device: &FenceDevice<'c>,
        member_subset: &MemberSubset,
    ) -> Option<bool> {
        self.cached_executors(device).any_may_execute(member_subset)
    }

    /// Builds a subset from these nodes, ignoring any that are not cluster nodes.
    pub(super) fn member_subset(&self, members: &[&ClusterNode<'_>]) -> MemberSubset {
        let all = self.fencing_nodes().unwrap_or_default();
        let mut indexes = NodeSet::empty(all.len());
        for member in members {
            if let Some(index) = self.member_index(member) {
                indexes.insert(index);
            }
        }
        let count = indexes.len() as usize;
        MemberSubset { indexes, count }
    }

    /// Returns the index of a node in the node list if it is a cluster node.
    fn member_index(&self, node: &ClusterNode<'_>) -> Option<usize> {
        let index = self.nodes.index_of(&node.name)?;
        let known = self.fencing_nodes()?.get(index)?;
        (known.kind == NodeKind::Member).then_some(index)
    }

    fn cached_executors(&self, device: &FenceDevice<'c>) -> Cow<'_, Executors> {
        let known = self.index_of_device(device);
        match known.and_then(|at| self.executors.get(at)) {
            Some(known) => Cow::Borrowed(known.get_or_init(|| self.find_executors(device))),
            None => Cow::Owned(self.find_executors(device)),
        }
    }

    fn find_executors(&self, device: &FenceDevice<'c>) -> Executors {
        let constraints = self.constraints_on(&device.resource);
        let members = self.member_indexes();
        let is_allowed = |index: usize| {
            self.placement_on_node_index(&constraints, index)
                .is_allowed()
        };

        // Evaluate each node that a constraint names. A rule can match any node.
        let named = self.node_indexes_named_by(&constraints);
        let mut by_node: BTreeMap<_, _> = match named {
            Some(named) => named
                .iter()
                .filter(|index| self.is_member(**index))
                .map(|index| (*index, is_allowed(*index)))
                .collect(),
            None => members
                .iter()
                .map(|index| (*index, is_allowed(*index)))
                .collect(),
        };

        for (node, _) in lingering_bans(self, device) {
            by_node.extend(self.member_index(node).map(|index| (index, Some(false))));
        }

        // All other nodes have the same score, so one represents them.
        let representative = members.iter().find(|index| !by_node.contains_key(index));
        let default = representative.copied().and_then(is_allowed);

        let mut counts = Counts::default();
        *counts.for_answer(default) = members.len() - by_node.len();

        for answer in by_node.values() {
            *counts.for_answer(*answer) += 1;
        }

        Executors {
            by_node,
            default,
            counts,
        }
    }

    fn is_member(&self, index: usize) -> bool {
        let node = self.fencing_nodes().and_then(|nodes| nodes.get(index));
        node.is_some_and(|node| node.kind == NodeKind::Member)
    }

    /// Returns the indexes of the cluster nodes in the node list, or an empty slice if the nodes are unknown.
    fn member_indexes(&self) -> &[usize] {
        let known = self.fencing_nodes().is_some();
        if known { self.nodes.members() } else { &[] }
    }

    /// Returns the cluster nodes with their indexes in the node list. Empty if the nodes are unknown.
    pub(in crate::cluster) fn indexed_members(
        &self,
    ) -> impl Iterator<Item = (usize, &ClusterNode<'c>)> {
        let nodes = self.fencing_nodes().unwrap_or_default().iter().enumerate();
        nodes.filter(|(_, node)| node.kind == NodeKind::Member)
    }
}
