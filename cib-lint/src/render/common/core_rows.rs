//! The core checks of all clusters as a few rows of text.

use cib_model::text::truncated_list;
use cib_rules::internal::CoreCheck;

use super::fragments::Fragments;
use crate::linter::suppress::review::{CoreResult, Review};
use crate::report::core_checks::{Outcome, Status, Words};
use crate::text::sanitize::plain;

/// The maximum number of files that a row names.
const MAX_FILES: usize = 2;

/// The checks that have the same result.
pub(crate) struct Row {
    pub(crate) checks: Vec<CoreCheck>,
    pub(crate) outcome: Outcome,
    /// The clusters, such as " in a.xml and b.xml". Empty if the result is that of all.
    place: String,
}

impl Row {
    /// Returns the titles of the checks, and the clusters.
    pub(crate) fn subject(&self) -> String {
        if self.checks.len() == CoreCheck::ALL.len() {
            return format!("fencing and quorum{}", self.place);
        }
        let titles: Vec<_> = self
            .checks
            .iter()
            .map(|check| Words::of(*check).title)
            .collect();
        format!("{}{}", titles.join(", "), self.place)
    }

    /// Returns the text that follows the label of the status.
    pub(crate) fn text(&self) -> String {
        if let Some(evidence) = &self.outcome.evidence {
            let parts = [Some(evidence), self.outcome.reason.as_ref()];
            let parts: Vec<_> = parts
                .into_iter()
                .flatten()
                .map(|part| plain(part))
                .collect();
            return parts.join(", ");
        }
        format!("{}: {}", self.subject(), plain(&self.outcome.details()))
    }
}

/// Returns the rows, those of failed checks first. A check has passed only if it has passed wherever it applies.
/// The results that the summary of the `fragments` covers get no row.
pub(crate) fn rows(review: &Review, fragments: &Fragments) -> Vec<Row> {
    let results = review.core_checks();
    let mut rows: Vec<Row> = Vec::new();
    for check in CoreCheck::ALL {
        let own: Vec<_> = results
            .iter()
            .filter(|result| result.check == check)
            .collect();

        for new in rows_of_check(review, &own, fragments) {
            let is_alike = |row: &&mut Row| row.outcome == new.outcome && row.place == new.place;
            match rows.iter_mut().find(is_alike) {
                Some(row) => row.checks.push(check),
                None => rows.push(new),
            }
        }
    }

    rows.sort_by_key(|row| row.outcome.status);
    rows
}

/// Summarizes the results of one check in all clusters.
fn rows_of_check(review: &Review, results: &[&CoreResult], fragments: &Fragments) -> Vec<Row> {
    let with_status = |status| -> Vec<&CoreResult> {
        let all = results.iter().copied();
        all.filter(|result| result.outcome.status == status && !fragments.cover_result(result))
            .collect()
    };

    let mut rows = Vec::new();
    for status in [Status::Failed, Status::NotChecked, Status::NotSelected] {
        let some = with_status(status);
        let Some(mut row) = common_row(&some) else {
            continue;
        };

        if some.len() < results.len() {
            let files = some
                .iter()
                .map(|result| plain(&review.report.files[result.file].name));
            row.place = format!(" in {}", truncated_list(files, MAX_FILES));
        }
        rows.push(row);
    }

    if rows.is_empty() && !results.iter().any(|result| fragments.cover_result(result)) {
        rows.extend(common_row(&with_status(Status::Passed)).or_else(|| common_row(results)));
    }
    rows
}

/// Returns the row for results with one status. `None` if there are none.
fn common_row(results: &[&CoreResult]) -> Option<Row> {
    let first = results.first()?;
    let status = first.outcome.status;
    let outcome = if results.iter().all(|result| result.outcome == first.outcome) {
        first.outcome.clone()
    } else if status == Status::Passed {
        let conditional = results
            .iter()
            .find(|result| result.outcome.reason.is_some());
        let mut outcome = conditional.unwrap_or(first).outcome.clone();
        outcome.evidence = Some(Words::of(first.check).claim.to_owned());
        outcome
    } else if status == Status::Failed {
        Outcome::with_help_only(status, "see their findings")
    } else if let Some(help) = &first.outcome.help
        && results
            .iter()
            .all(|result| result.outcome.help == first.outcome.help)
    {
        Outcome::with_help_only(status, help)
    } else {
        Outcome::with_help_only(status, "`--format json` has the reason for each cluster")
    };

    Some(Row {
        checks: vec![first.check],
        outcome,
        place: String::new(),
    })
}
