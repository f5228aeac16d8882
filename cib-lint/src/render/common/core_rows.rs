//! The four core checks as four rows of text, for any number of clusters.

use cib_model::text::truncated_list;
use cib_rules::internal::CoreCheck;

use crate::linter::core_checks::CoreResult;
use crate::linter::review::Review;
use crate::report::core_outcome::{CoreOutcome, Status, Words};
use crate::text::sanitize::plain;

/// The maximum number of files that a row names.
const MAX_FILES: usize = 2;

/// A check has passed only if it has passed wherever it applies.
const WORST_FIRST: [Status; 5] = [
    Status::Failed,
    Status::NotChecked,
    Status::NotSelected,
    Status::Passed,
    Status::NotApplicable,
];

/// The worst result of one check.
pub(crate) struct Row {
    pub(crate) name: &'static str,
    pub(crate) outcome: CoreOutcome,
    /// Whether the check fails in a cluster in which a baseline does not show that.
    pub(crate) is_new_failure: bool,
    /// The clusters with this result, such as "in 1 of 14 clusters (a.xml)". `None` if there is only one.
    place: Option<String>,
}

impl Row {
    /// Creates the row for one cluster.
    pub(crate) fn of_result(result: &CoreResult) -> Self {
        Self {
            name: Words::of(result.check).id,
            outcome: result.outcome.clone(),
            is_new_failure: false,
            place: None,
        }
    }

    /// Returns the evidence, or what to do. The reason for asking for something is optional.
    pub(crate) fn text(&self, has_reason: bool) -> String {
        let CoreOutcome {
            status,
            reason,
            help,
            evidence,
        } = &self.outcome;
        let text = match (status, reason, help) {
            (Status::NotChecked, Some(reason), Some(help)) if has_reason => {
                format!("{help}, because {reason}")
            }
            (Status::NotChecked, _, Some(help)) => help.clone(),
            _ => {
                let parts: Vec<_> = [evidence, reason, help]
                    .into_iter()
                    .flatten()
                    .map(String::as_str)
                    .collect();
                parts.join("; ")
            }
        };
        let text = match &self.place {
            Some(place) if text.is_empty() => place.clone(),
            Some(place) => format!("{place}: {text}"),
            None => text,
        };
        plain(&text).into_owned()
    }
}

/// Returns the four rows. The check of an upgrade asks other questions, and has none.
pub(crate) fn rows(review: &Review) -> Vec<Row> {
    rows_of(review, &review.core_checks())
}

/// Like [`rows`], for some of the results.
pub(crate) fn rows_of(review: &Review, results: &[CoreResult]) -> Vec<Row> {
    if !review.upgrades.is_empty()
        && results
            .iter()
            .all(|result| result.outcome.status == Status::NotSelected)
    {
        return Vec::new();
    }
    CoreCheck::ALL
        .into_iter()
        .filter_map(|check| row(review, check, results))
        .collect()
}

fn row(review: &Review, check: CoreCheck, results: &[CoreResult]) -> Option<Row> {
    let own = results.iter().filter(|result| result.check == check);
    let status = WORST_FIRST
        .into_iter()
        .find(|status| own.clone().any(|result| result.outcome.status == *status))?;
    let worst: Vec<_> = own
        .filter(|result| result.outcome.status == status)
        .collect();

    let clusters = review
        .origins
        .iter()
        .filter(|origin| origin.core.is_some())
        .count();
    let place = (clusters > 1).then(|| {
        let share = format!("in {} of {clusters} clusters", worst.len());
        if worst.len() == clusters {
            return share;
        }
        if status == Status::Passed {
            return "wherever it applies".to_owned();
        }
        let files = worst
            .iter()
            .map(|result| &review.report.files[result.file].name);
        format!("{share} ({})", truncated_list(files, MAX_FILES))
    });
    let failed_before = |result: &&CoreResult| {
        let past = review.origins[result.file].past.as_ref();
        past.is_none_or(|past| {
            past.is_paired && past.status(check).is_none_or(|old| old == Status::Failed)
        })
    };
    Some(Row {
        is_new_failure: status == Status::Failed && !worst.iter().all(failed_before),
        name: Words::of(check).id,
        outcome: common_outcome(&worst),
        place,
    })
}

/// Returns what results with one status have in common. A pass keeps the first condition.
fn common_outcome(results: &[&CoreResult]) -> CoreOutcome {
    let mut common = results[0].outcome.clone();
    for CoreResult { check, outcome, .. } in results {
        if common.evidence != outcome.evidence {
            common.evidence = Some(Words::of(*check).claim.to_owned());
        }
        if common.help != outcome.help {
            common.help = None;
        }
        if common.status == Status::Passed {
            common.reason = common.reason.or_else(|| outcome.reason.clone());
        } else if common.reason != outcome.reason {
            common.reason = None;
        }
    }
    if common.status == Status::NotChecked && common.help.is_none() {
        return common.help("check each alone to see why");
    }
    common
}
