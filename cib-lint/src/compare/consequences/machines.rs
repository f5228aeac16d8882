//! Finds the nodes whose fencing switches another machine after a change.

use cib_model::cluster::FenceDevice;
use cib_model::facts::Through;
use cib_model::internal::selectors;
use cib_model::secrets::Secrets;
use cib_model::text::quote_value;
use cib_model::{Cluster, Span};
use foldhash::HashMap;

use super::parameters::Parameters;
use super::{Consequence, Kind};
use crate::fencing::{Device, FencedNode, FencingReport};
use crate::linter::core_checks::verdict::{Fenceability, NodeVerdict};
use crate::linter::project::Project;
use crate::report::objects::quoted_names;
use crate::text::phrases::name;

/// A node whose fencing loses one machine and gains another, or may do so.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Retarget {
    pub(crate) node: String,
    /// A sentence such as "`web1` is now fenced through `10.9.0.77` (was `10.9.0.1`)".
    pub(crate) message: String,
    /// Whether it gets another shared disk, which is no machine.
    pub(crate) is_disk: bool,
    /// False if a parameter has changed that may or may not select a machine.
    pub(crate) is_certain: bool,
    /// Whether the lint had reported that its old fencing does not work, or may not.
    pub(crate) is_repair: bool,
}

impl Retarget {
    pub(super) fn describe(&self) -> Consequence {
        let kind = if self.is_repair {
            Kind::MachineRepaired
        } else if self.is_certain {
            Kind::MachineChanges
        } else {
            Kind::MachineMayChange
        };
        Consequence::new(kind, self.message.clone()).about(vec![self.node.clone()])
    }

    pub(super) fn redact(&mut self, secrets: &Secrets<'_>) {
        secrets.hide_in_value(&mut self.node);
        secrets.hide_in_message(&mut self.message);
    }
}

/// One side of a comparison of machines.
pub(super) struct Fencing<'f, 'p> {
    pub(super) project: &'f Project<'p>,
    pub(super) report: &'f FencingReport,
    pub(super) verdicts: &'f [NodeVerdict],
}

/// Compares the machines of each node. A further device is no retargeting. `mistakes` are the places in the old file that the
/// solved findings point at.
pub(super) fn retargets(
    old: &Fencing<'_, '_>,
    new: &Fencing<'_, '_>,
    mistakes: &[Span],
) -> Vec<Retarget> {
    let old_nodes: HashMap<_, _> = old
        .report
        .nodes
        .iter()
        .map(|node| (&node.name, node))
        .collect();
    let [old_verdicts, new_verdicts] = [old.verdicts, new.verdicts].map(|verdicts| {
        verdicts
            .iter()
            .map(|it| (&it.node, it))
            .collect::<HashMap<_, _>>()
    });

    let mut retargets = Vec::new();
    for node in &new.report.nodes {
        let Some(old_node) = old_nodes.get(&node.name) else {
            continue;
        };
        let faulty = old_verdicts
            .get(&node.name)
            .filter(|old| matches!(old.verdict, Fenceability::Broken | Fenceability::Disputed));
        let loses_fault = faulty
            .zip(new_verdicts.get(&node.name))
            .is_some_and(|(old, new)| old.rules.iter().any(|rule| !new.rules.contains(rule)));

        let before = machines(old_node, old.project.cluster);
        let after = machines(node, new.project.cluster);
        let parameters = Parameters {
            old: old.project,
            new: new.project,
            mistakes,
            loses_fault,
        };
        if let Some(retarget) = compare(&node.name, &before, &after, &parameters) {
            retargets.push(Retarget {
                is_repair: faulty.is_some(),
                ..retarget
            });
        }
    }
    retargets
}

/// Compares the addresses and plugs of a node's machines, and then the other parameters of their devices.
fn compare(
    node: &str,
    before: &[Machine<'_>],
    after: &[Machine<'_>],
    parameters: &Parameters<'_, '_, '_>,
) -> Option<Retarget> {
    let retarget = |message, gained: &Machine<'_>, is_certain| Retarget {
        node: node.to_owned(),
        message,
        is_disk: gained.kind == PlugKind::Slot,
        is_certain,
        is_repair: false,
    };
    let lost = before
        .iter()
        .find(|old| old.counterparts(after).next().is_none());
    let gained = after
        .iter()
        .find(|new| new.counterparts(before).next().is_none());
    if let (Some(lost), Some(gained)) = (lost, gained) {
        return Some(retarget(describe(node, lost, gained), gained, true));
    }

    let differ = |old: &Machine<'_>, new: &Machine<'_>| {
        let devices = old.device.zip(new.device);
        devices.is_some_and(|(old, new)| !parameters.changes(old, new).is_empty())
    };
    let mut lost = before
        .iter()
        .filter(|old| old.counterparts(after).all(|new| differ(old, new)));
    let (lost, gained) = lost.find_map(|old| {
        let is_gained = |new: &&Machine<'_>| new.counterparts(before).all(|old| differ(old, new));
        Some((old, old.counterparts(after).find(is_gained)?))
    })?;

    let changes = parameters.changes(lost.device?, gained.device?);
    let is_certain = changes.iter().any(|change| change.is_certain);
    let names: Vec<_> = changes
        .iter()
        .map(|change| change.name().to_owned())
        .collect();
    let message = format!(
        "{} {} fenced through another {}: {} of {} {} changed",
        quote_value(node),
        if is_certain { "is now" } else { "may be" },
        if gained.kind == PlugKind::Slot {
            "disk"
        } else {
            "machine"
        },
        quoted_names(&names),
        quote_value(gained.device?.id()),
        if names.len() == 1 { "has" } else { "have" },
    );
    Some(retarget(message, gained, is_certain))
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
    device: Option<&'r FenceDevice<'r>>,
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
    /// Returns the machines of the other side that can be this one.
    fn counterparts<'m, 'o>(
        &self,
        others: &'m [Machine<'o>],
    ) -> impl Iterator<Item = &'m Machine<'o>> {
        // A device that names no host can replace one of another agent, but does not stand for it while that is still there.
        let has_own_agent = others.iter().any(|other| other.agent() == self.agent());
        others.iter().filter(move |other| {
            self.plug == other.plug
                && match (self.host, other.host) {
                    (Some(host), Some(other_host)) => {
                        host.eq_ignore_ascii_case(other_host) && self.selectors == other.selectors
                    }
                    _ => {
                        self.kind == other.kind && (!has_own_agent || other.agent() == self.agent())
                    }
                }
        })
    }

    fn agent(&self) -> Option<&str> {
        self.device.map(FenceDevice::agent)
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

fn machines<'r>(node: &'r FencedNode, cluster: &'r Cluster<'r>) -> Vec<Machine<'r>> {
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

fn machine<'r>(node: &'r str, device: &'r Device, cluster: &'r Cluster<'r>) -> Option<Machine<'r>> {
    let definition = cluster.fence_device(&device.name);
    let known = definition.and_then(|device| device.known);
    let kind = match known.and_then(|agent| agent.through) {
        Some(Through::Hypervisor | Through::Multicast) => PlugKind::Domain,
        Some(Through::Disk) => PlugKind::Slot,
        _ => PlugKind::Other,
    };
    let host = match &device.endpoint {
        // Any hypervisor can answer a multicast address.
        Some(_) if known.is_some_and(|agent| agent.through == Some(Through::Multicast)) => None,
        Some(endpoint) => endpoint.host.as_deref(),
        None => usual_address(definition.filter(|_| known.is_none())?),
    };
    Some(Machine {
        host,
        selectors: definition.map_or_else(Vec::new, |device| selectors(device)),
        plug: device.plug.as_deref().unwrap_or(node),
        kind,
        device: definition,
    })
}

/// Returns the address of an unknown agent, if it has the parameter that most agents use for it.
fn usual_address<'r>(device: &FenceDevice<'r>) -> Option<&'r str> {
    let names = ["ip", "ipaddr"].into_iter();
    let mut settings = names.filter_map(|name| device.parameter(name));
    Some(settings.next()?.value.as_str())
}
