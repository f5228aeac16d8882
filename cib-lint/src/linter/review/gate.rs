//! Decides whether a lint has passed.

use cib_rules::Severity;

use super::Review;
use crate::report::ReportedFinding;
use crate::report::core_outcome::{Status, Words};
use crate::report::not_checked::{Cause, Topic};
use crate::report::outcome::Outcome;

/// The conditions under which a lint fails. The default has those of the command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Gate {
    /// The lowest effective severity that fails, like `--fail-on`. With `None`, no finding fails, like `--exit-zero`.
    pub fail_on: Option<Severity>,
    /// Whether an undecided check makes the lint incomplete, like `--strict`.
    pub strict: bool,
}

impl Default for Gate {
    fn default() -> Self {
        Self {
            fail_on: Some(Severity::Warning),
            strict: false,
        }
    }
}

impl Review {
    /// Returns the answer of the command, from which its exit status follows.
    pub fn outcome(&self, gate: Gate) -> Outcome {
        self.outcome_by_file(|_| gate)
    }

    /// Returns the outcome for the [gate of each file](Self::gate_of), whether or not the run tolerates a failure.
    pub(crate) fn enforced_outcome(&self) -> Outcome {
        self.outcome_by_file(|file| self.gate_of(file))
    }

    /// Returns the outcome from which the exit status follows.
    pub(crate) fn stated_outcome(&self) -> Outcome {
        self.outcome_by_file(|file| {
            let gate = self.gate_of(file);
            let fail_on = gate.fail_on.filter(|_| !self.is_tolerated);
            Gate { fail_on, ..gate }
        })
    }

    /// Returns the gate that the settings give a file, or else the default.
    pub(crate) fn gate_of(&self, file: usize) -> Gate {
        self.gates.get(file).copied().unwrap_or_default()
    }

    fn outcome_by_file(&self, gate_of: impl Fn(usize) -> Gate) -> Outcome {
        if !self.strict_failures(&gate_of).is_empty() {
            return Outcome::Incomplete;
        }

        let has_failed = self.report.files.iter().enumerate().any(|(index, file)| {
            let worst = file.findings().map(ReportedFinding::direct_severity).max();
            gate_of(index)
                .fail_on
                .is_some_and(|lowest| worst >= Some(lowest))
        });
        let has_failures_in_status = self
            .not_checked
            .iter()
            .any(|entry| entry.topic == Topic::Failures);
        let outcome = if has_failed {
            Outcome::Failed
        } else if self.report.files.is_empty() {
            Outcome::Incomplete
        } else if self.undecided().is_empty()
            && self.omissions().next().is_none()
            && !has_failures_in_status
        {
            Outcome::Passed
        } else {
            Outcome::Unknown
        };
        outcome.with_unread(&self.not_checked)
    }

    /// Describes each undecided check and omission for which a strict gate fails.
    pub(crate) fn strict_failures(&self, gate_of: impl Fn(usize) -> Gate) -> Vec<String> {
        if !(0..self.report.files.len()).any(|file| gate_of(file).strict) {
            return Vec::new();
        }

        let mut failures = self.undecided();
        failures.retain(|(file, _)| gate_of(*file).strict);
        let mut failures: Vec<_> = failures.into_iter().map(|(_, text)| text).collect();
        for (entry, omission) in self.omissions() {
            // A skipped file can belong to any cluster.
            if omission.fails_strict() && entry.main_file.is_none_or(|file| gate_of(file).strict) {
                failures.push(entry.to_string());
            }
        }
        failures
    }

    /// Describes each check that was not decided, with the index of its cluster's main file.
    pub(crate) fn undecided(&self) -> Vec<(usize, String)> {
        let mut undecided = Vec::new();
        for result in self.core_checks() {
            if result.outcome.status == Status::NotChecked {
                let name = self.cluster_title(result.file);
                let check = Words::of(result.check).id;
                undecided.push((
                    result.file,
                    format!("{name}: not checked: {check}: {}", result.outcome.details()),
                ));
            }
        }

        for entry in &self.not_checked {
            if let Some(file) = entry.main_file
                && (entry.cause == Cause::Check
                    || matches!(entry.topic, Topic::NewerRelease | Topic::Limit))
            {
                undecided.push((file, entry.to_string()));
            }
        }
        undecided
    }
}
