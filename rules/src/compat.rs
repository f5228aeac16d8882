//! Types, methods and paths that earlier versions exported. Do not use them inside the workspace.

use cib_model::Span;
use cib_model::input::FileId;
#[doc(hidden)]
pub use cib_model::text::quote_value as shown;

use crate::catalogue::find;
use crate::context::Context;
use crate::finding::disturbance::Disturbance;
use crate::finding::{self, Label, Subject};
#[doc(hidden)]
pub use crate::finding::{Finding as AdvisedFinding, shown_uri};
use crate::fix::Fix;
use crate::rule::{Example, Rule};
use crate::severity::Severity;

/// One problem at one location, in the form that earlier versions exported.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Finding {
    /// The description of the problem: lower case, no full stop, names and values in backticks.
    pub message: String,
    /// The location of the problem, as narrow as possible.
    pub primary: Label,
    /// Other locations that help to explain the problem.
    pub related: Vec<Label>,
    /// Advice on how to fix the problem.
    pub help: Option<String>,
    /// The object that the finding is about, identified without line numbers.
    pub subject: Subject,
    /// The severity, if it overrides that of the rule. It may depend on the Pacemaker release.
    pub severity: Option<Severity>,
    /// The text edits that fix the problem, if it has a mechanical fix.
    pub fix: Option<Fix>,
}

impl Finding {
    /// Creates a finding at `span` in the CIB.
    pub fn new(subject: Subject, span: Span, message: impl Into<String>) -> Self {
        finding::Finding::new(subject, span, message).into()
    }

    /// Sets the short text that is shown at the primary span.
    #[must_use]
    pub fn label(self, text: impl Into<String>) -> Self {
        finding::Finding::from(self).label(text).into()
    }

    /// Sets the file that contains the primary span. The default is the CIB.
    #[must_use]
    pub fn in_file(self, file: FileId) -> Self {
        finding::Finding::from(self).in_file(file).into()
    }

    /// Adds a related location in the same file. [`Span::NONE`] is ignored.
    #[must_use]
    pub fn related(self, span: Span, text: impl Into<String>) -> Self {
        finding::Finding::from(self).related(span, text).into()
    }

    /// Adds a related location in another file. [`Span::NONE`] is ignored.
    #[must_use]
    pub fn related_in(self, file: FileId, span: Span, text: impl Into<String>) -> Self {
        let finding = finding::Finding::from(self);
        finding.related_in(file, span, text).into()
    }

    /// Overrides the rule's severity for this finding.
    #[must_use]
    pub fn severity(self, severity: Severity) -> Self {
        finding::Finding::from(self).severity(severity).into()
    }

    /// Attaches a fix.
    #[must_use]
    pub fn fix(self, fix: Fix) -> Self {
        finding::Finding::from(self).fix(fix).into()
    }

    /// Sets the advice on how to fix the problem.
    #[must_use]
    pub fn help(self, help: impl Into<String>) -> Self {
        finding::Finding::from(self).help(help).into()
    }
}

impl From<finding::Finding> for Finding {
    fn from(finding: finding::Finding) -> Self {
        Self {
            message: finding.message,
            primary: finding.primary,
            related: finding.related,
            help: finding.help,
            subject: finding.subject,
            severity: finding.severity,
            fix: finding.fix,
        }
    }
}

impl From<Finding> for finding::Finding {
    fn from(finding: Finding) -> Self {
        Self {
            affected: Vec::new(),
            correction: Vec::new(),
            classification: None,
            is_uncertain: None,
            safety_of_changes: None,
            edited_settings: None,
            may_concern_one_node: false,
            has_first_step: false,
            needs_fencing: false,
            disturbance: Disturbance::default(),
            faults: finding::faults::Faults::default(),
            plural: None,
            message: finding.message,
            primary: finding.primary,
            related: finding.related,
            help: finding.help,
            subject: finding.subject,
            severity: finding.severity,
            changes: Vec::new(),
            fix: finding.fix,
        }
    }
}

#[doc(hidden)]
impl Context<'_> {
    /// Returns the findings in their earlier form.
    pub fn into_findings(mut self) -> Vec<Finding> {
        self.take_findings().into_iter().map(Into::into).collect()
    }

    #[deprecated(note = "use `fork`")]
    #[must_use]
    pub fn another(&self) -> Self {
        self.fork()
    }

    /// Returns whether the rule can be skipped because all its bad examples need a related file or a profile, and this
    /// context has none. Only rules of the catalogue guarantee this.
    pub fn is_idle(&self, rule: &Rule) -> bool {
        let lacks_something = |example: &Example| {
            (!example.files.is_empty() && self.companions.is_empty())
                || (!example.profiles.is_empty() && self.profiles.is_empty())
        };
        rule.bad.iter().all(lacks_something)
            && find(rule.id).is_some_and(|own| std::ptr::eq(own, rule))
    }
}

impl Rule {
    #[doc(hidden)]
    pub fn is_of_profiles(&self) -> bool {
        self.requires_profile()
    }
}
