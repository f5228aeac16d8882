//! Whether the report lists a finding.

/// Whether a finding is reported, or why not. The core checks read the findings of all states.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum State {
    Open,
    /// The report leaves the finding out, because it repeats another one, or is an info under `--hide-infos`. For the core
    /// checks, it still counts like an open one.
    Unlisted,
    /// An allow accepts the finding.
    Accepted {
        /// Secrets are redacted.
        reason: String,
        /// The last day of the allow, such as `2027-03-31`.
        expires: Option<String>,
        /// The number of findings that were accepted before it in the same lint.
        position: usize,
    },
    /// A baseline has the finding.
    Known,
    /// The rule is not selected, and ran only for its core check.
    Ignored,
}

impl State {
    /// Returns whether an allow, a baseline or the selection of rules has set the finding aside.
    pub(crate) fn is_set_aside(&self) -> bool {
        self.rank() > 0
    }

    /// Returns a sort key that puts the findings that the user sees first.
    pub(crate) fn rank(&self) -> u8 {
        match self {
            Self::Open | Self::Unlisted => 0,
            Self::Accepted { .. } => 1,
            Self::Known => 2,
            Self::Ignored => 3,
        }
    }
}
