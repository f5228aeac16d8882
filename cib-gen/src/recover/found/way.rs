//! The way to a hypervisor, back from what the agent is told of it.

use std::net::IpAddr;

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::FenceDevice;
use cib_model::libvirt::LibvirtUri;

use crate::agent::Agent;
use crate::base::ids;
use crate::plan::is_named_for_host;
use crate::spec::hypervisor::validate::OWN_HOST;
use crate::spec::{ADDRESS, DEFAULT_URI};

/// What stands in the place of a host that no parameter names: a name that nobody can have (RFC 2606).
const NOWHERE: &str = "invalid";

/// Whether the URI says what a specification may say among the parameters.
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

/// A device of the configuration that a specification could ask for.
pub(super) struct Found<'f, 'c> {
    pub(super) device: &'f FenceDevice<'c>,
    pub(super) agent: Agent,
    pub(super) cluster: &'f Cluster<'c>,
}

impl<'c> Found<'_, 'c> {
    /// What a parameter of the device says, where that is not hidden.
    pub(super) fn parameter(&self, name: &str) -> Option<&'c str> {
        let setting = self.cluster.device_parameter(self.device, name);
        Some(setting.filter(|own| !own.is_hidden())?.value.as_str())
    }
}

impl Found<'_, '_> {
    /// The URI of the hypervisor, as far as the device tells it.
    pub(super) fn uri(&self) -> Result<String, String> {
        match self.agent {
            Agent::Libvirt => match self.parameter("hypervisor_uri") {
                Some(uri) => Ok(uri.to_owned()),
                None => Err("it has no `hypervisor_uri`".to_owned()),
            },
            Agent::Virsh => self.over_ssh(),
            Agent::Virt => self.over_tcp(),
            Agent::Xvm => Ok(self.of_daemon(None)),
        }
    }

    /// `fence_virsh` is told the parts. Which driver its `virsh` asks only stands in the options for ssh, if anywhere: on
    /// its own it asks QEMU for a system's domains.
    fn over_ssh(&self) -> Result<String, String> {
        let host = self.parameter("ip").or_else(|| self.parameter("ipaddr"));
        let host = host.ok_or("it has no `ip`")?;
        let user = self
            .parameter("username")
            .or_else(|| self.parameter("login"));
        let user = user.map_or_else(String::new, |user| format!("{user}@"));
        let port = self.parameter("ipport");
        let port = port.map_or_else(String::new, |port| format!(":{port}"));
        let key = self.parameter("identity_file");
        let key = key.map_or_else(String::new, |key| format!("?keyfile={key}"));
        let told = self.parameter("ssh_options").and_then(told_uri);
        let (driver, path) = told.unwrap_or(("qemu", "/system"));
        let host = in_uri(host);
        Ok(format!("{driver}+ssh://{user}{host}{port}{path}{key}"))
    }

    /// `fence_virt` is told an address, which is not the name of the host where cib-gen called the device after that.
    fn over_tcp(&self) -> Result<String, String> {
        let address = self.parameter(ADDRESS);
        match address {
            Some(name) if name.parse::<IpAddr>().is_err() => Err(format!(
                "its `{ADDRESS}` is `{name}`, and the agent connects only to IP addresses"
            )),
            _ => Ok(self.of_daemon(address)),
        }
    }

    /// The agents of fence-virt ask a daemon, and where that runs is at best in the id that cib-gen gave.
    fn of_daemon(&self, address: Option<&str>) -> String {
        let id = self.device.id();
        let only = self.device.only_target();
        let only = only.filter(|only| ids::is_device_id(id, only.name));
        let host = match (only, address) {
            (Some(only), _) => self.host_fenced_with(only.name),
            (None, Some(_)) if !is_named_for_host(self.device, self.cluster) => None,
            (None, _) => ids::host_of(id),
        };
        let host = match (host, address) {
            (Some(host), Some(address)) if ids::is_device_id(&ids::device_id(host), address) => {
                in_uri(address)
            }
            (Some(host), _) => host.to_owned(),
            (None, Some(address)) => in_uri(address),
            (None, None) if only.is_some() => format!("hypervisor.{NOWHERE}"),
            (None, None) => format!("{id}.{NOWHERE}"),
        };
        format!("qemu+ssh://root@{host}/system")
    }

    /// Whether a parameter says how `fence_virt` reaches the daemon.
    pub(super) fn says_way(&self) -> bool {
        let mut ways = OWN_HOST.into_iter().chain([ADDRESS]);
        ways.any(|way| self.parameter(way).is_some())
    }

    /// The host that cib-gen called a second way after, by which the guest is fenced too.
    fn host_fenced_with(&self, guest: &str) -> Option<&str> {
        let mut devices = self.cluster.fence_devices().iter();
        let second = devices.find(|device| {
            Agent::named(device.agent()).is_none() && device.target(guest).is_some()
        });
        ids::fenced_host_of(second?.id())
    }
}

/// The driver and the path of the URI that a shell is told to hand to `virsh`.
fn told_uri(options: &str) -> Option<(&str, &str)> {
    let (_, uri) = options.split_once(DEFAULT_URI)?;
    let uri = uri
        .strip_prefix('=')?
        .split(|c: char| c.is_whitespace() || matches!(c, '"' | '\''))
        .next()?;
    let parts = LibvirtUri::parse(uri).ok()?;
    Some((parts.driver.text, parts.path.text))
}

/// An address as a URI has it.
fn in_uri(host: &str) -> String {
    if host.contains(':') {
        format!("[{host}]")
    } else {
        host.to_owned()
    }
}
