//! Decides whether the nodes that survive a failure keep quorum.

use super::Drill;
use crate::cluster::quorum::Quorum;
use crate::cluster::quorum::sbd::has_diskless_sbd;
use crate::cluster::{Cluster, NoQuorumPolicy};
use crate::input::Companions;
use crate::simulation::drill::index::NodeId;
use crate::simulation::drill::model::Model;
use crate::simulation::drill::outcome::NotKnown;
use crate::simulation::drill::state::ClusterState;

/// Returns whether the cluster can still act after these nodes have failed, because it has quorum or ignores its loss.
/// `None` if the input does not show that; the drill then assumes so.
pub fn acts_without(drill: &Drill<'_, '_>, lost: &[&str]) -> Option<bool> {
    let model = drill.model.as_ref().ok()?;
    let state = drill.initial_state().as_ref().ok()?;
    if state.no_quorum.is_some() {
        return Some(false);
    }
    if reaction_to_loss(drill.cluster, model) == NoQuorumPolicy::Ignore {
        return Some(true);
    }
    let online = online_members(model, state);
    if drill.cluster.knows_votes() {
        return drill.cluster.keeps_quorum(&online, lost);
    }
    Quorum::new(drill.cluster, &Companions::default()).keeps_assumed_quorum(&online, lost)
}

/// Returns whether the drill gives each node one vote, because the input does not show the votes.
pub fn assumes_votes(drill: &Drill<'_, '_>) -> bool {
    let Ok(model) = &drill.model else {
        return false;
    };
    !drill.cluster.knows_votes()
        && reaction_to_loss(drill.cluster, model) != NoQuorumPolicy::Ignore
        && acts_without(drill, &[]) == Some(true)
}

impl<'v> Drill<'v, '_> {
    /// Applies `no-quorum-policy` to the nodes that remain.
    pub(super) fn lose_quorum(
        &self,
        model: &Model<'v>,
        state: &mut ClusterState,
    ) -> Result<(), NotKnown<'v>> {
        if state.no_quorum.is_none() {
            let policy = reaction_to_loss(self.cluster, model);
            if policy == NoQuorumPolicy::Fence {
                return Err(NotKnown::new(
                    "the remaining nodes lose quorum, and fence themselves",
                ));
            }
            state.no_quorum = Some(policy);
        }
        state.block_unfenceable(model);
        Ok(())
    }
}

/// Returns what nodes do when they lose quorum. If sbd resets them, their resources stop with any policy.
fn reaction_to_loss(cluster: &Cluster<'_>, model: &Model<'_>) -> NoQuorumPolicy {
    if has_diskless_sbd(cluster) == Some(true) {
        return NoQuorumPolicy::Stop;
    }
    no_quorum_policy(cluster, model)
}

pub(in crate::simulation::drill) fn no_quorum_policy(
    cluster: &Cluster<'_>,
    model: &Model<'_>,
) -> NoQuorumPolicy {
    let policy = cluster.no_quorum_policy_at(model.now);
    policy.map_or(NoQuorumPolicy::Stop, |(policy, _)| policy)
}

/// Returns the nodes that run corosync.
pub(in crate::simulation::drill) fn members(model: &Model<'_>) -> impl Iterator<Item = NodeId> {
    let nodes = model.nodes.ids();
    nodes.filter(|node| model.nodes[*node].connection.is_none())
}

pub(in crate::simulation::drill) fn online_members<'v>(
    model: &Model<'v>,
    state: &ClusterState,
) -> Vec<&'v str> {
    let online = members(model).filter(|node| state.is_online(*node));
    online.map(|node| model.nodes[node].name).collect()
}
