//! Finds the nodes and domains that the existing libvirt devices fence.

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, Targets, host_domain_entries};
use cib_model::facts::Through;
use cib_model::internal::{mapped_plug, switched_machines};
use cib_rules::internal::IntendedList;

use crate::agent::Agent;
use crate::base::membership::Membership;
use crate::diagnostic::error::{Error, Problem};
use crate::plan::device::Target;
use crate::plan::devices::parameter::{HOST_MAP, HOSTLIST};
use crate::spec::Spec;

/// Whether a device has no host list, so that the fencer asks the hypervisor for its domains.
pub(crate) fn has_no_list(device: &FenceDevice<'_>) -> bool {
    !matches!(device.targets, Targets::Known(_))
}

/// Returns the nodes that a device fences, with their domains. A malformed list counts as it was meant.
pub(crate) fn targets_of(device: &FenceDevice<'_>, cluster: &Cluster<'_>) -> Vec<Target> {
    let names = if has_no_list(device) {
        assumed_nodes(device, cluster)
    } else {
        device
            .known_targets()
            .iter()
            .map(|target| target.name.to_owned())
            .collect()
    };

    let target = |name: String| {
        let node = cluster
            .node(&name)
            .map_or_else(|| name.clone(), |node| node.name.to_string());
        // For the node `Web1`, `hostlist=web1` stops the domain `web1`, but `pcmk_host_list=web1` stops `Web1`.
        let default = if device.agent() == Agent::Libvirt.name() {
            &name
        } else {
            &node
        };
        let plug = cluster.plug(device, &name);
        let domain = plug.or_else(|| mapped_domain(device, &name, cluster));
        let domain = domain.unwrap_or(default).to_owned();
        Target { node, domain }
    };
    let names = names
        .into_iter()
        .filter(|name| !is_mapped_domain(name, device, cluster));
    let mut targets: Vec<_> = names.map(target).collect();
    let Some(entries) = IntendedList::of(cluster, device).and_then(|list| list.entries) else {
        return targets;
    };

    let mut meant = Vec::new();
    for (name, domain) in entries {
        let read = target(name);
        targets.retain(|other| other.node != read.node && cluster.node(&other.node).is_some());
        meant.push(Target {
            domain: domain.unwrap_or(read.domain),
            node: read.node,
        });
    }
    [meant, targets].concat()
}

/// Whether a listed name is no node, but the domain of one, as in `pcmk_host_list=vm1 pcmk_host_map=web1:vm1`.
pub(super) fn is_mapped_domain(
    name: &str,
    device: &FenceDevice<'_>,
    cluster: &Cluster<'_>,
) -> bool {
    let mut targets = device.known_targets().iter();
    cluster.nodes().is_some()
        && cluster.node(name).is_none()
        && targets.any(|target| target.plug == Some(name) && cluster.node(target.name).is_some())
}

/// Returns the domain that `pcmk_host_map` and `hostlist` agree on, as in `pcmk_host_map=web1:vm1 hostlist=vm1`. That is
/// what the author meant, although `external/libvirt` ignores the map.
fn mapped_domain<'c>(
    device: &FenceDevice<'c>,
    node: &str,
    cluster: &Cluster<'c>,
) -> Option<&'c str> {
    if device.agent() != Agent::Libvirt.name() {
        return None;
    }
    let value = |name| Some(device.parameter(name)?.value.as_str());
    let mapped = mapped_plug(value(HOST_MAP)?, node, cluster.version)?;
    let entries = host_domain_entries(value(HOSTLIST)?);
    if entries
        .iter()
        .any(|entry| entry.host.eq_ignore_ascii_case(node))
    {
        return None;
    }

    let entry = entries.iter().find(|entry| entry.host == mapped)?;
    Some(entry.plug.unwrap_or(entry.host))
}

/// Returns the nodes that a libvirt device without a host list is meant for, or none if that would be a guess.
fn assumed_nodes(device: &FenceDevice<'_>, cluster: &Cluster<'_>) -> Vec<String> {
    if Agent::named(device.agent()).is_none() {
        return Vec::new();
    }

    // `<fencing-level target="web1" devices="xvm"/>`
    let named: Vec<_> = switched_machines(cluster, device)
        .iter()
        .map(|machine| machine.node.to_owned())
        .collect();

    // `port=vm1` stops one domain, whichever node is fenced. Of two devices, only the hypervisors know which has a guest.
    let others: Vec<_> = cluster
        .fence_devices()
        .iter()
        .filter(|other| other.id() != device.id())
        .collect();
    let is_libvirt = |other: &FenceDevice<'_>| Agent::named(other.agent()).is_some();
    if cluster.fixed_plug(device).is_some()
        || others
            .iter()
            .any(|other| is_libvirt(other) && has_no_list(other))
    {
        return if named.is_empty() {
            Vec::from_iter(evident_target(device, cluster))
        } else {
            named
        };
    }

    // A node with its own BMC is no guest.
    let has_own_device = |node: &str| {
        others.iter().any(|other| {
            let is_board = other.known.and_then(|agent| agent.through) == Some(Through::Board)
                && !other.fences_several();
            other.target(node).is_some() && (is_libvirt(other) || is_board)
        })
    };
    let Some(mut nodes) = Membership::new(Some(cluster), None).nodes_needing_device() else {
        return named;
    };

    nodes.retain(|node| {
        named.iter().any(|name| name.eq_ignore_ascii_case(node)) || !has_own_device(node)
    });
    nodes
}

/// Returns the node that has the name of the device's plug, or else the only node that the device is banned from.
fn evident_target(device: &FenceDevice<'_>, cluster: &Cluster<'_>) -> Option<String> {
    if let Some(node) = cluster
        .fixed_plug(device)
        .and_then(|plug| cluster.node(plug.value.as_str()))
    {
        return Some(node.name.to_string());
    }

    let mut banned = cluster.members()?;
    banned.retain(|node| cluster.placement(&device.resource, node).is_banned());
    match banned[..] {
        [node] => Some(node.name.to_string()),
        _ => None,
    }
}

/// Returns the devices with an agent that cib-gen supports for guests.
pub(crate) fn libvirt_devices<'d, 'c>(
    cluster: &'d Cluster<'c>,
) -> impl Iterator<Item = &'d FenceDevice<'c>> {
    cluster
        .fence_devices()
        .iter()
        .filter(|device| Agent::named(device.agent()).is_some())
}

/// Fails if the specification names no domain for a guest, and the cluster has another one than the default.
pub(crate) fn check_default_domains(spec: &Spec, cluster: &Cluster<'_>) -> Result<(), Error> {
    for device in libvirt_devices(cluster) {
        for Target { node, domain } in targets_of(device, cluster) {
            let Some(guest) = spec.entries_of(&node).find(|guest| guest.domain_is_default) else {
                continue;
            };

            let node = if cluster.node(&node).is_some() {
                node
            } else {
                guest.node.clone()
            };
            if domain != node {
                let device = device.id().to_owned();
                return Err(Problem::DomainMissing {
                    node,
                    domain,
                    device,
                }
                .in_spec(guest.span));
            }
        }
    }
    Ok(())
}
