//! Checks whether a fence device's parameters allow its agent to connect to the endpoint.

use std::net::IpAddr;

use super::plugs::empty_plug;
use super::shipping::missing_agent;
use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::cluster::fencing::FenceDevice;
use crate::connection::{Defect, defects_with, empty, placeholders};
use crate::facts::{self, ConnectionType, Through};
use crate::libvirt::UriErrorKind;
use crate::libvirt::uri::{parse_hypervisor_uri, simulating_driver};

/// The reason why `fence_virt` or `fence_xvm` cannot send a request to an address.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum RefusedAddress {
    /// The value is not an IP address, and these agents do not resolve host names.
    NotAnAddress,
    /// The value is a unicast address, but the agent needs a multicast address.
    NotMulticast,
}

/// The outcome of a fence device's attempt to connect, predicted from its parameters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Connection {
    /// No parameter prevents the connection.
    Possible,
    /// The request fails: the agent or a required parameter is missing, or a parameter or the plug is rejected.
    Refused,
    /// The URI is a libvirt session, which sees only one user's domains. The node may be one of them.
    OfOneUser,
    /// The agent reports success but stops nothing, as with libvirt's `test` driver.
    Pretended,
}

/// # Fence devices: connections
impl<'c> Cluster<'c> {
    /// Returns the addresses that `fence_virt` or `fence_xvm` cannot send a request to. Conditional sets can give a
    /// device several.
    pub fn refused_addresses(
        &self,
        device: &FenceDevice<'c>,
    ) -> Vec<(Setting<'c>, RefusedAddress)> {
        let settings = self
            .address_parameter(device)
            .map(|name| self.possible_parameters(&device.resource, name));
        let settings = settings.unwrap_or_default().into_iter();
        settings
            .filter_map(|setting| Some((setting, check_address(&setting)?)))
            .collect()
    }

    /// Returns the name of the parameter with the address that the agent connects to.
    ///
    /// The precedence is `vsock`, `ipaddr`, serial device, channel (fence-agents, `agents/virt/client/main.c` and
    /// `serial.c`).
    fn address_parameter(&self, device: &FenceDevice<'c>) -> Option<&'static str> {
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
        let all = device.parameters().iter();
        let names: Vec<_> = all.clone().map(|setting| setting.name).collect();
        let names = (!self.hides_parameters(&device.resource)).then_some(&names[..]);

        let (conditional, certain): (Vec<_>, Vec<_>) = all.partition(|setting| setting.conditional);
        let mut found = Vec::new();
        for settings in conditional.chunks(1).chain([&certain[..]]) {
            let pairs: Vec<_> = settings
                .iter()
                .map(|it: &Setting<'c>| (it.name, it.value.as_str()))
                .collect();
            let defects =
                defects_with(device.agent(), device.resource.known_agent(), &pairs, names);
            let defects = defects.into_iter().map(|it| (settings[it.parameter], it));
            found.extend(defects.filter(|(setting, _)| !setting.is_hidden()));
        }

        if let Some(plug) = empty_plug(self, device)
            && found.iter().all(|(other, _)| other.name != plug.name)
        {
            found.push((plug, empty::plug(plug.name)));
        }

        // A text without nodes may be an example, in which placeholders are intended.
        if self.nodes().is_some() {
            for (parameter, setting) in certain.into_iter().enumerate() {
                if let Some(defect) = placeholders::check(setting.name, setting.value.as_str())
                    && !setting.is_hidden()
                    && found.iter().all(|(other, _)| other.name != setting.name)
                {
                    found.push((
                        setting,
                        Defect {
                            parameter,
                            ..defect
                        },
                    ));
                }
            }
        }
        found
    }

    /// Returns whether a device can connect. Conditional and hidden values are assumed to work.
    pub fn connection(&self, device: &FenceDevice<'c>) -> Connection {
        let index = self.index_of_device(device);
        match index.and_then(|index| self.device_index.connections.get(index)) {
            Some(cached) => *cached.get_or_init(|| self.find_connection(device)),
            None => self.find_connection(device),
        }
    }

    fn find_connection(&self, device: &FenceDevice<'c>) -> Connection {
        let refused = self.refused_addresses(device);
        let mut defects = self.connection_defects(device).into_iter();
        if refused.iter().any(|(setting, _)| !setting.conditional)
            || defects.any(|(setting, defect)| defect.is_fatal && !setting.conditional)
            || (!self.missing_parameters(&device.resource).is_empty()
                && self.possible_login(&device.resource).is_none())
            || missing_agent(self, device).is_some_and(|missing| missing.is_fatal)
        {
            return Connection::Refused;
        }

        let takes_uri = device
            .known
            .is_some_and(|agent| agent.endpoint.contains(&"hypervisor_uri"));
        let uri = takes_uri
            .then(|| device.parameter("hypervisor_uri"))
            .flatten();
        uri.filter(|setting| !setting.conditional && !setting.is_hidden())
            .map_or(Connection::Possible, |setting| {
                connection_for_uri(setting.value.as_str())
            })
    }
}

/// Returns whether a parameter tells the agent of a device which host to connect to, or how to log in there.
pub fn is_connection_parameter(device: &FenceDevice<'_>, name: &str) -> bool {
    let Some(agent) = device.known else {
        return false;
    };
    if agent.through.is_none_or(|through| through == Through::Disk) {
        return false;
    }

    match facts::connection_type(agent.name, name) {
        Some(
            ConnectionType::Domain
            | ConnectionType::Seconds
            | ConnectionType::Timeout
            | ConnectionType::Count,
        ) => false,
        Some(_) => true,
        None => {
            agent.endpoint.contains(&name)
                || facts::is_secret(name)
                || matches!(
                    name,
                    "username" | "login" | "userid" | "privlvl" | "auth" | "cipher" | "hash"
                )
                || name.starts_with("snmp_")
        }
    }
}

fn check_address(setting: &Setting<'_>) -> Option<RefusedAddress> {
    let value = setting.value.as_str();
    if setting.is_hidden() {
        return None;
    }
    // The agents read the value only up to the first space or tab.
    let read = value.split([' ', '\t']).next().unwrap_or_default();
    match read.parse::<IpAddr>() {
        Err(_) => Some(RefusedAddress::NotAnAddress),
        // IPv6 is not checked: it is untested whether the socket rejects a unicast IPv6 address.
        Ok(IpAddr::V4(address))
            if setting.name == "multicast_address" && !address.is_multicast() =>
        {
            Some(RefusedAddress::NotMulticast)
        }
        Ok(_) => None,
    }
}

fn connection_for_uri(text: &str) -> Connection {
    let uri = match parse_hypervisor_uri(text) {
        Ok(uri) => uri,
        // The meaning of an alias depends on the node's `libvirt.conf`.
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
    } else if simulating_driver(&uri).is_some() {
        Connection::Pretended
    } else if refusing.is_some_and(|driver| driver.session.contains(&uri.path.text)) {
        Connection::OfOneUser
    } else if refusing.is_some() {
        Connection::Refused
    } else {
        Connection::Possible
    }
}
