//! Decides whether cib-gen may rely on the node and domain that a libvirt device lists.
//!
//! This is stricter than `fence-domain-of-another-node`: a ban alone justifies no finding against the host list, but
//! moving that ban would remove the only sign of a mistake.

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;
use cib_model::internal::other_banned_node;

use super::evidence::{WrongTarget, namesake_of_domain, node_names};
use crate::node_names::NodeNames;

/// The evidence that a domain does not belong to the node that a device lists for it.
#[derive(Debug, Clone)]
pub struct Doubt {
    /// The value that is most likely to be wrong.
    pub kind: DoubtKind,
    /// The node that the domain may belong to instead.
    pub other: String,
    /// The evidence, to be followed by that node: "its id and ban point to".
    pub witnesses: String,
}

/// The doubtful half of a `node:domain` pair.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DoubtKind {
    /// The device as a whole may be meant for another node.
    Node,
    /// Only the name of the domain points to another node.
    Domain,
}

/// Compares the targets of a cluster's devices with their ids, domains and bans.
pub struct TargetEvidence<'c> {
    cluster: &'c Cluster<'c>,
    nodes: NodeNames<'c>,
    guests: NodeNames<'c>,
}

impl<'c> TargetEvidence<'c> {
    /// Indexes the names of the nodes.
    pub fn new(cluster: &'c Cluster<'c>) -> Self {
        let machines = cluster.fenced_machines().into_iter();
        let guests = machines
            .map(|machine| machine.node)
            .filter(|node| may_be_node(cluster, node));
        Self {
            cluster,
            nodes: node_names(cluster),
            guests: NodeNames::new(guests),
        }
    }

    /// Returns the evidence against a target of a device, if there is any.
    pub fn doubt(&self, device: &'c FenceDevice<'c>, node: &str, domain: &str) -> Option<Doubt> {
        let cluster = self.cluster;
        if !may_be_node(cluster, node) {
            return None;
        }
        let doubt = |kind, other: &str, witnesses: &str| Doubt {
            kind,
            other: other.to_owned(),
            witnesses: witnesses.to_owned(),
        };

        if let Some(wrong) = WrongTarget::new(cluster, device, &self.nodes)
            && let Some(meant) = wrong.meant.filter(|_| !wrong.is_endpoint)
        {
            return Some(doubt(DoubtKind::Node, meant, &wrong.describe_witnesses()));
        }
        if let Some(other) = namesake_of_domain(cluster, &self.guests, node, domain) {
            return Some(doubt(DoubtKind::Domain, other, "that name points to"));
        }

        let is_confirmed = [device.id(), domain]
            .iter()
            .any(|name| self.nodes.is_named_after(name, node));
        let mut targets = device.known_targets().iter();
        let is_shared = targets.any(|other| !other.is(node) && may_be_node(cluster, other.name));
        if is_confirmed || is_shared {
            return None;
        }
        let other = other_banned_node(cluster, device, node)?;
        Some(doubt(DoubtKind::Node, &other.name, "its ban points to"))
    }
}

fn may_be_node(cluster: &Cluster<'_>, name: &str) -> bool {
    cluster.nodes().is_none() || cluster.node(name).is_some()
}
