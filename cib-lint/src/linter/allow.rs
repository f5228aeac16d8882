//! Allows: findings that the user accepts, each with a reason.

mod comment;
mod expiry;

use std::collections::BTreeSet;

use cib_model::Span;
use cib_model::text::{quote_value, truncated_list};
use cib_model::value::DateTime;
use cib_rules::finding::Finding;
use cib_rules::internal::traits;
use cib_rules::{Rule, Severity, Subject};
pub(crate) use comment::{CommentAllow, Directives};
pub use expiry::Expiry;
use glob::Pattern;

use super::diagnostic::Diagnostic;

/// A setting that accepts findings of one rule.
#[derive(Debug, Clone)]
pub struct Allow {
    /// The rule whose findings are accepted.
    pub rule: &'static Rule,
    /// A glob pattern for the ids of the objects whose findings are accepted.
    pub subject: Pattern,
    /// The reason why the findings are accepted.
    pub reason: String,
    /// The last day on which the findings are accepted, if there is one.
    pub expires: Option<Expiry>,
    /// The span of the entry, if it comes from a settings file and is not inherited. Only such an entry is reported as unused.
    pub place: Option<Span>,
}

impl Allow {
    /// Returns the last day, if the allow accepts nothing at this time. Without a time, every expiry counts as passed.
    pub(crate) fn passed_expiry(&self, now: Option<DateTime>) -> Option<Expiry> {
        self.expires
            .filter(|expiry| !now.is_some_and(|now| expiry.includes(now)))
    }

    /// Returns the finding for an allow that matched nothing. If several clusters share the settings, another one may
    /// still need it. `open_subjects` are the objects of the open findings of its rule, if it has any.
    pub(crate) fn unused_finding(&self, open_subjects: Option<&BTreeSet<&str>>) -> Option<Finding> {
        const MAX_SUBJECTS: usize = 5;

        let (problem, help) = match open_subjects {
            Some(subjects) if subjects.is_empty() => (
                "the finding is about the whole cluster".to_owned(),
                "write `subject = \"*\"`",
            ),
            Some(subjects) => {
                let names = truncated_list(subjects.iter().map(|id| quote_value(id)), MAX_SUBJECTS);
                (
                    format!("the rule reports only {names}"),
                    "correct `subject`, or remove this `[[allow]]` unless another cluster needs it",
                )
            }
            None => (
                "there is no such problem".to_owned(),
                "remove this `[[allow]]`, unless another cluster needs it",
            ),
        };

        let subject = quote_value(self.subject.as_str());
        let message = format!(
            "the setting allows `{}` for {subject}, but {problem}",
            self.rule.id
        );
        let finding = Finding::new(
            Subject::new("setting", self.subject.as_str()),
            self.place?,
            message,
        );
        Some(finding.help(help).severity(Severity::Info))
    }

    /// Returns whether this allow accepts the findings of a rule about an object.
    pub(crate) fn covers(&self, rule: &Rule, subject: &Subject) -> bool {
        self.rule.covers(rule)
            && (self.subject.matches(&subject.id) || self.subject.as_str() == subject.id)
    }
}

/// Describes the entry that accepts a finding for a week, to follow "add". Unlike a comment, it is the same for every kind of input.
pub(crate) fn describe_entry(rule: &Rule, subject: &str, now: Option<DateTime>) -> String {
    let subject = if subject.is_empty() { "*" } else { subject };
    // Without a clock, an entry with `expires` would accept nothing.
    let expires = now.map_or_default(|now| format!(", `expires = {}`", Expiry::a_week_after(now)));
    format!(
        "an `[[allow]]` entry to the cluster's cib-lint.toml with `rule = {:?}`, `subject = {subject:?}`{expires} and your `reason`",
        rule.id
    )
}

/// Adds to the help of a warning how to accept it, if many users must live with its risk.
pub(super) fn offer_allow(found: &mut Diagnostic) {
    if traits(found.rule).is_often_accepted
        && found.severity() > Severity::Info
        && let Some(help) = found.finding.help.take()
    {
        let entry = describe_entry(found.rule, "", None);
        found.finding.help =
            Some(help.with_remark(&format!("to accept the risk instead, add {entry}")));
    }
}
