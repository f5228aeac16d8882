//! Predicts the outcome of a network split of the cluster into two partitions.

use super::attempt::stopping_steps;
use super::executors::MemberSubset;
use super::logic::{all, any};
use super::named_nodes::fencing_members;
use crate::cluster::{Cluster, ClusterNode, NoQuorumPolicy};
use crate::text::hash::HashSet;
use crate::value::Duration;

/// A split of the cluster into two partitions, with its outcome.
#[derive(Debug, Clone)]
pub struct Split<'v, 'c> {
    /// The two partitions.
    pub halves: [Partition<'v, 'c>; 2],
    /// The partition that survives.
    pub outcome: SplitOutcome,
}

/// One partition of a split cluster.
#[derive(Debug, Clone)]
#[doc(alias = "Half")]
pub struct Partition<'v, 'c> {
    /// The cluster nodes in the partition.
    pub nodes: Vec<&'v ClusterNode<'c>>,
    /// Whether the partition has quorum, with one vote per node.
    ///
    /// `None` for exactly half of the votes, where the result depends on `two_node`, `auto_tie_breaker` or a quorum
    /// device in `corosync.conf`.
    pub has_quorum: Option<bool>,
    /// Whether the partition is allowed to fence: it has quorum, or needs none (`no-quorum-policy=ignore`). A two-node
    /// cluster is assumed to use `two_node`, which gives each node quorum.
    pub may_fence: Option<bool>,
    /// Whether the partition's own nodes are able to fence every node of the other partition.
    pub can_fence_other: Option<bool>,
    /// The minimum and maximum delay until all nodes of the other partition are fenced, or `None` if it is unknown.
    pub delay: Option<(Duration, Duration)>,
}

/// The result of the fence race between two partitions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SplitOutcome {
    /// Both partitions fence, and the delays make the one with this index (0 or 1) win.
    FirstWins(usize),
    /// Both partitions fence, and either may win. Both may be fenced.
    Either,
    /// Both partitions fence, and the one with the lower resource priority waits (`priority-fencing-delay`).
    ByPriority,
    /// Only the partition with this index (0 or 1) fences.
    OnlyOne(usize),
    /// Neither partition is able and allowed to fence, so resources cannot be recovered.
    NobodyFences,
    /// The configuration does not have enough information.
    Undecided,
}

/// # Fencing: network splits
impl<'c> Cluster<'c> {
    /// Predicts what happens when the nodes in `one` lose contact with the other cluster nodes.
    ///
    /// Returns `None` if the nodes are unknown, or one partition would be empty.
    pub fn split(&self, one: &[&ClusterNode<'_>]) -> Option<Split<'_, 'c>> {
        let members = fencing_members(self)?;
        let total = members.len();
        let names: HashSet<_> = one
            .iter()
            .map(|own| own.name.to_ascii_lowercase())
            .collect();
        let among = |node: &ClusterNode<'_>| names.contains(&node.name.to_ascii_lowercase());
        let (first, second): (Vec<_>, Vec<_>) = members.into_iter().partition(|node| among(node));
        if first.is_empty() || second.is_empty() {
            return None;
        }
        let halves = [
            self.analyze_partition(&first, &second, total),
            self.analyze_partition(&second, &first, total),
        ];
        let outcome = self.outcome(&halves);
        Some(Split { halves, outcome })
    }

    fn analyze_partition<'v>(
        &'v self,
        own: &[&'v ClusterNode<'c>],
        other: &[&'v ClusterNode<'c>],
        total: usize,
    ) -> Partition<'v, 'c> {
        let may_fence = match self.fencing_enabled() {
            Some(false) => Some(false),
            _ => self.may_act(own.len(), total),
        };
        let member_subset = self.member_subset(own);
        let shots: Vec<_> = other
            .iter()
            .map(|target| self.fencing_ability_and_delay(&member_subset, target))
            .collect();
        Partition {
            nodes: own.to_vec(),
            has_quorum: is_majority(own.len(), total),
            may_fence,
            can_fence_other: all(shots.iter().map(|(can, _)| *can)),
            delay: shots.iter().try_fold(
                (Duration::ZERO, Duration::ZERO),
                |(least, most), (_, delay)| {
                    let (own_least, own_most) = (*delay)?;
                    Some((least.max(own_least), most.max(own_most)))
                },
            ),
        }
    }

    /// Returns whether a partition of `size` nodes has quorum or needs none. Two nodes are assumed to use `two_node`.
    pub(super) fn may_act(&self, size: usize, total: usize) -> Option<bool> {
        let ignores = self
            .no_quorum_policy()
            .is_some_and(|(policy, _)| policy == NoQuorumPolicy::Ignore);
        if ignores || total == 2 {
            Some(true)
        } else {
            is_majority(size, total)
        }
    }

    /// Returns whether a subset of the nodes can fence `target`, and the minimum and maximum delay.
    fn fencing_ability_and_delay(
        &self,
        by: &MemberSubset,
        target: &ClusterNode<'c>,
    ) -> (Option<bool>, Option<(Duration, Duration)>) {
        let Some(steps) = self.fencing_steps(target) else {
            return (None, None);
        };

        let can = any(stopping_steps(&steps).map(|step| step.works_for_subset(by, self)));
        let first =
            stopping_steps(&steps).find(|step| step.works_for_subset(by, self) == Some(true));
        let delay = first.and_then(|step| {
            let devices = step.devices.iter();
            // A libvirt device without a host list usually knows the node too, so its delay counts.
            let used = devices.filter(|entry| {
                let asks_libvirt = entry
                    .device
                    .and_then(|device| device.known)
                    .is_some_and(|agent| agent.libvirt);
                entry.is_usable_by_subset(by, self).unwrap_or(asks_libvirt)
            });
            let delays: Option<Vec<_>> = used.map(|device| device.delay).collect();
            let delays = delays?.into_iter();
            // The delays of a level's devices add up. Without a topology any one device is enough, and it is unknown
            // which is tried first (tested with a live fencer).
            delays.reduce(|(least, most), (own_least, own_most)| {
                if step.level.is_some() {
                    (least.plus(own_least), most.plus(own_most))
                } else {
                    (least.min(own_least), most.max(own_most))
                }
            })
        });
        (can, delay)
    }

    fn outcome(&self, halves: &[Partition<'_, 'c>; 2]) -> SplitOutcome {
        let shoots = halves
            .each_ref()
            .map(|half| all([half.may_fence, half.can_fence_other]));
        match shoots {
            [Some(true), Some(true)] => self.race_outcome(halves),
            [Some(true), Some(false)] => SplitOutcome::OnlyOne(0),
            [Some(false), Some(true)] => SplitOutcome::OnlyOne(1),
            [Some(false), Some(false)] => SplitOutcome::NobodyFences,
            _ => SplitOutcome::Undecided,
        }
    }

    /// Decides the fence race when both partitions fence.
    fn race_outcome(&self, halves: &[Partition<'_, 'c>; 2]) -> SplitOutcome {
        if self.priority_fencing_delay() > Duration::ZERO {
            let [one, other] = halves.each_ref().map(|half| half.nodes.len());
            // A partition with the majority does not wait (`node_priority_fencing_delay`).
            return if one == other {
                SplitOutcome::ByPriority
            } else {
                SplitOutcome::Undecided
            };
        }
        match halves.each_ref().map(|half| half.delay) {
            [Some((_, most)), Some((least, _))] if most < least => SplitOutcome::FirstWins(0),
            [Some((least, _)), Some((_, most))] if most < least => SplitOutcome::FirstWins(1),
            [Some(_), Some(_)] => SplitOutcome::Either,
            _ => SplitOutcome::Undecided,
        }
    }
}

/// Returns whether `size` is more than half of `total`, or `None` if it is exactly half.
fn is_majority(size: usize, total: usize) -> Option<bool> {
    (size * 2 != total).then_some(size * 2 > total)
}
