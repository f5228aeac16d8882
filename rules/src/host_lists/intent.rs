//! Guesses the node that a libvirt device is meant for, if its list does not name it. A guess justifies a help, but no fix.

use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::cluster::{ClusterNode, FenceDevice, NodeKind, Target};
use cib_model::internal::sole_ban;
use cib_model::text::quote_value;

use crate::node_names::NodeNames;

/// The largest cluster that Pacemaker supports. Beyond it, a search for each device would take quadratic time.
const MAX_NODES: usize = 32;

/// Returns the cluster nodes that no device lists, and that this one could fence. Empty unless it uses libvirt.
pub fn unlisted_nodes<'v, 'c>(
    cluster: &'v Cluster<'c>,
    device: &FenceDevice<'_>,
) -> Vec<&'v ClusterNode<'c>> {
    let nodes = cluster.nodes().unwrap_or_default();
    if nodes.len() > MAX_NODES || !device.known.is_some_and(|agent| agent.libvirt) {
        return Vec::new();
    }
    let is_listed = |node: &ClusterNode<'_>| {
        let mut devices = cluster.fence_devices().iter();
        devices.any(|other| {
            other.target(&node.name).is_some() && other.known.is_none_or(|agent| !agent.heuristic)
        })
    };
    nodes
        .iter()
        .filter(|node| node.kind == NodeKind::Member && !is_listed(node))
        .collect()
}

/// Returns the node without a device whose domain an unknown target probably is: `node1` for `hostlist=vm-node1`.
pub fn node_of_domain<'v, 'c>(
    cluster: &'v Cluster<'c>,
    device: &FenceDevice<'c>,
    domain: &str,
) -> Option<&'v str> {
    let unlisted = unlisted_nodes(cluster, device);
    unlisted.first()?;
    let names = NodeNames::new(cluster.nodes()?.iter().map(|node| &*node.name));
    let of_device = || {
        device.only_target()?;
        names
            .node_in(device.id())
            .or_else(|| Some(sole_ban(cluster, device)?.1.as_str()))
    };
    let name = names.node_in(domain).or_else(of_device)?;
    unlisted
        .into_iter()
        .find(|node| node.is_named(name))
        .map(|node| &*node.name)
}

/// Returns the node without a device that an unedited copy of another device is for. Its id or its ban suggests the node,
/// or only one node is left.
pub fn node_of_copy<'v, 'c>(cluster: &'v Cluster<'c>, device: &FenceDevice<'c>) -> Option<&'v str> {
    let Target { name, .. } = device.only_target()?;
    let unlisted = unlisted_nodes(cluster, device);
    unlisted.first()?;
    let is_alike =
        |other: &&FenceDevice<'_>| other.agent() == device.agent() && other.target(name).is_some();
    let mut alike = cluster.fence_devices().iter().filter(is_alike);
    let (first, _) = (alike.next()?, alike.next()?);

    let mut is_later_duplicate = || {
        first.id() != device.id()
            && alike.next().is_none()
            && !device.id().contains(name)
            && node_of_domain(cluster, first, "").is_none()
            && has_same_connection([first, device])
    };
    node_of_domain(cluster, device, "").or_else(|| match unlisted[..] {
        [only] if is_later_duplicate() => Some(&only.name),
        _ => None,
    })
}

/// Returns whether two devices pass the same parameters to their agent, apart from a delay.
fn has_same_connection(devices: [&FenceDevice<'_>; 2]) -> bool {
    let [one, other] = devices.map(|device| {
        let settings = device.parameters().iter();
        let settings = settings
            .filter(|setting| !setting.name.starts_with("pcmk_") && setting.name != "delay");
        settings
            .map(|setting| (setting.name, setting.value.as_str()))
            .collect::<BTreeSet<_>>()
    });
    one == other
}

/// Returns the help for an unedited copy. Any other advice, such as a ban from its present target, would have to be undone.
pub(crate) fn copy_help<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Option<String> {
    let node = node_of_copy(cluster, device)?;
    let target = device.only_target()?;
    let (old, new) = match target.plug {
        Some(domain) => (
            format!("{}:{domain}", target.name),
            format!("{node}:DOMAIN"),
        ),
        None => (target.name.to_owned(), node.to_owned()),
    };
    let [id, node, old, new] = [device.id(), node, &old, &new].map(quote_value);
    let help = format!(
        "if {id} is meant for {node}, replace {old} with {new} in `{}`",
        target.parameter
    );
    Some(match cluster.fixed_plug(device) {
        Some(plug) => format!("{help}, and set `{}` to the domain of {node}", plug.name),
        None => help,
    })
}
