//! Tells whether two commands may never both run, so that a conflict between them is no mistake.

use super::conditions::{Condition, implies};
use crate::text::Span;
use crate::text::sort::StableSort as _;

/// The examples, conditional tasks and conditional calls of a text, each with its conditions.
#[derive(Debug, Default, Clone)]
pub(in crate::readers) struct Branches(Vec<(Span, Vec<Condition>)>);

impl Branches {
    pub(super) fn push(&mut self, span: Span, conditions: &[Condition]) {
        self.0.push((span, conditions.to_vec()));
    }

    pub(in crate::readers) fn append(&mut self, other: &mut Self) {
        self.0.append(&mut other.0);
    }

    /// Prepares the branches for [`may_exclude`](Self::may_exclude).
    pub(in crate::readers) fn sort(&mut self) {
        self.0.stable_sort_by_key(|(span, _)| *span);
    }

    /// Returns whether two spans are in different examples, or in commands with different conditions.
    pub(in crate::readers) fn may_exclude(&self, one: Span, other: Span) -> bool {
        let (Some((one, conditions)), Some((other, other_conditions))) =
            (self.branch_at(one), self.branch_at(other))
        else {
            return false;
        };
        // A command that adds only conditions on variables runs together with the other. One that tests a result may be its fallback.
        let adds_variables = |few: &[Condition], more: &[Condition]| {
            implies(more, few)
                && more
                    .iter()
                    .all(|it| few.contains(it) || matches!(it, Condition::Named(_)))
        };
        let run_together = adds_variables(conditions, other_conditions)
            || adds_variables(other_conditions, conditions);
        // The examples of a guide have no conditions.
        one != other && (conditions.is_empty() || other_conditions.is_empty() || !run_together)
    }

    /// Returns whether each of two spans is in a task with a condition on variables or the host that the other lacks.
    pub(in crate::readers) fn differ_by_variables(&self, one: Span, other: Span) -> bool {
        let (Some((_, one)), Some((_, other))) = (self.branch_at(one), self.branch_at(other))
        else {
            return false;
        };
        let has_own = |own: &[Condition], others: &[Condition]| {
            own.iter().any(|it| {
                (matches!(it, Condition::Named(_)) || it.is_constant()) && !others.contains(it)
            })
        };
        has_own(one, other) && has_own(other, one)
    }

    fn branch_at(&self, span: Span) -> Option<&(Span, Vec<Condition>)> {
        let before = self
            .0
            .partition_point(|(own, _)| own.start() <= span.start());
        self.0[..before]
            .last()
            .filter(|(own, _)| span.start() <= own.end())
    }
}
