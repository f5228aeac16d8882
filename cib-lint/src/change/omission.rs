//! Records that the effect of a change was not predicted, and how to get it predicted.

use crate::compare::DiffReport;
use crate::compare::obstacle::Obstacle;
use crate::linter::review::Review;
use crate::report::core_reason::{QUERY, Reason};
use crate::report::not_checked::{Cause, NotChecked, Omission, Topic};
use crate::text::phrases::line;

const ACCEPT: &str = "if this line does not change the cluster, write `# cib-lint: allow(command-not-checked) REASON` above it";
const LIFT_BUDGET: &str = "add `--drill` to predict it anyway";

/// Returns the entry for the cluster with this main file. `None` if nothing is omitted.
pub(crate) fn entry(
    prediction: &DiffReport,
    review: &Review,
    main_file: usize,
) -> Option<NotChecked> {
    let obstacle = prediction.obstacle?;
    let message = match (&prediction.reason, &prediction.after_maintenance) {
        (Some(reason), _) => format!("the effect of this change, because {}", line(reason)),
        (None, later) => format!(
            "the effect of this change when the maintenance ends, because {}",
            line(later.as_ref()?.reason.as_ref()?)
        ),
    };
    let file = &review.report.files[main_file].name;
    let mut entry = NotChecked::new(Cause::Rule, file, message);
    entry.main_file = Some(main_file);
    entry.topic = Topic::Omitted(Omission::Prediction);

    match obstacle {
        Obstacle::Size => {
            entry.topic = Topic::Omitted(Omission::LargePrediction);
            entry.help = Some(LIFT_BUDGET.to_owned());
        }
        Obstacle::Include(position) => {
            entry.position = Some(position);
            entry.help = Some(ACCEPT.to_owned());
        }
        Obstacle::HiddenAttributes => entry.help = Some(QUERY.to_owned()),
        Obstacle::Other => entry.help = help_for_missing_parts(review, main_file),
    }
    Some(entry)
}

/// Returns the advice of a core check that lacks a part of the configuration too, such as to set `whole-cluster`.
fn help_for_missing_parts(review: &Review, main_file: usize) -> Option<String> {
    let outcomes = &review.file_infos[main_file].core.as_ref()?.0;
    let incomplete = outcomes.iter().find(|outcome| {
        outcome.is_excerpt() || matches!(outcome.basis.reason, Reason::UnlistedNodes { .. })
    });
    incomplete?.help.clone()
}
