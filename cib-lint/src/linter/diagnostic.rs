//! A finding on its way from a rule to the report.

use cib_model::text::Edit;
use cib_rules::finding::Finding;
use cib_rules::{Rule, Severity};

use crate::report::record::Record;

/// A finding with its record. The linter moves its spans to the user's files, and drops it or makes it public.
pub(crate) struct Diagnostic {
    pub(crate) finding: Finding,
    pub(crate) record: Record,
}

impl Diagnostic {
    pub(crate) fn new(rule: &'static Rule, finding: Finding) -> Self {
        let record = Record::new(rule, finding.severity.unwrap_or(rule.severity));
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
    pub(crate) fn problem(&self) -> (&str, &str, &str) {
        let subject = &self.finding.subject;
        (self.rule().id, subject.kind, &subject.id)
    }
}
