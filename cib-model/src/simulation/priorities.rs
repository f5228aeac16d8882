//! Compares the total priorities of two nodes. If they are equal, `priority-fencing-delay` delays neither.
//!
//! Sources: `native_priority_to_node` and `node_priority_fencing_delay` in Pacemaker's `lib/pengine`.

use super::diff::normal_operation::{has_maintenance, lacks_nodes, with_all_nodes};
use super::drill::budget::Budget;
use super::drill::{Drill, Event, InstanceRole};
use crate::cluster::changed::changed_cluster;
use crate::cluster::node_files::with_files_of;
use crate::cluster::quorum::{Quorum, voting_members};
use crate::cluster::{Cluster, NodeKind};
use crate::value::{Scalar as _, Score};

/// Adds what a split needs to know about the priorities, from the placement in normal operation.
pub fn with_priorities<'v, 'c>(mut quorum: Quorum<'v, 'c>) -> Quorum<'v, 'c> {
    let cluster = quorum.cluster;
    if !quorum.is_decided_by_priority()
        || !cluster.knows_resources()
        || !Budget::admits_rule(cluster, 0)
    {
        return quorum;
    }

    quorum.has_equal_priorities = if has_maintenance(cluster) || lacks_nodes(cluster) {
        let copy = with_all_nodes(cluster);
        has_equal_totals(&with_files_of(
            changed_cluster(cluster, &copy, &[]),
            cluster,
        ))
    } else {
        has_equal_totals(cluster)
    };
    quorum
}

fn has_equal_totals(cluster: &Cluster<'_>) -> Option<bool> {
    let pair: [_; 2] = voting_members(cluster)?.try_into().ok()?;
    // A cluster that is being set up gets its services later.
    if cluster.primitives().len() == cluster.fence_devices().len() {
        return None;
    }

    let mut totals = [0_i64; 2];
    for instance in Drill::new(cluster)
        .placement_after(&Event::Now)
        .ok()?
        .instances
    {
        let Some(node) = instance.node.and_then(|name| cluster.node(name)) else {
            continue;
        };
        let mut priority = priority_of(cluster, instance.resource)?;
        if priority == 0 {
            continue;
        }
        // A guest passes its total to its host, and a bundle has resources that the placement does not list.
        if node.kind == NodeKind::Guest || instance.host.is_some() {
            return None;
        }

        if instance.role == InstanceRole::Promoted {
            priority += 1;
        }
        if let Some(index) = pair.iter().position(|member| member.name == node.name) {
            totals[index] += priority;
        }
    }
    Some(totals[0] == totals[1])
}

fn priority_of(cluster: &Cluster<'_>, id: &str) -> Option<i64> {
    match cluster.meta_of(cluster.resource(id)?, "priority") {
        None => Some(0),
        Some(setting) if setting.conditional => None,
        Some(setting) => Some(Score::read(setting.value.as_str()).ok()?.number().into()),
    }
}
