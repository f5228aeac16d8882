//! The libvirt drivers that connect to a hypervisor directly, without a libvirt daemon.

use crate::facts::DIRECT_DRIVERS;

/// A libvirt driver that connects to its host over HTTPS with a user name and password, instead of through a libvirt
/// daemon.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct DirectDriver {
    /// The driver name in a URI.
    pub name: &'static str,
    /// The default port.
    pub port: u16,
    /// The service name in libvirt's `auth.conf`, as in `[auth-SERVICE-HOST]`.
    pub service: &'static str,
    /// The agent from fence-agents that can fence the guests of such a host.
    pub agent: Option<&'static str>,
}

/// Returns the driver with this name if it connects without a daemon. Ignores case.
pub(crate) fn direct_driver(name: &str) -> Option<&'static DirectDriver> {
    let mut drivers = DIRECT_DRIVERS.iter();
    drivers.find(|driver| driver.name.eq_ignore_ascii_case(name))
}
