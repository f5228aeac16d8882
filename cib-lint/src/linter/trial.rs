//! Tries edits on a copy of a CIB, with the same settings and related files, and decides whether they do harm.

use cib_model::text::{Edit, apply_edits, quote_value};
use cib_model::{Cluster, Parsed};
use cib_rules::{Rule, Severity};

use super::causes::severity;
use super::related::RelatedFiles;
use super::{Linter, RuleFindings};
use crate::report::broken_fencing::breaks_fencing;
use crate::report::effect::Effect;

/// A cluster as it is, with all that its findings depend on.
#[derive(Clone, Copy)]
pub(super) struct Original<'o, 'c> {
    pub(super) linter: &'o Linter,
    pub(super) cluster: &'o Cluster<'c>,
    pub(super) related: &'o RelatedFiles<'o>,
}

/// An edited copy of a cluster.
pub(super) struct Trial<'t, 'c> {
    original: Original<'t, 'c>,
    copy: Parsed<'t>,
}

impl<'c> Original<'_, 'c> {
    /// Calls `judge` with an edited copy. Returns `None` if that is not well-formed.
    pub(super) fn try_edits<T>(
        self,
        edits: &[Edit],
        judge: impl FnOnce(&Trial<'_, 'c>) -> Option<T>,
    ) -> Option<T> {
        let parsed = self.cluster.parsed();
        let source = parsed
            .source
            .with_text(apply_edits(parsed.source.text(), edits));
        judge(&Trial {
            original: self,
            copy: parsed.parse_copy(&source).ok()?,
        })
    }
}

impl Trial<'_, '_> {
    pub(super) fn findings(&self, rules: &[&'static Rule]) -> RuleFindings {
        self.original
            .linter
            .rerun(&self.copy, self.original.related, rules)
    }

    /// Returns what the running cluster does. `None` if the configuration is not complete.
    pub(super) fn effect(&self) -> Option<Effect> {
        self.original
            .linter
            .effect_of(self.original.cluster, &self.copy)
    }

    /// If the edits enable fencing, returns a rule that finds it broken. A device could switch off the wrong machine.
    pub(super) fn enables_broken_fencing(&self) -> Option<&'static Rule> {
        let cluster = self.original.cluster;
        if cluster.fencing_enabled() != Some(false)
            || Cluster::new(&self.copy, Some(cluster.version)).fencing_enabled() == Some(false)
        {
            return None;
        }
        Some(
            self.findings(cib_rules::ALL)
                .into_iter()
                .find(|(rule, finding)| breaks_fencing(cluster, rule, finding))?
                .0,
        )
    }

    /// Describes how edits with this effect do more harm than their finding of severity `own`.
    pub(super) fn harm(&self, effect: &Effect, own: Severity) -> Option<String> {
        if effect.unintended_outage.is_some() || own == Severity::Error {
            return effect.unintended_outage.clone();
        }
        // A disabled rule reports harm just as well.
        let after = self.findings(cib_rules::ALL);
        let mut rules: Vec<_> = after
            .iter()
            .filter(|found| severity(found) > own)
            .map(|(rule, _)| *rule)
            .collect();
        rules.dedup_by_key(|rule| rule.id);
        rules.first()?;
        let Original {
            linter,
            cluster,
            related,
        } = self.original;
        let before = linter.rerun(cluster.parsed(), related, &rules);
        let count = |found: &RuleFindings, rule: &Rule| {
            found
                .iter()
                .filter(|it| it.0.id == rule.id && severity(it) > own)
                .count()
        };
        let rule = rules
            .into_iter()
            .find(|rule| count(&after, rule) > count(&before, rule))?;
        Some(format!(
            "would cause a more severe finding, {}",
            quote_value(rule.id)
        ))
    }
}
