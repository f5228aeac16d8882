//! The conditions under which a lint fails.

use cib_rules::Severity;

/// The conditions under which a lint fails. The default has those of the command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Gate {
    /// The lowest effective severity that fails, like `--fail-on`. With `None`, no finding fails, like `--exit-zero`.
    pub fail_on: Option<Severity>,
    /// Whether an undecided check makes the lint incomplete, like `--strict`.
    pub strict: bool,
}

impl Default for Gate {
    fn default() -> Self {
        Self {
            fail_on: Some(Severity::Warning),
            strict: false,
        }
    }
}
