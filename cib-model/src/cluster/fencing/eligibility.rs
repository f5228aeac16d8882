//! Checks whether a device is usable against a node, regardless of its action and timing.

use super::device::plug_conflict::plug_conflict;
use super::device::plug_defect::plug_defect;
use super::executors::UsableBy;
use super::logic::all;
use super::{Connection, FenceDevice, WATCHDOG};
use crate::cluster::{Cluster, ClusterNode};
use crate::facts::FenceAgent;

/// The usability of a device against one node. The fields match those of [`StepDevice`](super::StepDevice).
pub(super) struct Eligibility {
    pub(super) is_watchdog: bool,
    pub(super) can_fence: Option<bool>,
    pub(super) is_stopped: bool,
    pub(super) connection: Connection,
    pub(super) usable_by: UsableBy,
}

impl Eligibility {
    /// Returns whether the device is known not to work after the target has failed.
    pub(super) fn is_unusable(&self) -> bool {
        self.usable_by.other_node == Some(false)
    }
}

/// # Fencing: failing levels
impl<'c> Cluster<'c> {
    /// Returns whether the fencer asks the agent about the node's plug in `pcmk_host_map`. Fencing needs that plug to
    /// exist with a static list too.
    fn asks_for_mapped_plug(&self, device: &FenceDevice<'c>, node: &str) -> bool {
        let check = device
            .parameter("pcmk_host_check")
            .filter(|check| !check.conditional);
        let action = match check.map(|check| check.value.as_str()) {
            Some("status") => "status",
            Some("dynamic-list") => "list",
            _ => return false,
        };

        device
            .resource
            .known_agent()
            .is_some_and(|agent| agent.can(action))
            && device
                .known
                .is_some_and(|agent| agent.libvirt && agent.targets.is_none())
            && self.fixed_plug(device).is_none()
            && self.plug(device, node).is_some()
    }

    /// Returns whether a BMC without a host list is in the levels of this node alone. The fencer asks it for the status of
    /// the target, and a BMC answers for any name.
    fn is_bmc_of(&self, device: &FenceDevice<'c>, node: &ClusterNode<'_>) -> bool {
        const LISTS: [&str; 3] = ["pcmk_host_list", "pcmk_host_map", "pcmk_host_check"];
        let metadata = device.resource.known_agent();
        device.known.is_some_and(FenceAgent::is_onboard)
            && metadata.is_some_and(|agent| agent.can("status") && !agent.can("list"))
            && self.first_parameter(device, &LISTS).is_none()
            && self
                .only_level_target(device)
                .is_some_and(|target| node.is_named(target.as_str()))
    }

    /// Like [`Cluster::connection`], and also checks the plug that the agent receives for `node`.
    fn connection_for(&self, device: &FenceDevice<'c>, node: &str) -> Connection {
        let connection = self.connection(device);
        if connection == Connection::Refused
            || plug_defect(self, device, node).is_some_and(|defect| defect.is_fatal())
        {
            return Connection::Refused;
        }
        match plug_conflict(self, device, node) {
            Some(conflict) if conflict.is_fatal => conflict.result(self, device),
            _ => connection,
        }
    }

    /// Checks whether the device called `name` is usable against `node`. `device` is `None` if there is no such device.
    pub(super) fn eligibility(
        &self,
        name: &str,
        device: Option<&FenceDevice<'c>>,
        node: &ClusterNode<'c>,
    ) -> Eligibility {
        let Some(device) = device else {
            let is_watchdog = name == WATCHDOG && self.has_watchdog_fencing();
            let is_known = is_watchdog || self.knows_fence_devices();
            return Eligibility {
                is_watchdog,
                can_fence: Some(is_watchdog),
                is_stopped: false,
                connection: Connection::Possible,
                usable_by: UsableBy::both(is_known.then_some(is_watchdog)),
            };
        };

        let can_fence = self.can_be_fenced_by(&node.name, device);
        let is_stopped = self.is_stopped(&device.resource).is_some();
        let connection = match can_fence {
            Some(false) => self.connection(device),
            _ => self.connection_for(device, &node.name),
        };
        let reaches = match connection {
            Connection::Refused => Some(false),
            Connection::OfOneUser => None,
            Connection::Possible | Connection::Pretended => Some(true),
        };

        let is_presumed = can_fence.is_none()
            && (self.target_condition(device).is_some()
                || self.asks_for_mapped_plug(device, &node.name)
                || self.is_bmc_of(device, node));
        let is_target =
            can_fence.or(is_presumed.then(|| !self.switches_other_instance(device, &node.name)));
        let has_open_role = self.parsed().is_script
            && self
                .meta(&device.resource, "target-role")
                .is_some_and(|role| role.is_hidden());

        // The fencer refuses this device without a watchdog timeout, which a fragment may leave to another file.
        let has_open_timeout = device.agent() == "fence_watchdog"
            && !self.knows_options()
            && !self.sets_watchdog_timeout();

        let allowed = self.usable_by_target_and_others(device, node);
        let works = all([
            (!has_open_role).then_some(!is_stopped),
            (!has_open_timeout).then_some(true),
            is_target,
            reaches,
        ]);
        Eligibility {
            is_watchdog: false,
            can_fence,
            is_stopped,
            connection,
            usable_by: UsableBy {
                target: all([works, allowed.target]),
                other_node: all([works, allowed.other_node]),
            },
        }
    }
}
