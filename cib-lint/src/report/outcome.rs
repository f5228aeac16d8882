//! The overall answer of a lint or a comparison.

use serde::{Deserialize, Serialize};

use super::not_checked::{Cause, NotChecked};

/// The overall answer of a lint or a comparison. Only [`Passed`](Self::Passed) is an all-clear.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
#[must_use]
pub enum Outcome {
    /// Everything was checked, and nothing fails the gate. A core check can still fail for a finding that the gate tolerates.
    Passed,
    /// Nothing fails the gate, but something could not be decided, such as the votes without `corosync.conf`, or the
    /// status section has failures that were not checked.
    Unknown,
    /// Something fails the gate.
    Failed,
    /// Part of the input could not be read, or the gate is strict and something could not be decided.
    Incomplete,
}

impl std::fmt::Display for Outcome {
    /// Writes the name that it is serialized with.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        Serialize::serialize(self, f)
    }
}

impl Outcome {
    /// Returns the exit status of the command: 0 for `Passed` and `Unknown`, 1 for `Failed`, and 2 for `Incomplete`.
    pub fn exit_status(self) -> u8 {
        match self {
            Self::Passed | Self::Unknown => 0,
            Self::Failed => 1,
            Self::Incomplete => 2,
        }
    }

    /// Takes into account what was not read. A syntax error is also a finding, so a failure stays one.
    pub(crate) fn with_unread(self, not_checked: &[NotChecked]) -> Self {
        let lacks_file = not_checked.iter().any(|entry| entry.cause == Cause::Input);
        let has_unread = not_checked.iter().any(|entry| entry.cause.is_unread());
        if lacks_file || (has_unread && self != Self::Failed) {
            return Self::Incomplete;
        }
        self
    }
}
