//! Keeps the result of each rule for one CIB, and some edited copies of it.

use std::sync::{Mutex, MutexGuard, PoisonError};

use cib_model::text::Edit;
use cib_rules::finding::Finding;
use cib_rules::internal::{Classification, Skip, classify, lower_if_filtered, lower_in_guide};
use cib_rules::{Category, Context, Rule};
use foldhash::HashMap;

use super::OwnedCluster;

/// The most text that the kept copies of one CIB may have, apart from the latest. Their analysis needs about 25 times as much memory.
const MAX_BYTES_OF_COPIES: usize = 128 << 10;

/// What has been computed for one CIB, with its related files and settings.
#[derive(Default)]
pub(crate) struct AnalysisCache {
    results: Mutex<HashMap<Key, RuleResult>>,
    /// A correction is often tried three times: for its consequences, for what it reveals, and as a fix.
    copies: Mutex<Vec<(Vec<Edit>, OwnedCluster)>>,
}

/// The id of a rule, and whether it has left out the work that the verdicts do not need.
type Key = (&'static str, bool);

/// The findings of one rule, and the reasons why it gave up.
#[derive(Clone)]
pub(in crate::linter) struct RuleResult {
    pub(in crate::linter) findings: Vec<(Finding, Classification)>,
    pub(in crate::linter) skips: Vec<Skip>,
}

impl AnalysisCache {
    /// Returns the result of a rule, which runs only the first time.
    pub(in crate::linter) fn result(
        &self,
        rule: &'static Rule,
        context: &mut Context<'_>,
    ) -> RuleResult {
        let key = (rule.id, context.is_for_verdicts);
        if let Some(result) = lock(&self.results).get(&key) {
            return result.clone();
        }

        let result = RuleResult::new(rule, context);
        lock(&self.results).insert(key, result.clone());
        result
    }

    /// Returns the copy with these edits, which `make` creates unless it was kept.
    pub(super) fn copy(
        &self,
        edits: &[Edit],
        make: impl FnOnce() -> Option<OwnedCluster>,
    ) -> Option<OwnedCluster> {
        let mut copies = lock(&self.copies);
        if let Some((_, copy)) = copies.iter().find(|(known, _)| known == edits) {
            return Some(copy.clone());
        }

        // Free the latest copy before the next one is made, so that keeping it does not raise the peak.
        let bytes = |(_, copy): &(_, OwnedCluster)| copy.cluster().parsed().source.text().len();
        if copies.iter().map(bytes).sum::<usize>() > MAX_BYTES_OF_COPIES {
            copies.pop();
        }

        let copy = make()?;
        copies.push((edits.to_vec(), copy.clone()));
        Some(copy)
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl RuleResult {
    /// Runs a rule.
    pub(in crate::linter) fn new(rule: &'static Rule, context: &mut Context<'_>) -> Self {
        (rule.check)(context);
        let mut findings = Vec::new();
        for mut finding in context.take_findings() {
            if rule.category == Category::State {
                finding = lower_in_guide(finding, rule, context.cluster.parsed());
            }
            finding = lower_if_filtered(finding, rule, context.cluster);

            let classification = classify(context, rule, &finding);
            findings.push((finding, classification));
        }
        Self {
            findings,
            skips: context.take_skips(),
        }
    }
}
