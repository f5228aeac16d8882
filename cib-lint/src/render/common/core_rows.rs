//! The four core checks as four rows of text, for any number of clusters.

use cib_model::internal::StableSort as _;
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
    /// Whether the check passes despite a finding.
    pub(crate) is_at_risk: bool,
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
            is_at_risk: is_at_risk(result),
            place: None,
        }
    }

    /// Returns the result in words for people, which distinguish more than the status does.
    pub(crate) fn label(&self) -> &'static str {
        if self.is_at_risk {
            "passed, at risk"
        } else if self.outcome.lacks_only_votes() {
            "partly checked"
        } else {
            self.outcome.status.label()
        }
    }

    /// Returns the fact, and what to do about it.
    pub(crate) fn text(&self) -> String {
        let details = self.outcome.details();
        let text = match &self.outcome.evidence {
            None => details,
            Some(evidence) if details.is_empty() => evidence.clone(),
            Some(evidence) if self.is_at_risk => {
                format!("{}, but {details}", evidence.replace("; ", ", and "))
            }
            Some(evidence) => format!("{evidence}; {details}"),
        };
        let text = match &self.place {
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
    let mut worst: Vec<_> = own
        .filter(|result| result.outcome.status == status)
        .collect();

    let failed_before = |result: &&CoreResult| {
        let past = review.file_infos[result.file].past.as_ref();
        past.is_none_or(|past| {
            past.is_paired && past.status(check).is_none_or(|old| old == Status::Failed)
        })
    };
    // The row quotes the first, and a new failure matters most.
    worst.stable_sort_by_key(failed_before);

    let is_at_risk = worst.iter().copied().any(is_at_risk);
    if is_at_risk {
        worst.retain(|result| !result.rules.is_empty());
    }
    let is_plain_pass = status == Status::Passed && !is_at_risk;

    let clusters = review
        .file_infos
        .iter()
        .filter(|file_info| file_info.core.is_some())
        .count();
    let place = (clusters > 1).then(|| {
        let share = format!("in {} of {clusters} clusters", worst.len());
        let files = worst.iter().map(|result| review.cluster_title(result.file));
        if !is_plain_pass
            && worst
                .iter()
                .any(|result| result.outcome != worst[0].outcome)
        {
            return format!("{share}, such as {}", review.cluster_title(worst[0].file));
        }
        if worst.len() == clusters {
            return share;
        }
        if is_plain_pass {
            return "wherever it applies".to_owned();
        }
        format!("{share} ({})", truncated_list(files, MAX_FILES))
    });
    Some(Row {
        is_new_failure: status == Status::Failed && !worst.iter().all(failed_before),
        name: Words::of(check).id,
        outcome: if is_plain_pass {
            common_pass(&worst)
        } else {
            worst[0].outcome.clone()
        },
        is_at_risk,
        place,
    })
}

fn is_at_risk(result: &CoreResult) -> bool {
    result.outcome.status == Status::Passed && !result.rules.is_empty()
}

/// Returns the evidence that several passes have in common, and the first condition.
fn common_pass(results: &[&CoreResult]) -> CoreOutcome {
    let mut common = results[0].outcome.clone();
    for CoreResult { check, outcome, .. } in results {
        if common.evidence != outcome.evidence {
            common.evidence = Some(Words::of(*check).claim.to_owned());
        }
        common.reason = common.reason.or_else(|| outcome.reason.clone());
    }
    common
}
