//! Devices that fence any node known to their disk or cloud, and therefore usually have no host list.

use crate::cluster::Cluster;
use crate::cluster::fencing::attempt::stopping_steps;
use crate::cluster::fencing::{FenceDevice, FencingVerdict, NodeFencing, StepDevice, Targets};
use crate::facts::Through;

/// An external condition that must be true for a device without a host list to fence a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum TargetCondition {
    /// The node has a slot on the SBD disk.
    SbdSlot,
    /// The node has registered its key on the shared disks.
    DiskKey,
    /// The cloud has an instance with the name of the node.
    CloudInstance,
}

/// # Fence devices: what their success depends on
impl<'c> Cluster<'c> {
    /// Returns the condition on which a device fences a node, if it has no host list and queries a disk or a cloud
    /// instead.
    pub(crate) fn target_condition(&self, device: &FenceDevice<'c>) -> Option<TargetCondition> {
        let agent = device.known.filter(|agent| !agent.heuristic)?;
        let condition = match agent.through? {
            Through::Disk if agent.storage => TargetCondition::DiskKey,
            Through::Disk => TargetCondition::SbdSlot,
            Through::Cloud if agent.targets.is_none() => TargetCondition::CloudInstance,
            _ => return None,
        };
        // A hidden host list or a fixed plug limits the targets in an unknown way.
        let list = self.first_parameter(device, &["pcmk_host_list", "pcmk_host_map"]);
        if device.targets != Targets::Unknown || list.is_some() {
            return None;
        }
        let Some(plug) = self.fixed_plug(device) else {
            return Some(condition);
        };

        let is_for_peer = condition == TargetCondition::CloudInstance
            && self.is_used_only_against(device, plug.value.as_str());
        is_for_peer.then_some(condition)
    }

    /// Returns whether a cloud device without a host list has the other node of a pair as its fixed plug.
    pub(in crate::cluster::fencing) fn switches_other_instance(
        &self,
        device: &FenceDevice<'c>,
        node: &str,
    ) -> bool {
        self.fixed_plug(device)
            .is_some_and(|plug| plug.value.as_str() != node)
            && self.target_condition(device).is_some()
    }

    /// Returns whether a device is banned from this node, and the cluster has only one other. That one then uses the device
    /// against no third node, as in Google's guide for SAP: `port=node1`, with a ban from `node1`.
    fn is_used_only_against(&self, device: &FenceDevice<'c>, name: &str) -> bool {
        let Some(nodes @ [_, _]) = self.nodes() else {
            return false;
        };
        nodes
            .iter()
            .any(|node| node.name == name && self.may_use(device, node) == Some(false))
    }

    /// Returns a device and its [`TargetCondition`] if the node can be fenced only on such a condition.
    pub fn fencing_condition<'v>(
        &self,
        fencing: &NodeFencing<'v, 'c>,
    ) -> Option<(&'v FenceDevice<'c>, TargetCondition)> {
        let condition = |step_device: &StepDevice<'v, 'c>| {
            let device = step_device.device?;
            Some((device, self.target_condition(device)?))
        };

        let mut first = None;
        for step in stopping_steps(&fencing.steps).filter(|step| step.stops_target() == Some(true))
        {
            let usable = step
                .devices
                .iter()
                .filter(|it| it.is_usable() == Some(true));
            let mut conditions = usable.filter(|it| !it.stops_nothing()).map(condition);
            // A level needs all its devices. Without levels, one device without a condition is enough.
            let of_step = match step.level {
                Some(_) => conditions.find_map(|it| it)?,
                None => conditions.reduce(|one, other| other.and(one))??,
            };
            first.get_or_insert(of_step);
        }
        first.filter(|_| fencing.verdict == FencingVerdict::Covered)
    }
}
