//! Compares the only target of a device with the nodes that its id, its machine and its ban point to.
//!
//! Names are only evidence, so the result justifies a warning, but never a command.

use std::net::IpAddr;

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, NodeKind, OnOwnTarget, Plug, Target};
use cib_model::facts::Through;
use cib_model::internal::{PlugSource, SwitchedMachine, fencing_node, switched_machines};

use crate::node_names::NodeNames;

/// A host list that is well-formed, but probably does not name the node that the device switches.
#[derive(Debug, Clone)]
pub(crate) struct WrongTarget<'c> {
    pub(crate) target: Target<'c>,
    /// Whether the target is the host that the device connects to, rather than another node.
    pub(crate) is_endpoint: bool,
    /// The node that the device appears to be for.
    pub(crate) meant: Option<&'c str>,
    /// The parts of the device that point to that node, such as "id" and "ban".
    pub(crate) witnesses: Vec<&'static str>,
}

/// Returns the names of the nodes that the document lists or names.
pub(crate) fn node_names<'c>(cluster: &'c Cluster<'c>) -> NodeNames<'c> {
    if let Some(nodes) = cluster.fencing_nodes() {
        return NodeNames::new(nodes.iter().map(|node| &*node.name));
    }
    let targets = cluster
        .fence_devices()
        .iter()
        .flat_map(FenceDevice::known_targets);
    NodeNames::new(targets.map(|target| target.name))
}

/// Returns the name that selects the machine, and its kind: the "address" of a BMC, or a "plug".
/// Numbers and IP addresses are no names.
pub(crate) fn machine_name<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    machine: &SwitchedMachine<'c>,
) -> Option<(Plug<'c>, &'static str)> {
    let (plug, kind) = match cluster.endpoint(device) {
        Some(board) if board.through == Through::Board => {
            let name = board.setting.value.as_str();
            (
                Plug {
                    node: machine.node,
                    name,
                    span: board.span(),
                },
                "address",
            )
        }
        _ => (machine.plug()?, "plug"),
    };
    // The node `db2` would be found in many a UUID or instance id.
    let digits = plug.name.strip_prefix("i-").unwrap_or(plug.name);
    let is_id = digits.len() >= 16 && digits.chars().all(|c| c == '-' || c.is_ascii_hexdigit());
    let is_name =
        plug.name.contains(char::is_alphabetic) && !is_id && plug.name.parse::<IpAddr>().is_err();
    is_name.then_some((plug, kind))
}

/// Returns the other node that the domain of `node` is named after. A domain may well be named after its hypervisor, so
/// only the names of `guests` count as part of a name.
pub(crate) fn namesake_of_domain<'n>(
    cluster: &'n Cluster<'_>,
    guests: &NodeNames<'n>,
    node: &str,
    domain: &str,
) -> Option<&'n str> {
    if domain.eq_ignore_ascii_case(node) {
        return None;
    }
    let exact = fencing_node(cluster, domain).map(|node| &*node.name);
    exact.or_else(|| guests.other_in(domain, node))
}

/// Returns whether a device may be there to switch off the host of a virtual node, and be named after that host.
pub(crate) fn may_switch_host(cluster: &Cluster<'_>, device: &FenceDevice<'_>, node: &str) -> bool {
    let through = device.known.and_then(|agent| agent.through);
    matches!(through, Some(Through::Board | Through::Switch))
        && cluster.are_guests_of_one_host(&[node])
}

impl<'c> WrongTarget<'c> {
    /// Weighs the evidence about a device. Returns `None` unless it is against the host list.
    pub(crate) fn new(
        cluster: &'c Cluster<'c>,
        device: &'c FenceDevice<'c>,
        names: &NodeNames<'c>,
    ) -> Option<Self> {
        let target = *device.only_target()?;
        let agent = device
            .known
            .filter(|agent| !agent.heuristic && agent.through.is_some())?;
        let machine = *switched_machines(cluster, device).first()?;
        let label = machine_name(cluster, device, &machine);
        let Some(node) = cluster.target_node(&target) else {
            return Self::of_endpoint(cluster, device, target, names);
        };

        // Otherwise the device switches whichever node its list names.
        let has_own_machine = agent.is_onboard()
            || matches!(machine.source, PlugSource::Fixed(_) | PlugSource::Listed(_));
        if !has_own_machine
            || agent.through == Some(Through::Disk)
            || names.is_named_after(device.id(), target.name)
        {
            return None;
        }

        let by_id = names.other_in(device.id(), target.name);
        let by_machine = label.and_then(|(plug, _)| names.other_in(plug.name, target.name));
        let meant = by_machine.or(by_id)?;
        if label.is_some_and(|(plug, _)| names.is_named_after(plug.name, target.name))
            || node.kind != NodeKind::Member
            || is_banned(cluster, device, target.name)
            || may_switch_host(cluster, device, target.name)
        {
            return None;
        }

        let mut witnesses = Vec::new();
        witnesses.extend((by_id == Some(meant)).then_some("id"));
        witnesses.extend(by_machine.and(label).map(|(_, kind)| kind));
        let prefers_target = || {
            matches!(
                cluster.on_own_target(device),
                Some((_, OnOwnTarget::Preferred(_)))
            )
        };
        if is_banned(cluster, device, meant) {
            witnesses.push("ban");
        } else if prefers_target() {
            witnesses.push("location");
        }
        // Some name a device after the node that runs it, so the id alone counts only if no constraint places the device.
        let is_unplaced = cluster.knows_constraints()
            && cluster.node(meant).is_some_and(|other| {
                [other, &node]
                    .iter()
                    .all(|node| cluster.placement(&device.resource, node).reasons.is_empty())
            });
        (witnesses.len() > 1 || (witnesses == ["id"] && is_unplaced)).then_some(Self {
            target,
            is_endpoint: false,
            meant: Some(meant),
            witnesses,
        })
    }

    /// Recognizes `ip=192.0.2.51 pcmk_host_list=192.0.2.51`.
    fn of_endpoint(
        cluster: &'c Cluster<'c>,
        device: &'c FenceDevice<'c>,
        target: Target<'c>,
        names: &NodeNames<'c>,
    ) -> Option<Self> {
        let endpoint = cluster.endpoint(device)?;
        let short_host = endpoint.host.split('.').next().unwrap_or_default();
        if !(target.is(&endpoint.host) || target.is(short_host)) {
            return None;
        }

        let mut banned = cluster
            .runners(device)
            .filter(|(_, may)| *may == Some(false));
        let by_ban = match (banned.next(), banned.next()) {
            (Some((node, _)), None) => Some(&*node.name),
            _ => None,
        };

        let by_address = names
            .node_in(&endpoint.host)
            .filter(|_| endpoint.through == Through::Board);
        let mut nodes = Vec::new();
        let mut witnesses = Vec::new();
        for (witness, node) in [
            ("id", names.node_in(device.id())),
            ("address", by_address),
            ("ban", by_ban),
        ] {
            if let Some(node) = node {
                nodes.push(node);
                witnesses.push(witness);
            }
        }

        nodes.dedup();
        let meant = if nodes.len() == 1 { nodes.pop() } else { None };
        Some(Self {
            target,
            is_endpoint: true,
            meant,
            witnesses,
        })
    }

    /// Describes the evidence, to be followed by the node: "its id, address and ban point to".
    pub(crate) fn describe_witnesses(&self) -> String {
        match &self.witnesses[..] {
            [first @ .., last] if !first.is_empty() => {
                format!("its {} and {last} point to", first.join(", "))
            }
            one => format!("its {} points to", one.concat()),
        }
    }
}

fn is_banned<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>, name: &str) -> bool {
    let member = fencing_node(cluster, name).filter(|node| node.kind == NodeKind::Member);
    member.is_some_and(|node| cluster.may_use(device, node) == Some(false))
}
