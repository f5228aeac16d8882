//! Builds the parameters of each supported fence agent.

use super::parameter::{HOST_MAP, HOSTLIST, Parameter};
use crate::agent::Agent;
use crate::plan::device::Target;
use crate::spec::{ADDRESS, Hypervisor};

const IDENTITY_FILE: &str = "identity_file";

/// Returns the agent's connection and target parameters, without delays.
pub(in crate::plan) fn agent_parameters(
    hypervisor: &Hypervisor,
    targets: &[Target],
) -> Vec<Parameter> {
    let mut parameters = match hypervisor.agent {
        Agent::Libvirt => libvirt_parameters(&hypervisor.uri, targets),
        Agent::Virsh => virsh_parameters(hypervisor, targets),
        Agent::Xvm => vec![domain_map(targets)],
        Agent::Virt => {
            let address = virtd_address(hypervisor).into_iter();
            address.chain([domain_map(targets)]).collect()
        }
    };
    let others = hypervisor.parameters.iter();
    parameters.extend(others.map(|(name, value)| Parameter::new(name, value)));
    parameters
}

fn libvirt_parameters(uri: &str, targets: &[Target]) -> Vec<Parameter> {
    let entries: Vec<_> = targets.iter().map(hostlist_entry).collect();
    vec![
        Parameter::new(HOSTLIST, entries.join(",")),
        Parameter::new("hypervisor_uri", uri),
    ]
}

/// Formats a `hostlist` entry for `external/libvirt`: `node`, or `node:domain` if the names differ.
///
/// The node is in lower case, because cluster-glue 1.0.12 lowercases the target and the agent compares it exactly. The
/// fencer itself ignores case.
fn hostlist_entry(target: &Target) -> String {
    let host = target.node.to_ascii_lowercase();
    if host == target.domain {
        host
    } else {
        format!("{host}:{}", target.domain)
    }
}

fn virsh_parameters(hypervisor: &Hypervisor, targets: &[Target]) -> Vec<Parameter> {
    let mut parameters = vec![
        Parameter::new("ip", hypervisor.host()),
        Parameter::new("username", hypervisor.user()),
        Parameter::optional("ipport", hypervisor.port()),
    ];
    if hypervisor.parameter(IDENTITY_FILE).is_none() {
        parameters.push(Parameter::optional(IDENTITY_FILE, hypervisor.keyfile()));
    }
    parameters.push(domain_map(targets));
    parameters
}

/// Plans `ipaddr` for `fence_virt`, which otherwise defaults to the address of a VM channel.
fn virtd_address(hypervisor: &Hypervisor) -> Option<Parameter> {
    let over_tcp = hypervisor.local_transport().is_none();
    let is_open = hypervisor.parameter(ADDRESS).is_none();
    is_open.then(|| Parameter::optional(ADDRESS, over_tcp.then(|| hypervisor.host())))
}

/// Builds the `pcmk_host_map` from nodes to domains.
fn domain_map(targets: &[Target]) -> Parameter {
    let entries = targets.iter();
    host_map(entries.map(|target| (target.node.as_str(), target.domain.as_str())))
}

/// Builds a `pcmk_host_map` from nodes to plugs. Uses semicolons, because 2.1.5 treats a comma as part of a name.
pub(in crate::plan) fn host_map<'t>(
    entries: impl Iterator<Item = (&'t str, &'t str)>,
) -> Parameter {
    let entries = entries.map(|(node, plug)| format!("{node}:{plug}"));
    Parameter::new(HOST_MAP, entries.collect::<Vec<_>>().join(";"))
}
