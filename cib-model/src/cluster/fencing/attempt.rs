//! Decides what one attempt to fence a node does.
//!
//! Succeeding and stopping the node are two questions:
//!
//! | device | succeeds | stops the node |
//! |---|---|---|
//! | `fence_ipmilan` | yes | yes |
//! | the same, banned from all other nodes | no | no |
//! | `fence_heuristics_ping`, or `pcmk_reboot_action=monitor` | yes | no: a false success |
//! | `fence_kdump` | only if the node has crashed | no |

use super::executors::{MemberSubset, UsableBy};
use super::logic::{all, any};
use super::{Connection, Endpoint, FenceDevice};
use crate::cib::FencingLevel;
use crate::cluster::{Cluster, ClusterNode};
use crate::facts::{self, Through};
use crate::input::Companions;
use crate::text::Span;
use crate::value::Duration;

/// The reserved device name that refers to the target's own watchdog in a fencing level.
pub const WATCHDOG: &str = "watchdog";

/// One attempt to fence a node: a topology level, or all its devices if the node has no topology.
#[derive(Debug, Clone)]
pub struct FencingStep<'v, 'c> {
    /// The fencing level, or `None` if the node has no topology.
    pub level: Option<&'c FencingLevel<'c>>,
    /// The index of the level.
    pub index: Option<u8>,
    /// The devices. In a level, all must succeed; without a topology, any one is enough.
    pub devices: Vec<StepDevice<'v, 'c>>,
}

/// A fence device in a [`FencingStep`], evaluated for one target node.
#[derive(Debug, Clone)]
pub struct StepDevice<'v, 'c> {
    /// The device name as the level lists it, or else the device's id.
    pub name: &'c str,
    /// The span of the name in the level, or else of the device's id.
    pub span: Span,
    /// The device, or `None` if no fence device has this name.
    pub device: Option<&'v FenceDevice<'c>>,
    /// Whether this entry is the target's watchdog rather than a device.
    pub is_watchdog: bool,
    /// Whether the device can fence the target, or `None` if that depends on querying the agent.
    pub can_fence: Option<bool>,
    /// Whether the device is configured to be stopped, so that no node can use it.
    pub is_stopped: bool,
    /// The minimum and maximum delay, including the agent's own, or `None` if it depends on a rule.
    pub delay: Option<(Duration, Duration)>,
    /// The action passed to the agent, or `None` if it depends on a rule.
    pub action: Option<String>,
    /// The timeout of the action.
    pub timeout: Option<Duration>,
    /// The host or disk that the device connects to, if known.
    pub endpoint: Option<Endpoint<'c>>,
    /// Whether the device's parameters allow it to connect.
    pub connection: Connection,
    pub(super) usable_by: UsableBy,
}

impl<'c> StepDevice<'_, 'c> {
    /// Returns whether the device works after the target has failed: it exists, is not stopped, can fence the target,
    /// can connect, and another cluster node may use it.
    pub fn is_usable(&self) -> Option<bool> {
        self.usable_by.other_node
    }

    /// Like [`StepDevice::is_usable`], but never true for an unknown agent, which may not even exist.
    fn is_known_to_work(&self) -> Option<bool> {
        let is_known = self
            .device
            .is_none_or(|device| device.known.is_some() || device.resource.known_agent().is_some());
        all([self.is_usable(), is_known.then_some(true)])
    }

    /// Returns whether the agent only runs a check or sends a notification, and does not fence.
    pub fn is_heuristic(&self) -> bool {
        let known = self.device.and_then(|device| device.known);
        known.is_some_and(|agent| agent.heuristic)
    }

    /// Returns whether the device leaves the target running: its agent is a heuristic, its action is one such as
    /// `monitor`, or it uses libvirt's `test` driver.
    pub fn stops_nothing(&self) -> bool {
        self.is_heuristic() || self.succeeds_without_fencing()
    }

    /// Returns whether the device may report success while the target keeps running.
    fn may_succeed_falsely(&self) -> bool {
        match self.device.and_then(|device| device.known) {
            // `fence_kdump` confirms that the node is down, but `fence_heuristics_ping` does not.
            Some(agent) if agent.heuristic => !agent.confirms,
            _ => self.succeeds_without_fencing(),
        }
    }

    fn succeeds_without_fencing(&self) -> bool {
        let action = self.action.as_deref();
        self.connection == Connection::Pretended || action.is_some_and(facts::leaves_node_running)
    }

    pub(super) fn is_usable_by_subset(
        &self,
        member_subset: &MemberSubset,
        cluster: &Cluster<'c>,
    ) -> Option<bool> {
        if self.is_watchdog {
            return Some(true);
        }

        // `is_usable` knows whether a device that is not defined here can exist.
        let is_allowed = self
            .device
            .and_then(|device| cluster.may_be_used_by_any(device, member_subset));
        all([self.is_usable(), is_allowed])
    }

    /// Whether the device's hypervisor is the node itself, by name or by an address in `corosync.conf`.
    pub fn connects_to(&self, node: &ClusterNode<'_>, companions: &Companions<'_>) -> bool {
        self.endpoint.as_ref().is_some_and(|endpoint| {
            endpoint.through == Through::Hypervisor && endpoint.is_node(&node.name, companions)
        })
    }

    /// Returns whether only the target may use the device, which is useless once the target has failed.
    pub fn runs_only_on_target(&self) -> bool {
        self.usable_by.target == Some(true) && self.usable_by.other_node == Some(false)
    }
}

impl<'v, 'c> FencingStep<'v, 'c> {
    /// Returns whether this step succeeds after the target has failed, or `None` if that is unknown.
    pub fn works(&self) -> Option<bool> {
        self.combine_device_results(StepDevice::is_usable)
    }

    /// Returns whether this step succeeds and actually stops the target. Heuristic devices do not stop it.
    pub(super) fn stops_target(&self) -> Option<bool> {
        let stopping = self.devices.iter().filter(|device| !device.stops_nothing());
        let stops = any(stopping.map(StepDevice::is_known_to_work));

        // Without a topology, the fencer may pick any device, and tries no other after a false success.
        let pretends = |device: &StepDevice<'_, '_>| {
            device.may_succeed_falsely() && device.is_usable() != Some(false)
        };
        if self.level.is_none() && stops != Some(false) && self.devices.iter().any(pretends) {
            return None;
        }

        all([
            self.combine_device_results(StepDevice::is_known_to_work),
            stops,
        ])
    }

    /// Returns whether this step may report success while the target keeps running, so that the fencer tries no later
    /// level.
    pub fn may_report_false_success(&self) -> bool {
        self.devices.iter().all(StepDevice::may_succeed_falsely) && self.works() != Some(false)
    }

    pub(super) fn works_for_subset(
        &self,
        member_subset: &MemberSubset,
        cluster: &Cluster<'c>,
    ) -> Option<bool> {
        self.combine_device_results(|device| device.is_usable_by_subset(member_subset, cluster))
    }

    /// Returns a copy of the step in which the devices whose hypervisor is `node` are unusable.
    pub(super) fn without_devices_hosted_on(
        &self,
        node: &ClusterNode<'_>,
        companions: &Companions<'_>,
    ) -> Self {
        let mut step = self.clone();
        for device in &mut step.devices {
            if device.connects_to(node, companions) {
                device.usable_by = UsableBy::both(Some(false));
            }
        }
        step
    }

    /// Returns whether this step would succeed if the target could fence itself.
    pub(super) fn works_with_self_fencing(&self) -> Option<bool> {
        self.combine_device_results(|device| {
            any([device.usable_by.target, device.usable_by.other_node])
        })
    }

    fn combine_device_results(
        &self,
        usable: impl Fn(&StepDevice<'v, 'c>) -> Option<bool>,
    ) -> Option<bool> {
        let devices = self.devices.iter().map(usable);
        if self.level.is_some() {
            all(devices)
        } else {
            any(devices)
        }
    }
}

/// Returns the steps that can stop a running node.
///
/// A heuristic step stops nothing. If one of its devices confirms that a node is down, it fails on a running node and
/// is skipped. Otherwise it succeeds, and the fencer tries no later step.
pub(super) fn stopping_steps<'s, 'v, 'c>(
    steps: &'s [FencingStep<'v, 'c>],
) -> impl Iterator<Item = &'s FencingStep<'v, 'c>> {
    let steps = steps
        .iter()
        .take_while(|step| !step.may_report_false_success());
    steps.filter(|step| !step.devices.iter().all(StepDevice::stops_nothing))
}
