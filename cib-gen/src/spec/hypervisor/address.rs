//! Validates the addresses of the fence-virt agents, which use only `inet_pton` and resolve no names (fence-agents
//! `agents/virt/client`; tested with 4.12.1, source read in 4.17.0).

use std::net::IpAddr;

use crate::agent::Agent;
use crate::diagnostic::error::Problem;
use crate::diagnostic::text::redact_uri;
use crate::spec::Hypervisor;

/// The parameter of `fence_virt` with the address at which `fence_virtd` listens for TCP.
pub(crate) const ADDRESS: &str = "ipaddr";

/// The parameter and default address of the VM channel, which `fence_virt` uses if no other transport is set.
pub(crate) const CHANNEL: (&str, &str) = ("channel_address", "10.0.2.179");

/// Checks that `fence_virt` and `fence_xvm` can use the configured addresses.
pub(in crate::spec) fn check_fence_virt_addresses(hypervisor: &Hypervisor) -> Result<(), Problem> {
    match hypervisor.agent {
        Agent::Libvirt | Agent::Virsh => Ok(()),
        Agent::Xvm => check_multicast(hypervisor),
        Agent::Virt => check_numeric(hypervisor, CHANNEL.0)
            .and_then(|()| check_numeric(hypervisor, ADDRESS))
            .and_then(|()| check_host(hypervisor)),
    }
}

fn check_numeric(hypervisor: &Hypervisor, name: &str) -> Result<(), Problem> {
    match hypervisor.parameter(name) {
        Some(value) if !is_address(value) => Err(Problem::Parameter {
            name: name.to_owned(),
            reason: "is not an IP address, and the agent does not resolve host names",
            help: "use an IP address, such as `192.0.2.1`".to_owned(),
        }),
        _ => Ok(()),
    }
}

/// Checks `multicast_address`. The agent's socket rejects an IPv4 address that is not multicast (tested).
fn check_multicast(hypervisor: &Hypervisor) -> Result<(), Problem> {
    const NAME: &str = "multicast_address";
    let address = hypervisor.parameter(NAME).map(parse_ip_address);
    if address.is_none_or(|address| address.is_some_and(|address| address.is_multicast())) {
        return Ok(());
    }
    Err(Problem::Parameter {
        name: NAME.to_owned(),
        reason: "is not a multicast address: the agent cannot send its request",
        help: "use the address that `fence_virtd` listens on, such as `225.0.0.12`".to_owned(),
    })
}

/// Checks that the URI's host is an IP address, unless a parameter gives `fence_virt` another address or transport.
fn check_host(hypervisor: &Hypervisor) -> Result<(), Problem> {
    let host = hypervisor.host();
    let is_told = hypervisor.parameter(ADDRESS).is_some() || hypervisor.local_transport().is_some();
    if is_told || is_address(host) {
        return Ok(());
    }
    Err(Problem::Uri {
        uri: redact_uri(&hypervisor.uri),
        reason: "has a host name, and `fence_virt` connects only to IP addresses".to_owned(),
        help: format!(
            "replace `{host}` with its IP address in the URI, or set the address separately: `parameters = {{ {ADDRESS} = \"192.0.2.1\" }}`"
        ),
    })
}

fn is_address(text: &str) -> bool {
    parse_ip_address(text).is_some()
}

/// Parses an IP address, ignoring trailing whitespace as the agent does.
fn parse_ip_address(text: &str) -> Option<IpAddr> {
    text.trim_end().parse().ok()
}
