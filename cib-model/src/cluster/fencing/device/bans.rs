//! Finds the ban of a fence device that is meant for its target, but names another node.

use crate::cib::{Attr, Location};
use crate::cluster::fencing::FenceDevice;
use crate::cluster::{Cluster, ClusterNode, NodeKind, host_name};
use crate::value::{Boolean, Scalar as _, Score};

/// Returns whether a constraint names only this resource and one node, so that changing it affects nothing else.
pub fn is_plain_location(location: &Location<'_>, resource: &str) -> bool {
    location.rsc.as_ref().map(Attr::as_str) == Some(resource)
        && location.node.is_some()
        && location.role.is_none()
        && location.rules.is_empty()
        && location.lifetime.is_none()
}

/// Returns the only location constraint of a device and its node, if it is a plain ban.
pub fn sole_ban<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
) -> Option<(&'c Location<'c>, &'c Attr<'c>)> {
    let constraints = cluster.constraints_on(&device.resource);
    let mut locations = constraints.locations();
    let (Some(location), None) = (locations.next(), locations.next()) else {
        return None;
    };
    let is_ban = location.score.as_ref()?.get().is_ok_and(Score::is_ban);
    (is_ban && is_plain_location(location, device.id()))
        .then_some((location, location.node.as_ref()?))
}

/// Returns the [`sole_ban`] of a device if it names another node than the `target`, and has no other evident purpose.
pub fn misplaced_ban<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    target: &str,
) -> Option<(&'c Location<'c>, &'c Attr<'c>)> {
    let (location, name) = sole_ban(cluster, device)?;
    cluster.nodes()?;
    let Some(node) = cluster.node(name.as_str()) else {
        return Some((location, name));
    };

    // `no-route-from-node3` is deliberate, unless it leaves no other node for the device.
    let is_named_for_node = cluster.two_members().is_none()
        && location
            .id()
            .replace(device.id(), "")
            .contains(&*host_name(&node.name));
    let is_other = node.kind == NodeKind::Member && !node.is_named(target);
    (is_other && !is_named_for_node && !is_witness(cluster, node)).then_some((location, name))
}

/// Returns the only cluster node that a device is banned from, if that is neither its `target` nor a witness. Unlike
/// [`misplaced_ban`], this also counts rules and shared constraints, and ignores ids and preferences.
pub fn other_banned_node<'v, 'c>(
    cluster: &'v Cluster<'c>,
    device: &FenceDevice<'c>,
    target: &str,
) -> Option<&'v ClusterNode<'c>> {
    let is_banned = |node: &ClusterNode<'_>| {
        let reasons = cluster.placement(&device.resource, node).reasons;
        reasons.iter().any(|it| it.score.is_some_and(Score::is_ban))
    };
    if is_banned(cluster.node(target)?) {
        return None;
    }

    // Of two nodes, one in standby must still fence the other.
    let is_spared = |node| cluster.two_members().is_none() && is_witness(cluster, node);
    let members = cluster.members()?.into_iter();
    let mut banned = members.filter(|node| is_banned(node) && !is_spared(node));
    banned.next().filter(|_| banned.next().is_none())
}

/// Returns whether a node only adds a vote. It is kept free of all resources, and may have no access to the hypervisor.
fn is_witness(cluster: &Cluster<'_>, node: &ClusterNode<'_>) -> bool {
    let mut services = cluster
        .primitives()
        .iter()
        .filter(|primitive| primitive.class() != "stonith")
        .peekable();
    let is_in_standby = cluster
        .recorded_attribute(node, "standby")
        .is_some_and(|setting| Boolean::read(setting.value.as_str()) == Ok(true));
    is_in_standby
        || (services.peek().is_some()
            && services.all(|service| cluster.placement(service, node).is_banned()))
}
