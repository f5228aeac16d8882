//! The relations between the findings of one cluster: causes, effects, and messages for several findings at once.

use std::borrow::Cow;

use cib_model::secrets::Secrets;
use cib_rules::{Rule, Subject};
use foldhash::{HashMap, HashSet};

use crate::report::ReportedFinding;
use crate::report::effect::Effect;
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

/// The causes, plural messages and effects of findings.
#[derive(Debug, Default)]
pub(crate) struct Links {
    /// The cause of each consequence. There are no cycles.
    pub(crate) causes: HashMap<FindingId, FindingId>,
    /// See [`Finding::plural`](cib_rules::finding::Finding::plural). Secrets are redacted.
    pub(crate) plurals: HashMap<FindingId, Cow<'static, str>>,
    /// The effect of each suggestion, by its complete help text.
    pub(crate) effects: HashMap<String, Effect>,
    /// The findings to fix before fencing is enabled.
    pub(crate) broken_fencing: HashSet<FindingId>,
    /// The findings that got a preview, if the budget did not suffice for all.
    pub(crate) exhausted_by: Vec<FindingId>,
}

impl Links {
    /// Redacts the effects, and their keys in the same way as the help texts.
    pub(crate) fn redact_effects(&mut self, secrets: &Secrets<'_>) {
        let effects = std::mem::take(&mut self.effects).into_iter();
        self.effects.extend(effects.map(|(mut help, effect)| {
            secrets.hide_in_message(&mut help);
            (help, effect.redacted(secrets))
        }));
    }

    /// Records a cause, unless the consequence already has one or is itself the cause of the other.
    pub(crate) fn add_cause(&mut self, consequence: FindingId, cause: FindingId) {
        let mut chain = std::iter::successors(Some(cause), |it| self.causes.get(it).copied());
        if chain.all(|it| it != consequence) {
            self.causes.entry(consequence).or_insert(cause);
        }
    }
}
