//! Tries edits on a copy of a CIB, with the same settings and related files, and decides whether they do harm.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use cib_model::Cluster;
use cib_model::cluster::NoQuorumPolicy;
use cib_model::diff::Diff;
use cib_model::internal::{FailoverCheck, StableSort as _, has_maintenance};
use cib_model::text::{Edit, quote_value};
use cib_rules::internal::ids;
use cib_rules::{Area, Category, Rule, Severity};

use super::Diagnostics;
use super::analysis::{Analysis, AnalysisCache, OwnedCluster, after_maintenance};
use super::diagnostic::Diagnostic;
use crate::report::effect::Effect;

/// A cluster, and an edited copy of it.
#[derive(Clone, Copy)]
pub(crate) struct Trial<'t> {
    original: Analysis<'t>,
    pub(crate) copy: Analysis<'t>,
}

/// The reason why edits must be neither suggested nor applied.
pub(crate) enum Objection {
    /// They rely on fencing, which this rule finds broken, with this message. The report may lack the finding, because
    /// many rules are silent while fencing is disabled.
    BrokenFencing(&'static Rule, String),
    /// A phrase such as "would leave `db` running nowhere".
    Outage(String),
    /// The rule with this id has more findings afterwards.
    Findings(&'static str),
}

impl<'a> Analysis<'a> {
    pub(crate) fn trial(self, copy: &'a OwnedCluster) -> Trial<'a> {
        Trial {
            original: self,
            copy: self.of_copy(copy),
        }
    }

    /// Calls `judge` with an edited copy. Returns `None` if that is not well-formed.
    pub(super) fn try_edits<T>(
        self,
        edits: &[Edit],
        judge: impl FnOnce(&Trial<'_>) -> Option<T>,
    ) -> Option<T> {
        judge(&self.trial(&self.edited(edits)?))
    }
}

impl<'t> Trial<'t> {
    /// Returns the original and the copy.
    pub(crate) fn clusters(&self) -> [&'t Cluster<'t>; 2] {
        [self.original.cluster, self.copy.cluster]
    }

    /// Compares the copy with the original. `None` if the configuration is not complete.
    pub(crate) fn compare(&self, failovers: FailoverCheck) -> Option<Diff> {
        let config = &self.original.linter.config;
        let mut options = config.diff_options();
        failovers.limit(&mut options);
        options.use_files_of(self.original.cluster, self.original.cluster);
        Diff::of_clusters(self.clusters(), None, &options).ok()
    }

    /// Returns what the running cluster does. `None` if the configuration is not complete.
    pub(crate) fn effect(&self) -> Option<Effect> {
        let diff = self.compare(FailoverCheck::Constraints)?;
        Some(Effect::of(&diff, self.clusters()))
    }

    /// Returns the harm of edits with this [`effect`](Self::effect), which correct a finding of this severity.
    pub(super) fn harm(&self, effect: Option<&Effect>, severity: Severity) -> Option<Objection> {
        let harm = self.immediate_harm(effect);
        if harm.is_some() || severity == Severity::Error {
            return harm;
        }
        self.further_finding(|new| new.severity() > severity)
            .map(|new| Objection::Findings(new.rule.id))
    }

    /// Like [`harm`](Self::harm), but ignores new findings.
    pub(crate) fn immediate_harm(&self, effect: Option<&Effect>) -> Option<Objection> {
        if let Some(found) = self.broken_fencing() {
            return Some(Objection::BrokenFencing(found.rule, found.finding.message));
        }
        effect?.unintended_outage.clone().map(Objection::Outage)
    }

    /// Returns whether more resources or nodes are stopped or unmanaged afterwards, as after correcting the name in
    /// `target_role=Stopped`.
    pub(crate) fn suspends_something(&self) -> bool {
        let rules: Vec<_> = cib_rules::ALL
            .iter()
            .copied()
            .filter(|rule| rule.category == Category::State && rule.area != Area::Status)
            .collect();
        let after = self.copy.findings(&rules).len();
        after > 0 && after > self.original.findings(&rules).len()
    }

    /// Returns a finding that breaks the fencing of the copy, if the edits rely on that fencing.
    fn broken_fencing(&self) -> Option<Diagnostic> {
        let [old, new] = self.clusters();
        // A device could then switch off the wrong machine.
        let enables_fencing =
            old.fencing_enabled() == Some(false) && new.fencing_enabled() != Some(false);
        // Both sides of a split then continue.
        let starts_ignoring = !ignores_quorum(old) && ignores_quorum(new);
        if !enables_fencing && !starts_ignoring {
            return None;
        }

        self.copy
            .findings(cib_rules::ALL)
            .into_iter()
            .find(|found| {
                let is_disabled = found.rule.id == ids::FENCING_DISABLED;
                found.core.breaks_fencing(found.rule) || (starts_ignoring && is_disabled)
            })
    }

    /// Returns a new finding of a rule that has more afterwards, among those that `counts` selects.
    pub(crate) fn further_finding(
        &self,
        counts: impl Fn(&Diagnostic) -> bool,
    ) -> Option<Diagnostic> {
        let found = self.compare_findings(&counts);
        // Many rules skip what Pacemaker does not manage.
        if found.is_some() || !has_maintenance(self.copy.cluster) {
            return found;
        }
        after_maintenance(
            self.clusters(),
            &self.original.linter.config,
            |[old, new]| {
                let caches: [AnalysisCache; 2] = Default::default();
                let managed = Trial {
                    original: self.original.of_cluster(old, &caches[0]),
                    copy: self.copy.of_cluster(new, &caches[1]),
                };
                managed.compare_findings(&counts)
            },
        )
    }

    fn compare_findings(&self, counts: impl Fn(&Diagnostic) -> bool) -> Option<Diagnostic> {
        let group_by_rule = |findings: Diagnostics| {
            let mut by_rule = BTreeMap::<_, Diagnostics>::new();
            for found in findings.into_iter().filter(&counts) {
                by_rule.entry(found.rule.id).or_default().push(found);
            }
            by_rule
        };
        // A disabled rule reports harm just as well.
        let mut rules = [cib_rules::ALL, &self.original.linter.config.rules].concat();
        rules.stable_sort_by_key(|rule| rule.id);
        rules.dedup_by_key(|rule| rule.id);
        let after = group_by_rule(self.copy.findings(&rules));
        if after.is_empty() {
            return None;
        }

        rules.retain(|rule| after.contains_key(rule.id));
        let before = group_by_rule(self.original.findings(&rules));
        for (id, findings) in after {
            let earlier = before.get(id).map_or(&[][..], Vec::as_slice);
            if findings.len() > earlier.len() {
                let known: BTreeSet<_> = earlier.iter().map(|old| &old.finding.message).collect();
                return findings
                    .into_iter()
                    .min_by_key(|new| known.contains(&new.finding.message));
            }
        }
        None
    }
}

fn ignores_quorum(cluster: &Cluster<'_>) -> bool {
    matches!(
        cluster.no_quorum_policy(),
        Some((NoQuorumPolicy::Ignore, _))
    )
}

impl fmt::Display for Objection {
    /// Writes a phrase that can follow "this".
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::BrokenFencing(rule, message) => {
                write!(
                    f,
                    "is not safe before {} is fixed ({message})",
                    quote_value(rule.id)
                )
            }
            Self::Outage(phrase) => f.write_str(phrase),
            Self::Findings(id) => {
                write!(f, "would cause a worse problem ({})", quote_value(id))
            }
        }
    }
}
