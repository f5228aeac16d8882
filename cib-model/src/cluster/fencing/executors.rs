//! Determines which nodes can execute a fence device.
//!
//! A node's fencer registers a device unless the device's location score on that node is negative. The device need not
//! be started there, and colocations do not count (`daemons/fenced/fenced_cib.c`; tested with a live fencer).

use std::borrow::Cow;
use std::collections::BTreeMap;

use super::FenceDevice;
use super::attempt::any;
use super::named_nodes::fencing_nodes;
use crate::cluster::constraints::allowed_nodes::NodeSet;
use crate::cluster::{Cluster, ClusterNode, NodeKind};

/// The cluster nodes that may execute a fence device. It is cached, because every target of the device queries it.
#[derive(Debug, Clone)]
pub(crate) struct Executors {
    /// The answer for each node that constraints treat individually, by node index.
    by_node: BTreeMap<usize, Option<bool>>,
    /// The answer for all other nodes.
    default: Option<bool>,
    /// The number of cluster nodes for which the answer is yes, no and unknown.
    tally: [usize; 3],
}

/// A subset of the cluster nodes, such as one partition.
pub(super) struct MemberSubset {
    indexes: NodeSet,
    count: usize,
}

/// Returns the index of an answer in `Executors::tally`.
fn tally_index(may: Option<bool>) -> usize {
    match may {
        Some(true) => 0,
        Some(false) => 1,
        None => 2,
    }
}

impl Executors {
    fn may_execute(&self, index: usize) -> Option<bool> {
        let by_node = self.by_node.get(&index);
        by_node.copied().unwrap_or(self.default)
    }

    /// Counts the cluster nodes with this answer, except the node with the given index.
    fn count_except(&self, index: Option<usize>, answer: Option<bool>) -> usize {
        let is_it = index.is_some_and(|index| self.may_execute(index) == answer);
        self.tally[tally_index(answer)] - usize::from(is_it)
    }

    /// Returns whether any node of the subset may execute the device.
    fn any_may_execute(&self, member_subset: &MemberSubset) -> Option<bool> {
        let by_node = self.by_node.iter();
        let by_node = by_node.filter(|(index, _)| member_subset.indexes.contains(**index));
        let by_node: Vec<_> = by_node.map(|(_, may)| *may).collect();
        let has_others = member_subset.count > by_node.len();
        any(by_node
            .into_iter()
            .chain(has_others.then_some(self.default)))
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
        let runners = self.cached_executors(device);
        self.indexed_members()
            .map(move |(index, node)| (node, runners.may_execute(index)))
    }

    /// Returns whether `node` itself, and whether another cluster node, may execute a device. Both are `None` if the
    /// nodes are unknown.
    ///
    /// The node of a single-node cluster counts as both: it is fenced only after a failed stop, and then fences itself.
    pub(super) fn usable_by_target_and_others(
        &self,
        device: &FenceDevice<'c>,
        node: &ClusterNode<'_>,
    ) -> [Option<bool>; 2] {
        if fencing_nodes(self).is_none() {
            return [None; 2];
        }
        let runners = self.cached_executors(device);
        let itself = self.member_index(node);
        if let Some(index) = itself.filter(|_| self.member_indexes().len() == 1) {
            return [runners.may_execute(index); 2];
        }
        let others = [Some(true), None]
            .into_iter()
            .find(|answer| runners.count_except(itself, *answer) > 0);
        [
            itself.map_or(Some(false), |index| runners.may_execute(index)),
            others.unwrap_or(Some(false)),
        ]
    }

    /// Returns the only cluster node other than `node` that may possibly execute the device, if there is exactly one.
    pub fn only_other_executor(
        &self,
        device: &FenceDevice<'c>,
        node: &ClusterNode<'_>,
    ) -> Option<&ClusterNode<'c>> {
        let runners = self.cached_executors(device);
        let itself = self.member_index(node);
        let count = |answer| runners.count_except(itself, answer);
        if count(Some(true)) + count(None) != 1 {
            return None;
        }
        let mut others = self.indexed_members();
        let other = others.find(|(index, _)| {
            Some(*index) != itself && runners.may_execute(*index) != Some(false)
        });
        other.map(|(_, other)| other)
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
        let runners = self.cached_executors(device);
        let itself = self.member_index(node);
        let mut doubts = [Some(false), None].into_iter();
        doubts.all(|answer| runners.count_except(itself, answer) == 0)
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
        let all = fencing_nodes(self).unwrap_or_default();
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
        let known = fencing_nodes(self)?.get(index)?;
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
        let ask = |index: &usize| {
            self.placement_on_node_index(&constraints, *index)
                .is_allowed()
        };
        let by_node: BTreeMap<_, _> = match self.node_indexes_named_by(&constraints) {
            Some(named) => {
                let named = named.iter().filter(|index| self.is_member(**index));
                named.map(|index| (*index, ask(index))).collect()
            }
            None => members.iter().map(|index| (*index, ask(index))).collect(),
        };
        // All nodes that no constraint names have the same score, so one represents them all.
        let mut others = members.iter();
        let other = others.find(|index| !by_node.contains_key(index));
        let default = other.and_then(ask);
        let mut tally = [0; 3];
        tally[tally_index(default)] = members.len() - by_node.len();
        for may in by_node.values() {
            tally[tally_index(*may)] += 1;
        }
        Executors {
            by_node,
            default,
            tally,
        }
    }

    fn is_member(&self, index: usize) -> bool {
        let node = fencing_nodes(self).and_then(|nodes| nodes.get(index));
        node.is_some_and(|node| node.kind == NodeKind::Member)
    }

    /// Returns the indexes of the cluster nodes in the node list, or an empty slice if the nodes are unknown.
    fn member_indexes(&self) -> &[usize] {
        let known = fencing_nodes(self).is_some();
        if known { self.nodes.members() } else { &[] }
    }

    /// Returns the cluster nodes with their indexes in the node list. Empty if the nodes are unknown.
    pub(in crate::cluster) fn indexed_members(
        &self,
    ) -> impl Iterator<Item = (usize, &ClusterNode<'c>)> {
        let nodes = fencing_nodes(self).unwrap_or_default().iter().enumerate();
        nodes.filter(|(_, node)| node.kind == NodeKind::Member)
    }
}
