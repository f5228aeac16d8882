//! What each agent is told, and when it is told the same in other words.

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;

use super::parameter::{HOST_MAP, HOSTLIST, Parameter, SSH_OPTIONS};
use crate::agent::Agent;
use crate::diagnostic::note::Note;
use crate::plan::device::{Device, Target};
use crate::spec::{ADDRESS, Hypervisor, are_own_ssh_options};

const IDENTITY_FILE: &str = "identity_file";

/// All that the agent has to know of the guests and of the way to them, but for delays. `own` is the device of the base,
/// where it has it already.
pub(in crate::plan) fn parameters(
    hypervisor: &Hypervisor,
    targets: &[Target],
    own: Option<(&Cluster<'_>, &FenceDevice<'_>)>,
) -> Vec<Parameter> {
    let mut parameters = match hypervisor.agent {
        Agent::Libvirt => libvirt(&hypervisor.uri, targets),
        Agent::Virsh => virsh(hypervisor, targets, own),
        Agent::Xvm => vec![domains(targets)],
        Agent::Virt => {
            let address = virtd_address(hypervisor).into_iter();
            address.chain([domains(targets)]).collect()
        }
    };
    let others = hypervisor.parameters.iter();
    parameters.extend(others.map(|(name, value)| Parameter::new(name, value)));
    parameters
}

fn libvirt(uri: &str, targets: &[Target]) -> Vec<Parameter> {
    let entries: Vec<_> = targets.iter().map(hostlist_entry).collect();
    vec![
        Parameter::new(HOSTLIST, entries.join(",")),
        Parameter::new("hypervisor_uri", uri),
    ]
}

/// The target as `external/libvirt` is told of it: `node`, or `node:domain` where they differ.
///
/// The node is in lower case, since cluster-glue 1.0.12 hands the agent a target in lower case and the agent
/// compares it letter by letter; the fencer itself ignores case.
fn hostlist_entry(target: &Target) -> String {
    let host = target.node.to_ascii_lowercase();
    if host == target.domain {
        host
    } else {
        format!("{host}:{}", target.domain)
    }
}

fn virsh(
    hypervisor: &Hypervisor,
    targets: &[Target],
    own: Option<(&Cluster<'_>, &FenceDevice<'_>)>,
) -> Vec<Parameter> {
    let mut parameters = vec![
        Parameter::new("ip", hypervisor.host()),
        Parameter::new("username", hypervisor.user()),
        Parameter::or_none("ipport", hypervisor.port()),
    ];
    if hypervisor.parameter(IDENTITY_FILE).is_none() {
        parameters.push(Parameter::or_none(IDENTITY_FILE, hypervisor.keyfile()));
    }
    parameters.push(domains(targets));
    if hypervisor.tells_driver() {
        parameters.push(Parameter::new(SSH_OPTIONS, hypervisor.ssh_options()));
    } else if hypervisor.parameter(SSH_OPTIONS).is_none() {
        // Others are the user's; ours would lead to the guests of another driver.
        let options = own.and_then(|(cluster, own)| cluster.device_parameter(own, SSH_OPTIONS));
        let options = options.filter(|options| are_own_ssh_options(options.value.as_str()));
        parameters.extend(options.map(|_| Parameter::none(SSH_OPTIONS)));
    }
    parameters
}

/// Names the devices of cib-gen's own that get another prompt.
pub(in crate::plan) fn note_prompts(
    cluster: &Cluster<'_>,
    devices: &[Device],
    notes: &mut Vec<Note>,
) {
    for device in devices.iter().filter(|device| device.foreign.is_none()) {
        let own = device.in_base(cluster);
        let options = own.and_then(|own| cluster.device_parameter(own, SSH_OPTIONS));
        let mut parameters = device.parameters.iter();
        if options.is_some_and(|own| parameters.any(|it| it.was_said_by(own.value.as_str()))) {
            let device = device.id.clone();
            notes.push(Note::PromptChanged { device });
        }
    }
}

/// Without this, `fence_virt` asks an address that only a channel of the machine has.
fn virtd_address(hypervisor: &Hypervisor) -> Option<Parameter> {
    let over_tcp = hypervisor.own_host_way().is_none();
    let is_open = hypervisor.parameter(ADDRESS).is_none();
    is_open.then(|| Parameter::or_none(ADDRESS, over_tcp.then(|| hypervisor.host())))
}

/// Which domain each node is.
fn domains(targets: &[Target]) -> Parameter {
    let entries = targets.iter();
    host_map(entries.map(|target| (target.node.as_str(), target.domain.as_str())))
}

/// What the agent calls each node. Semicolons: 2.1.5 takes a comma for a part of a name.
pub(in crate::plan) fn host_map<'t>(
    entries: impl Iterator<Item = (&'t str, &'t str)>,
) -> Parameter {
    let entries = entries.map(|(node, plug)| format!("{node}:{plug}"));
    Parameter::new(HOST_MAP, entries.collect::<Vec<_>>().join(";"))
}
