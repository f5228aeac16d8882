//! Finds what keeps the effect of a change from being predicted, so that a review can say how to remove it.

use cib_model::input::Translation;
use cib_model::internal::hides_node_attributes;
use cib_model::text::Position;

use super::{DiffReport, Object};
use crate::linter::project::Project;

/// The cause of a missing prediction.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Obstacle {
    /// The cluster exceeds the budget.
    Size,
    /// This line of the new script runs another one.
    Include(Position),
    /// The output of pcs leaves out the attributes of the nodes.
    HiddenAttributes,
    /// A file has invalid bytes outside its comments.
    InvalidBytes,
    /// A new file is not valid YAML.
    InvalidYaml,
    /// The change only removes invalid bytes, or it repairs the YAML.
    Repair,
    /// Only the reason of the report describes it.
    Other,
}

impl Obstacle {
    /// Returns `None` if the actions are predicted, or if only related files have changed.
    pub(super) fn of(report: &DiffReport, new: &Project<'_>) -> Option<Self> {
        if report.is_predicted()
            || report
                .changes
                .iter()
                .all(|change| change.object == Object::File)
        {
            return None;
        }

        Some(match new.translation.and_then(Translation::first_include) {
            Some(line) => Self::Include(new.source.position(line.start())),
            None if hides_node_attributes(new.cluster.parsed()) => Self::HiddenAttributes,
            None => Self::Other,
        })
    }
}
