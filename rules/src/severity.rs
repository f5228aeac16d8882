//! The severity levels of findings.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

/// The severity of a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    /// A recommendation or a hint.
    Info,
    /// The configuration does not work as written, or fails when it is needed.
    Warning,
    /// Pacemaker rejects the configuration, or data is at risk.
    Error,
}

impl Severity {
    /// All severities, from lowest to highest.
    pub const ALL: &[Self] = &[Self::Info, Self::Warning, Self::Error];

    /// Returns the name in lower case.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Info => "info",
            Self::Warning => "warning",
            Self::Error => "error",
        }
    }
}

impl fmt::Display for Severity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// The error for a text that is not the name of a [`Severity`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("unknown severity; write info, warning or error")]
#[non_exhaustive]
pub struct UnknownSeverity;

impl FromStr for Severity {
    type Err = UnknownSeverity;

    fn from_str(name: &str) -> Result<Self, Self::Err> {
        Self::ALL
            .iter()
            .copied()
            .find(|severity| severity.name() == name)
            .ok_or(UnknownSeverity)
    }
}
