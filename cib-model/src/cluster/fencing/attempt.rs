//! One way to fence a node: a level of its topology, or all devices together where it has none.

use smallvec::SmallVec;

use super::executors::Party;
use super::{Connection, Endpoint, FenceDevice};
use crate::cib::FencingLevel;
use crate::cluster::{Cluster, ClusterNode};
use crate::facts::{self, Through};
use crate::input::Companions;
use crate::text::Span;
use crate::value::Duration;

/// What stands in a level for the watchdog of the node itself; no device may be called so.
pub const WATCHDOG: &str = "watchdog";

/// One way to fence a node.
#[derive(Debug, Clone)]
pub struct FencingStep<'v, 'c> {
    /// The level of the fencing topology; none where there is no topology for the node.
    pub level: Option<&'c FencingLevel<'c>>,
    /// The index of the level.
    pub index: Option<u8>,
    /// The devices. In a level all have to succeed; without topology any one is enough.
    pub devices: Vec<StepDevice<'v, 'c>>,
}

/// A device as it stands to one node that it is to fence.
#[derive(Debug, Clone)]
pub struct StepDevice<'v, 'c> {
    /// The name in the level, else the device's id.
    pub name: &'c str,
    /// Where the level names it, else the device's id.
    pub span: Span,
    /// The device; none where there is no fence device of that name.
    pub device: Option<&'v FenceDevice<'c>>,
    /// Whether this is not a device but the watchdog of the node.
    pub is_watchdog: bool,
    /// Whether it can fence the node. None where only the agent can tell.
    pub can_fence: Option<bool>,
    /// Whether it is told to stay stopped, so that nobody can use it.
    pub is_stopped: bool,
    /// How long it waits first, at least and at most, its agent included. None where a rule decides.
    pub delay: Option<(Duration, Duration)>,
    /// The action that its agent is given. None where a rule decides.
    pub action: Option<String>,
    /// How long that may take.
    pub timeout: Option<Duration>,
    /// What it fences through, where that is known.
    pub endpoint: Option<Endpoint<'c>>,
    /// What it reaches by its parameters.
    pub connection: Connection,
    /// Whether it can be used by the node itself alone, or by another member, in that order.
    usable: [Option<bool>; 2],
}

impl<'c> StepDevice<'_, 'c> {
    /// Whether it works when the node is gone: the device is there and not stopped, can fence the node, is not refused
    /// a connection, and another member may use it.
    pub fn is_usable(&self) -> Option<bool> {
        self.usable[1]
    }

    /// Whether its agent stops nothing, and only finds something out or tells others.
    pub fn is_heuristic(&self) -> bool {
        let known = self.device.and_then(|device| device.known);
        known.is_some_and(|agent| agent.heuristic)
    }

    /// Whether it stops nothing: by its agent, because that is told to do something after which a node runs as before,
    /// to `monitor` for example, or because it only pretends to reach a hypervisor.
    pub fn stops_nothing(&self) -> bool {
        self.is_heuristic() || self.succeeds_idly()
    }

    /// Whether it stops nothing, and yet may succeed where the node lives.
    fn pretends(&self) -> bool {
        let known = self.device.and_then(|device| device.known);
        match known.filter(|agent| agent.heuristic) {
            Some(agent) => !agent.confirms,
            None => self.succeeds_idly(),
        }
    }

    fn succeeds_idly(&self) -> bool {
        let action = self.action.as_deref();
        self.connection == Connection::Pretended || action.is_some_and(facts::leaves_node_running)
    }

    /// As [`StepDevice::is_usable`], if none but these members are there to use it.
    pub fn is_usable_by(
        &self,
        members: &[&ClusterNode<'_>],
        cluster: &Cluster<'c>,
    ) -> Option<bool> {
        self.is_usable_by_party(&cluster.party(members), cluster)
    }

    pub(super) fn is_usable_by_party(&self, party: &Party, cluster: &Cluster<'c>) -> Option<bool> {
        if self.is_watchdog {
            return Some(true);
        }
        let may = self
            .device
            .map_or(Some(false), |it| cluster.may_be_used_by_any(it, party));
        all([self.is_usable(), may])
    }

    /// Whether the device's hypervisor is the node itself, by name or by an address in `corosync.conf`.
    pub fn connects_to(&self, node: &ClusterNode<'_>, companions: &Companions<'_>) -> bool {
        self.endpoint.as_ref().is_some_and(|endpoint| {
            endpoint.through == Through::Hypervisor && endpoint.is_node(&node.name, companions)
        })
    }

    /// Whether the node itself is the only one that may use it, which it cannot when it has failed.
    pub fn runs_only_on_target(&self) -> bool {
        self.usable[0] == Some(true) && self.usable[1] == Some(false)
    }
}

impl<'v, 'c> FencingStep<'v, 'c> {
    /// Whether this way works when the node is gone. None where the document cannot tell.
    pub fn works(&self) -> Option<bool> {
        self.combine(StepDevice::is_usable)
    }

    /// Whether this way works and stops the node: devices that only find something out stop nothing.
    pub(super) fn stops(&self) -> Option<bool> {
        let stopping = self.devices.iter().filter(|device| !device.stops_nothing());
        let stops = any(stopping.map(StepDevice::is_usable));
        // Without a level any device may be taken, and no other after one that pretends.
        let pretends =
            |device: &StepDevice<'_, '_>| device.pretends() && device.is_usable() != Some(false);
        if self.level.is_none() && stops != Some(false) && self.devices.iter().any(pretends) {
            return None;
        }
        all([self.works(), stops])
    }

    /// Whether it is known to stop nothing, and yet may succeed where the node lives, so that no later way is tried.
    pub fn only_pretends(&self) -> bool {
        self.devices.iter().all(StepDevice::pretends) && self.works() != Some(false)
    }

    /// Whether this way works if none but these members are there.
    pub fn works_for(&self, members: &[&ClusterNode<'_>], cluster: &Cluster<'c>) -> Option<bool> {
        self.works_for_party(&cluster.party(members), cluster)
    }

    pub(super) fn works_for_party(&self, party: &Party, cluster: &Cluster<'c>) -> Option<bool> {
        self.combine(|device| device.is_usable_by_party(party, cluster))
    }

    /// Returns the step with the devices marked unusable whose hypervisor is this node.
    pub(super) fn without_host(&self, node: &ClusterNode<'_>, companions: &Companions<'_>) -> Self {
        let mut step = self.clone();
        for device in &mut step.devices {
            if device.connects_to(node, companions) {
                device.usable = [Some(false); 2];
            }
        }
        step
    }

    /// Whether this way would work if the node could fence itself.
    pub(super) fn works_by_target(&self) -> Option<bool> {
        self.combine(|device| any(device.usable))
    }

    fn combine(&self, usable: impl Fn(&StepDevice<'v, 'c>) -> Option<bool>) -> Option<bool> {
        let devices = self.devices.iter().map(usable);
        if self.level.is_some() {
            all(devices)
        } else {
            any(devices)
        }
    }
}

/// The ways of these that stop a node that lives. One that only finds something out stops nothing: it fails if one of
/// its devices confirms that the node has stopped, and else succeeds, so that no later one is tried.
pub(super) fn shooting<'s, 'v, 'c>(
    steps: &'s [FencingStep<'v, 'c>],
) -> impl Iterator<Item = &'s FencingStep<'v, 'c>> {
    let steps = steps.iter().take_while(|step| !step.only_pretends());
    steps.filter(|step| !step.devices.iter().all(StepDevice::stops_nothing))
}

/// Whether one is true, as far as that is known.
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

/// Whether none is false, as far as that is known.
pub(super) fn all(all: impl IntoIterator<Item = Option<bool>>) -> Option<bool> {
    any(all.into_iter().map(|one| one.map(|one| !one))).map(|some_false| !some_false)
}

impl<'c> Cluster<'c> {
    /// The ways to fence a node in the order in which the fencer tries them. None where the topology of the node is
    /// not known. Those of a guest node are never used: see [`Cluster::fencing_of`].
    pub fn fencing_steps(&self, node: &ClusterNode<'c>) -> Option<Vec<FencingStep<'_, 'c>>> {
        let levels = self.levels_for(node)?;
        let steps: Vec<_> = levels
            .into_iter()
            .map(|level| self.level_step(level, node))
            .collect();
        if !steps.is_empty() {
            return Some(steps);
        }
        let step = FencingStep {
            level: None,
            index: None,
            devices: self.devices_without_level(node).collect(),
        };
        Some(Vec::from_iter((!step.devices.is_empty()).then_some(step)))
    }

    /// What the first device fences through that works for a node or might. None for a node with levels.
    pub(super) fn first_endpoint_for(&self, node: &ClusterNode<'c>) -> Option<Endpoint<'c>> {
        self.levels_for(node).filter(Vec::is_empty)?;
        let mut devices = self.devices_meant_for(&node.name).into_iter();
        self.endpoint(devices.find(|it| !self.fitness(it.id(), Some(it), node).fails())?)
    }

    fn devices_without_level(
        &self,
        node: &ClusterNode<'c>,
    ) -> impl Iterator<Item = StepDevice<'_, 'c>> {
        let devices = self.devices_meant_for(&node.name).into_iter();
        devices.map(|it| self.step_device(it.id(), it.span(), Some(it), node, false))
    }

    fn level_step(
        &self,
        level: &'c FencingLevel<'c>,
        node: &ClusterNode<'c>,
    ) -> FencingStep<'_, 'c> {
        let names: SmallVec<[_; 4]> = level.device_names().collect();
        let together = names.len() > 1;
        let device = |(name, span)| {
            let device = self.fence_device(name);
            self.step_device(name, span, device, node, together)
        };
        FencingStep {
            level: Some(level),
            index: level.valid_index(),
            devices: names.into_iter().map(device).collect(),
        }
    }

    pub(super) fn step_device<'v>(
        &'v self,
        name: &'c str,
        span: Span,
        device: Option<&'v FenceDevice<'c>>,
        node: &ClusterNode<'c>,
        together: bool,
    ) -> StepDevice<'v, 'c> {
        let told = self.told(device, together);
        let fitness = self.fitness(name, device, node);
        StepDevice {
            name,
            span,
            device,
            is_watchdog: fitness.is_watchdog,
            can_fence: fitness.can_fence,
            is_stopped: fitness.is_stopped,
            delay: match device {
                Some(device) => self.delay_with_agent(device, &node.name),
                None => Some((Duration::ZERO, Duration::ZERO)),
            },
            timeout: told.as_ref().and_then(|told| told.timeout),
            action: told.map(|told| told.action),
            endpoint: device.and_then(|device| self.endpoint(device)),
            connection: fitness.connection,
            usable: fitness.usable,
        }
    }
}
