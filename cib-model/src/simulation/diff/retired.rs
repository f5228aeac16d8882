//! Takes the nodes that a change retires out of the prediction, so that their resources move or stop.

use super::DiffOptions;
use crate::cib::gap::Gap;
use crate::cib::{Attr, Parsed};
use crate::cluster::Cluster;
use crate::cluster::changed::changed_cluster;
use crate::cluster::quorum::Quorum;
use crate::input::Companions;
use crate::text::hash::HashSet;

/// Removes the members that the `new` configuration lacks from the `applied` one, with their state.
///
/// A member stays if `corosync.conf` still lists it, because the controller adds it again.
pub(super) fn remove_nodes(
    applied: &mut Parsed<'_>,
    old: &Cluster<'_>,
    new: &Parsed<'_>,
    options: &DiffOptions,
) {
    let listed: HashSet<_> = new
        .cib
        .nodes()
        .filter_map(|node| name(node.uname.as_ref()))
        .collect();
    let members = old.members().unwrap_or_default();
    let mut retired: HashSet<_> = members
        .iter()
        .map(|node| node.name.to_ascii_lowercase())
        .collect();
    retired.retain(|node| !listed.contains(node));
    if retired.is_empty() || listed.is_empty() || new.has_gap(Gap::Nodes) {
        return;
    }

    let mut cluster = changed_cluster(old, applied, &options.agents);
    cluster.set_node_files(&options.node_files[1]);
    if cluster.knows_votes() {
        let quorum = Quorum::new(&cluster, &Companions::default());
        retired.retain(|node| quorum.lacks(node));
    }
    drop(cluster);

    let stays = |uname: Option<&Attr<'_>>| name(uname).is_none_or(|node| !retired.contains(&node));
    for section in applied
        .cib
        .configuration
        .iter_mut()
        .flat_map(|all| &mut all.nodes)
    {
        section.nodes.retain(|node| stays(node.uname.as_ref()));
    }
    if let Some(status) = &mut applied.cib.status {
        status
            .node_states
            .retain(|state| stays(state.uname.as_ref()));
    }
}

/// Pacemaker ignores the case of node names.
fn name(uname: Option<&Attr<'_>>) -> Option<String> {
    Some(uname?.as_str().to_ascii_lowercase())
}
