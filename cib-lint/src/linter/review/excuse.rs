//! The reason why a finding does not fail the run.

use cib_model::text::quote_value;
use cib_rules::Severity;

use crate::report::ReportedFinding;
use crate::report::state::State;

/// The entry of the settings, or the comment, because of which a finding does not fail the run.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Excuse {
    /// An allow with this reason.
    Allow(String),
    Ignore,
    Severity,
}

impl Excuse {
    /// Returns `None` for a warning or error that is open, or that a baseline has.
    pub(crate) fn of(finding: &ReportedFinding) -> Option<Self> {
        match &finding.state {
            State::Accepted { reason, .. } => Some(Self::Allow(reason.clone())),
            State::Ignored => Some(Self::Ignore),
            _ => (finding.severity == Severity::Info).then_some(Self::Severity),
        }
    }

    /// Returns a clause that names the entry.
    pub(crate) fn describe(&self, rule: &str) -> String {
        match self {
            Self::Allow(reason) => format!(
                "an allow accepts `{rule}`, with the reason {}",
                quote_value(reason)
            ),
            Self::Ignore => format!("`ignore` or `select` leaves out `{rule}`"),
            Self::Severity => format!("`severity` lowers `{rule}` to an info"),
        }
    }
}
