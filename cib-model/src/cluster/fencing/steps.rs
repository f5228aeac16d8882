//! Finds the attempts that the fencer makes for a node, in their order.

use smallvec::SmallVec;

use super::{Endpoint, FenceDevice, FencingStep, StepDevice};
use crate::cib::FencingLevel;
use crate::cluster::{Cluster, ClusterNode, Targets};
use crate::text::Span;
use crate::text::hash::HashSet;
use crate::value::Duration;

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
        let names: SmallVec<_, 4> = level.device_names().collect();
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

/// Returns the devices that name a node as a target, but that only the levels of other nodes list. `steps` are those of
/// the node.
pub fn left_out_of_levels<'v, 'c>(
    cluster: &'v Cluster<'c>,
    node: &ClusterNode<'c>,
    steps: &[FencingStep<'v, 'c>],
) -> Vec<StepDevice<'v, 'c>> {
    // Without levels, the node uses all its devices.
    if steps.iter().all(|step| step.level.is_none()) {
        return Vec::new();
    }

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
