//! Finds the nodes of the CIB in `corosync.conf`, which can have other names for them, or only addresses.

use super::{ClusterNode, NodeKind, Nodes};
use crate::cib::gap::Gap;
use crate::cluster::{Cluster, DeviceIndex, FenceDevice, host_name};
use crate::corosync::{Entry, Member};
use crate::input::{Companions, FileId};
use crate::text::Span;
use crate::text::hash::{HashMap, HashSet};
use crate::value::placeholder::is_unknown;

/// Returns the name of each node of the first `corosync.conf`, with its file. Empty unless all names are known.
pub fn corosync_nodes<'v, 'c>(companions: &'v Companions<'c>) -> Vec<(FileId, &'v Entry<'c>)> {
    let Some(conf) = companions.corosync.first() else {
        return Vec::new();
    };
    let mut seen = HashSet::default();
    let mut nodes = Vec::new();
    for member in conf.members() {
        match member.name() {
            Some(name) if !conf.is_excerpt() && seen.insert(name.value) => {
                nodes.push((conf.file, name));
            }
            _ => return Vec::new(),
        }
    }
    nodes
}

impl Cluster<'_> {
    /// Fills an empty `<nodes/>` with the nodes of `corosync.conf`, as Pacemaker does when they join.
    pub(in crate::cluster) fn fill_empty_nodes(&mut self) {
        let names = &self.node_files.node_names;
        let configuration = self.cib.configuration.as_ref();
        let Some(section) = configuration.and_then(|all| all.nodes.as_ref()) else {
            return;
        };
        // In a template, `$NODE` may be any of these nodes.
        let mut targets = self.devices.iter().flat_map(FenceDevice::known_targets);
        if names.is_empty()
            || self.cib.nodes().next().is_some()
            || self.parsed.has_gap(Gap::Nodes)
            || targets.any(|target| is_unknown(target.name))
        {
            return;
        }

        let members = names.iter().map(|name| ClusterNode {
            name: name.clone().into(),
            span: section.place.tag,
            kind: NodeKind::Member,
        });
        self.nodes = Nodes::new(self.cib, &self.primitives, members.collect());
        self.device_index = DeviceIndex::new(self);
    }
}

/// Returns the address of a node in `corosync.conf`. Finds the node by its name, by its short name or, if its entry has no name, by its id.
pub fn link_address(
    cluster: &Cluster<'_>,
    companions: &Companions<'_>,
    node: &str,
    host: &str,
) -> Option<(FileId, Span)> {
    let members = companions.corosync.first()?.members();
    let is_listed = |member: &Member<'_, '_>| member.label().eq_ignore_ascii_case(node);
    if members.iter().any(is_listed) {
        return companions.link_address(node, host);
    }

    let id = node_ids(cluster).get(node).copied();
    let member = members.iter().find(|member| {
        host_name(member.label()) == host_name(node)
            || (member.name().is_none() && id.is_some() && member.id() == id)
    })?;
    companions.link_address(member.label(), host)
}

/// Returns the numeric ids of the nodes of the CIB, by name.
pub(in crate::cluster) fn node_ids<'c>(cluster: &Cluster<'c>) -> HashMap<&'c str, u64> {
    let ids = cluster.cib.nodes().filter_map(|node| {
        let id = node.id.as_ref()?.as_str().parse().ok()?;
        Some((node.uname.as_ref()?.as_str(), id))
    });
    ids.collect()
}
