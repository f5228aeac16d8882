//! Combines the findings of each cluster with what its configuration lets the core checks decide.

use std::collections::BTreeSet;

use cib_rules::internal::{Classification, CoreCheck, FencingEffect, Impact, traits};
use cib_rules::{Category, Rule, Severity};
use foldhash::{HashMap, HashSet};

use super::facts::explained;
use crate::linter::review::Review;
use crate::report::ReportedFinding;
use crate::report::core_outcome::{CoreOutcome, Words};
use crate::report::core_reason::Reason;
use crate::report::core_role::NodeHarm;
use crate::report::core_status::Status;
use crate::report::ids::ClusterId;
use crate::report::not_checked::{Cause, NotChecked};

/// The result of one core check for one cluster. See [`Review::core_checks`].
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
#[non_exhaustive]
pub struct CoreResult {
    /// The index of the main file of the cluster, in the files of the report.
    pub file: usize,
    #[serde(skip)]
    pub(crate) cluster: ClusterId,
    /// The question.
    pub check: CoreCheck,
    /// The answer.
    pub outcome: CoreOutcome,
    /// The ids of the rules with a warning or error about the check, in alphabetical order. A passed check can have some.
    pub rules: Vec<&'static str>,
}

impl CoreResult {
    /// Returns the nodes that the result is about, such as those that cannot be fenced, in alphabetical order.
    pub fn nodes(&self) -> Vec<&str> {
        let nodes = &self.outcome.basis.concerned.nodes;
        nodes.iter().map(String::as_str).collect()
    }

    /// Returns the fence devices that the result is about, such as those that cannot connect, in alphabetical order.
    pub fn devices(&self) -> Vec<&str> {
        let devices = &self.outcome.basis.concerned.devices;
        devices.iter().map(String::as_str).collect()
    }

    /// Returns the rules of the findings that decide the result, or put a pass at risk, in the order in which to correct
    /// them. A finding that only follows from another is left out.
    pub fn causes(&self) -> Vec<&'static str> {
        let mut seen = HashSet::default();
        let rules = self.outcome.basis.causes.iter().map(|cause| cause.rule);
        rules.filter(|rule| seen.insert(*rule)).collect()
    }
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
        let mut findings: HashMap<_, Vec<&ReportedFinding>> = HashMap::default();
        for file in &self.report.files {
            let core = file.all_findings.iter().filter(|finding| {
                finding.core.classification != Classification::NOT_CORE
                    || finding.core.help.is_some()
            });
            findings.entry(file.cluster).or_default().extend(core);
        }

        let open = self
            .not_checked
            .iter()
            .filter(|entry| entry.leaves_cluster_open());
        let incomplete: HashSet<_> = open.filter_map(|entry| entry.cluster).collect();

        let mut results = Vec::new();
        for (id, cluster) in self.clusters_with_ids() {
            let outcomes = cluster
                .preliminary_checks
                .iter()
                .flat_map(|outcomes| &outcomes.0);
            for (check, outcome) in CoreCheck::ALL.into_iter().zip(outcomes) {
                let all = findings.get(&Some(id)).map_or(&[][..], Vec::as_slice);
                let mut concerned = all.to_vec();
                concerned.retain(|finding| finding.core.classification.concerns(check));
                let outcome = match outcome.status {
                    Status::NotSelected => outcome.clone(),
                    Status::Passed | Status::NotApplicable if incomplete.contains(&id) => {
                        with_findings(Reason::Unread.into(), check, all)
                    }
                    _ => with_findings(outcome.clone(), check, all),
                };
                results.push(CoreResult {
                    file: cluster.main_file,
                    cluster: id,
                    check,
                    outcome,
                    rules: rule_ids(&concerned),
                });
            }
        }
        results
    }

    /// Returns whether a finding has a part in a result. The warning of a general rule, such as about a repeated option,
    /// does only if it decides the result.
    #[doc(hidden)]
    pub fn contributes_to(&self, result: &CoreResult, finding: &ReportedFinding) -> bool {
        let causes = &result.outcome.basis.causes;
        let can_fail =
            traits(finding.rule).core_check.is_some() || finding.severity == Severity::Error;
        causes.iter().any(|cause| cause.id == finding.id)
            || (can_fail && finding.core.classification.concerns(result.check))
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
        results.retain(|result| result.outcome.is_undecided());

        let mut entries = Vec::new();
        for of_cluster in results.chunk_by(|one, next| one.cluster == next.cluster) {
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

            let file = &self.main_file(of_cluster[0].cluster).name;
            entries.push(NotChecked::new(Cause::Excerpt, file, parts.join(" | ")));
        }
        entries
    }
}

impl ReportedFinding {
    pub(crate) fn fails_a_check(&self) -> bool {
        let mut checks = CoreCheck::ALL.into_iter();
        checks.any(|check| self.impact_on(check) == Some(Impact::Fails))
    }

    /// Returns what the finding does to a core check. `None` if it does not concern that check.
    pub(crate) fn impact_on(&self, check: CoreCheck) -> Option<Impact> {
        self.core.classification.concerns(check).then(|| {
            impact_on(
                check,
                self.rule,
                self.core.classification,
                self.core.no_node_lacks_device,
            )
        })
    }
}

/// Returns what a finding does to a core check that it concerns. `cib-lint fencing` fails for the same findings.
pub(super) fn impact_on(
    check: CoreCheck,
    rule: &Rule,
    classification: Classification,
    no_node_lacks_device: bool,
) -> Impact {
    // The verdicts on the nodes know whether a second device makes up for a broken one.
    let is_in_verdicts = check == CoreCheck::Fencing
        && classification.effect.disputes_fencing()
        && no_node_lacks_device;
    // A false success in any level has broken its node. So here, no node uses that device.
    let fails_despite_fallback = classification.impact == Impact::Fails
        && rule.category == Category::Safety
        && classification.effect != FencingEffect::FalseSuccess;
    if is_in_verdicts && !fails_despite_fallback {
        return Impact::Warns;
    }
    classification.impact
}

/// Combines the outcome that a check has without findings with the worst of the cluster's findings about it.
fn with_findings(
    outcome: CoreOutcome,
    check: CoreCheck,
    findings: &[&ReportedFinding],
) -> CoreOutcome {
    let impact = findings
        .iter()
        .filter_map(|finding| finding.impact_on(check))
        .max();
    let mut worst = findings.to_vec();
    worst.retain(|finding| impact.is_some() && finding.impact_on(check) == impact);

    // The fencing of a node can also rest on a finding about the votes.
    let responsible_for = |harm| {
        let findings = findings.iter().copied();
        findings.filter(move |finding| {
            check == CoreCheck::Fencing && finding.core.node_harm == Some(harm)
        })
    };

    let status = match (impact, outcome.status) {
        (Some(Impact::Fails), _) | (_, Status::Failed) => {
            if impact != Some(Impact::Fails) {
                // A stale entry of the node list, for example, is uncertain until the votes are counted.
                worst.retain(|finding| {
                    check == CoreCheck::Quorum && finding.core.node_harm.is_some()
                });
            }
            worst.extend(responsible_for(NodeHarm::Broken));
            Status::Failed
        }
        (_, Status::NotChecked) if outcome.basis.reason == Reason::Disputed => {
            worst = responsible_for(NodeHarm::Disputed).collect();
            Status::NotChecked
        }
        (Some(Impact::LeavesOpen), Status::Passed) => Status::NotChecked,
        (Some(Impact::Warns), Status::Passed) => Status::Passed,
        _ => return outcome,
    };
    explained(outcome, (check, status), worst, findings)
}

fn rule_ids(findings: &[&ReportedFinding]) -> Vec<&'static str> {
    let ids: BTreeSet<_> = findings.iter().map(|finding| finding.rule.id).collect();
    ids.into_iter().collect()
}
