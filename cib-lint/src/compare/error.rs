//! The errors of a comparison.

use cib_model::diff::Fragment;
use cib_model::input::DecodeError;
use cib_model::plan::PlanError;

use crate::linter::project::LoadError;
use crate::text::sanitize::plain;

/// The reason why two configurations cannot be compared.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum CompareError {
    /// One side has no CIB, or several.
    #[error("the {side} configuration must have one CIB, but has {count}")]
    #[non_exhaustive]
    NotOneCib {
        /// `old` or `new`.
        side: &'static str,
        /// The number of CIBs.
        count: usize,
    },
    /// A file cannot be read completely. The text has one line for each problem, with its position.
    #[error("{0}")]
    Unreadable(String),
    /// One side is only a part of a configuration.
    #[error(
        "{0}; compare complete configurations (`cibadmin --query`), or write the change as crm or pcs commands"
    )]
    Fragment(String),
    /// The configurations can be compared, but there is no plan.
    #[error("no plan: {}", plain(&.0.to_string()))]
    Plan(#[from] PlanError),
    /// A file has invalid bytes outside its comments.
    #[error("{}", plain(&.0.to_string()))]
    InvalidBytes(#[from] DecodeError),
}

impl From<Fragment> for CompareError {
    fn from(fragment: Fragment) -> Self {
        Self::Fragment(plain(&fragment.to_string()).into_owned())
    }
}

impl CompareError {
    /// Converts the error of the `old` or `new` side.
    pub(super) fn of_side(side: &'static str, error: &LoadError) -> Self {
        match *error {
            LoadError::NoCib => Self::NotOneCib { side, count: 0 },
            LoadError::SeveralCibs(count) => Self::NotOneCib { side, count },
            LoadError::Unreadable(_) => Self::Unreadable(error.to_string()),
        }
    }
}
