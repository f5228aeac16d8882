//! Types, methods and paths that earlier versions exported. Do not use them inside the workspace.

use cib_model::Span;
use cib_model::input::FileId;
#[doc(hidden)]
pub use cib_model::text::quote_value as shown;

use crate::catalogue::find;
use crate::context::Context;
use crate::finding::{self, Label, Subject};
#[doc(hidden)]
pub use crate::finding::{Finding as AdvisedFinding, shown_uri};
use crate::fix::Fix;
use crate::rule::{Example, Rule};
use crate::severity::Severity;

/// One problem at one place.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Finding {
    /// What is wrong with this object: lower case, no full stop, names and values in backticks.
    pub message: String,
    /// The smallest wrong thing.
    pub primary: Label,
    /// Other places that have to do with it.
    pub related: Vec<Label>,
    /// What to do about this one.
    pub help: Option<String>,
    /// What the finding is about, whatever the lines.
    pub subject: Subject,
    /// How bad this one is, where that is not how bad the rule is: it may depend on the release.
    pub severity: Option<Severity>,
    /// What would mend it, where that is mechanical.
    pub fix: Option<Fix>,
}

impl Finding {
    /// A finding at `span` of the CIB.
    pub fn new(subject: Subject, span: Span, message: impl Into<String>) -> Self {
        finding::Finding::new(subject, span, message).into()
    }

    /// Says a few words at the place itself.
    #[must_use]
    pub fn label(self, text: impl Into<String>) -> Self {
        finding::Finding::from(self).label(text).into()
    }

    /// Says that the place is not in the CIB, but in this file.
    #[must_use]
    pub fn in_file(self, file: FileId) -> Self {
        finding::Finding::from(self).in_file(file).into()
    }

    /// Names another place in the same file. One that stands in no text is left out.
    #[must_use]
    pub fn related(self, span: Span, text: impl Into<String>) -> Self {
        finding::Finding::from(self).related(span, text).into()
    }

    /// Names a place in another file. One that stands in no text is left out.
    #[must_use]
    pub fn related_in(self, file: FileId, span: Span, text: impl Into<String>) -> Self {
        let finding = finding::Finding::from(self);
        finding.related_in(file, span, text).into()
    }

    /// Says how bad this one is.
    #[must_use]
    pub fn severity(self, severity: Severity) -> Self {
        finding::Finding::from(self).severity(severity).into()
    }

    /// Offers to mend it.
    #[must_use]
    pub fn fix(self, fix: Fix) -> Self {
        finding::Finding::from(self).fix(fix).into()
    }

    /// Says what to do.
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

    /// Whether a rule finds nothing for sure, because each of its bad examples has something that is missing here: another
    /// file, or a profile. Only rules of the catalogue promise that.
    pub fn is_idle(&self, rule: &Rule) -> bool {
        let lacks_something = |example: &Example| {
            !example.files.is_empty() && self.companions.is_empty()
                || !example.profiles.is_empty() && self.profiles.is_empty()
        };
        rule.bad.iter().all(lacks_something)
            && find(rule.id).is_some_and(|own| std::ptr::eq(own, rule))
    }
}
