//! Finds the findings that are consequences of another: they disappear when the other is corrected.
//!
//! Each trial corrects a copy of the document, and runs the rules that had findings again. Rules therefore need not know
//! each other.

use std::cmp::Reverse;
use std::iter::successors;

use cib_model::Span;
use cib_model::internal::{Budget, StableSort as _, values_in_key_order};
use cib_model::text::Edit;
use cib_rules::internal::{CoreCheck, Impact, traits};
use cib_rules::{Category, Rule, Severity};
use foldhash::{HashMap, HashSet};

use super::Diagnostics;
use super::analysis::Analysis;
use super::diagnostic::Diagnostic;
use super::selector::is_own_id;
use super::trial::Trial;
use crate::report::ids::FindingId;

type FindingRef<'f> = &'f Diagnostic;
/// The cause of each consequence. There are no cycles.
type Causes = HashMap<FindingId, FindingId>;

/// Records the cause of each finding that has one. `found` has the findings of each rule.
pub(super) fn link_causes(original: Analysis<'_>, found: &mut [Diagnostics], budget: &mut Budget) {
    let causes = Trials { original, found }.causes(budget);
    for consequence in found.iter_mut().flatten() {
        consequence.cause = causes.get(&consequence.id).copied();
    }
}

/// A document and its findings.
struct Trials<'f> {
    original: Analysis<'f>,
    found: &'f [Diagnostics],
}

impl<'f> Trials<'f> {
    fn causes(&self, budget: &mut Budget) -> Causes {
        let mut links = Causes::default();
        let mut by_rule: Vec<_> = self.found.iter().filter(|it| !it.is_empty()).collect();
        // If two findings each correct the other, the first is the cause.
        by_rule
            .stable_sort_by_cached_key(|own| Reverse(own.iter().map(Diagnostic::severity).max()));

        for own in &by_rule {
            let suspects = possible_causes(own);
            if suspects.is_empty() || by_rule.len() == 1 {
                continue;
            }
            if !budget.pay_trials(1) {
                break;
            }

            let others: Vec<_> = by_rule
                .iter()
                .filter(|it| it[0].rule.id != own[0].rule.id && !traits(it[0].rule).has_no_cause)
                .copied()
                .flatten()
                .collect();
            // Most rules have no consequences, so try all their corrections at once first.
            let resolved = self.resolved_by(&suspects, &others).unwrap_or_default();
            if let [cause] = suspects[..] {
                record(&mut links, cause, &resolved);
            } else if !resolved.is_empty() && budget.pay_trials(suspects.len()) {
                for cause in suspects {
                    let consequences = self.resolved_by(&[cause], &resolved).unwrap_or_default();
                    record(&mut links, cause, &consequences);
                }
            }
        }
        links
    }

    /// Returns the candidates that disappear when these findings of one rule are corrected.
    fn resolved_by(
        &self,
        causes: &[FindingRef<'_>],
        candidates: &[FindingRef<'f>],
    ) -> Option<Vec<FindingRef<'f>>> {
        let edits: Vec<_> = causes
            .iter()
            .flat_map(|cause| cause.correction())
            .cloned()
            .collect();
        self.original
            .try_edits(&edits, |trial| self.resolved_in(trial, causes, candidates))
    }

    /// Returns the candidates that the corrected copy lacks. `None` if that proves nothing, because the correction
    /// suspends a resource or does harm.
    fn resolved_in(
        &self,
        trial: &Trial<'_>,
        causes: &[FindingRef<'_>],
        candidates: &[FindingRef<'f>],
    ) -> Option<Vec<FindingRef<'f>>> {
        let mut rules: Vec<_> = candidates.iter().map(|found| found.rule).collect();
        rules.dedup_by_key(|rule| rule.id);
        let after = trial.copy.findings(&rules);
        let before: HashSet<_> = self
            .found
            .iter()
            .flatten()
            .map(Diagnostic::rule_and_subject)
            .collect();
        let is_new = |it: &FindingRef<'_>| !before.contains(&it.rule_and_subject());
        // A finding that only moves to another object is not resolved.
        let moved: HashSet<_> = after.iter().filter(is_new).map(|it| it.rule.id).collect();
        let remaining: HashSet<_> = after.iter().map(Diagnostic::rule_and_subject).collect();
        let is_resolved = |it: &FindingRef<'_>| {
            !remaining.contains(&it.rule_and_subject()) && !moved.contains(it.rule.id)
        };
        let mut resolved: Vec<_> = candidates.iter().copied().filter(is_resolved).collect();

        // Nor is one that turns into another: with fencing enabled, `no-quorum-policy=ignore` is still wrong.
        let siblings = self.sibling_rules(&resolved);
        if !siblings.is_empty() {
            let successors = trial.copy.findings(&siblings);
            let still_failing: HashSet<_> = successors
                .iter()
                .filter(is_new)
                .filter_map(failure)
                .collect();
            resolved.retain(|found| failure(found).is_none_or(|own| !still_failing.contains(&own)));
        }

        // A mild finding must not hide others by a harmful correction. A danger to data must be corrected first anyway.
        let is_proven = resolved.is_empty()
            || endangers_data(causes[0])
            || self.is_harmless(trial, causes, is_new);
        is_proven.then_some(resolved)
    }

    /// Returns whether the correction of `causes` leaves the services and their data alone.
    fn is_harmless(
        &self,
        trial: &Trial<'_>,
        causes: &[FindingRef<'_>],
        is_new: impl Fn(&FindingRef<'_>) -> bool,
    ) -> bool {
        // The findings of a stopped or unmanaged resource are hidden, but come back with it.
        if trial.suspends_something() {
            return false;
        }
        // Findings also disappear when their resources stop.
        if let [cause] = causes
            && trial
                .effect()
                .is_some_and(|effect| trial.harm(Some(&effect), cause.severity()).is_some())
        {
            return false;
        }

        // Correcting the name of `stonith-enabled=false` silences all findings about fencing, but resolves none.
        let mut safety_rules = self.original.linter.config.rules.clone();
        safety_rules.retain(|rule| rule.category == Category::Safety && !is_own_id(rule.id));
        let dangers = trial.copy.findings(&safety_rules);
        !dangers.iter().filter(is_new).any(endangers_data)
    }

    /// Returns the enabled rules of the core checks that these findings fail.
    fn sibling_rules(&self, findings: &[FindingRef<'_>]) -> Vec<&'static Rule> {
        let failures = findings.iter().copied().filter_map(failure);
        let checks: HashSet<_> = failures.map(|(check, ..)| Some(check)).collect();
        let mut rules = self.original.linter.config.rules.clone();
        rules.retain(|rule| checks.contains(&traits(rule).core_check));
        rules
    }
}

/// Returns the core check that a finding fails, and the kind and id of its subject.
fn failure(found: FindingRef<'_>) -> Option<(CoreCheck, &str, &str)> {
    let classification = found.core.classification;
    let (_, kind, id) = found.rule_and_subject();
    (classification.impact == Impact::Fails).then_some((classification.core_check?, kind, id))
}

/// Returns the warnings and errors that have a correction. Findings with the same one need only one trial.
fn possible_causes(found: &Diagnostics) -> Vec<FindingRef<'_>> {
    let mut causes: HashMap<Span, FindingRef<'_>> = HashMap::default();
    for finding in found.iter().filter(|it| it.severity() > Severity::Info) {
        if let Some(edit) = finding.correction().first() {
            causes.entry(edit.span).or_insert(finding);
        }
    }
    values_in_key_order(causes).collect()
}

fn record(links: &mut Causes, cause: FindingRef<'_>, resolved: &[FindingRef<'_>]) {
    for consequence in resolved {
        // Another mistake in the replaced text disappears too, but is not a consequence.
        let own = &cause.finding.primary;
        let other = &consequence.finding.primary;
        let covers = |edit: &Edit| edit.span.contains(other.span);
        if own.file == other.file && own.span != other.span && cause.correction().iter().any(covers)
        {
            continue;
        }

        let mut chain = successors(Some(cause.id), |id| links.get(id).copied());
        if chain.all(|id| id != consequence.id) {
            links.entry(consequence.id).or_insert(cause.id);
        }
    }
}

fn endangers_data(found: FindingRef<'_>) -> bool {
    found.rule.category == Category::Safety && found.severity() == Severity::Error
}
