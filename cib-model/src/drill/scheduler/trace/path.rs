//! Over which colocations a resource learns what others want.

use crate::value::Score;

/// What one resource adds to the score of another for a node.
#[derive(Debug, Clone, Copy)]
pub(in crate::drill) struct Wish {
    /// The resource that wants it.
    pub(in crate::drill) from: usize,
    /// Its own score for the node.
    pub(in crate::drill) own: Score,
    /// The last step of the way to it: an index of [`Trail::steps`].
    step: usize,
}

/// A colocation on the way to a resource.
#[derive(Debug, Clone, Copy)]
struct Step {
    tie: usize,
    before: Option<usize>,
}

/// The ways on which scores are passed on, while somebody wants to know them.
#[derive(Debug, Default)]
pub(in crate::drill) struct Trail {
    is_kept: bool,
    steps: Vec<Step>,
    at: Option<usize>,
    wishes: Vec<(usize, Score, Wish)>,
}

impl Trail {
    /// Begins with a colocation of the resource that asks others.
    pub(in crate::drill::scheduler) fn begin(&mut self, tie: usize, is_kept: bool) {
        self.is_kept = is_kept;
        self.at = None;
        self.wishes.clear();
        self.enter(tie);
    }

    /// What others want: the node, what that adds, and who wants it.
    pub(in crate::drill::scheduler) fn end(&mut self) -> Vec<(usize, Score, Wish)> {
        self.is_kept = false;
        std::mem::take(&mut self.wishes)
    }

    pub(in crate::drill::scheduler) fn enter(&mut self, tie: usize) {
        if self.is_kept {
            let before = self.at.replace(self.steps.len());
            self.steps.push(Step { tie, before });
        }
    }

    pub(in crate::drill::scheduler) fn leave(&mut self) {
        if self.is_kept {
            self.at = self.at.and_then(|at| self.steps[at].before);
        }
    }

    /// Somebody wants something. -INFINITY is also what leaves a node only the least score that there is.
    pub(in crate::drill::scheduler) fn add(
        &mut self,
        node: usize,
        score: Score,
        from: usize,
        own: Score,
    ) {
        if let Some(step) = self.at.filter(|_| self.is_kept && score != Score::ZERO) {
            self.wishes.push((node, score, Wish { from, own, step }));
        }
    }

    /// How much is kept, for [`take_back`](Self::take_back).
    pub(in crate::drill::scheduler) fn len(&self) -> usize {
        self.wishes.len()
    }

    /// Forgets what does not count after all.
    pub(in crate::drill::scheduler) fn take_back(&mut self, len: usize) {
        self.wishes.truncate(len);
    }

    /// The colocations from the resource that learned of a wish to the one that has it.
    pub(in crate::drill) fn way(&self, wish: &Wish) -> Vec<usize> {
        let first = self.steps.get(wish.step);
        let steps = std::iter::successors(first, |step| self.steps.get(step.before?));
        let mut ties: Vec<_> = steps.map(|step| step.tie).collect();
        ties.reverse();
        ties
    }
}
