//! The drivers of libvirt that connect to their hosts themselves.

use crate::facts::DIRECT_DRIVERS;

/// How a driver of libvirt reaches a host without libvirt's daemon there: by HTTPS, with a user and a password.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct DirectDriver {
    /// As written in a URI.
    pub name: &'static str,
    /// The default port.
    pub port: u16,
    /// What libvirt's `auth.conf` calls the service, in `[auth-SERVICE-HOST]`.
    pub service: &'static str,
    /// The agent of fence-agents that fences machines of such a host.
    pub agent: Option<&'static str>,
}

/// How the driver of that name reaches its hosts, where it does so itself; case does not count.
///
/// ```
/// use cib_model::facts;
///
/// assert_eq!(facts::direct_driver("esx").unwrap().port, 443);
/// assert!(facts::direct_driver("qemu").is_none());
/// ```
pub fn direct_driver(name: &str) -> Option<&'static DirectDriver> {
    let mut drivers = DIRECT_DRIVERS.iter();
    drivers.find(|driver| driver.name.eq_ignore_ascii_case(name))
}
