//! The node scores of a resource, and the arithmetic for propagating them.

use std::ops::{Index, IndexMut};

use smallvec::SmallVec;

use super::index::{Id as _, NodeId};
use crate::value::Score;

/// The score of a resource on each node. `None` means that the node is not among its allowed nodes, as in an opt-in
/// cluster.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Scores(SmallVec<Option<Score>, 32>);

impl Clone for Scores {
    /// Copies the whole slice at once, which is faster than the derived element-wise clone.
    fn clone(&self) -> Self {
        Self(SmallVec::from(self.0.as_slice()))
    }
}

impl Scores {
    /// Creates a table with the same score for all nodes.
    pub(super) fn uniform(nodes: usize, score: Option<Score>) -> Self {
        Self(SmallVec::from_elem(score, nodes))
    }

    /// Adds to the score of a node. Does nothing if the node has no score.
    #[inline]
    pub(super) fn add(&mut self, node: NodeId, score: Score) {
        if let Some(own) = &mut self[node] {
            *own = own.plus(score);
        }
    }

    /// Adds to the score of a node, starting from 0 if it has no score yet.
    pub(super) fn allow(&mut self, node: NodeId, score: Score) {
        let own = self[node].unwrap_or(Score::ZERO);
        self[node] = Some(own.plus(score));
    }

    /// Sets the score of a node to `-INFINITY`, if it has a score.
    #[inline]
    pub(super) fn ban(&mut self, node: NodeId) {
        self.add(node, Score::MINUS_INFINITY);
    }

    /// Iterates over the nodes that have a score.
    pub(super) fn entries(&self) -> impl Iterator<Item = (NodeId, Score)> + '_ {
        let all = self.0.iter().enumerate();
        all.filter_map(|(node, score)| Some((NodeId::new(node), (*score)?)))
    }

    /// Returns whether the node has a non-negative score.
    #[inline]
    pub(super) fn allows(&self, node: NodeId) -> bool {
        self[node].is_some_and(|score| score >= Score::ZERO)
    }
}

impl Index<NodeId> for Scores {
    type Output = Option<Score>;

    #[inline]
    fn index(&self, node: NodeId) -> &Self::Output {
        &self.0[node.position()]
    }
}

impl IndexMut<NodeId> for Scores {
    #[inline]
    fn index_mut(&mut self, node: NodeId) -> &mut Self::Output {
        &mut self.0[node.position()]
    }
}

/// Multiplies a score by a colocation factor. The result is rounded, but a nonzero product never becomes 0.
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_precision_loss,
    reason = "scores are at most a million"
)]
#[inline]
pub(super) fn scale_score(score: Score, factor: f32) -> Score {
    if score == Score::ZERO {
        return score;
    }
    let exact = factor * score.number() as f32;
    let rounded = exact.round() as i64;
    match rounded {
        // The sign comes from the factor alone, even if the score is negative.
        0 if factor > 0.0 => Score::new(1),
        0 if factor < 0.0 => Score::new(-1),
        _ => Score::new(rounded),
    }
}

/// Returns the fraction of node scores that a colocation propagates: its score divided by `INFINITY`.
#[expect(clippy::cast_precision_loss, reason = "scores are at most a million")]
pub(super) fn factor(score: Score) -> f32 {
    score.number() as f32 / Score::INFINITY.number() as f32
}
