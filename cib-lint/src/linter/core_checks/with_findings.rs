//! Combines the findings of each cluster with what its configuration lets the core checks decide.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use cib_rules::internal::{CoreCheck, FencingEffect, Impact, Meaning};
use cib_rules::{Category, Rule};
use foldhash::{HashMap, HashSet};

use crate::linter::core_checks::verdict::list_rules;
use crate::linter::review::Review;
use crate::report::core_outcome::{CoreOutcome, Status, Words};
use crate::report::not_checked::{Cause, NotChecked};
use crate::report::record::{Record, State};

/// The result of one core check for one cluster. See [`Review::core_checks`].
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
#[non_exhaustive]
pub struct CoreResult {
    /// The index of the main file of the cluster, in the files of the report.
    pub file: usize,
    /// The question.
    pub check: CoreCheck,
    /// The answer.
    pub outcome: CoreOutcome,
    /// The ids of the rules with a warning or error about the check, in alphabetical order. A passed check can have some.
    pub rules: Vec<&'static str>,
}

impl Review {
    /// Returns the results of the four core checks for each cluster, with which the reports of the command end.
    ///
    /// An accepted, known or ignored finding still fails its check.
    ///
    /// ```
    /// use cib_lint::{Config, CoreCheck, CoreStatus, Linter, SourceFile};
    ///
    /// let text = "node 1: a\nnode 2: b\nproperty stonith-enabled=false\n";
    /// let review = Linter::new(Config::default()).review(&[SourceFile::new("cib.crm", text)]);
    /// let fencing = &review.core_checks()[0];
    /// assert_eq!(fencing.check, CoreCheck::Fencing);
    /// assert_eq!(fencing.outcome.status, CoreStatus::Failed);
    /// assert_eq!(fencing.rules, ["fencing-disabled"]);
    /// ```
    pub fn core_checks(&self) -> Vec<CoreResult> {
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
                let all = findings.get(&file).map_or(&[][..], Vec::as_slice);
                let mut records = all.to_vec();
                records.retain(|record| record.meaning.concerns(check));
                let outcome = match outcome.status {
                    Status::NotSelected => outcome.clone(),
                    Status::Passed | Status::NotApplicable if incomplete.contains(&file) => {
                        with_findings(CoreOutcome::unread(), check, all)
                    }
                    _ => with_findings(outcome.clone(), check, all),
                };
                results.push(CoreResult {
                    file,
                    check,
                    outcome,
                    rules: rule_ids(&records),
                });
            }
        }
        results
    }

    /// Returns all that was not checked and has no finding, for the formats without closing lines.
    #[cfg(feature = "cli")]
    pub(crate) fn skipped(&self) -> Vec<NotChecked> {
        let unreported = self.unreported().into_iter().cloned();
        unreported.chain(self.undecided_checks()).collect()
    }

    /// Returns one entry for each cluster with core checks that were not decided.
    pub(crate) fn undecided_checks(&self) -> Vec<NotChecked> {
        self.undecided_among(self.core_checks())
    }

    /// Like [`Self::undecided_checks`], for some of the results.
    pub(crate) fn undecided_among(&self, mut results: Vec<CoreResult>) -> Vec<NotChecked> {
        // Input that was not read has its own entries.
        results.retain(|result| {
            result.outcome.status == Status::NotChecked && result.outcome != CoreOutcome::unread()
        });

        let mut entries = Vec::new();
        for of_cluster in results.chunk_by(|one, next| one.file == next.file) {
            let mut parts = Vec::new();
            for alike in of_cluster.chunk_by(|one, next| one.outcome == next.outcome) {
                let names: Vec<_> = alike
                    .iter()
                    .map(|result| Words::of(result.check).id)
                    .collect();
                parts.push(format!(
                    "{}: {}",
                    names.join(", "),
                    alike[0].outcome.details()
                ));
            }

            let file = &self.report.files[of_cluster[0].file].name;
            entries.push(NotChecked::new(Cause::Excerpt, file, parts.join(" | ")));
        }
        entries
    }
}

impl Record {
    /// Returns what the finding does to a core check. `None` if it does not concern that check.
    pub(crate) fn impact_on(&self, check: CoreCheck) -> Option<Impact> {
        self.meaning
            .concerns(check)
            .then(|| impact_on(check, self.rule, self.meaning, self.breaks_no_node))
    }
}

/// Returns what a finding does to a core check that it concerns. `cib-lint fencing` fails for the same findings.
pub(super) fn impact_on(
    check: CoreCheck,
    rule: &Rule,
    meaning: Meaning,
    breaks_no_node: bool,
) -> Impact {
    // The verdicts on the nodes know whether a second device makes up for a broken one.
    let is_in_verdicts =
        check == CoreCheck::Fencing && meaning.effect.disputes_fencing() && breaks_no_node;
    // A false success in any level has broken its node. So here, no node uses that device.
    let fails_despite_fallback = meaning.impact == Impact::Fails
        && rule.category == Category::Safety
        && meaning.effect != FencingEffect::FalseSuccess;
    if is_in_verdicts && !fails_despite_fallback {
        return Impact::Warns;
    }
    meaning.impact
}

/// Combines the outcome that a check has without findings with the worst of the cluster's findings about it.
fn with_findings(mut outcome: CoreOutcome, check: CoreCheck, records: &[&Record]) -> CoreOutcome {
    let impact = records
        .iter()
        .filter_map(|record| record.impact_on(check))
        .max();
    let mut worst = records.to_vec();
    worst.retain(|record| record.impact_on(check) == impact);

    match (impact, outcome.status) {
        (Some(Impact::Fails), _) => {
            // A mild finding, such as a misspelt parameter, can be the cause to correct.
            let causes: HashSet<_> = worst.iter().filter_map(|record| record.cause).collect();
            // It can belong to another check.
            worst.extend(records.iter().filter(|record| causes.contains(&record.id)));
            let reason = outcome.reason.filter(|_| outcome.status == Status::Failed);
            failed(worst, reason)
        }
        (Some(Impact::LeavesOpen), Status::Passed) => {
            CoreOutcome::new(Status::NotChecked, "a warning leaves it open")
                .help(format!("first resolve {}", list_rules(&rule_ids(&worst))))
        }
        (Some(Impact::Warns), Status::Passed) => {
            let (later, current): (Vec<_>, Vec<_>) =
                worst.into_iter().partition(|record| record.is_later);
            let mut parts = Vec::from_iter(outcome.reason);
            if !current.is_empty() {
                parts.push(format!(
                    "a risk remains ({})",
                    list_rules(&rule_ids(&current))
                ));
            }
            if !later.is_empty() {
                let rules = list_rules(&rule_ids(&later));
                parts.push(format!("a later period has a problem ({rules})"));
            }
            outcome.reason = Some(parts.join("; "));
            outcome
        }
        _ => outcome,
    }
}

fn rule_ids(records: &[&Record]) -> Vec<&'static str> {
    let ids: BTreeSet<_> = records.iter().map(|record| record.rule.id).collect();
    ids.into_iter().collect()
}

/// Names the findings to correct, or else says why the report does not show them.
fn failed(mut failures: Vec<&Record>, reason: Option<String>) -> CoreOutcome {
    failures.sort_by_key(|record| {
        (
            record.state,
            record.cause.is_some(),
            !record.meaning.effect.disputes_fencing(),
            Reverse(record.severity),
            record.rule.id,
        )
    });
    let state = failures[0].state;
    let has_cause = failures[0].cause.is_some();
    failures.retain(|record| record.state == state && record.cause.is_some() == has_cause);
    let mut seen = BTreeSet::new();
    failures.retain(|record| seen.insert(record.rule.id));
    let rules = list_rules(failures.iter().map(|record| &record.rule.id));
    let why = match state {
        State::Open => {
            return CoreOutcome {
                reason,
                ..CoreOutcome::with_help_only(Status::Failed, format!("fix {rules}"))
            };
        }
        State::Accepted => "accepted",
        State::Known => "known from the baseline",
        State::Ignored => "ignored",
    };
    let verb = if failures.len() == 1 { "is" } else { "are" };
    CoreOutcome::new(
        Status::Failed,
        format!("{rules} {verb} {why}, but not solved"),
    )
}
