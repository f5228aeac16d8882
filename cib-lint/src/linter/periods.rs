//! Finds the core mistakes that rules with dates bring about at other times, and names the period of each.
//!
//! The verdicts and core checks describe the present, so a later mistake changes none of them.

use cib_model::Span;
use cib_model::internal::{Budget, Periods, periods};
use cib_model::value::DateTime;
use cib_rules::internal::{Classification, FencingEffect, Impact, Skip, ids, traits};
use cib_rules::{Category, Rule, Severity};
use foldhash::{HashMap, HashSet};

use super::Diagnostics;
use super::analysis::{Analysis, AnalysisCache};
use super::causes::link_causes;
use super::diagnostic::Diagnostic;
use crate::report::ids::FindingId;
use crate::report::period::Period;

/// The number of a variant of the configuration. Periods in which the same date rules hold, such as all weekends, share one.
type Variant = usize;

const PRESENT: Variant = 0;
/// The maximum number of variants for which the core rules run, including the present one.
const MAX_VARIANTS: usize = 16;

/// Identifies a finding in all periods.
type Key = (&'static str, String, Span);

impl Analysis<'_> {
    /// Adds the findings of later periods to `found`, which has those of each enabled rule. Returns the reason if some
    /// periods were left out.
    pub(super) fn add_periods(
        self,
        found: &mut [Diagnostics],
        budget: &mut Budget,
    ) -> Option<(&'static Rule, Skip)> {
        let Periods {
            mut starts,
            mut is_partial,
        } = periods(self.cluster);
        // Variants are numbered in the order in which they first appear.
        if let Some(at) = starts
            .iter()
            .position(|(_, variant)| *variant == MAX_VARIANTS)
        {
            starts.truncate(at);
            is_partial = true;
        }

        if !starts.is_empty() {
            let variants = self.add_later_findings(&starts, found, budget);
            for finding in found.iter_mut().flatten().filter(|found| is_alarm(found)) {
                let Some(own) = variants.get(&key(finding)) else {
                    continue;
                };
                let changes = starts
                    .iter()
                    .map(|(time, variant)| (*time, own.contains(variant)));
                let period = Period::from_changes(changes);
                if !period.is_always() {
                    let message = &mut finding.finding.message;
                    *message = format!("{message} ({period})");
                    finding.mistake.period = period;
                }
            }
        }

        if !is_partial {
            return None;
        }
        log::debug!("limit: the rules with dates have too many periods");
        self.add_possible_findings(found, budget);
        let skip = Skip {
            reason: "rules with dates have too many later periods".to_owned(),
            help: "check later times with --now",
            is_limit: true,
        };
        let mut rules = self.linter.config.rules.iter();
        let rule = rules.find(|rule| rule.id == ids::NODE_WITHOUT_FENCING)?;
        Some((rule, skip))
    }

    /// Checks each variant once, and adds the findings that are new. Returns the variants in which each finding applies.
    fn add_later_findings(
        self,
        starts: &[(DateTime, Variant)],
        found: &mut [Diagnostics],
        budget: &mut Budget,
    ) -> HashMap<Key, HashSet<Variant>> {
        let alarms = found.iter().flatten().filter(|found| is_alarm(found));
        let mut reported: HashSet<_> = alarms.map(key).collect();
        let mut variants: HashMap<Key, HashSet<Variant>> = HashMap::default();
        let mut checked = HashSet::default();
        for &(time, variant) in starts {
            if !checked.insert(variant) {
                continue;
            }

            let by_rule = self.core_findings_at(Some(time), budget);
            let mut new = HashSet::default();
            for finding in by_rule.iter().flatten() {
                variants.entry(key(finding)).or_default().insert(variant);
                // A planned maintenance is no mistake.
                let is_mistake = finding.rule.category != Category::State;
                if reported.insert(key(finding)) && variant != PRESENT && is_mistake {
                    new.insert(finding.id);
                }
            }

            for (later, all) in by_rule.into_iter().zip(&mut *found) {
                let own = later.into_iter().filter(|found| new.contains(&found.id));
                all.extend(own.map(|found| postponed(found, &new)));
            }
        }
        variants
    }

    /// Adds what the rules find without a time, such as fencing that is disabled "while a rule applies". A search that has
    /// ended early cannot rule that out.
    fn add_possible_findings(self, found: &mut [Diagnostics], budget: &mut Budget) {
        for (possible, all) in self.core_findings_at(None, budget).into_iter().zip(found) {
            let reported: HashSet<_> = all.iter().map(key).collect();
            for finding in possible {
                if !reported.contains(&key(&finding)) && finding.rule.category != Category::State {
                    all.push(postponed(finding, &HashSet::default()));
                }
            }
        }
    }

    /// Returns the warnings and errors of each enabled rule at a time, with their causes. Only the rules about a core check
    /// or the maintenance mode run.
    fn core_findings_at(self, time: Option<DateTime>, budget: &mut Budget) -> Vec<Diagnostics> {
        let config = &self.linter.config;
        let cluster = config
            .cluster(self.cluster.parsed(), &self.related.companions)
            .at(time)
            .with_hosts(&self.related.hosts);
        let cache = AnalysisCache::default();
        let then = self.of_cluster(&cluster, &cache);

        let mut core_rules = config.rules.clone();
        core_rules.retain(|rule| {
            traits(rule).core_check.is_some() || rule.id == ids::MAINTENANCE_MODE_LEFT_ON
        });
        let mut findings = then.findings(&core_rules);
        findings.retain(is_alarm);

        let mut by_rule = Vec::new();
        for rule in &config.rules {
            let own = findings.extract_if(.., |found| found.rule.id == rule.id);
            by_rule.push(own.collect());
        }
        link_causes(then, &mut by_rule, budget);
        by_rule
    }
}

fn key(found: &Diagnostic) -> Key {
    let finding = &found.finding;
    (
        found.rule.id,
        finding.subject.id.clone(),
        finding.primary.span,
    )
}

fn is_alarm(found: &Diagnostic) -> bool {
    found.severity() > Severity::Info
}

/// Turns the finding of a later period into one that is reported now. `reported` are the others of that period.
fn postponed(mut found: Diagnostic, reported: &HashSet<FindingId>) -> Diagnostic {
    // A trial of the present configuration cannot show that a fix or command works.
    let finding = &mut found.finding;
    (finding.fix, finding.correction, finding.changes) = (None, Vec::new(), Vec::new());

    found.cause = found.cause.filter(|cause| reported.contains(cause));
    found.core.is_later = true;
    found.core.classification = Classification {
        effect: FencingEffect::None,
        impact: Impact::Warns,
        ..found.core.classification
    };
    found
}
