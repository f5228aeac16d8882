//! Records the chains of colocations along which scores are propagated.

use crate::simulation::drill::index::{NodeId, UnitId};
use crate::value::Score;

/// A node score that one resource propagated to another through colocations.
#[derive(Debug, Clone, Copy)]
pub(in crate::simulation::drill) struct PropagatedScore {
    /// The resource that the score comes from.
    pub(in crate::simulation::drill) from: UnitId,
    /// The source resource's own score on the node.
    pub(in crate::simulation::drill) own: Score,
    /// The last step of the path to the source, as an index into [`PropagationLog::steps`].
    step: usize,
}

/// One colocation in a propagation path, linked to the previous step.
#[derive(Debug, Clone, Copy)]
struct PathStep {
    colocation: usize,
    before: Option<usize>,
}

/// Records propagated scores and their colocation paths while tracing is enabled.
#[derive(Debug, Default)]
pub(in crate::simulation::drill) struct PropagationLog {
    is_enabled: bool,
    steps: Vec<PathStep>,
    at: Option<usize>,
    propagated_scores: Vec<(NodeId, Score, PropagatedScore)>,
}

impl PropagationLog {
    /// Starts a new path at a colocation of the resource that receives the scores.
    pub(in crate::simulation::drill::scheduler) fn begin(
        &mut self,
        colocation: usize,
        is_enabled: bool,
    ) {
        self.is_enabled = is_enabled;
        self.at = None;
        self.propagated_scores.clear();
        self.enter(colocation);
    }

    /// Stops recording, and returns the node, amount and origin of each propagated score.
    pub(in crate::simulation::drill::scheduler) fn end(
        &mut self,
    ) -> Vec<(NodeId, Score, PropagatedScore)> {
        self.is_enabled = false;
        std::mem::take(&mut self.propagated_scores)
    }

    pub(in crate::simulation::drill::scheduler) fn enter(&mut self, colocation: usize) {
        if self.is_enabled {
            let before = self.at.replace(self.steps.len());
            self.steps.push(PathStep { colocation, before });
        }
    }

    pub(in crate::simulation::drill::scheduler) fn leave(&mut self) {
        if self.is_enabled {
            self.at = self.at.and_then(|at| self.steps[at].before);
        }
    }

    /// Records a propagated score. `-INFINITY` is also recorded when a node's score is only reduced to 1.
    pub(in crate::simulation::drill::scheduler) fn add(
        &mut self,
        node: NodeId,
        score: Score,
        from: UnitId,
        own: Score,
    ) {
        if let Some(step) = self.at.filter(|_| self.is_enabled && score != Score::ZERO) {
            self.propagated_scores
                .push((node, score, PropagatedScore { from, own, step }));
        }
    }

    /// Returns the number of recorded scores, for use with [`Self::truncate`].
    pub(in crate::simulation::drill::scheduler) fn len(&self) -> usize {
        self.propagated_scores.len()
    }

    /// Discards all but the first `len` scores, when a propagation is reverted.
    pub(in crate::simulation::drill::scheduler) fn truncate(&mut self, len: usize) {
        self.propagated_scores.truncate(len);
    }

    /// Returns the colocations that lead from the receiving resource to the source of a propagated score.
    pub(in crate::simulation::drill) fn colocation_path(
        &self,
        propagated: &PropagatedScore,
    ) -> Vec<usize> {
        let first = self.steps.get(propagated.step);
        let steps = std::iter::successors(first, |step| self.steps.get(step.before?));
        let mut colocations: Vec<_> = steps.map(|step| step.colocation).collect();
        colocations.reverse();
        colocations
    }
}
