//! The results of the four core checks, with which every report ends.

use cib_model::secrets::Secrets;
use cib_rules::internal::CoreCheck;

/// The result of a core check, in the order of the reports.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Status {
    Failed,
    Passed,
    NotApplicable,
    NotChecked,
    /// The user has selected other rules. This is shown as "not checked", but does not fail `--strict`.
    NotSelected,
}

impl Status {
    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::Failed => "failed",
            Self::Passed => "passed",
            Self::NotApplicable => "does not apply",
            Self::NotChecked | Self::NotSelected => "not checked",
        }
    }

    /// Returns the name in JSON.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Failed => "failed",
            Self::Passed => "passed",
            Self::NotApplicable => "not-applicable",
            Self::NotChecked | Self::NotSelected => "not-checked",
        }
    }
}

/// The result of one core check for one cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Outcome {
    pub(crate) status: Status,
    /// A clause that explains the status. For a pass, the condition on which it holds.
    pub(crate) reason: Option<String>,
    /// The one thing to do about it.
    pub(crate) help: Option<String>,
}

impl Outcome {
    /// The reason for a script or a section of a CIB.
    pub(crate) const EXCERPT: &str = "the file may be only a part of the configuration";
    pub(crate) const PASSED: Self = Self {
        status: Status::Passed,
        reason: None,
        help: None,
    };

    pub(crate) fn new(status: Status, reason: impl Into<String>) -> Self {
        Self {
            status,
            reason: Some(reason.into()),
            help: None,
        }
    }

    /// Creates an outcome whose help explains it.
    pub(crate) fn with_help_only(status: Status, help: impl Into<String>) -> Self {
        Self {
            status,
            ..Self::PASSED
        }
        .help(help)
    }

    pub(crate) fn unread() -> Self {
        Self::new(Status::NotChecked, "part of the input was not read")
            .help("correct it, or check the output of `cibadmin --query`")
    }

    pub(crate) fn help(mut self, help: impl Into<String>) -> Self {
        self.help = Some(help.into());
        self
    }
}

/// The outcome of each check, in the order of [`CoreCheck::ALL`].
#[derive(Debug, Clone)]
pub(crate) struct Outcomes(pub(crate) [Outcome; 4]);

impl Outcomes {
    pub(crate) fn unread() -> Self {
        Self(CoreCheck::ALL.map(|_| Outcome::unread()))
    }

    pub(crate) fn redacted(mut self, secrets: &Secrets<'_>) -> Self {
        for reason in self
            .0
            .iter_mut()
            .filter_map(|outcome| outcome.reason.as_mut())
        {
            secrets.hide_in_message(reason);
        }
        self
    }
}

/// The words for a core check.
pub(crate) struct Words {
    /// The name in JSON.
    pub(crate) id: &'static str,
    pub(crate) title: &'static str,
    /// What is true if the check has passed.
    pub(crate) claim: &'static str,
}

impl Words {
    pub(crate) fn of(check: CoreCheck) -> Self {
        let (id, title, claim) = match check {
            CoreCheck::Fencing => ("fencing", "fencing of every node", "every node has fencing"),
            CoreCheck::SelfFencing => ("self-fencing", "self-fencing", "no device fences itself"),
            CoreCheck::Connections => (
                "connections",
                "connections and URIs",
                "addresses and URIs are valid",
            ),
            CoreCheck::Quorum => (
                "quorum",
                "votes and quorum",
                "votes and quorum fit the cluster",
            ),
        };
        Self { id, title, claim }
    }
}
