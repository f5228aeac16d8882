//! The machines that one cluster fences and the disks that it mounts, in a form that outlives its files.

use std::net::IpAddr;

use cib_model::corosync::Member;
use cib_model::input::Companions;
use cib_model::internal::{
    DiskName, Machine, is_same_host, is_unknown, node_machines, world_wide_mounts,
};
use cib_model::secrets::Secrets;
use cib_model::{Cluster, Span};

/// The machines and disks of a cluster, and the nodes by which another export of it is recognized.
#[derive(Debug, Clone, Default)]
pub(crate) struct ClusterMachines {
    pub(crate) fenced: Vec<FencedMachine>,
    pub(crate) mounts: Vec<Mount>,
    nodes: Vec<Node>,
}

/// A disk that a resource mounts by its world-wide id.
#[derive(Debug, Clone)]
pub(crate) struct Mount {
    pub(crate) resource: String,
    pub(crate) path: String,
    pub(crate) disk: DiskName,
    /// The location of the path.
    pub(crate) span: Span,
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
        let mounts = world_wide_mounts(cluster).into_iter().map(|disk| Mount {
            resource: disk.resource.id().to_owned(),
            path: disk.path,
            disk: disk.name,
            span: disk.span,
        });
        let mounts: Vec<_> = mounts.collect();
        if fenced.is_empty() && mounts.is_empty() {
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
        Self {
            fenced,
            mounts,
            nodes,
        }
    }

    /// Masks secrets that were entered as the name of a node or resource. Another cluster's report can show it.
    pub(crate) fn redacted(mut self, secrets: &Secrets<'_>) -> Self {
        for entry in &mut self.fenced {
            secrets.hide_in_value(&mut entry.node);
        }
        for mount in &mut self.mounts {
            secrets.hide_in_value(&mut mount.resource);
            secrets.hide_in_value(&mut mount.path);
        }
        self
    }

    /// Replaces each span with the one in the text from which the CIB was derived.
    pub(crate) fn map_spans(&mut self, original_span: impl Fn(Span) -> Option<Span>) {
        let fenced = self.fenced.iter_mut().map(|entry| &mut entry.span);
        for span in fenced.chain(self.mounts.iter_mut().map(|mount| &mut mount.span)) {
            *span = original_span(*span).unwrap_or(Span::new(0, 0));
        }
    }

    /// Returns whether the input names any node of the cluster.
    pub(crate) fn has_nodes(&self) -> bool {
        !self.nodes.is_empty()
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
