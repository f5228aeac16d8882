//! Finds services that location constraints confine to one node, directly or through groups and colocations.

use std::collections::VecDeque;

use super::is_collective;
use super::knows_dependencies;
use crate::cib::Location;
use crate::cluster::NodeSet;
use crate::cluster::{Cluster, ClusterNode, ClusterResource, NodeKind};
use crate::facts::ResourceKind;
use crate::text::hash::HashMap;
use crate::text::sort::StableSort as _;
use crate::value::Role;

/// A service that can run on only one cluster node.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct Confined<'v, 'c> {
    /// The service, a primitive.
    pub service: &'v ClusterResource<'c>,
    /// The only node that can run it.
    pub node: &'v ClusterNode<'c>,
    /// The primitive whose location constraints are responsible: the service, or one that it must run with.
    pub cause: &'v ClusterResource<'c>,
    /// A constraint that bans `cause` from another node. `None` if it only lacks the permission to run there.
    pub ban: Option<&'c Location<'c>>,
}

/// The nodes that can run a resource, and the primitive that last reduced them.
type Limit<'v, 'c> = (NodeSet, &'v ClusterResource<'c>);

/// Returns the first service of each top-level resource that can run on only one of several cluster nodes.
/// Addresses follow, for the resources without a service.
pub fn confined_services<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<Confined<'v, 'c>> {
    let nodes = cluster.nodes().unwrap_or_default();
    let members = || {
        nodes
            .iter()
            .enumerate()
            .filter(|(_, it)| it.kind == NodeKind::Member)
    };
    if !knows_dependencies(cluster) || members().count() < 2 {
        return Vec::new();
    }

    let limits = node_limits(cluster);
    let tops = cluster
        .resources()
        .iter()
        .filter(|it| cluster.container_of(it).is_none() && !is_collective(it));
    let describe = |top, only: usize, cause| {
        let first = |kind| {
            cluster.primitives_within(top).into_iter().find(|member| {
                let primitive = cluster.resolved(member);
                primitive.is_some_and(|primitive| {
                    primitive.kind() == kind && cluster.is_stopped(primitive).is_none()
                })
            })
        };
        let service = first(ResourceKind::Service).or_else(|| first(ResourceKind::Address))?;
        let primitive = cluster.resolved(cause)?;
        let mut others = members().filter(|(at, _)| *at != only).take(2);
        let ban = others.find_map(|(at, _)| cluster.ban_on_node_index(primitive, at));
        Some(Confined {
            service,
            node: nodes.get(only).filter(|it| it.kind == NodeKind::Member)?,
            cause,
            ban,
        })
    };

    let mut confined = Vec::new();
    for top in tops {
        if let Some((allowed, cause)) = limits.get(&top.at)
            && let Some(only) = allowed.only()
        {
            confined.extend(describe(top, only, *cause));
        }
    }

    confined.stable_sort_by_key(|entry| {
        let primitive = cluster.resolved(entry.service);
        primitive.is_some_and(|it| it.kind() == ResourceKind::Address)
    });
    confined
}

/// Returns the nodes that can run each top-level resource, unless all can.
fn node_limits<'v, 'c>(cluster: &'v Cluster<'c>) -> HashMap<usize, Limit<'v, 'c>> {
    let mut limits = HashMap::default();
    let mut queue = VecDeque::new();
    for resource in cluster.resources() {
        let primitive = cluster
            .resolved(resource)
            .filter(|it| it.class() != "stonith");
        if let Some(allowed) = primitive.and_then(|it| cluster.allowed_nodes(it)) {
            let top = cluster.outermost(resource).at;
            queue.extend(restrict(&mut limits, top, (allowed, resource)).then_some(top));
        }
    }

    if queue.is_empty() {
        return limits;
    }

    let mut dependents: HashMap<usize, Vec<usize>> = HashMap::default();
    for pair in cluster.colocated_pairs() {
        // A colocation for one role leaves the other instances free.
        if pair.is_together() && pair.dependent.role.is_none_or(|it| it == Role::Started) {
            let [primary, dependent] =
                [pair.primary.resource, pair.dependent.resource].map(|it| cluster.outermost(it).at);
            dependents.entry(primary).or_default().push(dependent);
        }
    }

    while let Some(primary) = queue.pop_front() {
        let (Some(limit), Some(dependents)) =
            (limits.get(&primary).cloned(), dependents.get(&primary))
        else {
            continue;
        };

        queue.extend(
            dependents
                .iter()
                .filter(|it| restrict(&mut limits, **it, limit.clone())),
        );
    }
    limits
}

/// Intersects the nodes of a resource with a limit. Returns whether that removed a node.
fn restrict<'v, 'c>(
    limits: &mut HashMap<usize, Limit<'v, 'c>>,
    at: usize,
    (mut nodes, cause): Limit<'v, 'c>,
) -> bool {
    if let Some((known, _)) = limits.get(&at) {
        nodes.intersect_with(known);
        if nodes == *known {
            return false;
        }
    }
    limits.insert(at, (nodes, cause));
    true
}
