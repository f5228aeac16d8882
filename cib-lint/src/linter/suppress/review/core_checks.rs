//! Combines the findings of each cluster with what its configuration lets the core checks decide.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use cib_model::text::{quote_value, truncated_list};
use cib_rules::internal::{CoreCheck, Meaning};
use foldhash::{HashMap, HashSet};

use super::Review;
use crate::report::core_checks::{Outcome, Status};
use crate::report::record::{Record, State};

/// The maximum number of rules that a failed check names.
const MAX_RULES: usize = 2;

/// The result of one core check for one cluster.
pub(crate) struct CoreResult {
    /// The index of the main file of the cluster.
    pub(crate) file: usize,
    pub(crate) check: CoreCheck,
    pub(crate) outcome: Outcome,
}

impl Review {
    /// Returns the four results of each cluster. An accepted, known or ignored finding still fails its check.
    pub(crate) fn core_checks(&self) -> Vec<CoreResult> {
        let mut findings: HashMap<usize, Vec<&Record>> = HashMap::default();
        for origin in &self.origins {
            let core = origin
                .records
                .iter()
                .filter(|record| record.meaning != Meaning::NOT_CORE);
            findings.entry(origin.main_file).or_default().extend(core);
        }
        let open = self
            .not_checked
            .iter()
            .filter(|entry| entry.leaves_cluster_open());
        let incomplete: HashSet<_> = open.filter_map(|entry| entry.main_file).collect();
        let mut results = Vec::new();
        for (file, origin) in self
            .origins
            .iter()
            .enumerate()
            .take(self.report.files.len())
        {
            let outcomes = origin.core.iter().flat_map(|outcomes| &outcomes.0);
            for (check, outcome) in CoreCheck::ALL.into_iter().zip(outcomes) {
                let mut failures = findings.get(&file).cloned().unwrap_or_default();
                failures.retain(|record| record.meaning.fails(check));
                let outcome = match outcome.status {
                    Status::NotSelected => outcome.clone(),
                    _ if !failures.is_empty() => failed(failures),
                    Status::Passed | Status::NotApplicable if incomplete.contains(&file) => {
                        Outcome::unread()
                    }
                    _ => outcome.clone(),
                };
                results.push(CoreResult {
                    file,
                    check,
                    outcome,
                });
            }
        }
        results
    }
}

/// Names the findings to correct, or else says why the report does not show them.
fn failed(mut failures: Vec<&Record>) -> Outcome {
    failures.sort_by_key(|record| {
        (
            record.state,
            record.cause.is_some(),
            !record.meaning.effect.disputes_fencing(),
            Reverse(record.severity),
            record.rule.id,
        )
    });
    let (state, has_cause) = (failures[0].state, failures[0].cause.is_some());
    failures.retain(|record| record.state == state && record.cause.is_some() == has_cause);
    let mut seen = BTreeSet::new();
    failures.retain(|record| seen.insert(record.rule.id));
    let rules = failures.iter().map(|record| quote_value(record.rule.id));
    let rules = truncated_list(rules, MAX_RULES);
    let (why, help) = match state {
        State::Open => return Outcome::with_help_only(Status::Failed, format!("fix {rules}")),
        State::Accepted => ("accepted", "remove the allow to see it"),
        State::Known => ("known from the baseline", "omit the baseline to see it"),
        State::Ignored => ("ignored", "select the rule to see it"),
    };
    let verb = if failures.len() == 1 { "is" } else { "are" };
    Outcome::new(Status::Failed, format!("{rules} {verb} {why}")).help(help)
}
