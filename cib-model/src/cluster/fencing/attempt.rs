//! One attempt to fence a node: a topology level, or all its devices if the node has no topology.

use smallvec::SmallVec;

use super::executors::{MemberSubset, UsableBy};
use super::{Connection, Endpoint, FenceDevice};
use crate::cib::FencingLevel;
use crate::cluster::{Cluster, ClusterNode, Targets};
use crate::facts::{self, Through};
use crate::input::Companions;
use crate::text::Span;
use crate::text::hash::HashSet;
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
    usable_by: UsableBy,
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
        let known = self.device.and_then(|device| device.known);
        match known.filter(|agent| agent.heuristic) {
            Some(agent) => !agent.confirms,
            None => self.succeeds_without_fencing(),
        }
    }

    fn succeeds_without_fencing(&self) -> bool {
        let action = self.action.as_deref();
        self.connection == Connection::Pretended || action.is_some_and(facts::leaves_node_running)
    }

    /// Like [`StepDevice::is_usable`], but only `members` are available to use the device.
    pub fn is_usable_by(
        &self,
        members: &[&ClusterNode<'_>],
        cluster: &Cluster<'c>,
    ) -> Option<bool> {
        self.is_usable_by_subset(&cluster.member_subset(members), cluster)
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
        let may = self
            .device
            .and_then(|device| cluster.may_be_used_by_any(device, member_subset));
        all([self.is_usable(), may])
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

    /// Returns whether this step succeeds if only `members` are available to use its devices.
    pub fn works_for(&self, members: &[&ClusterNode<'_>], cluster: &Cluster<'c>) -> Option<bool> {
        self.works_for_subset(&cluster.member_subset(members), cluster)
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

/// Three-valued OR: true if any value is true, otherwise `None` if any is unknown.
pub(super) fn any(all: impl IntoIterator<Item = Option<bool>>) -> Option<bool> {
    let mut known = Some(false);
    for one in all {
        match one {
            Some(true) => return Some(true),
            Some(false) => {}
            None => known = None,
        }
    }
    known
}

/// Three-valued AND: false if any value is false, otherwise `None` if any is unknown.
pub(super) fn all(all: impl IntoIterator<Item = Option<bool>>) -> Option<bool> {
    any(all.into_iter().map(|one| one.map(|one| !one))).map(|some_false| !some_false)
}

/// Returns the devices that name a node as a target, but that only the levels of other nodes list. `steps` are those of
/// the node.
pub fn left_out_of_levels<'v, 'c>(
    cluster: &'v Cluster<'c>,
    node: &ClusterNode<'c>,
    steps: &[FencingStep<'v, 'c>],
) -> Vec<StepDevice<'v, 'c>> {
    let devices = steps.iter().flat_map(|step| &step.devices);
    let listed: HashSet<_> = devices.map(|device| device.name).collect();

    let mut left_out = Vec::new();
    for device in cluster.devices_known_to_target(&node.name) {
        if !listed.contains(device.id())
            && matches!(device.targets, Targets::Known(_))
            && cluster.is_in_topology(device)
        {
            left_out.push(cluster.direct_device(device, node));
        }
    }
    left_out
}

/// # Fencing: the steps for a node
impl<'c> Cluster<'c> {
    /// Returns the steps to fence a node in the order in which the fencer tries them, or `None` if its topology is
    /// unknown.
    ///
    /// The steps of a guest node are never used: see [`Cluster::fencing_of`].
    pub fn fencing_steps(&self, node: &ClusterNode<'c>) -> Option<Vec<FencingStep<'_, 'c>>> {
        let levels = self.levels_for(node)?;
        if !levels.is_empty() {
            return Some(
                levels
                    .into_iter()
                    .map(|level| self.level_step(level, node))
                    .collect(),
            );
        }

        // Without levels, the fencer tries each device that may fence the node.
        let devices: Vec<_> = self
            .possible_devices_for(&node.name)
            .into_iter()
            .map(|device| self.direct_device(device, node))
            .collect();
        if devices.is_empty() {
            return Some(Vec::new());
        }

        Some(vec![FencingStep {
            level: None,
            index: None,
            devices,
        }])
    }

    /// Returns the endpoint of the first device that may work for a node, or `None` if the node has fencing levels.
    pub(super) fn first_endpoint_for(&self, node: &ClusterNode<'c>) -> Option<Endpoint<'c>> {
        if !self.levels_for(node)?.is_empty() {
            return None;
        }

        let device = self
            .possible_devices_for(&node.name)
            .into_iter()
            .find(|device| {
                !self
                    .eligibility(device.id(), Some(device), node)
                    .is_unusable()
            })?;
        self.endpoint(device)
    }

    /// Evaluates a device for a node that has no fencing levels.
    pub(super) fn direct_device<'v>(
        &'v self,
        device: &'v FenceDevice<'c>,
        node: &ClusterNode<'c>,
    ) -> StepDevice<'v, 'c> {
        self.step_device(device.id(), device.span(), Some(device), node, false)
    }

    fn level_step(
        &self,
        level: &'c FencingLevel<'c>,
        node: &ClusterNode<'c>,
    ) -> FencingStep<'_, 'c> {
        let names: SmallVec<[_; 4]> = level.device_names().collect();
        let shares_level = names.len() > 1;
        let device = |(name, span)| {
            let device = self.fence_device(name);
            self.step_device(name, span, device, node, shares_level)
        };
        FencingStep {
            level: Some(level),
            index: level.valid_index(),
            devices: names.into_iter().map(device).collect(),
        }
    }

    fn step_device<'v>(
        &'v self,
        name: &'c str,
        span: Span,
        device: Option<&'v FenceDevice<'c>>,
        node: &ClusterNode<'c>,
        shares_level: bool,
    ) -> StepDevice<'v, 'c> {
        let requested = self.requested_action(device, shares_level);
        let eligibility = self.eligibility(name, device, node);
        StepDevice {
            name,
            span,
            device,
            is_watchdog: eligibility.is_watchdog,
            can_fence: eligibility.can_fence,
            is_stopped: eligibility.is_stopped,
            delay: match device {
                Some(device) => self.delay_with_agent(device, &node.name),
                None => Some((Duration::ZERO, Duration::ZERO)),
            },
            timeout: requested.as_ref().and_then(|requested| requested.timeout),
            action: requested.map(|requested| requested.action),
            endpoint: device.and_then(|device| self.endpoint(device)),
            connection: eligibility.connection,
            usable_by: eligibility.usable_by,
        }
    }
}
