//! Decides whether a lint has passed.

use super::Review;
use crate::report::core_outcome::Words;
use crate::report::core_status::Status;
use crate::report::gate::Gate;
use crate::report::ids::ClusterId;
use crate::report::not_checked::Topic;
use crate::report::outcome::Outcome;
use crate::report::{FileReport, ReportedFinding};

impl Review {
    /// Returns the answer that the command gives with this gate. Its exit status follows from that.
    pub fn outcome(&self, gate: Gate) -> Outcome {
        self.outcome_by_file(|_| gate)
    }

    /// Returns the outcome for the gate of each file, as if there were no `--exit-zero`. JSON has this one.
    pub(crate) fn enforced_outcome(&self) -> Outcome {
        self.outcome_by_file(|file| file.gate)
    }

    /// Returns the outcome for the gate of each file, with `--exit-zero`. The exit status and the last line have this one.
    pub(crate) fn stated_outcome(&self) -> Outcome {
        self.outcome_by_file(|file| {
            let gate = file.gate;
            let fail_on = gate.fail_on.filter(|_| !self.is_tolerated);
            Gate { fail_on, ..gate }
        })
    }

    fn outcome_by_file(&self, gate_of: impl Fn(&FileReport) -> Gate) -> Outcome {
        if !self.strict_failures(&gate_of).is_empty() {
            return Outcome::Incomplete;
        }

        let has_failed = self.report.files.iter().any(|file| {
            let worst = file.findings().map(ReportedFinding::direct_severity).max();
            gate_of(file)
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
    pub(crate) fn strict_failures(&self, gate_of: impl Fn(&FileReport) -> Gate) -> Vec<String> {
        if !self.report.files.iter().any(|file| gate_of(file).strict) {
            return Vec::new();
        }

        let is_strict = |cluster| gate_of(self.main_file(cluster)).strict;
        let mut failures = self.undecided();
        failures.retain(|(cluster, _)| is_strict(*cluster));
        let mut failures: Vec<_> = failures.into_iter().map(|(_, text)| text).collect();
        for (entry, omission) in self.omissions() {
            // A skipped file can belong to any cluster.
            if omission.fails_strict() && entry.cluster.is_none_or(is_strict) {
                failures.push(entry.to_string());
            }
        }
        failures
    }

    /// Describes each check that was not decided, with its cluster.
    pub(crate) fn undecided(&self) -> Vec<(ClusterId, String)> {
        let mut undecided = Vec::new();
        for result in self.core_checks() {
            if result.outcome.status == Status::NotChecked {
                let name = self.cluster_title(result.cluster);
                let check = Words::of(result.check).id;
                undecided.push((
                    result.cluster,
                    format!("{name}: not checked: {check}: {}", result.outcome.details()),
                ));
            }
        }

        for entry in &self.not_checked {
            if let Some(cluster) = entry.cluster
                && entry.is_undecided()
            {
                undecided.push((cluster, entry.to_string()));
            }
        }
        undecided
    }
}
