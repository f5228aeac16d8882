//! Whether a core check has passed.

/// The result of a core check, in the order of the reports.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize,
)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Status {
    /// Something does not work, or endangers data.
    Failed,
    /// The files show that it works.
    Passed,
    /// There is nothing to check, such as connections in a cluster that has only SBD.
    NotApplicable,
    /// The files have too little information, or can neither confirm nor rule out a finding.
    NotChecked,
    /// The user has selected other rules. This is shown as "not checked", but does not fail `--strict`.
    NotSelected,
}

impl std::fmt::Display for Status {
    /// Writes the name that it is serialized with.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        serde::Serialize::serialize(self, f)
    }
}

impl Status {
    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::Failed => "FAILED",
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
