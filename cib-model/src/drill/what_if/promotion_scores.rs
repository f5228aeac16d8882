//! Alternative sets of promotion scores, for testing whether a result depends on them.

use std::sync::OnceLock;

use crate::cluster::ResolvedPrimitive;
use crate::drill::model::Model;
use crate::drill::outcome::InstanceRole;
use crate::drill::scheduler::trace::selection::TracedResources;
use crate::drill::state::{ClusterState, Running};
use crate::drill::transition::settle;
use crate::value::Score;

/// A hypothetical set of promotion scores from an agent. Most values are deliberately not round, because the scheduler
/// decides differently when a score equals a stickiness.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::drill) struct AgentScores {
    promoted: i64,
    /// The node and score of the instance that the agent wants promoted next.
    successor: Option<(usize, i64)>,
    others: i64,
}

impl AgentScores {
    /// High, equal scores: `ocf:linbit:drbd` gives 10000 to each replica that is in sync.
    const EQUAL: Self = Self::new(10_000, None, 10_000);
    /// Scores that are far apart: `ocf:heartbeat:pgsql` gives 1000 to the primary and 100 to a replica.
    const FAR_APART: Self = Self::new(1_013, None, 97);

    const fn new(promoted: i64, successor: Option<(usize, i64)>, others: i64) -> Self {
        Self {
            promoted,
            successor,
            others,
        }
    }

    /// Returns scores that favor `node` as the successor, and outweigh the typical stickiness of other resources.
    fn strongly_favoring(node: usize) -> Self {
        Self::new(11_013, Some((node, 10_503)), 10_097)
    }

    /// Returns scores for a cold start at which only `node` has the newest data.
    pub(in crate::drill) fn favoring_only(node: usize) -> Self {
        Self::new(100_019, Some((node, 100_003)), 97)
    }

    /// Returns scores that favor `node` as the successor, and are close to the default ones.
    fn mildly_favoring(node: usize) -> Self {
        Self::new(10, Some((node, 7)), 5)
    }

    pub(in crate::drill) fn has_successor(self) -> bool {
        self.successor.is_some()
    }

    /// Returns whether the agent of a primitive sets these scores by default, as DRBD does without
    /// `adjust_master_score`.
    pub(in crate::drill) fn are_default_for(self, primitive: &ResolvedPrimitive<'_>) -> bool {
        self == Self::EQUAL
            && primitive.is_agent("ocf", Some("linbit"), "drbd")
            && primitive.parameter("adjust_master_score").is_none()
    }

    /// Describes the scores, phrased to follow `with`.
    pub(in crate::drill) fn describe(self, model: &Model<'_>) -> String {
        match self.successor {
            Some((node, _)) => format!("scores that favor `{}`", model.nodes[node].name),
            None if self == Self::EQUAL => "high, equal scores".to_owned(),
            None => "a much higher score for the promoted instance".to_owned(),
        }
    }

    pub(in crate::drill) fn score_for(self, instance: Running) -> Score {
        Score::new(match self.successor {
            _ if instance.role == InstanceRole::Promoted => self.promoted,
            Some((node, score)) if node == instance.node => score,
            _ => self.others,
        })
    }

    /// Returns whether these scores leave the initial placement unchanged. If not, the agents cannot have set them.
    fn is_consistent_with(self, model: &Model<'_>, initial_state: &ClusterState) -> bool {
        let mut state = initial_state.clone();
        state.use_agent_scores(model, self);
        let after = settle(model, &state, &TracedResources::default());
        after.is_ok_and(|after| after.state.running == initial_state.running)
    }
}

/// Caches the sets of promotion scores that are consistent with the initial placement.
#[derive(Debug)]
pub(in crate::drill) struct AgentScoresCache {
    without_successor: OnceLock<Vec<AgentScores>>,
    by_successor: Vec<OnceLock<Option<AgentScores>>>,
}

impl AgentScoresCache {
    pub(in crate::drill) fn new(nodes: usize) -> Self {
        Self {
            without_successor: OnceLock::new(),
            by_successor: vec![OnceLock::new(); nodes],
        }
    }

    /// Returns the consistent score sets that favor no node. Empty if no agent sets promotion scores, or if the status
    /// section has all the real ones.
    pub(in crate::drill) fn without_successor(
        &self,
        model: &Model<'_>,
        initial_state: &ClusterState,
    ) -> &[AgentScores] {
        self.without_successor.get_or_init(|| {
            let mut scores = initial_state.promotion.keys();
            let is_open = scores.any(|it| !initial_state.recorded_scores.contains_key(it));
            let all = [AgentScores::EQUAL, AgentScores::FAR_APART].into_iter();
            all.filter(|it| is_open && it.is_consistent_with(model, initial_state))
                .collect()
        })
    }

    /// Returns the strongest consistent score set that favors `node` as the successor.
    pub(in crate::drill) fn with_successor(
        &self,
        model: &Model<'_>,
        initial_state: &ClusterState,
        node: usize,
    ) -> Option<AgentScores> {
        *self.by_successor[node].get_or_init(|| {
            let all = [
                AgentScores::strongly_favoring(node),
                AgentScores::mildly_favoring(node),
            ];
            all.into_iter()
                .find(|it| it.is_consistent_with(model, initial_state))
        })
    }
}
