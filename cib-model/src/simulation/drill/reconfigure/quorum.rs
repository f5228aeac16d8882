//! Decides what the remaining nodes do when a script takes their quorum away.

use crate::cluster::quorum::sbd::has_diskless_sbd;
use crate::cluster::{Cluster, NoQuorumPolicy};
use crate::simulation::drill::model::Model;
use crate::simulation::drill::outcome::NotKnown;
use crate::simulation::drill::simulator::quorum::{members, no_quorum_policy, online_members};
use crate::simulation::drill::state::ClusterState;

/// Returns whether the online nodes lack quorum, which the nodes `before` had. Without `corosync.conf`, one of two nodes
/// is taken to have it, as with `two_node`.
pub(super) fn is_lost<'v>(
    before: &[&str],
    cluster: &Cluster<'_>,
    model: &Model<'v>,
    state: &ClusterState,
) -> Result<bool, NotKnown<'v>> {
    let after = online_members(model, state);
    if after.is_empty() {
        return Ok(false);
    }

    let mut lost = before.to_vec();
    lost.retain(|name| !after.contains(name));
    let all = members(model).count();
    match cluster.keeps_quorum(before, &lost) {
        Some(keeps_quorum) => Ok(!keeps_quorum),
        None if all > 2 && 2 * after.len() <= all => {
            Err(too_few_nodes(model, state, "may lack quorum"))
        }
        None => Ok(false),
    }
}

/// Returns the policy that the nodes without quorum apply, or `None` if they ignore the loss.
///
/// Fails if they are reset or frozen, because a list of actions would not show that.
pub(super) fn policy<'v>(
    cluster: &Cluster<'_>,
    model: &Model<'v>,
    state: &ClusterState,
) -> Result<Option<NoQuorumPolicy>, NotKnown<'v>> {
    let result = match no_quorum_policy(cluster, model) {
        _ if has_diskless_sbd(cluster) == Some(true) => "SBD resets them, so all services stop",
        NoQuorumPolicy::Fence if model.fencing_enabled => {
            "`no-quorum-policy` makes them fence themselves, so all services stop"
        }
        NoQuorumPolicy::Freeze => {
            "with `no-quorum-policy=freeze`, their services keep running, but no other starts"
        }
        NoQuorumPolicy::Ignore => return Ok(None),
        NoQuorumPolicy::Demote => return Ok(Some(NoQuorumPolicy::Demote)),
        NoQuorumPolicy::Stop | NoQuorumPolicy::Fence => return Ok(Some(NoQuorumPolicy::Stop)),
    };
    Err(too_few_nodes(
        model,
        state,
        &format!("lose quorum: {result}"),
    ))
}

pub(super) fn is_ignored(cluster: &Cluster<'_>, model: &Model<'_>) -> bool {
    no_quorum_policy(cluster, model) == NoQuorumPolicy::Ignore
}

/// Returns a reason that counts the online nodes, and ends with their `problem`.
pub(super) fn too_few_nodes<'v>(
    model: &Model<'v>,
    state: &ClusterState,
    problem: &str,
) -> NotKnown<'v> {
    let online = online_members(model, state).len();
    let all = members(model).count();
    NotKnown::new(format!(
        "only {online} of {all} nodes are online afterwards, and {problem}"
    ))
}
