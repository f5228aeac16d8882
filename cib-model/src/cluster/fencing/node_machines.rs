//! Identifies the machine that fencing switches for each node, whichever device or agent reaches it.

use std::fmt;
use std::net::IpAddr;

use super::device::machines::switched_machines;
use super::device::selectors::{SELECTORS, is_default_port, selectors};
use crate::cluster::fencing::FenceDevice;
use crate::cluster::{Cluster, host_name};
use crate::facts::Through;
use crate::libvirt::is_loopback;
use crate::libvirt::uri::parse_hypervisor_uri;
use crate::text::hash::HashMap;
use crate::text::quote_value;
use crate::value::placeholder::{is_stand_in, is_unknown};

/// A domain on a hypervisor, the computer of a BMC, or an outlet of a switch.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Machine {
    /// The kind of the machine.
    pub kind: MachineKind,
    /// The domain, the outlet, or the address of the BMC.
    pub name: String,
    /// The hypervisor or switch. `None` for a BMC, and if the device does not name it, as with multicast.
    pub host: Option<String>,
    /// The values that select one of several hypervisors, switches or BMCs at the same address, such as `ipport`.
    pub selectors: Vec<String>,
}

/// The kind of a [`Machine`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum MachineKind {
    /// A virtual machine or container.
    Domain,
    /// A computer with its own BMC.
    Board,
    /// An outlet of a power switch, or a slot of a chassis.
    Outlet,
}

impl Machine {
    /// Returns whether both can be the same machine. A host that is not named can be any.
    pub fn may_be(&self, other: &Self) -> bool {
        if self.kind != other.kind || self.name != other.name {
            return false;
        }
        match (&self.host, &other.host) {
            (Some(host), Some(other_host)) => {
                is_same_host(host, other_host) && self.selectors == other.selectors
            }
            _ => self.kind != MachineKind::Board || self.selectors == other.selectors,
        }
    }

    /// Returns whether the values identify one machine.
    pub fn is_certain(&self) -> bool {
        self.address().is_some()
    }

    /// Returns the hypervisor, switch or BMC.
    pub fn address(&self) -> Option<&str> {
        match self.kind {
            MachineKind::Board => Some(&self.name),
            MachineKind::Domain | MachineKind::Outlet => self.host.as_deref(),
        }
    }
}

impl fmt::Display for Machine {
    /// Writes a phrase such as "domain `vm2` on `kvm1`".
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let noun = match self.kind {
            MachineKind::Domain => "domain",
            MachineKind::Board => "BMC",
            MachineKind::Outlet => "outlet",
        };
        write!(f, "{noun} {}", quote_value(&self.name))?;
        if let Some(host) = &self.host {
            write!(f, " on {}", quote_value(host))?;
        }
        if !self.selectors.is_empty() {
            write!(f, " at {}", quote_value(&self.selectors.join(" ")))?;
        }
        Ok(())
    }
}

/// Returns whether two names are equal, or one is the other without its DNS domain.
pub fn is_same_host(one: &str, other: &str) -> bool {
    let is_short = |name: &str| !name.contains('.');
    one.eq_ignore_ascii_case(other)
        || ((is_short(one) || is_short(other)) && host_name(one) == host_name(other))
}

/// A machine that a device switches to fence a node.
#[derive(Debug, Clone)]
pub struct NodeMachine<'c> {
    /// The node name as written.
    pub node: &'c str,
    /// The device.
    pub device: &'c FenceDevice<'c>,
    /// The machine.
    pub machine: Machine,
}

impl NodeMachine<'_> {
    /// Returns whether the values mean the same machine in any configuration that has them.
    pub fn is_unambiguous(&self) -> bool {
        let machine = &self.machine;
        let Some(address) = machine.address() else {
            return false;
        };

        // The id of the device stands for a selector whose value is unknown.
        if machine
            .selectors
            .iter()
            .any(|value| value == self.device.id())
        {
            return false;
        }
        let selectors = machine.selectors.iter().map(String::as_str);
        let mut values = selectors.chain([address, &machine.name]);
        !repeats_at_every_site(address)
            && !values.any(|value| is_unknown(value) || is_stand_in(value))
    }
}

/// Returns whether an address leads to another machine on each host or link.
fn repeats_at_every_site(address: &str) -> bool {
    /// The host, as seen from the default networks of LXC, Docker, QEMU, `VirtualBox` and Vagrant.
    const GATEWAYS: [&str; 6] = [
        "10.0.3.1",
        "172.17.0.1",
        "10.0.2.2",
        "192.168.56.1",
        "192.168.121.1",
        "_gateway",
    ];
    if is_loopback(address) || GATEWAYS.contains(&address) {
        return true;
    }

    let without_zone = address.split('%').next().unwrap_or(address);
    match without_zone.trim_matches(['[', ']']).parse() {
        Ok(IpAddr::V4(ip)) => {
            let is_libvirt_default = matches!(ip.octets(), [192, 168, 122, _]);
            is_libvirt_default || ip.is_link_local() || ip.is_multicast()
        }
        Ok(IpAddr::V6(ip)) => ip.is_unicast_link_local() || ip.is_multicast(),
        Err(_) => false,
    }
}

/// Returns the machines of all targets, as far as the configuration shows them. The BMC or outlet of a hypervisor, as a
/// later level of its guests, is not the machine of any of them.
pub fn node_machines<'c>(cluster: &'c Cluster<'c>) -> Vec<NodeMachine<'c>> {
    // This looks at all devices of a node, so it is asked once for each.
    let mut guests = HashMap::default();
    let mut is_guest = |node| {
        *guests
            .entry(node)
            .or_insert_with(|| cluster.devices_known_to_target(node).any(fences_guests))
    };

    let mut all = Vec::new();
    for device in cluster.fence_devices() {
        let Some(kind) = machine_kind(device) else {
            continue;
        };
        for target in switched_machines(cluster, device) {
            if kind != MachineKind::Domain
                && is_guest(target.node)
                && switches_hypervisor(cluster, device, target.node)
            {
                continue;
            }
            let plug = target.plug().map(|plug| plug.name);
            for machine in machines(cluster, device, kind, plug) {
                all.push(NodeMachine {
                    node: target.node,
                    device,
                    machine,
                });
            }
        }
    }
    all
}

fn fences_guests(device: &FenceDevice<'_>) -> bool {
    machine_kind(device) == Some(MachineKind::Domain)
        && device.known.is_some_and(|agent| !agent.bare_metal)
}

fn machine_kind(device: &FenceDevice<'_>) -> Option<MachineKind> {
    let agent = device.known.filter(|agent| !agent.heuristic)?;
    match agent.through {
        Some(Through::Board) => Some(MachineKind::Board),
        Some(Through::Switch) => Some(MachineKind::Outlet),
        Some(Through::Disk) => None,
        Some(Through::Hypervisor | Through::Multicast | Through::Manager | Through::Cloud) => {
            Some(MachineKind::Domain)
        }
        None => agent.libvirt.then_some(MachineKind::Domain),
    }
}

/// Returns whether a BMC or switch comes after the first fencing level of a guest. At that level, a BMC is a virtual one.
fn switches_hypervisor<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>, node: &str) -> bool {
    let steps = cluster.node(node).and_then(|it| cluster.fencing_steps(it));
    let first = steps.iter().flatten().take(1);
    !first
        .flat_map(|step| &step.devices)
        .any(|entry| entry.name == device.id())
}

/// Returns the machines that a device switches if its agent receives this plug.
fn machines<'c>(
    cluster: &'c Cluster<'c>,
    device: &'c FenceDevice<'c>,
    kind: MachineKind,
    plug: Option<&'c str>,
) -> Vec<Machine> {
    // Any hypervisor can answer a multicast address.
    let endpoint = cluster.endpoint(device);
    let host = endpoint.filter(|it| it.through != Through::Multicast);
    let host = host.map(|endpoint| endpoint.host);
    let mut selectors = selectors(device);
    let machine = |name: &str, host: &Option<String>, selectors: &[&'c str]| Machine {
        kind,
        name: name.to_owned(),
        host: host.clone(),
        selectors: selectors.iter().map(|value| (*value).to_owned()).collect(),
    };

    if kind != MachineKind::Board {
        selectors.extend(port_in_uri(device));
        // A node with two power supplies has two outlets: `pcmk_host_map=node1:3,4`.
        let names = plug.into_iter().flat_map(|plug| plug.split(','));
        return names.map(|name| machine(name, &host, &selectors)).collect();
    }

    // `pcmk_host_argument=ipport pcmk_host_map=node1:6231` selects one of several virtual BMCs.
    let argument = device.parameter("pcmk_host_argument");
    if argument.is_some_and(|argument| SELECTORS.contains(&argument.value.as_str())) {
        selectors.extend(plug.filter(|plug| !is_default_port(plug)));
    }
    let address = match cluster.port_as_ip(device) {
        Some(_) => plug.map(str::to_ascii_lowercase),
        None => host,
    };
    Vec::from_iter(address.map(|address| machine(&address, &None, &selectors)))
}

fn port_in_uri<'c>(device: &FenceDevice<'c>) -> Option<&'c str> {
    let setting = device.parameter("hypervisor_uri")?;
    let text = setting.value.as_str();
    let port = &text[parse_hypervisor_uri(text).ok()?.port?.range];
    (!is_default_port(port)).then_some(port)
}
