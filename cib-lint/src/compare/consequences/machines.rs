//! Finds the nodes whose fencing switches another machine after a change.

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;
use cib_model::internal::selectors;
use cib_model::secrets::Secrets;
use foldhash::HashMap;

use super::{Consequence, Kind};
use crate::fencing::{Device, FencedNode, FencingReport};
use crate::linter::core_checks::verdict::{Fenceability, NodeVerdict};
use crate::text::phrases::name;

/// A node whose fencing loses one machine and gains another.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Retarget {
    pub(crate) node: String,
    /// A sentence such as "`web1` is now fenced through `10.9.0.77` (was `10.9.0.1`)".
    pub(crate) message: String,
    /// Whether it gets another shared disk, which is no machine.
    pub(crate) is_disk: bool,
    /// Whether the lint had reported that its old fencing does not work, or may not.
    pub(crate) is_repair: bool,
}

impl Retarget {
    pub(super) fn describe(&self) -> Consequence {
        let kind = if self.is_repair {
            Kind::MachineRepaired
        } else {
            Kind::MachineChanges
        };
        Consequence::new(kind, self.message.clone()).about(vec![self.node.clone()])
    }

    pub(super) fn redact(&mut self, secrets: &Secrets<'_>) {
        secrets.hide_in_value(&mut self.node);
        secrets.hide_in_message(&mut self.message);
    }
}

/// Compares the machines of each node. A further device is no retargeting.
pub(super) fn retargets(
    [old, new]: [&FencingReport; 2],
    [old_cluster, new_cluster]: [&Cluster<'_>; 2],
    old_verdicts: &[NodeVerdict],
) -> Vec<Retarget> {
    let old_nodes: HashMap<_, _> = old.nodes.iter().map(|node| (&node.name, node)).collect();

    let mut retargets = Vec::new();
    for node in &new.nodes {
        let Some(old_node) = old_nodes.get(&node.name) else {
            continue;
        };

        let before = machines(old_node, old_cluster);
        let after = machines(node, new_cluster);
        if let Some(lost) = first_missing(&before, &after)
            && let Some(gained) = first_missing(&after, &before)
        {
            let is_repair = old_verdicts.iter().any(|old| {
                old.node == node.name
                    && matches!(old.verdict, Fenceability::Broken | Fenceability::Disputed)
            });
            retargets.push(Retarget {
                node: node.name.clone(),
                message: describe(&node.name, lost, gained),
                is_disk: gained.kind == PlugKind::Slot,
                is_repair,
            });
        }
    }
    retargets
}

/// The machine that a device switches.
#[derive(Clone)]
struct Machine<'r> {
    /// The hypervisor, board or power switch, if the device names it.
    host: Option<&'r str>,
    /// The values that select one of several at that address, such as the `ipport` of a virtual BMC.
    selectors: Vec<&'r str>,
    /// The name of the machine on that host.
    plug: &'r str,
    kind: PlugKind,
}

/// What the plug of a machine names.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PlugKind {
    Domain,
    /// A slot or key on a shared disk.
    Slot,
    Other,
}

impl Machine<'_> {
    fn may_be(&self, other: &Self) -> bool {
        if self.plug != other.plug {
            return false;
        }
        match (self.host, other.host) {
            (Some(host), Some(other_host)) => {
                host.eq_ignore_ascii_case(other_host) && self.selectors == other.selectors
            }
            _ => self.kind == other.kind,
        }
    }

    /// Returns the host with its selectors, as in "`10.9.0.1` at `6231`".
    fn address(&self) -> Option<String> {
        let host = format!("`{}`", name(self.host?));
        if self.selectors.is_empty() {
            return Some(host);
        }
        Some(format!("{host} at `{}`", name(&self.selectors.join(" "))))
    }

    fn describe_plug(&self) -> String {
        let term = match self.kind {
            PlugKind::Domain => "domain",
            PlugKind::Slot | PlugKind::Other => "plug",
        };
        format!("{term} `{}`", name(self.plug))
    }
}

fn describe(node: &str, old: &Machine<'_>, new: &Machine<'_>) -> String {
    let through = |machine: &Machine<'_>| {
        let address = machine.address();
        address.map_or_else(String::new, |address| format!(" through {address}"))
    };

    let before = match old.address() {
        Some(address) if old.plug == new.plug => address,
        address if address == new.address() => old.describe_plug(),
        _ => old.describe_plug() + &through(old),
    };
    let now = if old.plug == node && new.plug == node && new.host.is_some() {
        through(new)
    } else {
        format!(" as {}{}", new.describe_plug(), through(new))
    };
    format!("`{}` is now fenced{now} (was {before})", name(node))
}

fn machines<'r>(node: &'r FencedNode, cluster: &'r Cluster<'_>) -> Vec<Machine<'r>> {
    let devices = node.ways.iter().flat_map(|way| &way.devices);
    let mut machines = Vec::new();
    for machine in devices.filter_map(|device| machine(&node.name, device, cluster)) {
        match (machine.kind, machine.host) {
            // `devices=/dev/a,/dev/b`
            (PlugKind::Slot, Some(disks)) => {
                let disks = disks.split([',', ';', ' ']).filter(|disk| !disk.is_empty());
                machines.extend(disks.map(|disk| Machine {
                    host: Some(disk),
                    ..machine.clone()
                }));
            }
            _ => machines.push(machine),
        }
    }
    machines
}

fn machine<'r>(node: &'r str, device: &'r Device, cluster: &'r Cluster<'_>) -> Option<Machine<'r>> {
    let definition = cluster.fence_device(&device.name);
    let (host, kind) = match &device.endpoint {
        // Any hypervisor can answer a multicast address.
        Some(endpoint) if endpoint.kind == "multicast" => (None, PlugKind::Domain),
        Some(endpoint) => {
            let kind = match endpoint.kind {
                "hypervisor" => PlugKind::Domain,
                "disk" => PlugKind::Slot,
                _ => PlugKind::Other,
            };
            (endpoint.host.as_deref(), kind)
        }
        None => {
            let unknown = definition.filter(|device| device.known.is_none())?;
            (usual_address(unknown, cluster), PlugKind::Other)
        }
    };
    Some(Machine {
        host,
        selectors: definition.map_or_else(Vec::new, |device| selectors(cluster, device)),
        plug: device.plug.as_deref().unwrap_or(node),
        kind,
    })
}

/// Returns the address of an unknown agent, if it has the parameter that most agents use for it.
fn usual_address<'r>(device: &FenceDevice<'r>, cluster: &Cluster<'r>) -> Option<&'r str> {
    let names = ["ip", "ipaddr"].into_iter();
    let mut settings = names.filter_map(|name| cluster.device_parameter(device, name));
    Some(settings.next()?.value.as_str())
}

fn first_missing<'m>(
    machines: &'m [Machine<'m>],
    others: &[Machine<'m>],
) -> Option<&'m Machine<'m>> {
    machines
        .iter()
        .find(|machine| !others.iter().any(|other| machine.may_be(other)))
}
