//! Reconstructs a hypervisor's URI from the parameters of a fence device.

use std::net::IpAddr;

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::FenceDevice;
use cib_model::libvirt::LibvirtUri;

use crate::agent::Agent;
use crate::base::ids;
use crate::plan::is_named_for_host;
use crate::spec::hypervisor::validate::LOCAL_TRANSPORTS;
use crate::spec::{ADDRESS, ssh_options};

/// The reserved top-level domain (RFC 2606) for the placeholder of an unknown host.
pub(super) const PLACEHOLDER_DOMAIN: &str = "invalid";

/// Whether the URI already expresses this parameter.
pub(super) fn is_in_uri(uri: &str, agent: Agent, setting: &Setting<'_>) -> bool {
    match agent {
        Agent::Virsh => setting.name == "identity_file",
        Agent::Virt if setting.name == ADDRESS => {
            let host = LibvirtUri::parse(uri).ok().and_then(|uri| uri.host);
            host.is_some_and(|host| host.text == setting.value.as_str())
        }
        _ => false,
    }
}

/// An existing fence device with a supported libvirt agent.
pub(super) struct ExistingDevice<'f, 'c> {
    pub(super) device: &'f FenceDevice<'c>,
    pub(super) agent: Agent,
    pub(super) cluster: &'f Cluster<'c>,
}

impl<'c> ExistingDevice<'_, 'c> {
    /// Returns the value of a device parameter, unless it is hidden.
    pub(super) fn parameter(&self, name: &str) -> Option<&'c str> {
        let setting = self.device.parameter(name);
        Some(setting.filter(|own| !own.is_hidden())?.value.as_str())
    }
}

impl ExistingDevice<'_, '_> {
    /// Reconstructs the hypervisor's URI, or returns the reason why that is impossible.
    pub(super) fn uri(&self) -> Result<String, String> {
        match self.agent {
            Agent::Libvirt => match self.parameter("hypervisor_uri") {
                Some(uri) => Ok(uri.trim().to_owned()),
                None => Err("it has no `hypervisor_uri`".to_owned()),
            },
            Agent::Virsh => self.virsh_uri(),
            Agent::Virt => self.virt_uri(),
            Agent::Xvm => Ok(self.virtd_uri(None)),
        }
    }

    /// Builds the URI from the parameters of `fence_virsh`. The driver comes from `ssh_options`, and defaults to
    /// `qemu:///system`.
    fn virsh_uri(&self) -> Result<String, String> {
        let host = self.parameter("ip").or_else(|| self.parameter("ipaddr"));
        let host = host.ok_or("it has no `ip`")?;
        // `ip=qemu+ssh://kvm1/system` means `kvm1`.
        let in_uri = LibvirtUri::parse(host).ok().and_then(|uri| uri.host);
        let host = in_uri.map_or(host, |host| host.text);
        let user = self
            .parameter("username")
            .or_else(|| self.parameter("login"));
        let user = user.map_or_else(String::new, |user| format!("{user}@"));
        let port = self.parameter("ipport");
        let port = port.map_or_else(String::new, |port| format!(":{port}"));
        let key = self.parameter("identity_file");
        let key = key.map_or_else(String::new, |key| format!("?keyfile={key}"));
        let told = self.parameter("ssh_options").and_then(parse_default_uri);
        let (driver, path) = told.unwrap_or(("qemu", "/system"));
        let host = uri_host(host);
        Ok(format!("{driver}+ssh://{user}{host}{port}{path}{key}"))
    }

    /// Builds the URI for `fence_virt`. Its `ipaddr` can differ from the host name in the device's id.
    fn virt_uri(&self) -> Result<String, String> {
        let address = self.parameter(ADDRESS);
        match address {
            Some(name) if name.parse::<IpAddr>().is_err() => Err(format!(
                "its `{ADDRESS}` is `{name}`, and the agent connects only to IP addresses"
            )),
            _ => Ok(self.virtd_uri(address)),
        }
    }

    /// Builds the URI for a fence-virt agent. The host of `fence_virtd` is taken from the ids that cib-gen generated,
    /// if possible.
    fn virtd_uri(&self, address: Option<&str>) -> String {
        let id = self.device.id();
        let only = self.device.only_target();
        let only = only.filter(|only| ids::is_device_id(id, only.name));
        // A user names the device of one guest after that guest, not after its host.
        let may_name_host = is_named_for_host(self.device, self.cluster)
            || (address.is_none() && self.device.only_target().is_none());
        let host = match only {
            Some(only) => self.second_level_host(only.name),
            None if may_name_host => ids::name_of_device_id(id),
            None => None,
        };
        let host = match (host, address) {
            (Some(host), Some(address)) if ids::is_device_id(&ids::device_id(host), address) => {
                uri_host(address)
            }
            (Some(host), _) => host.to_owned(),
            (None, Some(address)) => uri_host(address),
            (None, None) if only.is_some() => format!("hypervisor.{PLACEHOLDER_DOMAIN}"),
            (None, None) => format!("{id}.{PLACEHOLDER_DOMAIN}"),
        };
        format!("qemu+ssh://root@{host}/system")
    }

    /// Whether a parameter selects how `fence_virt` reaches the daemon.
    pub(super) fn has_transport(&self) -> bool {
        let mut ways = LOCAL_TRANSPORTS.into_iter().chain([ADDRESS]);
        ways.any(|way| self.parameter(way).is_some())
    }

    /// Returns the host name in the id of the guest's second-level device.
    fn second_level_host(&self, guest: &str) -> Option<&str> {
        let mut devices = self.cluster.fence_devices().iter();
        let second = devices.find(|device| {
            Agent::named(device.agent()).is_none() && device.target(guest).is_some()
        });
        ids::host_of_host_device_id(second?.id())
    }
}

/// Extracts the driver and path from `LIBVIRT_DEFAULT_URI` in `ssh_options`.
fn parse_default_uri(options: &str) -> Option<(&str, &str)> {
    let parts = LibvirtUri::parse(ssh_options::default_uri(options)?).ok()?;
    Some((parts.driver.text, parts.path.text))
}

/// Formats a host for a URI, with brackets around an IPv6 address.
fn uri_host(host: &str) -> String {
    if host.contains(':') {
        format!("[{host}]")
    } else {
        host.to_owned()
    }
}
