//! Finds the ban of a fence device that is meant for its target, but names another node.

use crate::cib::{Attr, Location};
use crate::cluster::fencing::FenceDevice;
use crate::cluster::{Cluster, ClusterNode, NodeKind, host_name};
use crate::text::hash::{HashMap, HashSet};
use crate::value::{Boolean, Role, Scalar as _, Score};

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
    (is_other && !is_named_for_node && !is_kept_free(cluster, node)).then_some((location, name))
}

/// Returns the only cluster node that a device is banned from, if that is neither its `target` nor kept free on purpose.
/// Unlike [`misplaced_ban`], this also counts rules and shared constraints, and ignores ids and preferences.
pub fn other_banned_node<'v, 'c>(
    cluster: &'v Cluster<'c>,
    device: &FenceDevice<'c>,
    target: &str,
) -> Option<&'v ClusterNode<'c>> {
    let is_banned = |node: &ClusterNode<'_>| cluster.placement(&device.resource, node).is_banned();
    if is_banned(cluster.node(target)?) {
        return None;
    }

    let members = cluster.members()?.into_iter();
    let mut banned = members.filter(|node| is_banned(node) && !is_kept_free(cluster, node));
    banned.next().filter(|_| banned.next().is_none())
}

/// Returns whether the bans of fence devices from a node are evidently deliberate. It may have no access to the hypervisor.
fn is_kept_free(cluster: &Cluster<'_>, node: &ClusterNode<'_>) -> bool {
    // Of two nodes, even one without services must fence the other.
    cluster.two_members().is_none() && (has_shared_ban(cluster, node) || is_arbiter(cluster, node))
}

/// Returns whether several devices are banned from a node, and none of them fences it. Crossed lists would move only one
/// ban there, and a copied ban has its original.
fn has_shared_ban(cluster: &Cluster<'_>, node: &ClusterNode<'_>) -> bool {
    let mut count = 0;
    for device in cluster.fence_devices() {
        if !cluster.placement(&device.resource, node).is_banned() {
            continue;
        }
        match device.can_fence(&node.name) {
            Some(true) => return false,
            Some(false) => count += 1,
            None => {}
        }
    }
    count > 1
}

/// Returns whether a node only adds a vote: it is in standby, or runs no service except clones such as a ping.
fn is_arbiter(cluster: &Cluster<'_>, node: &ClusterNode<'_>) -> bool {
    let standby = cluster.recorded_attribute(node, "standby");
    if standby.is_some_and(|setting| Boolean::read(setting.value.as_str()) == Ok(true)) {
        return true;
    }

    let mut banned = Vec::new();
    let mut allowed = Vec::new();
    for resource in cluster.resources() {
        let Some(service) = cluster
            .resolved(resource)
            .filter(|primitive| primitive.class() != "stonith")
        else {
            continue;
        };
        let outermost = cluster.outermost(resource);
        let placement = cluster.placement(service, node);
        if placement.is_banned() || placement.score.is_some_and(|score| score < Score::ZERO) {
            banned.push(outermost.id());
        } else if !outermost.is_clone() || cluster.is_promotable(&outermost) != Some(false) {
            allowed.push(outermost.id());
        }
    }
    if banned.is_empty() {
        return false;
    }

    let excluded = with_dependents(cluster, banned);
    allowed.iter().all(|id| excluded.contains(id))
}

/// Returns these top-level resources, and all that must run on the same node as one of them.
fn with_dependents<'c>(cluster: &Cluster<'c>, mut pending: Vec<&'c str>) -> HashSet<&'c str> {
    let mut dependents: HashMap<_, Vec<_>> = HashMap::default();
    for pair in cluster.colocated_pairs() {
        if pair.is_together() && pair.dependent.role != Some(Role::Promoted) {
            let [primary, dependent] =
                [pair.primary, pair.dependent].map(|side| cluster.outermost(side.resource).id());
            dependents.entry(primary).or_default().push(dependent);
        }
    }

    let mut found = HashSet::default();
    while let Some(id) = pending.pop() {
        if found.insert(id) {
            pending.extend(dependents.remove(id).unwrap_or_default());
        }
    }
    found
}
