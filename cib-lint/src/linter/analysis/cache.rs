//! Keeps the result of each rule for one CIB.

use std::sync::{Mutex, MutexGuard, PoisonError};

use cib_model::internal::ValidationCache;
use cib_rules::finding::Finding;
use cib_rules::internal::{Classification, Skip, classify, lower_if_filtered, lower_in_guide};
use cib_rules::{Category, Context, Rule};
use foldhash::HashMap;

/// What has been computed for one CIB, with its related files and settings.
#[derive(Default)]
pub(crate) struct AnalysisCache {
    pub(in crate::linter) validation: ValidationCache,
    results: Mutex<HashMap<Key, RuleResult>>,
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
        if let Some(result) = self.results().get(&key) {
            return result.clone();
        }

        let result = RuleResult::new(rule, context);
        self.results().insert(key, result.clone());
        result
    }

    fn results(&self) -> MutexGuard<'_, HashMap<Key, RuleResult>> {
        self.results.lock().unwrap_or_else(PoisonError::into_inner)
    }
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
