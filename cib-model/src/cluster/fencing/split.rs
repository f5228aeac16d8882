//! Predicts the outcome of a network split of the cluster into two partitions.

use super::attempt::stopping_steps;
use super::executors::MemberSubset;
use super::logic::{all, any};
use crate::cluster::quorum::{Quorum, voting_members};
use crate::cluster::{Cluster, ClusterNode};
use crate::input::Companions;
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
pub struct Partition<'v, 'c> {
    /// The cluster nodes in the partition.
    pub nodes: Vec<&'v ClusterNode<'c>>,
    /// Whether the partition has quorum. `None` if a quorum device decides between equal halves.
    ///
    /// Without `corosync.conf`, each node has one vote, and exactly half of the votes gives `None`.
    pub has_quorum: Option<bool>,
    /// Whether the partition is allowed to fence: it has quorum, or needs none (`no-quorum-policy=ignore`). A two-node
    /// cluster is assumed to use `two_node`, which gives each node quorum.
    pub may_fence: Option<bool>,
    /// Whether the partition's own nodes are able to fence every node of the other partition.
    pub can_fence_other: Option<bool>,
    /// The minimum and maximum delay until all nodes of the other partition are fenced, or `None` if it is unknown.
    /// If the fencer can choose devices with which both partitions wait equally long, it is that time.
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
        Quorum::new(self, &Companions::default()).split(one)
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
        // A fragment may lack the device.
        if can == Some(false) && !self.knows_fence_devices() {
            return (None, None);
        }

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

    /// Returns whether the target's watchdog stops it in a split, which it does only after the loss of quorum.
    fn is_stopped_by_watchdog(
        &self,
        target: &ClusterNode<'_>,
        has_quorum: Option<bool>,
    ) -> Option<bool> {
        all([
            Some(self.is_fenced_by_watchdog(target)),
            has_quorum.map(|has_quorum| !has_quorum),
        ])
    }
}

impl<'v, 'c> Quorum<'v, 'c> {
    /// Like [`Cluster::split`], with these votes.
    pub fn split(&self, one: &[&ClusterNode<'_>]) -> Option<Split<'v, 'c>> {
        let names: HashSet<_> = one
            .iter()
            .map(|own| own.name.to_ascii_lowercase())
            .collect();
        let (first, second): (Vec<_>, Vec<_>) = voting_members(self.cluster)?
            .into_iter()
            .partition(|node| names.contains(&node.name.to_ascii_lowercase()));
        if first.is_empty() || second.is_empty() {
            return None;
        }

        let mut halves = [
            self.analyze_partition(&first, &second),
            self.analyze_partition(&second, &first),
        ];
        if let Some(race) = self.fence_race() {
            for half in &mut halves {
                half.delay = Some((race.delay, race.delay));
            }
        }
        let outcome = self.outcome(&halves);
        Some(Split { halves, outcome })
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
        if self.is_decided_by_priority() {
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

    fn analyze_partition(
        &self,
        own: &[&'v ClusterNode<'c>],
        others: &[&'v ClusterNode<'c>],
    ) -> Partition<'v, 'c> {
        let cluster = self.cluster;
        let [own_names, other_names] =
            [own, others].map(|nodes| nodes.iter().map(|node| &*node.name).collect::<Vec<_>>());
        let has_quorum = self.has_quorum_in_split(&own_names, &other_names);
        let others_have_quorum = self.has_quorum_in_split(&other_names, &own_names);

        let member_subset = cluster.member_subset(own);
        let mut can_fence = Vec::new();
        let mut delay = Some((Duration::ZERO, Duration::ZERO));
        for target in others {
            let (by_device, own_delay) = cluster.fencing_ability_and_delay(&member_subset, target);
            let by_watchdog = cluster.is_stopped_by_watchdog(target, others_have_quorum);
            can_fence.push(any([by_device, by_watchdog]));
            delay = delay
                .zip(own_delay)
                .map(|(all, own)| (all.0.max(own.0), all.1.max(own.1)));
        }

        let is_assumed_tie = self.is_assumed() && own.len() == others.len();
        Partition {
            nodes: own.to_vec(),
            has_quorum: if is_assumed_tie { None } else { has_quorum },
            may_fence: match cluster.fencing_enabled() {
                Some(false) => Some(false),
                _ => self.may_act(has_quorum),
            },
            can_fence_other: all(can_fence),
            delay,
        }
    }
}
