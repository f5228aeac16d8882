//! A finding on its way from a rule to the report.

use cib_model::input::FileId;
use cib_model::internal::{has_arbitrary_id, sites};
use cib_model::text::Edit;
use cib_model::{Cluster, Parsed};
use cib_rules::finding::Finding;
use cib_rules::{Rule, Severity};
use foldhash::HashMap;

use crate::report::mistake::Mistake;
use crate::report::record::Record;

/// A finding with its record. The linter moves its spans to the user's files, and drops it or makes it public.
pub(crate) struct Diagnostic {
    pub(crate) finding: Finding,
    pub(crate) record: Record,
}

impl Diagnostic {
    pub(crate) fn new(rule: &'static Rule, mut finding: Finding) -> Self {
        let mut record = Record::new(rule, finding.severity.unwrap_or(rule.severity));
        record.mistake = Mistake::new(std::mem::take(&mut finding.faults));
        Self { finding, record }
    }

    pub(crate) fn rule(&self) -> &'static Rule {
        self.record.rule
    }

    pub(crate) fn severity(&self) -> Severity {
        self.record.severity
    }

    /// Returns the edits that would correct the problem, even if they are a guess.
    pub(crate) fn correction(&self) -> &[Edit] {
        match &self.finding.fix {
            Some(fix) => &fix.edits,
            None => &self.finding.correction,
        }
    }

    /// Identifies the problem in a corrected copy, where its message can differ and its span has moved.
    pub(crate) fn rule_and_subject(&self) -> (&str, &str, &str) {
        let subject = &self.finding.subject;
        (self.rule().id, subject.kind, &subject.id)
    }
}

/// Records the resource of each finding about an operation.
pub(super) fn add_owners<'d>(
    cluster: &Cluster<'_>,
    found: impl Iterator<Item = &'d mut Diagnostic>,
) {
    let mut owners = HashMap::default();
    for primitive in cluster.primitives() {
        for operation in cluster.operations(primitive) {
            // Accepting the operation of a template for one resource would accept it for the others too.
            owners
                .entry(operation.id())
                .and_modify(|owner| *owner = None)
                .or_insert(Some(primitive.id()));
        }
    }

    for Diagnostic { finding, record } in found {
        if finding.subject.kind == "op"
            && let Some(owner) = owners.get(finding.subject.id.as_str())
        {
            record.owner = owner.map(Box::from);
        }
    }
}

/// Records the value that each finding in the CIB points at, before its span is mapped to the syntax of the user's file.
pub(super) fn add_values<'d>(parsed: &Parsed<'_>, found: impl Iterator<Item = &'d mut Diagnostic>) {
    let in_cib: Vec<_> = found
        .filter(|found| found.finding.primary.file == FileId::Cib)
        .collect();
    if in_cib.is_empty() {
        return;
    }

    let sites = sites(
        parsed,
        in_cib
            .iter()
            .map(|found| found.finding.primary.span)
            .collect(),
    );
    for Diagnostic { finding, record } in in_cib {
        if let Some(site) = sites.get(&finding.primary.span) {
            record.mistake.add_value(site);
            record.mistake.element =
                has_arbitrary_id(finding.subject.kind).then(|| site.element.clone());
        }
    }
}
