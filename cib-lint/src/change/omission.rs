//! Records that the effect of a change was not predicted, and how to get it predicted.

use crate::compare::DiffReport;
use crate::compare::obstacle::Obstacle;
use crate::linter::review::Review;
use crate::report::core_reason::{QUERY, Reason};
use crate::report::ids::ClusterId;
use crate::report::not_checked::{Cause, NotChecked, Omission, Topic};

const ACCEPT: &str = "if this line does not change the cluster, write `# cib-lint: allow(command-not-checked) REASON` above it";
const CONVERT: &str = "merge that conversion on its own, before any other change to the cluster";
const LIFT_BUDGET: &str = "add `--drill` to predict it anyway";

/// Returns the gaps in the prediction for a cluster.
pub(crate) fn entries(prediction: &DiffReport, review: &Review, id: ClusterId) -> Vec<NotChecked> {
    let mut entries: Vec<_> = prediction.gaps().cloned().collect();
    for entry in &mut entries {
        entry.file.clone_from(&review.main_file(id).name);
        entry.cluster = Some(id);
        if entry.omission() != Some(Omission::Prediction) {
            continue;
        }

        match prediction.obstacle {
            Some(Obstacle::Size) => {
                entry.topic = Topic::Omitted(Omission::LargePrediction);
                entry.help = Some(LIFT_BUDGET.to_owned());
            }
            Some(Obstacle::Include(position)) => {
                entry.position = Some(position);
                entry.help = Some(ACCEPT.to_owned());
            }
            Some(Obstacle::HiddenAttributes) => entry.help = Some(QUERY.to_owned()),
            Some(Obstacle::InvalidBytes) => {
                entry.cause = Cause::Input;
                entry.help = Some(CONVERT.to_owned());
            }
            Some(Obstacle::InvalidYaml) => entry.cause = Cause::Input,
            Some(Obstacle::Repair) => {}
            Some(Obstacle::Other) => entry.help = help_for_missing_parts(review, id),
            None => {
                entry.topic = Topic::Unpredicted;
                "the effects of changing a related file".clone_into(&mut entry.message);
            }
        }
    }
    entries.dedup_by(|next, one| [next.topic, one.topic] == [Topic::Unpredicted; 2]);
    entries
}

/// Returns an entry for each cluster whose baseline is a saved report, and for each new script that changes a cluster.
pub(crate) fn without_old_files(review: &Review) -> Vec<NotChecked> {
    let mut entries = Vec::new();
    for (id, cluster) in review.clusters_with_ids() {
        let (topic, message) = match &cluster.past {
            Some(past) if past.is_saved => (
                Topic::SavedBaseline,
                "the effect of a change, because the baseline is a saved report",
            ),
            Some(past) if !past.is_paired && cluster.verdicts.is_empty() => (
                Topic::Unpredicted,
                "the effect of this new file on a running cluster",
            ),
            _ => continue,
        };
        let file = &review.main_file(id).name;
        entries.push(NotChecked {
            cluster: Some(id),
            ..NotChecked::new(Cause::Rule, file, message).about(topic)
        });
    }
    entries
}

/// Returns the advice of a core check that lacks a part of the configuration too, such as to set `whole-cluster`.
fn help_for_missing_parts(review: &Review, id: ClusterId) -> Option<String> {
    let outcomes = &review.cluster(id).preliminary_checks.as_ref()?.0;
    let incomplete = outcomes.iter().find(|outcome| {
        outcome.is_excerpt() || matches!(outcome.basis.reason, Reason::UnlistedNodes { .. })
    });
    incomplete?.help.clone()
}
