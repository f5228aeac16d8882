//! How much a resource is drawn to each node.

use std::ops::{Index, IndexMut};

use smallvec::{SmallVec, smallvec};

use crate::value::Score;

/// A score for each node; none for a node that the resource knows nothing of.
#[derive(Debug, Default, PartialEq, Eq)]
pub(in crate::drill) struct Scores(SmallVec<[Option<Score>; 8]>);

impl Clone for Scores {
    /// All at once: the derived function copies score by score.
    fn clone(&self) -> Self {
        Self(SmallVec::from_slice(&self.0))
    }
}

impl Scores {
    /// The same for all nodes.
    pub(in crate::drill) fn all(nodes: usize, score: Option<Score>) -> Self {
        Self(smallvec![score; nodes])
    }

    /// Adds to the score of a node that is known.
    pub(in crate::drill) fn add(&mut self, node: usize, score: Score) {
        if let Some(own) = &mut self.0[node] {
            *own = own.plus(score);
        }
    }

    /// Adds to the score of a node, also where the resource knew nothing of it.
    pub(in crate::drill) fn allow(&mut self, node: usize, score: Score) {
        let own = self.0[node].unwrap_or(Score::ZERO);
        self.0[node] = Some(own.plus(score));
    }

    /// Forbids the node.
    pub(in crate::drill) fn ban(&mut self, node: usize) {
        self.add(node, Score::MINUS_INFINITY);
    }

    /// The nodes that are known, with their scores.
    pub(in crate::drill) fn known(&self) -> impl Iterator<Item = (usize, Score)> + '_ {
        let all = self.0.iter().enumerate();
        all.filter_map(|(node, score)| Some((node, (*score)?)))
    }

    /// Whether the resource may run on the node as far as its score goes.
    pub(in crate::drill) fn allows(&self, node: usize) -> bool {
        self.0[node].is_some_and(|score| score >= Score::ZERO)
    }
}

impl Index<usize> for Scores {
    type Output = Option<Score>;

    fn index(&self, node: usize) -> &Self::Output {
        &self.0[node]
    }
}

impl IndexMut<usize> for Scores {
    fn index_mut(&mut self, node: usize) -> &mut Self::Output {
        &mut self.0[node]
    }
}

/// A part of a score, as colocations pass it on: rounded, and never rounded to nothing.
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_precision_loss,
    reason = "scores are at most a million"
)]
pub(in crate::drill) fn share(score: Score, factor: f32) -> Score {
    if score == Score::ZERO {
        return score;
    }
    let exact = factor * score.number() as f32;
    let rounded = exact.round() as i64;
    match rounded {
        // Also where the score is against the node.
        0 if factor > 0.0 => Score::new(1),
        0 if factor < 0.0 => Score::new(-1),
        _ => Score::new(rounded),
    }
}

/// What a colocation passes on of the scores of another.
#[expect(clippy::cast_precision_loss, reason = "scores are at most a million")]
pub(in crate::drill) fn factor(score: Score) -> f32 {
    score.number() as f32 / Score::INFINITY.number() as f32
}
