//! Finds the nodes of the CIB in `corosync.conf`, which can have other names for them, or only addresses.

use crate::cluster::{Cluster, host_name};
use crate::corosync::Member;
use crate::input::{Companions, FileId};
use crate::text::Span;
use crate::text::hash::HashMap;

/// Like [`Companions::link_address`], but also finds the node by its short name or, if its entry has no name, by its id.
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
