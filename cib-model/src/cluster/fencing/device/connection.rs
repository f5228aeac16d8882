//! Whether the agent of a device can connect to what it fences through, as far as its parameters tell.

use std::net::IpAddr;

use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::cluster::fencing::FenceDevice;
use crate::connection::{Defect, defects_with};
use crate::libvirt::{LibvirtUri, UriErrorKind};

/// Why `fence_virt` or `fence_xvm` cannot send a request to an address.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum RefusedAddress {
    /// It is not an IP address, and these agents do not resolve names.
    NotAnAddress,
    /// It is the address of one host, and the agent needs a multicast address.
    NotMulticast,
}

/// What a device reaches by its parameters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Connection {
    /// Nothing in the parameters speaks against it.
    Possible,
    /// Nothing: a required parameter is missing, or the agent or libvirt rejects one.
    Refused,
    /// The domains of one user, among which the node may be.
    OfOneUser,
    /// No hypervisor, but libvirt's `test` driver: the agent reports success and stops nothing.
    Pretended,
}

impl<'c> Cluster<'c> {
    /// The addresses to which `fence_virt` or `fence_xvm` cannot send a request; several where rules decide.
    pub fn refused_addresses(
        &self,
        device: &FenceDevice<'c>,
    ) -> Vec<(Setting<'c>, RefusedAddress)> {
        let settings = self
            .address_in_use(device)
            .map(|name| self.possible_parameters(&device.resource, name));
        let settings = settings.unwrap_or_default().into_iter();
        settings
            .filter_map(|setting| Some((setting, refused(&setting)?)))
            .collect()
    }

    /// The parameter with the address that the agent connects to: a `vsock` comes before `ipaddr`, that before a serial
    /// line, and that before a channel (fence-agents, `agents/virt/client/main.c` and `serial.c`).
    fn address_in_use(&self, device: &FenceDevice<'c>) -> Option<&'static str> {
        let has = |name: &str| {
            let settings = self.possible_parameters(&device.resource, name);
            !settings.is_empty()
        };
        match device.agent() {
            "fence_xvm" => Some("multicast_address"),
            "fence_virt" if has("vsock") => None,
            "fence_virt" if has("ipaddr") => Some("ipaddr"),
            "fence_virt" if has("serial_device") => None,
            "fence_virt" => Some("channel_address"),
            _ => None,
        }
    }

    /// Returns the defects in the connection parameters of a device, each with its parameter. Where rules choose between
    /// sets of parameters, each value is checked alone.
    pub fn connection_defects(&self, device: &FenceDevice<'c>) -> Vec<(Setting<'c>, Defect)> {
        let all = device.resource.all_parameters().iter();
        let (conditional, certain): (Vec<_>, Vec<_>) = all.partition(|setting| setting.conditional);
        let mut found = Vec::new();
        for settings in conditional.chunks(1).chain([&certain[..]]) {
            let pairs: Vec<_> = settings
                .iter()
                .map(|it: &Setting<'c>| (it.name, it.value.as_str()))
                .collect();
            let defects = defects_with(device.agent(), device.resource.known_agent(), &pairs);
            let defects = defects.into_iter().map(|it| (settings[it.parameter], it));
            found.extend(defects.filter(|(setting, _)| !setting.is_hidden()));
        }
        found
    }

    /// What the device reaches. What a rule decides, or the document hides, counts as possible.
    pub fn connection(&self, device: &FenceDevice<'c>) -> Connection {
        let index = self.place_of_device(device);
        match index.and_then(|index| self.usable.connections.get(index)) {
            Some(cached) => *cached.get_or_init(|| self.find_connection(device)),
            None => self.find_connection(device),
        }
    }

    fn find_connection(&self, device: &FenceDevice<'c>) -> Connection {
        let refused = self.refused_addresses(device);
        let mut defects = self.connection_defects(device).into_iter();
        if refused.iter().any(|(setting, _)| !setting.conditional)
            || defects.any(|(setting, defect)| defect.is_fatal && !setting.conditional)
            || !self.missing_parameters(&device.resource).is_empty()
        {
            return Connection::Refused;
        }
        let takes_uri = device
            .known
            .is_some_and(|agent| agent.endpoint.contains(&"hypervisor_uri"));
        let uri = takes_uri
            .then(|| self.device_parameter(device, "hypervisor_uri"))
            .flatten();
        uri.filter(|setting| !setting.conditional && !setting.is_hidden())
            .map_or(Connection::Possible, |setting| {
                by_uri(setting.value.as_str())
            })
    }
}

fn refused(setting: &Setting<'_>) -> Option<RefusedAddress> {
    let value = setting.value.as_str();
    if setting.is_hidden() {
        return None;
    }
    // The agents read a line up to its first blank.
    let read = value.split([' ', '\t']).next().unwrap_or_default();
    match read.parse::<IpAddr>() {
        Err(_) => Some(RefusedAddress::NotAnAddress),
        // Whether a socket refuses an IPv6 address here was not seen.
        Ok(IpAddr::V4(address))
            if setting.name == "multicast_address" && !address.is_multicast() =>
        {
            Some(RefusedAddress::NotMulticast)
        }
        Ok(_) => None,
    }
}

fn by_uri(text: &str) -> Connection {
    let uri = match LibvirtUri::parse(text) {
        Ok(uri) => uri,
        // Only the node's own libvirt.conf can tell.
        Err(error) if error.kind == UriErrorKind::Alias => return Connection::Possible,
        Err(_) => return Connection::Refused,
    };
    let refusing = uri.path_refused_by();
    if !uri.has_driver()
        || uri.unknown_transport().is_some()
        || uri.lacks_host()
        || uri.lacks_command()
    {
        Connection::Refused
    } else if uri.known_driver().is_some_and(|driver| !driver.hypervisor) {
        Connection::Pretended
    } else if refusing.is_some_and(|driver| driver.session.contains(&uri.path.text)) {
        Connection::OfOneUser
    } else if refusing.is_some() {
        Connection::Refused
    } else {
        Connection::Possible
    }
}
