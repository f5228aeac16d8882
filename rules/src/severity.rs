//! How serious a finding is.

use std::fmt;

/// How bad a finding is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Severity {
    /// Advice.
    Info,
    /// It will not do what is written, or fails when it is needed.
    Warning,
    /// Pacemaker rejects it, or data is at risk.
    Error,
}

impl Severity {
    /// All of them, the mildest first.
    pub const ALL: &[Self] = &[Self::Info, Self::Warning, Self::Error];

    /// The name in lower case.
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
