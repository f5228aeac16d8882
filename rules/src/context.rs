//! The input of a rule, and the findings that it has reported.

pub(crate) mod cache;
mod core_parts;
mod host_lists;

use std::sync::Arc;

use cib_model::Cluster;
use cib_model::analysis::Upgrade;
use cib_model::change::Commands;
use cib_model::cib::Operation;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::facts::Profile;
use cib_model::input::{Companions, FileId, HostFiles};
use cib_model::internal::is_hidden;
use cib_model::schema::ValidationReport;
use cib_model::text::Language;
use cib_model::value::DateTime;
use foldhash::HashMap;

use crate::context::cache::QueryCache;
use crate::finding::Finding;
use crate::finding::disturbance::unfencing_devices;
use crate::overrides::ProfileOverride;

/// The reason why a rule has given up, although the configuration may have its problem.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Skip {
    /// A phrase that can follow "because".
    pub reason: String,
    /// What would let the rule run.
    pub help: &'static str,
    /// Whether a limit of this program is the reason, and not the input.
    pub is_limit: bool,
}

/// The input of a rule's check function, and the collector of its findings.
#[derive(Debug)]
pub struct Context<'c> {
    /// The configuration as Pacemaker interprets it.
    pub cluster: &'c Cluster<'c>,
    /// The result of schema validation.
    pub judgement: &'c ValidationReport<'c>,
    /// The related files, such as `corosync.conf`.
    pub companions: &'c Companions<'c>,
    /// The files of the nodes, such as `fstab`.
    pub hosts: &'c HostFiles<'c>,
    /// The planned upgrade, if the user asked for an upgrade check.
    pub upgrade: Option<Upgrade>,
    /// The current time. If it is `None`, rules report nothing that depends on the time.
    pub now: Option<DateTime>,
    /// The profiles whose vendor recommendations are checked.
    pub profiles: &'c [&'static Profile],
    /// The values that replace those of the profiles. If several cover a recommendation, the last wins.
    pub overrides: &'c [ProfileOverride],
    /// Whether rules simulate failures even in large clusters.
    pub drills_all: bool,
    /// Whether the caller reads only the findings about fence devices and core checks.
    #[doc(hidden)]
    pub is_for_verdicts: bool,
    findings: Vec<Finding>,
    skips: Vec<Skip>,
    /// Cached results of queries that several rules make.
    pub(crate) cache: Arc<QueryCache<'c>>,
}

impl<'c> Context<'c> {
    /// Creates a context with no findings, host files, upgrade, time or profiles.
    pub fn new(
        cluster: &'c Cluster<'c>,
        judgement: &'c ValidationReport<'c>,
        companions: &'c Companions<'c>,
    ) -> Self {
        Self {
            cluster,
            judgement,
            companions,
            hosts: HostFiles::NONE,
            upgrade: None,
            now: None,
            profiles: &[],
            overrides: &[],
            drills_all: false,
            is_for_verdicts: false,
            findings: Vec::new(),
            skips: Vec::new(),
            cache: Arc::default(),
        }
    }

    /// Returns a context with the same input and no findings. Both contexts share one query cache.
    #[must_use]
    pub fn fork(&self) -> Self {
        Self {
            findings: Vec::new(),
            skips: Vec::new(),
            cache: Arc::clone(&self.cache),
            ..*self
        }
    }

    /// Records a finding.
    pub fn report(&mut self, finding: impl Into<Finding>) {
        self.findings.push(finding.into());
    }

    /// Records that the rule gives up, so that the report does not count it as passed.
    pub(crate) fn skip(&mut self, reason: impl Into<String>, help: &'static str) {
        let reason = reason.into();
        self.skips.push(Skip {
            reason,
            help,
            is_limit: false,
        });
    }

    /// Like [`Self::skip`], for a search that has reached its limit. The whole run then does not count as passed.
    pub(crate) fn skip_at_limit(&mut self, reason: impl Into<String>, help: &'static str) {
        let reason = reason.into();
        self.skips.push(Skip {
            reason,
            help,
            is_limit: true,
        });
    }

    /// Calls `find` for each operation in use, and records its findings. Whether `find` returns a finding may depend
    /// only on what [`Cluster::operations_where`] allows.
    pub(crate) fn report_operations(
        &mut self,
        find: fn(&Cluster<'c>, &ResolvedPrimitive<'c>, &'c Operation<'c>) -> Option<Finding>,
    ) {
        let cluster = self.cluster;
        let wrong = cluster.operations_where(&|primitive, operation| {
            find(cluster, primitive, operation).is_some()
        });
        for (primitive, operation) in wrong {
            self.report_if(find(cluster, primitive, operation));
        }
    }

    /// Records one finding for each value that these point at, such as a default. It affects the subjects of all.
    pub(crate) fn report_once_per_value(&mut self, findings: Vec<Finding>) {
        let mut indexes = HashMap::default();
        for finding in findings {
            let affected = finding.subject.clone().into();
            let index = *indexes.entry(finding.primary.span).or_insert_with(|| {
                self.findings.push(finding);
                self.findings.len() - 1
            });
            self.findings[index].affected.push(affected);
        }
    }

    /// Records a finding, if there is one.
    pub(crate) fn report_if(&mut self, finding: Option<Finding>) {
        self.findings.extend(finding);
    }

    /// Removes and returns the reasons why the last rule gave up.
    #[doc(hidden)]
    pub fn take_skips(&mut self) -> Vec<Skip> {
        std::mem::take(&mut self.skips)
    }

    /// Removes and returns the findings recorded so far. The query cache is kept for the next rule.
    ///
    /// A finding that points at an unknown value is dropped, because its rule has only seen the mask.
    pub fn take_findings(&mut self) -> Vec<Finding> {
        let text = self.cluster.parsed().source.text();
        self.findings.retain(|Finding { primary, .. }| {
            primary.file != FileId::Cib || !text.get(primary.span.range()).is_some_and(is_hidden)
        });

        if self.findings.is_empty() {
            return Vec::new();
        }

        let commands = Commands::new(self.cluster, Language::Xml);
        let unfencing = unfencing_devices(self.cluster);
        for finding in &mut self.findings {
            finding.derive_fix(self.cluster, &commands);
            finding.derive_disturbance(self.cluster, &commands, &unfencing);
            finding.name_fixed_resource(self.cluster);
            finding.add_activation(self.cluster, self.companions, self.hosts);
        }
        std::mem::take(&mut self.findings)
    }
}
