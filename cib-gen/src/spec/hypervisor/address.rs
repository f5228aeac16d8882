//! The addresses that the agents of fence-virt connect to. They resolve no names: they read every address with `inet_pton`
//! alone (fence-agents `agents/virt/client`; tried with 4.12.1 and 4.17.0 read).

use std::net::IpAddr;

use crate::agent::Agent;
use crate::diagnostic::error::Problem;
use crate::diagnostic::text::without_secrets;
use crate::spec::Hypervisor;

/// The parameter of `fence_virt` with the address at which `fence_virtd` listens for TCP.
pub(crate) const ADDRESS: &str = "ipaddr";

/// The channel that `fence_virt` asks where it is told of no other way.
pub(crate) const CHANNEL: (&str, &str) = ("channel_address", "10.0.2.179");

/// Whether `fence_virt` and `fence_xvm` can reach the addresses that they are told.
pub(in crate::spec) fn check(hypervisor: &Hypervisor) -> Result<(), Problem> {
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
            help: "write the IP address, as in `192.0.2.1`".to_owned(),
        }),
        _ => Ok(()),
    }
}

/// An IPv4 address that is not a multicast address is refused by the agent's own socket (tried).
fn check_multicast(hypervisor: &Hypervisor) -> Result<(), Problem> {
    const NAME: &str = "multicast_address";
    let address = hypervisor.parameter(NAME).map(address);
    if address.is_none_or(|address| address.is_some_and(|address| address.is_multicast())) {
        return Ok(());
    }
    Err(Problem::Parameter {
        name: NAME.to_owned(),
        reason: "is not a multicast address: the agent cannot send its request",
        help: "write the address at which `fence_virtd` listens, as in `225.0.0.12`".to_owned(),
    })
}

/// Without a parameter that says otherwise, the agent connects to the host of the URI.
fn check_host(hypervisor: &Hypervisor) -> Result<(), Problem> {
    let host = hypervisor.host();
    let is_told = hypervisor.parameter(ADDRESS).is_some() || hypervisor.own_host_way().is_some();
    if is_told || is_address(host) {
        return Ok(());
    }
    Err(Problem::Uri {
        uri: without_secrets(&hypervisor.uri),
        reason: "has a host name, and `fence_virt` connects only to IP addresses".to_owned(),
        help: format!(
            "write the IP address of `{host}` in the URI, or beside it: `parameters = {{ {ADDRESS} = \"192.0.2.1\" }}`"
        ),
    })
}

fn is_address(text: &str) -> bool {
    address(text).is_some()
}

/// The agent takes no notice of blanks behind an address.
fn address(text: &str) -> Option<IpAddr> {
    text.trim_end().parse().ok()
}
