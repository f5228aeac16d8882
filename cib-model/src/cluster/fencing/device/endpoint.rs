//! The endpoint of a fence device: the host or disk that it connects to.

use std::ops::Range;

use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::cluster::fencing::FenceDevice;
use crate::facts::Through;
use crate::facts::fence_parameters::hypervisor_parameters;
use crate::input::Companions;
use crate::libvirt::uri::parse_hypervisor_uri;
use crate::text::Span;

/// The host or disk that a fence device connects to, such as a BMC or a hypervisor.
#[derive(Debug, Clone)]
pub struct Endpoint<'c> {
    /// The parameter that specifies the endpoint.
    pub setting: Setting<'c>,
    /// The kind of endpoint.
    pub through: Through,
    /// The host name or address in lowercase, or the disk paths as written.
    pub host: String,
    /// The byte range of the host within the parameter value.
    range: Range<usize>,
}

impl<'c> Endpoint<'c> {
    /// Returns the host with the case that the parameter has.
    pub(in crate::cluster) fn host_as_written(&self) -> &'c str {
        &self.setting.value.as_str()[self.range.clone()]
    }

    /// Returns the span of the host within the parameter value.
    pub fn span(&self) -> Span {
        self.setting.value.part(&self.range)
    }

    /// Returns whether the host is `node`, by name or by one of its addresses in `corosync.conf`.
    pub fn is_node(&self, node: &str, companions: &Companions<'_>) -> bool {
        // A trailing dot only marks the name as fully qualified.
        let host = self.host.trim().trim_end_matches('.');
        host.eq_ignore_ascii_case(node) || companions.link_address(node, host).is_some()
    }

    /// Returns whether both endpoints have the same kind and host.
    pub fn is_same_as(&self, other: &Endpoint<'_>) -> bool {
        self.through == other.through && self.host == other.host
    }
}

/// # Fence devices: addresses
impl<'c> Cluster<'c> {
    /// Returns the endpoint of a device. `None` if the agent is unknown, or the parameter is unset, conditional or
    /// hidden.
    pub fn endpoint(&self, device: &FenceDevice<'c>) -> Option<Endpoint<'c>> {
        let agent = device.known?;
        let through = agent.through?;
        // With `port_as_ip`, the plug replaces the address, which may then differ for each target.
        let setting = if self.port_as_ip(device).is_some() {
            self.fixed_plug(device)
        } else {
            self.first_parameter(device, agent.endpoint)
        };
        self.read_endpoint(device, setting?, through)
    }

    /// Returns the host that runs the targets of a device, if its parameters name one.
    pub(in crate::cluster::fencing) fn hypervisor_of(
        &self,
        device: &FenceDevice<'c>,
    ) -> Option<Endpoint<'c>> {
        let parameters = hypervisor_parameters(device.agent())?;
        if self.first_parameter(device, parameters.searches).is_some() {
            return None;
        }
        let setting = self.first_parameter(device, parameters.names)?;
        self.read_endpoint(device, setting, Through::Hypervisor)
    }

    /// Reads the endpoint in a parameter. Returns `None` if the value is not certain, or is a URI without a host.
    fn read_endpoint(
        &self,
        device: &FenceDevice<'c>,
        setting: Setting<'c>,
        through: Through,
    ) -> Option<Endpoint<'c>> {
        if setting.conditional || setting.is_hidden() || setting.value.as_str().is_empty() {
            return None;
        }

        let text = setting.value.as_str();
        let range = if setting.name == "hypervisor_uri" {
            self.uri_host(device)?
        } else {
            let agent = device.resource.known_agent();
            let quote = (text.len() - agent.map_or(text, |agent| agent.unquoted(text)).len()) / 2;
            quote..text.len() - quote
        };

        let host = &text[range.clone()];
        Some(Endpoint {
            setting,
            through,
            host: match through {
                Through::Disk => host.to_owned(),
                _ => host.to_ascii_lowercase(),
            },
            range,
        })
    }

    /// Returns the byte range of the host in a device's `hypervisor_uri`.
    fn uri_host(&self, device: &FenceDevice<'c>) -> Option<Range<usize>> {
        let parse = || {
            let setting = device.parameter("hypervisor_uri")?;
            let uri = parse_hypervisor_uri(setting.value.as_str()).ok();
            Some(uri.filter(|uri| !uri.is_command())?.host?.range)
        };

        let index = self.index_of_device(device);
        match index.and_then(|at| self.device_index.uri_hosts.get(at)) {
            Some(cached) => cached.get_or_init(parse).clone(),
            None => parse(),
        }
    }
}
