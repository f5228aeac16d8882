//! The guests of a specification, and the monitors of their devices.

use cib_model::Span;

use super::time;
use crate::diagnostic::error::Problem;

/// A cluster node and the libvirt domain that it runs in. Equality ignores its location in the file.
#[derive(Debug, Clone, Eq)]
pub struct Guest {
    /// The node's name in the cluster.
    pub node: String,
    /// The name or UUID of the libvirt domain. Defaults to the node name as the base spells it.
    pub domain: String,
    /// The index of the guest's hypervisor in [`Spec::hypervisors`](crate::spec::Spec::hypervisors).
    pub hypervisor: usize,
    /// The monitor of the guest's device, unless the device is shared.
    pub monitor: Monitor,
    /// The delay for fencing this guest, which makes it survive a split.
    pub delay: Option<String>,
    /// Whether the domain name was defaulted from the node name.
    pub(crate) domain_is_default: bool,
    /// Whether the guest may also run on other hypervisors. It then has one entry for each.
    pub(crate) migrates: bool,
    /// The guest's location in the specification file.
    pub(crate) span: Option<Span>,
}

impl PartialEq for Guest {
    fn eq(&self, other: &Self) -> bool {
        let Self {
            node,
            domain,
            hypervisor,
            monitor,
            delay,
            domain_is_default,
            migrates,
            span: _,
        } = self;
        *node == other.node
            && *domain == other.domain
            && *hypervisor == other.hypervisor
            && *monitor == other.monitor
            && *delay == other.delay
            && *domain_is_default == other.domain_is_default
            && *migrates == other.migrates
    }
}

/// The monitor operation of a device.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Monitor {
    /// The time between two monitor runs.
    pub interval: String,
    /// The time limit for one monitor run.
    pub timeout: String,
}

impl Monitor {
    pub(super) fn check(&self) -> Result<(), Problem> {
        time::check_interval(&self.interval)?;
        time::check_timeout(&self.timeout)
    }
}

impl Default for Monitor {
    /// Returns a monitor with an interval and timeout of 60 seconds.
    ///
    /// The agent's `virsh` has no time limit of its own. The 20 seconds in its metadata are too short for SSH to a busy
    /// host, and a timeout would move or stop the device.
    fn default() -> Self {
        Self {
            interval: "60s".to_owned(),
            timeout: "60s".to_owned(),
        }
    }
}
