//! The relations between the findings of one cluster: causes, effects, and messages for several findings at once.

use std::borrow::Cow;

use cib_rules::{Rule, Subject};
use foldhash::{HashMap, HashSet};

use crate::report::ReportedFinding;
use crate::report::suggestion::Suggestions;
use crate::text::stable_hash;

/// Identifies a finding within its cluster. It stays valid when spans are mapped and other findings are removed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct FindingId(u64);

impl FindingId {
    pub(crate) fn new(rule: &Rule, subject: &Subject, message: &str) -> Self {
        let parts = [rule.id, subject.kind, &subject.id, message];
        Self(stable_hash::hash(parts.into_iter()))
    }

    pub(crate) fn of(finding: &ReportedFinding) -> Self {
        Self::new(finding.rule, &finding.subject, &finding.message)
    }
}

/// The causes, plural messages and suggestions of findings.
#[derive(Debug, Default)]
pub(crate) struct Links {
    /// The cause of each consequence. There are no cycles.
    pub(crate) causes: HashMap<FindingId, FindingId>,
    /// See [`Finding::plural`](cib_rules::finding::Finding::plural). Secrets are redacted.
    pub(crate) plurals: HashMap<FindingId, Cow<'static, str>>,
    /// The parts of the help texts. Secrets are redacted.
    pub(crate) suggestions: Suggestions,
    /// The findings to fix before fencing is enabled.
    pub(crate) broken_fencing: HashSet<FindingId>,
    /// The findings that got a preview, if the budget did not suffice for all.
    pub(crate) exhausted_by: Vec<FindingId>,
}

impl Links {
    /// Records a cause, unless the consequence already has one or is itself the cause of the other.
    pub(crate) fn add_cause(&mut self, consequence: FindingId, cause: FindingId) {
        let mut chain = std::iter::successors(Some(cause), |it| self.causes.get(it).copied());
        if chain.all(|it| it != consequence) {
            self.causes.entry(consequence).or_insert(cause);
        }
    }
}
