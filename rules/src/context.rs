//! The input of a rule, and the findings that it has reported.

pub(crate) mod cache;

use std::sync::Arc;

use cib_model::Cluster;
use cib_model::cib::Operation;
use cib_model::cluster::{ResolvedPrimitive, Upgrade};
use cib_model::facts::Profile;
use cib_model::input::Companions;
use cib_model::schema::ValidationReport;
use cib_model::value::DateTime;

use crate::context::cache::Answers;
use crate::finding::Finding;

/// What a rule sees, and where it leaves what it finds.
#[derive(Debug)]
pub struct Context<'c> {
    /// The configuration as Pacemaker understands it.
    pub cluster: &'c Cluster<'c>,
    /// What the schema says against it.
    pub judgement: &'c ValidationReport<'c>,
    /// The files that stand beside it.
    pub companions: &'c Companions<'c>,
    /// The upgrade that is planned, where that is the question.
    pub upgrade: Option<Upgrade>,
    /// What the clock says; where it is not known, nothing is said that depends on it.
    pub now: Option<DateTime>,
    /// The kinds of cluster whose vendors' advice is to be held.
    pub profiles: &'c [&'static Profile],
    /// Whether the fire drill is done however large the cluster is.
    pub drills_all: bool,
    /// Whether anybody reads more of a finding than its place, severity and message. If not, rules may leave out the rest.
    pub advises: bool,
    /// Whether the help shows commands of crmsh or pcs. If not, rules may leave out the changes that only a command shows.
    pub shows_commands: bool,
    findings: Vec<Finding>,
    /// What one rule after the other asks.
    pub(crate) answers: Arc<Answers<'c>>,
}

impl<'c> Context<'c> {
    /// A context without findings, in which nobody asks for more than what is wrong.
    pub fn new(
        cluster: &'c Cluster<'c>,
        judgement: &'c ValidationReport<'c>,
        companions: &'c Companions<'c>,
    ) -> Self {
        Self {
            cluster,
            judgement,
            companions,
            upgrade: None,
            now: None,
            profiles: &[],
            drills_all: false,
            advises: true,
            shows_commands: true,
            findings: Vec::new(),
            answers: Arc::default(),
        }
    }

    /// A context without findings for the same question. What rules work out with one of them, the others know.
    #[must_use]
    pub fn fork(&self) -> Self {
        Self {
            findings: Vec::new(),
            answers: Arc::clone(&self.answers),
            ..*self
        }
    }

    /// Keeps a finding.
    pub fn report(&mut self, finding: impl Into<Finding>) {
        self.findings.push(finding.into());
    }

    /// Keeps a finding with its other places, help and fix, which are worked out only if somebody reads them. For rules that
    /// may report every element of a large configuration.
    pub(crate) fn report_advised(
        &mut self,
        finding: Finding,
        advise: impl FnOnce(Finding) -> Finding,
    ) {
        let finding = if self.advises {
            advise(finding)
        } else {
            finding
        };
        self.findings.push(finding);
    }

    /// Keeps what is found in each operation in use. Whether there is a finding may depend only on what
    /// [`Cluster::operations_where`] allows.
    pub(crate) fn report_operations(
        &mut self,
        find: fn(&Cluster<'c>, &ResolvedPrimitive<'c>, &'c Operation<'c>) -> Option<Finding>,
    ) {
        let cluster = self.cluster;
        let wrong =
            cluster.operations_where(&|of, operation| find(cluster, of, operation).is_some());
        for (primitive, operation) in wrong {
            self.report_if(find(cluster, primitive, operation));
        }
    }

    /// Keeps a finding, if there is one.
    pub(crate) fn report_if(&mut self, finding: Option<Finding>) {
        self.findings.extend(finding);
    }

    /// What was found since the last time. The next rule with the same context need not work out again what the rules
    /// before it have asked for.
    pub fn take_findings(&mut self) -> Vec<Finding> {
        std::mem::take(&mut self.findings)
    }
}
