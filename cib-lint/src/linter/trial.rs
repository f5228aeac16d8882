//! Tries edits on a copy of a CIB, with the same settings and related files, and decides whether they do harm.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use cib_model::cluster::NoQuorumPolicy;
use cib_model::input::{Companions, Translation};
use cib_model::internal::{StableSort as _, has_maintenance, with_files_of, without_maintenance};
use cib_model::text::{Edit, apply_edits, quote_value};
use cib_model::{Cluster, SourceFile};
use cib_rules::internal::ids;
use cib_rules::{Area, Category, Rule, Severity};

use super::diagnostic::Diagnostic;
use super::document::with_document;
use super::related::RelatedFiles;
use super::{Config, Diagnostics, Linter};
use crate::report::effect::Effect;
use crate::report::suggestion::Document;

/// Calls `judge` with an edited copy of a cluster. Returns `None` if that is not well-formed.
pub(crate) fn with_edits<T>(
    cluster: &Cluster<'_>,
    config: &Config,
    edits: &[Edit],
    judge: impl FnOnce(&Cluster<'_>) -> Option<T>,
) -> Option<T> {
    let edits = disjoint(edits);
    let parsed = cluster.parsed();
    let source = parsed
        .source
        .with_text(apply_edits(parsed.source.text(), &edits));
    let copy = parsed.parse_copy(&source).ok()?;
    judge(&with_files_of(
        config.cluster(&copy, &Companions::default()),
        cluster,
    ))
}

/// Calls `judge` with copies of an old and a new cluster, in which all maintenance has ended.
pub(crate) fn after_maintenance<T>(
    clusters: [&Cluster<'_>; 2],
    config: &Config,
    judge: impl FnOnce([&Cluster<'_>; 2]) -> T,
) -> T {
    let copies = clusters.map(|cluster| without_maintenance(cluster.parsed()));
    let [old, new] = [0, 1].map(|side| {
        with_files_of(
            config.cluster(&copies[side], &Companions::default()),
            clusters[side],
        )
    });
    judge([&old, &new])
}

/// Sorts edits, and drops each one that overlaps the one before: it can lie inside an element that another one removes.
pub(super) fn disjoint(edits: &[Edit]) -> Vec<Edit> {
    let mut edits = edits.to_vec();
    edits.stable_sort_by_key(|edit| edit.span);
    edits.dedup_by(|next, last| next.span.start() < last.span.end());
    edits
}

/// A cluster as it is, with all that its findings depend on.
#[derive(Clone, Copy)]
pub(crate) struct Original<'o, 'c> {
    pub(crate) linter: &'o Linter,
    pub(crate) cluster: &'o Cluster<'c>,
    pub(super) related: &'o RelatedFiles<'o>,
}

/// An edited copy of a cluster.
pub(crate) struct Trial<'t, 'c, 'e> {
    original: Original<'t, 'c>,
    pub(crate) copy: &'t Cluster<'e>,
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

impl Linter {
    /// Calls `read` with the cluster of well-formed XML, or of crm or pcs text with its translation.
    pub(crate) fn with_original<T>(
        &self,
        source: &SourceFile,
        related: &[SourceFile],
        read: impl FnOnce(Original<'_, '_>, Option<&Translation>) -> Option<T>,
    ) -> Option<T> {
        let related = RelatedFiles::read(related);
        let translation = related.translate(source, &self.config);
        let document = match translation {
            Some(_) => Document::Translated,
            None => Document::Xml,
        };

        with_document(
            document,
            source,
            translation.as_ref(),
            &related,
            |parsed, related, _| {
                let cluster = self
                    .config
                    .cluster(parsed, &related.companions)
                    .with_hosts(&related.hosts);
                let original = Original {
                    linter: self,
                    cluster: &cluster,
                    related,
                };
                read(original, translation.as_ref())
            },
        )?
    }
}

impl<'o, 'c> Original<'o, 'c> {
    /// Returns the trial of a copy that several rounds of edits have made.
    pub(crate) fn compared_with<'t, 'e>(self, copy: &'t Cluster<'e>) -> Trial<'t, 'c, 'e>
    where
        'o: 't,
    {
        Trial {
            original: self,
            copy,
        }
    }

    /// Calls `judge` with an edited copy. Returns `None` if that is not well-formed.
    pub(crate) fn try_edits<T>(
        self,
        edits: &[Edit],
        judge: impl FnOnce(&Trial<'_, '_, '_>) -> Option<T>,
    ) -> Option<T> {
        with_edits(self.cluster, &self.linter.config, edits, |copy| {
            judge(&self.compared_with(copy))
        })
    }

    pub(crate) fn findings(self, rules: &[&'static Rule]) -> Diagnostics {
        self.linter.rerun(self.cluster, self.related, rules)
    }
}

impl Trial<'_, '_, '_> {
    pub(crate) fn findings(&self, rules: &[&'static Rule]) -> Diagnostics {
        self.original
            .linter
            .rerun(self.copy, self.original.related, rules)
    }

    /// Returns what the running cluster does. `None` if the configuration is not complete.
    pub(crate) fn effect(&self) -> Option<Effect> {
        self.original
            .linter
            .effect_of(self.original.cluster, self.copy)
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
        let after = self.findings(&rules).len();
        after > 0 && after > self.original.findings(&rules).len()
    }

    /// Returns a finding that breaks the fencing of the copy, if the edits rely on that fencing.
    fn broken_fencing(&self) -> Option<Diagnostic> {
        let (old, new) = (self.original.cluster, self.copy);
        // A device could then switch off the wrong machine.
        let enables_fencing =
            old.fencing_enabled() == Some(false) && new.fencing_enabled() != Some(false);
        // Both sides of a split then continue.
        let starts_ignoring = !ignores_quorum(old) && ignores_quorum(new);
        if !enables_fencing && !starts_ignoring {
            return None;
        }

        self.findings(cib_rules::ALL).into_iter().find(|found| {
            let is_disabled = found.rule.id == ids::FENCING_DISABLED;
            found.core.breaks_fencing(found.rule) || (starts_ignoring && is_disabled)
        })
    }

    /// Returns a new finding of a rule that has more afterwards, among those that `counts` selects.
    pub(crate) fn further_finding(
        &self,
        counts: impl Fn(&Diagnostic) -> bool,
    ) -> Option<Diagnostic> {
        let clusters = [self.original.cluster, self.copy];
        let compare = |clusters: [&Cluster<'_>; 2]| self.compare_findings(clusters, &counts);
        let found = compare(clusters);
        // Many rules skip what Pacemaker does not manage.
        if found.is_none() && has_maintenance(self.copy) {
            return after_maintenance(clusters, &self.original.linter.config, compare);
        }
        found
    }

    fn compare_findings(
        &self,
        [old, new]: [&Cluster<'_>; 2],
        counts: impl Fn(&Diagnostic) -> bool,
    ) -> Option<Diagnostic> {
        let Original {
            linter, related, ..
        } = self.original;
        let group_by_rule = |findings: Diagnostics| {
            let mut by_rule = BTreeMap::<_, Diagnostics>::new();
            for found in findings.into_iter().filter(&counts) {
                by_rule.entry(found.rule.id).or_default().push(found);
            }
            by_rule
        };
        // A disabled rule reports harm just as well.
        let mut rules = [cib_rules::ALL, &linter.config.rules].concat();
        rules.stable_sort_by_key(|rule| rule.id);
        rules.dedup_by_key(|rule| rule.id);
        let after = group_by_rule(linter.rerun(new, related, &rules));
        if after.is_empty() {
            return None;
        }

        rules.retain(|rule| after.contains_key(rule.id));
        let before = group_by_rule(linter.rerun(old, related, &rules));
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
