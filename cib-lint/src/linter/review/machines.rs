//! The machines that one cluster fences, in a form that outlives its files.

use std::net::IpAddr;

use cib_model::corosync::Member;
use cib_model::input::Companions;
use cib_model::internal::{Machine, is_same_host, is_unknown, node_machines};
use cib_model::secrets::Secrets;
use cib_model::{Cluster, Span};

/// The machines of a cluster, and the nodes by which another export of it is recognized.
#[derive(Debug, Clone, Default)]
pub(crate) struct ClusterMachines {
    pub(crate) fenced: Vec<FencedMachine>,
    nodes: Vec<Node>,
}

/// A machine that fencing switches for a node.
#[derive(Debug, Clone)]
pub(crate) struct FencedMachine {
    pub(crate) node: String,
    pub(crate) machine: Machine,
    /// The location of the fence device.
    pub(crate) span: Span,
}

#[derive(Debug, Clone)]
struct Node {
    name: String,
    /// Its addresses in `corosync.conf`.
    addresses: Vec<String>,
}

impl ClusterMachines {
    pub(crate) fn new(cluster: &Cluster<'_>, companions: &Companions<'_>) -> Self {
        let mut fenced = Vec::new();
        for entry in node_machines(cluster) {
            // A host list can name all guests of a hypervisor, but a cluster fences only its own nodes.
            let is_own = cluster.nodes().is_none() || cluster.node(entry.node).is_some();
            if is_own && entry.is_unambiguous() {
                fenced.push(FencedMachine {
                    node: entry.node.to_owned(),
                    span: entry.device.span(),
                    machine: entry.machine,
                });
            }
        }
        if fenced.is_empty() {
            return Self::default();
        }

        let names: Vec<_> = match cluster.nodes() {
            Some(nodes) => nodes.iter().map(|node| &*node.name).collect(),
            None => fenced.iter().map(|entry| &*entry.node).collect(),
        };
        let members = companions
            .corosync
            .first()
            .map_or_default(|conf| conf.members());
        let mut nodes = Vec::new();
        for name in names {
            let member = members
                .iter()
                .find(|member| is_same_host(member.label(), name));
            let links = member.map_or_default(Member::links);
            let addresses = links.iter().map(|link| link.address.value);
            nodes.push(Node {
                name: name.to_owned(),
                addresses: addresses
                    .filter(|it| !is_unknown(it))
                    .map(str::to_owned)
                    .collect(),
            });
        }
        Self { fenced, nodes }
    }

    /// Masks secrets that were entered as the name of a node. Another cluster's report can show it.
    pub(crate) fn redacted(mut self, secrets: &Secrets<'_>) -> Self {
        for entry in &mut self.fenced {
            secrets.hide_in_value(&mut entry.node);
        }
        self
    }

    /// Returns whether both have a node of the same name, and `corosync.conf` does not show that these are two nodes.
    pub(crate) fn has_common_node(&self, other: &Self) -> bool {
        let mut nodes = self.nodes.iter();
        nodes.any(|node| other.nodes.iter().any(|other| node.may_be(other)))
    }
}

impl Node {
    fn may_be(&self, other: &Self) -> bool {
        if !is_same_host(&self.name, &other.name) {
            return false;
        }

        let is_ip = |address: &str| address.parse::<IpAddr>().is_ok();
        let mut has_other_address = false;
        for address in &self.addresses {
            for other in &other.addresses {
                if is_same_host(address, other) {
                    return true;
                }
                // A host name can resolve to any IP address.
                has_other_address |= is_ip(address) == is_ip(other);
            }
        }
        !has_other_address
    }
}
