//! What a simulation can assume instead of the defaults: other promotion scores, or stickiness.

use std::sync::OnceLock;

use super::index::{NodeId, PerNode};
use crate::cluster::ResolvedPrimitive;
use crate::value::Score;

/// Overrides of promotion scores and stickiness for a what-if simulation.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Assumptions {
    /// The promotion scores to use instead of the default ones.
    pub(super) agent_scores: Option<AgentScores>,
    /// Whether to give every resource a stickiness of at least 1.
    pub(super) force_stickiness: bool,
}

/// A hypothetical set of promotion scores from an agent. Most values are deliberately not round, because the scheduler
/// decides differently when a score equals a stickiness.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct AgentScores {
    promoted: i64,
    /// The node and score of the instance that the agent wants promoted next.
    successor: Option<(NodeId, i64)>,
    others: i64,
}

impl AgentScores {
    /// High, equal scores: `ocf:linbit:drbd` gives 10000 to each replica that is in sync.
    pub(super) const EQUAL: Self = Self::new(10_000, None, 10_000);
    /// Scores that are far apart: `ocf:heartbeat:pgsql` gives 1000 to the primary and 100 to a replica.
    pub(super) const FAR_APART: Self = Self::new(1_013, None, 97);

    const fn new(promoted: i64, successor: Option<(NodeId, i64)>, others: i64) -> Self {
        Self {
            promoted,
            successor,
            others,
        }
    }

    /// Returns scores that favor `node` as the successor, and outweigh the typical stickiness of other resources.
    pub(super) fn strongly_favoring(node: NodeId) -> Self {
        Self::new(11_013, Some((node, 10_503)), 10_097)
    }

    /// Returns scores for a cold start at which only `node` has the newest data.
    pub(super) fn favoring_only(node: NodeId) -> Self {
        Self::new(100_019, Some((node, 100_003)), 97)
    }

    /// Returns scores that favor `node` as the successor, and are close to the default ones.
    pub(super) fn mildly_favoring(node: NodeId) -> Self {
        Self::new(10, Some((node, 7)), 5)
    }

    pub(super) fn has_successor(self) -> bool {
        self.successor.is_some()
    }

    /// Returns whether the agent of a primitive sets these scores by default, as DRBD does without
    /// `adjust_master_score`.
    pub(super) fn are_default_for(self, primitive: &ResolvedPrimitive<'_>) -> bool {
        self == Self::EQUAL
            && primitive.is_agent("ocf", Some("linbit"), "drbd")
            && primitive.parameter("adjust_master_score").is_none()
    }

    /// Describes the scores, phrased to follow `with`.
    pub(super) fn describe<'v>(self, name: impl FnOnce(NodeId) -> &'v str) -> String {
        match self.successor {
            Some((node, _)) => format!("scores that favor `{}`", name(node)),
            None if self == Self::EQUAL => "high, equal scores".to_owned(),
            None => "a much higher score for the promoted instance".to_owned(),
        }
    }

    pub(super) fn score_for(self, own: NodeId, is_promoted: bool) -> Score {
        Score::new(match self.successor {
            _ if is_promoted => self.promoted,
            Some((node, score)) if node == own => score,
            _ => self.others,
        })
    }
}

/// Caches the sets of promotion scores that are consistent with the initial placement.
#[derive(Debug)]
pub(super) struct AgentScoresCache {
    pub(super) without_successor: OnceLock<Vec<AgentScores>>,
    pub(super) by_successor: PerNode<OnceLock<Option<AgentScores>>>,
}

impl AgentScoresCache {
    pub(super) fn new(nodes: usize) -> Self {
        Self {
            without_successor: OnceLock::new(),
            by_successor: (0..nodes).map(|_| OnceLock::new()).collect(),
        }
    }
}
