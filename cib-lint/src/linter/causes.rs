//! Finds the findings that are consequences of another: they disappear when the other is corrected.
//!
//! Each trial corrects a copy of the document, and runs the rules that had findings again. Rules therefore need not know
//! each other.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use cib_model::Span;
use cib_model::text::Edit;
use cib_rules::finding::Finding;
use cib_rules::{Category, Rule, Severity};
use foldhash::HashSet;

use super::RuleFindings;
use super::selector::is_own_id;
use super::trial::{Original, Trial};
use crate::report::links::{FindingId, Links};

/// The maximum number of trials for one document.
const MAX_TRIALS: usize = 32;
/// The maximum number of bytes that all trials of one document parse.
const MAX_TRIAL_BYTES: usize = 2 << 20;

type Found<'f> = &'f (&'static Rule, Finding);

/// A document and its findings.
pub(super) struct Trials<'f, 'c> {
    pub(super) original: Original<'f, 'c>,
    /// The enabled rules, and the findings of each.
    pub(super) rules: &'f [&'static Rule],
    pub(super) found: &'f [RuleFindings],
}

impl<'f> Trials<'f, '_> {
    /// Records the cause of each finding that has one.
    pub(super) fn link(&self, links: &mut Links) {
        let mut trials_left = MAX_TRIALS
            .min(MAX_TRIAL_BYTES / self.original.cluster.parsed().source.text().len().max(1));
        let mut by_rule: Vec<_> = self.found.iter().filter(|it| !it.is_empty()).collect();
        // If two findings each correct the other, the first is the cause.
        by_rule.sort_by_cached_key(|own| Reverse(own.iter().map(severity).max()));
        for own in &by_rule {
            let causes = possible_causes(own);
            if causes.is_empty() || by_rule.len() == 1 || trials_left == 0 {
                continue;
            }
            let others = by_rule.iter().filter(|it| it[0].0.id != own[0].0.id);
            let others: Vec<_> = others.copied().flatten().collect();
            // Most rules have no consequences, so try all their corrections at once first.
            trials_left -= 1;
            let resolved = self.resolved_by(&causes, &others).unwrap_or_default();
            if let [cause] = causes[..] {
                record(links, cause, &resolved);
            } else if !resolved.is_empty() && causes.len() <= trials_left {
                trials_left -= causes.len();
                for cause in causes {
                    let own = self.resolved_by(&[cause], &resolved).unwrap_or_default();
                    record(links, cause, &own);
                }
            }
        }
    }

    /// Returns the candidates that disappear when these findings of one rule are corrected.
    fn resolved_by(
        &self,
        causes: &[Found<'_>],
        candidates: &[Found<'f>],
    ) -> Option<Vec<Found<'f>>> {
        let edits: Vec<_> = causes
            .iter()
            .flat_map(|it| correction(it))
            .cloned()
            .collect();
        self.original
            .try_edits(&edits, |trial| self.resolved_in(trial, causes, candidates))
    }

    fn resolved_in(
        &self,
        trial: &Trial<'_, '_, '_>,
        causes: &[Found<'_>],
        candidates: &[Found<'f>],
    ) -> Option<Vec<Found<'f>>> {
        let mut rules: Vec<_> = candidates.iter().map(|(rule, _)| *rule).collect();
        rules.dedup_by_key(|rule| rule.id);
        let after = trial.findings(&rules);
        let before: HashSet<_> = self.found.iter().flatten().map(key).collect();
        let is_new = |it: &Found<'_>| !before.contains(&key(it));
        // A finding that only moves to another object is not resolved.
        let moved: HashSet<_> = after.iter().filter(is_new).map(|it| it.0.id).collect();
        let remaining: HashSet<_> = after.iter().map(key).collect();
        let is_resolved =
            |it: &Found<'_>| !remaining.contains(&key(it)) && !moved.contains(it.0.id);
        let resolved: Vec<_> = candidates.iter().copied().filter(is_resolved).collect();
        if resolved.is_empty() || endangers_data(causes[0]) {
            return Some(resolved);
        }
        // A harmful correction proves nothing: findings also disappear when their resources stop.
        if let [cause] = causes
            && trial.effect().is_some_and(|effect| {
                trial
                    .harm(Some(&effect), |new| new > severity(cause))
                    .is_some()
            })
        {
            return None;
        }
        // Correcting the name of `stonith-enabled=false` silences all findings about fencing, but resolves none.
        let safety = self
            .rules
            .iter()
            .filter(|it| it.category == Category::Safety && !is_own_id(it.id));
        let dangers = trial.findings(&safety.copied().collect::<Vec<_>>());
        (!dangers.iter().filter(is_new).any(endangers_data)).then_some(resolved)
    }
}

/// Returns the warnings and errors that have a correction. Findings with the same one need only one trial.
fn possible_causes(found: &RuleFindings) -> Vec<Found<'_>> {
    let mut causes: BTreeMap<Span, Found<'_>> = BTreeMap::new();
    for finding in found.iter().filter(|it| severity(it) > Severity::Info) {
        if let Some(edit) = correction(finding).first() {
            causes.entry(edit.span).or_insert(finding);
        }
    }
    causes.into_values().collect()
}

fn record(links: &mut Links, cause: Found<'_>, resolved: &[Found<'_>]) {
    let id = |(rule, it): Found<'_>| FindingId::new(rule, &it.subject, &it.message);
    for consequence in resolved {
        // Another mistake in the replaced text disappears too, but is not a consequence.
        let (own, other) = (&cause.1.primary, &consequence.1.primary);
        let covers = |edit: &Edit| {
            edit.span.start() <= other.span.start() && other.span.end() <= edit.span.end()
        };
        if own.file != other.file || own.span == other.span || !correction(cause).iter().any(covers)
        {
            links.add_cause(id(consequence), id(cause));
        }
    }
}

/// Identifies a finding across a correction, which can change its message and moves its span.
fn key((rule, finding): Found<'_>) -> (&str, &str, &str) {
    (rule.id, finding.subject.kind, &finding.subject.id)
}

fn correction((_, finding): Found<'_>) -> &[Edit] {
    finding
        .fix
        .as_ref()
        .map_or(&finding.correction, |fix| &fix.edits)
}

pub(super) fn severity((rule, finding): Found<'_>) -> Severity {
    finding.severity.unwrap_or(rule.severity)
}

fn endangers_data(found: Found<'_>) -> bool {
    found.0.category == Category::Safety && severity(found) == Severity::Error
}
