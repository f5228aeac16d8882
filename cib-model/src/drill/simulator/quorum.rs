//! Decides whether the nodes that survive a failure keep quorum.

use super::Drill;
use crate::cluster::NoQuorumPolicy;
use crate::drill::model::Model;
use crate::drill::outcome::NotKnown;
use crate::drill::state::ClusterState;

/// Returns whether the cluster can still act after these nodes have failed, because it has quorum or ignores its loss.
/// `None` if the input does not show that; the drill then assumes so.
pub fn acts_without(drill: &Drill<'_, '_>, lost: &[&str]) -> Option<bool> {
    let (model, state) = (
        drill.model.as_ref().ok()?,
        drill.initial_state().as_ref().ok()?,
    );
    if state.no_quorum.is_some() {
        return Some(false);
    }
    if drill.no_quorum_policy(model) == NoQuorumPolicy::Ignore {
        return Some(true);
    }
    let online = model
        .nodes
        .indexed()
        .filter(|(at, node)| node.connection.is_none() && state.is_online(*at));
    let online: Vec<_> = online.map(|(_, node)| node.name).collect();
    drill.cluster.keeps_quorum(&online, lost)
}

impl<'v> Drill<'v, '_> {
    /// Applies `no-quorum-policy` to the nodes that remain.
    pub(super) fn lose_quorum(
        &self,
        model: &Model<'v>,
        state: &mut ClusterState,
    ) -> Result<(), NotKnown<'v>> {
        if state.no_quorum.is_none() {
            let policy = self.no_quorum_policy(model);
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

    fn no_quorum_policy(&self, model: &Model<'v>) -> NoQuorumPolicy {
        self.cluster
            .no_quorum_policy_at(model.now)
            .map_or(NoQuorumPolicy::Stop, |(policy, _)| policy)
    }
}
