//! Decides whether the two nodes of a cluster fence each other at the same moment in a split.

use super::StepDevice;
use crate::cluster::quorum::{Quorum, voting_members};
use crate::cluster::{Cluster, ClusterNode};
use crate::value::{Duration, Scalar as _, Score};

/// A split in which both nodes may fence, and nothing makes one of them faster.
#[derive(Debug, Clone)]
pub struct FenceRace<'v, 'c> {
    /// The fencing of each node by the other.
    pub targets: [RaceTarget<'v, 'c>; 2],
    /// The time that both wait.
    pub delay: Duration,
}

/// One node of a [`FenceRace`].
#[derive(Debug, Clone)]
pub struct RaceTarget<'v, 'c> {
    /// The node.
    pub node: &'v ClusterNode<'c>,
    /// The devices that the other node tries first: all of one level, or else any one of them.
    pub tried_first: Vec<StepDevice<'v, 'c>>,
    /// Those of the devices that fence the node after exactly the delay of the race. Never empty.
    pub racing: Vec<StepDevice<'v, 'c>>,
}

/// One way in which the fencer can begin, with a delay that is not random.
struct Attempt<'v, 'c> {
    delay: Duration,
    devices: Vec<StepDevice<'v, 'c>>,
}

impl<'v, 'c> Quorum<'v, 'c> {
    /// Returns the fence race of a two-node cluster, if it has one.
    pub fn fence_race(&self) -> Option<FenceRace<'v, 'c>> {
        if self.is_decided_by_priority() {
            return None;
        }
        self.race_of_devices()
    }

    /// Returns whether only `priority-fencing-delay` prevents a race, and the totals of the nodes are not known.
    pub fn assumes_different_priorities(&self) -> bool {
        self.has_equal_priorities.is_none()
            && self.is_decided_by_priority()
            && self.race_of_devices().is_some()
    }

    /// Returns whether `priority-fencing-delay` makes one partition wait.
    pub(crate) fn is_decided_by_priority(&self) -> bool {
        has_priority_delay(self.cluster) && self.has_equal_priorities != Some(true)
    }

    /// Returns the race that the delays of the devices leave.
    fn race_of_devices(&self) -> Option<FenceRace<'v, 'c>> {
        self.race_between(self.cluster.fencing_pair()?)
    }

    /// Returns whether two nodes have a fence race as soon as fencing is enabled.
    pub fn would_race_if_enabled(&self) -> bool {
        let pair = voting_members(self.cluster).and_then(|members| members.try_into().ok());
        !self.is_decided_by_priority() && pair.and_then(|pair| self.race_between(pair)).is_some()
    }

    fn race_between(&self, [one, other]: [&'v ClusterNode<'c>; 2]) -> Option<FenceRace<'v, 'c>> {
        let cluster = self.cluster;

        // With a quorum device or a tie breaker, only one node may fence, and without `two_node` neither.
        for (own, peer) in [(one, other), (other, one)] {
            let has_quorum = self.has_quorum_in_split(&[&own.name], &[&peer.name]);
            // If sbd has a disk, the nodes race, and otherwise it resets both.
            let depends_on_sbd = has_quorum == Some(true) && self.resets_survivor().is_none();
            if self.may_act(has_quorum) != Some(true) && !depends_on_sbd {
                return None;
            }
        }

        let (of_one, attempts_on_one) = first_attempts(cluster, one)?;
        let (of_other, attempts_on_other) = first_attempts(cluster, other)?;
        let delays = attempts_on_one.iter().map(|attempt| attempt.delay);
        let delay = delays
            .filter(|delay| attempts_on_other.iter().any(|peer| peer.delay == *delay))
            .min()?;

        let target = |node, tried_first, attempts: Vec<Attempt<'v, 'c>>| {
            let equal = attempts
                .into_iter()
                .filter(|attempt| attempt.delay == delay);
            RaceTarget {
                node,
                tried_first,
                racing: equal.flat_map(|attempt| attempt.devices).collect(),
            }
        };
        Some(FenceRace {
            targets: [
                target(one, of_one, attempts_on_one),
                target(other, of_other, attempts_on_other),
            ],
            delay,
        })
    }
}

/// # Fencing: two nodes
impl<'c> Cluster<'c> {
    /// Returns the nodes of a two-node cluster in which only the device delays decide a fence race: fencing is enabled,
    /// and no `priority-fencing-delay` is in effect. If the document lists no nodes, uses those that it names.
    pub fn split_of_two(&self) -> Option<[&ClusterNode<'c>; 2]> {
        self.fencing_pair().filter(|_| !has_priority_delay(self))
    }

    /// Returns the nodes of a two-node cluster that fences, unless its `priority-fencing-delay` is hidden.
    fn fencing_pair(&self) -> Option<[&ClusterNode<'c>; 2]> {
        // A script that creates fence devices would also set these options.
        let has_default = self.parsed().is_script && self.option("fencing-enabled").is_none();
        let is_enabled = has_default || self.fencing_enabled() == Some(true);
        let delay = self.option("priority-fencing-delay");
        if !is_enabled || delay.is_some_and(|delay| delay.is_hidden()) {
            return None;
        }
        voting_members(self)?.try_into().ok()
    }
}

/// Returns whether `priority-fencing-delay` is set, and has priorities to compare.
fn has_priority_delay(cluster: &Cluster<'_>) -> bool {
    cluster.priority_fencing_delay() > Duration::ZERO && !lacks_priorities(cluster)
}

/// Returns whether the cluster has services, and none has a `priority`. All nodes are then equally important.
pub fn lacks_priorities(cluster: &Cluster<'_>) -> bool {
    let mut resources = cluster.primitives().iter();
    let has_services = resources.any(|primitive| primitive.class() != "stonith");
    let mut priorities = cluster.metas_in_force("priority");
    cluster.knows_resources()
        && has_services
        && priorities.all(|(_, priority)| {
            !priority.conditional && Score::read(priority.value.as_str()) == Ok(Score::ZERO)
        })
}

/// Returns the devices that are tried first for a node, and the attempts with a fixed delay that they allow.
fn first_attempts<'v, 'c>(
    cluster: &'v Cluster<'c>,
    node: &ClusterNode<'c>,
) -> Option<(Vec<StepDevice<'v, 'c>>, Vec<Attempt<'v, 'c>>)> {
    let fencing = cluster.fencing_of(node);
    let devices: Vec<_> = fencing.tried_first()?.into_iter().cloned().collect();

    // The devices of a level run one after the other. Without levels, the fencer uses any one of them.
    let has_levels = fencing.steps.iter().any(|step| step.level.is_some());
    let size = if has_levels { devices.len().max(1) } else { 1 };
    let attempts = devices
        .chunks(size)
        .filter_map(|together| attempt(cluster, together))
        .collect();
    Some((devices, attempts))
}

/// Returns the attempt with these devices, unless one of them avoids a race.
fn attempt<'v, 'c>(
    cluster: &Cluster<'c>,
    devices: &[StepDevice<'v, 'c>],
) -> Option<Attempt<'v, 'c>> {
    let mut delay = Duration::ZERO;
    for step_device in devices {
        let (least, most) = step_device.delay?;
        // A disk lets only one node remove the key of the other. `fence-delay-unreadable` reports an invalid delay.
        let is_exempt = step_device.device.is_some_and(|device| {
            device.known.is_some_and(|agent| agent.storage) || cluster.has_unread_delay(device)
        });
        // A `fence_watchdog` device powers nothing off, even if Pacemaker refuses it.
        let is_watchdog = step_device.is_watchdog
            || step_device
                .device
                .is_some_and(|device| device.agent() == "fence_watchdog");
        if least != most || is_exempt || is_watchdog {
            return None;
        }
        delay = delay.plus(least);
    }

    let mut devices = devices.to_vec();
    devices.retain(|device| !device.is_heuristic());
    (!devices.is_empty()).then_some(Attempt { delay, devices })
}
