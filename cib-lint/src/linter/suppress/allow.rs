//! Findings that somebody accepts, with the reason.

mod comment;

use cib_model::Span;
use cib_model::text::quote_value;
use cib_rules::finding::Finding;
use cib_rules::{Rule, Severity, Subject};
pub(crate) use comment::{CommentAllow, Instructions};
use glob::Pattern;

/// Findings of a rule that are accepted.
#[derive(Debug, Clone)]
pub struct Allow {
    /// The rule.
    pub rule: &'static Rule,
    /// The ids of the objects that it may be found for.
    pub subject: Pattern,
    /// Why they are accepted.
    pub reason: String,
    /// Where it is written, if it is in a file of settings.
    pub place: Option<Span>,
}

impl Allow {
    /// What to say if nothing was found that it accepts. The settings may be for several clusters: then another one may have
    /// the problem.
    pub(crate) fn unused(&self) -> Option<Finding> {
        let subject = quote_value(self.subject.as_str());
        let message = format!(
            "the setting allows `{}` for {subject}, but there is no such problem",
            self.rule.id
        );
        let finding = Finding::new(
            Subject::new("setting", self.subject.as_str()),
            self.place?,
            message,
        );
        let help = "remove this `[[allow]]`, unless another cluster needs it";
        Some(finding.help(help).severity(Severity::Info))
    }

    /// Whether it accepts what a rule finds about an object.
    pub fn covers(&self, rule: &Rule, subject: &Subject) -> bool {
        self.rule.id == rule.id
            && (self.subject.matches(&subject.id) || self.subject.as_str() == subject.id)
    }
}
