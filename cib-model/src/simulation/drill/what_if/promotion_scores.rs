//! Selects the sets of promotion scores that the agents can have set.

use crate::simulation::drill::assumptions::AgentScores;
use crate::simulation::drill::index::NodeId;
use crate::simulation::drill::model::Model;
use crate::simulation::drill::simulator::Drill;
use crate::simulation::drill::state::ClusterState;

impl<'v> Drill<'v, '_> {
    /// Returns the consistent score sets that favor no node. Empty if no agent sets promotion scores, or if the status
    /// section has all the real ones.
    pub(in crate::simulation::drill) fn scores_without_successor(
        &self,
        model: &Model<'v>,
        initial_state: &ClusterState,
    ) -> &[AgentScores] {
        self.agent_scores_cache.without_successor.get_or_init(|| {
            let mut scores = initial_state.promotion.keys();
            let is_open = scores.any(|it| !initial_state.recorded_scores.contains_key(it));
            let all = [AgentScores::EQUAL, AgentScores::FAR_APART].into_iter();
            all.filter(|it| is_open && self.is_consistent(*it, model, initial_state))
                .collect()
        })
    }

    /// Returns the strongest consistent score set that favors `node` as the successor.
    pub(in crate::simulation::drill) fn scores_with_successor(
        &self,
        model: &Model<'v>,
        initial_state: &ClusterState,
        node: NodeId,
    ) -> Option<AgentScores> {
        *self.agent_scores_cache.by_successor[node].get_or_init(|| {
            let all = [
                AgentScores::strongly_favoring(node),
                AgentScores::mildly_favoring(node),
            ];
            all.into_iter()
                .find(|it| self.is_consistent(*it, model, initial_state))
        })
    }

    /// Returns whether promotion scores leave the initial placement unchanged. If not, the agents cannot have set them.
    fn is_consistent(
        &self,
        scores: AgentScores,
        model: &Model<'v>,
        initial_state: &ClusterState,
    ) -> bool {
        let mut state = initial_state.clone();
        state.use_agent_scores(model, scores);
        let after = self.settle(model, &state);
        after.is_ok_and(|after| after.state.running == initial_state.running)
    }
}
