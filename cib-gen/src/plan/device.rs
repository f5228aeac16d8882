//! A planned fence device and its targets.

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;

use super::devices::parameter::Parameter;
use crate::agent::Agent;
use crate::spec::Monitor;

/// A fence device, and the bans that keep it off nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Device {
    /// The id of the primitive.
    pub id: String,
    /// Whether the device already exists in the base.
    pub exists: bool,
    /// Set if the device exists and matches, but cib-gen did not create it.
    pub(crate) foreign: Option<Foreign>,
    /// The index in the specification of the hypervisor that the device asks. `None` for a second level.
    pub(crate) hypervisor: Option<usize>,
    /// Whether the targets migrate, so that the device shares its level with those of their other hypervisors.
    pub(crate) is_for_migration: bool,
    /// The agent's name, as in the primitive's `type` attribute.
    pub agent: String,
    /// The nodes that the device fences.
    pub targets: Vec<Target>,
    /// The parameters that cib-gen manages.
    pub parameters: Vec<Parameter>,
    /// The monitor operation.
    pub monitor: Monitor,
    /// The nodes that the device is banned from, as spelled in the base.
    pub bans: Vec<String>,
    /// The nodes of an opt-in cluster that need a new location constraint to run the device.
    pub(crate) opt_ins: Vec<String>,
    /// Whether the device needs its own `target-role`, because the resource defaults would disable it.
    pub(crate) needs_target_role: bool,
    /// The actions that need `on-fail=restart`, because the operation defaults would take their node out of service.
    pub(crate) needs_on_fail: Vec<&'static str>,
}

/// A node to fence, and its libvirt domain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Target {
    /// The node name, as spelled in the base.
    pub node: String,
    /// The name or UUID of the libvirt domain.
    pub domain: String,
}

/// Describes a device that cib-gen did not create. Such a device is changed only with `--adopt`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Foreign {
    /// The reason why the device counts as foreign, for messages.
    pub(crate) reason: &'static str,
    /// Whether the device can be changed without affecting other resources.
    pub(crate) is_adoptable: bool,
    /// Whether `--adopt` was given.
    pub(crate) adopt_requested: bool,
}

impl Device {
    /// Returns the planned value of a parameter. `None` if it is not managed or must be absent.
    pub fn parameter(&self, name: &str) -> Option<&str> {
        let mut parameters = self.parameters.iter();
        parameters.find(|own| own.name == name)?.value.as_deref()
    }

    /// Returns the agent if it fences libvirt guests, or `None` for a second-level device.
    pub(crate) fn guest_agent(&self) -> Option<Agent> {
        Agent::named(&self.agent)
    }

    /// Whether the node is one of the device's targets.
    pub(crate) fn has_target(&self, node: &str) -> bool {
        let mut targets = self.targets.iter();
        targets.any(|target| target.node.eq_ignore_ascii_case(node))
    }

    /// Returns the corresponding device in the base, if it exists.
    pub(crate) fn existing_device<'d, 'c>(
        &self,
        cluster: &'d Cluster<'c>,
    ) -> Option<&'d FenceDevice<'c>> {
        cluster.fence_device(&self.id).filter(|_| self.exists)
    }
}

/// Whether an existing device is one of the planned devices.
pub(super) fn is_planned(device: &FenceDevice<'_>, devices: &[Device]) -> bool {
    devices
        .iter()
        .any(|planned| planned.exists && planned.id == device.id())
}
