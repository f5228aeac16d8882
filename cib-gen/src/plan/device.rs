//! A device that has to be there.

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
    /// Whether the base has it already.
    pub exists: bool,
    /// Why it is not cib-gen's own, where it is somebody else's that does what is wanted.
    pub(crate) foreign: Option<Foreign>,
    /// The agent, as the attribute `type` of a primitive has it.
    pub agent: String,
    /// Whom it is to fence.
    pub targets: Vec<Target>,
    /// The parameters that cib-gen decides about.
    pub parameters: Vec<Parameter>,
    /// The monitor operation.
    pub monitor: Monitor,
    /// The nodes that it is banned from, as the base writes them.
    pub bans: Vec<String>,
}

/// A node, and what a hypervisor calls the machine.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Target {
    /// The node, as the base writes it.
    pub node: String,
    /// The domain of libvirt.
    pub domain: String,
}

/// Why a device is not cib-gen's own. It is used as it is; changed it is only where that was asked for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Foreign {
    /// The reason, in words.
    pub(crate) reason: &'static str,
    /// Whether a change of the device would change nothing else.
    pub(crate) is_adoptable: bool,
    /// Whether that was asked for.
    pub(crate) is_adopted: bool,
}

impl Device {
    /// The value of a parameter that cib-gen decides about; none for one that the device must not have, too.
    pub fn parameter(&self, name: &str) -> Option<&str> {
        let mut parameters = self.parameters.iter();
        parameters.find(|own| own.name == name)?.value.as_deref()
    }

    /// The agent, where it is one for guests of libvirt; none for a device of the second level.
    pub(crate) fn guest_agent(&self) -> Option<Agent> {
        Agent::named(&self.agent)
    }

    /// Whether it is to fence the node.
    pub(crate) fn is_for(&self, node: &str) -> bool {
        let mut targets = self.targets.iter();
        targets.any(|target| target.node.eq_ignore_ascii_case(node))
    }

    /// The device of the base, where it has it already.
    pub(crate) fn in_base<'d, 'c>(&self, cluster: &'d Cluster<'c>) -> Option<&'d FenceDevice<'c>> {
        cluster.fence_device(&self.id).filter(|_| self.exists)
    }
}

/// Whether a device of the base is one of those that are planned.
pub(super) fn is_planned(device: &FenceDevice<'_>, devices: &[Device]) -> bool {
    devices
        .iter()
        .any(|planned| planned.exists && planned.id == device.id())
}
