//! The reasons why there is no plan.

use super::PlanFormat;
use crate::simulation::diff::Fragment;
use crate::text::{prose_list, quote_value, truncated_list};

/// The reason why there is no plan. It contains no values.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum PlanError {
    /// One side is only a part of a configuration.
    #[error(transparent)]
    Fragment(Fragment),
    /// The new configuration lacks these resources, and [`prune`](super::PlanOptions::prune) is off.
    #[error("the new configuration lacks {}; to delete resources, add --prune", truncated_list(.0.iter().map(|id| quote_value(id)), 5))]
    NeedsPrune(Vec<String>),
    /// No format can make the change safely, for this reason.
    #[error("{0}")]
    Refused(String),
    /// The format cannot make the change.
    #[error("the format `{}` cannot express {what}; {}", format.name(), advice(others))]
    #[non_exhaustive]
    Inexpressible {
        /// The requested format.
        format: PlanFormat,
        /// The part that it cannot express.
        what: String,
        /// The formats that can make the whole change.
        others: Vec<PlanFormat>,
    },
}

impl PlanError {
    pub(super) fn inexpressible(format: PlanFormat, what: String) -> Self {
        Self::Inexpressible {
            format,
            what,
            others: Vec::new(),
        }
    }
}

fn advice(others: &[PlanFormat]) -> String {
    if others.is_empty() {
        return "no other format can make the whole change, so split it".to_owned();
    }
    format!(
        "use {}",
        prose_list(
            others
                .iter()
                .map(|format| format!("`--format {}`", format.name())),
            "or"
        )
    )
}
