//! The line with which a report ends. It begins with the outcome, from which the exit status follows.

use std::collections::BTreeSet;

use cib_model::text::{prose_list, truncated_list};
use cib_rules::Severity;

use super::core_rows::{self, Row};
use super::summary::{Totals, scope};
use crate::linter::review::Review;
use crate::report::core_status::Status;
use crate::report::not_checked::{Cause, NotChecked, Omission, Topic, unjudged};
use crate::report::outcome::Outcome;
use crate::text::sanitize::plain;

/// The maximum number of unread files that the line names.
const MAX_FILES: usize = 2;

/// Returns a line such as "Failed: 2 errors in cib.xml".
pub(crate) fn result_line(review: &Review) -> String {
    let totals = &Totals::of_review(review);
    let place = scope(review);
    let rows = core_rows::rows(review);
    let found = format!("{} in {place}", describe_worst(totals));
    let offline = review
        .clusters
        .iter()
        .flat_map(|cluster| cluster.offline_nodes.iter().cloned());
    let status = unjudged::status_caveat(&review.not_checked, &offline.collect());

    let outcome = review.stated_outcome();
    let clauses = match outcome {
        Outcome::Failed => [
            Some(format!("Failed: {found}")),
            (!review.is_complete()).then(|| "part of the input was not read".to_owned()),
            status,
        ],
        Outcome::Incomplete => {
            let reason = match (unread_input(review), open_question(review, &rows)) {
                (Some(unread), _) => unread,
                (None, Some(open)) => format!("{open}, and `--strict` requires an answer"),
                (None, None) => "there is nothing to check".to_owned(),
            };
            [
                Some(format!("Incomplete: {reason}")),
                totals.has_alarm().then_some(found),
                status,
            ]
        }
        _ if totals.worst() == Some(Severity::Error)
            || (review.is_tolerated && review.enforced_outcome() == Outcome::Failed) =>
        {
            [
                Some(format!("Not enforced (`--exit-zero`): {found}")),
                failing_checks(review, &rows),
                status,
            ]
        }
        _ => return describe_success(review, totals, &rows, outcome, status),
    };
    plain(&clauses.into_iter().flatten().collect::<Vec<_>>().join("; ")).into_owned()
}

/// Returns the line of a run that exits with 0. It says "Passed" only if all checks have passed.
fn describe_success(
    review: &Review,
    totals: &Totals,
    rows: &[Row],
    outcome: Outcome,
    status: Option<String>,
) -> String {
    let place = scope(review);
    let has_regression = review.regressions().next().is_some();
    let caveat = failing_checks(review, rows)
        .or_else(|| open_question(review, rows))
        .or_else(|| has_regression.then(|| "there is a caution about the change".to_owned()));
    let set_aside = review.report.accepted().len() + review.known();

    if caveat.is_none() && outcome == Outcome::Passed {
        let mut counts = Vec::from_iter(totals.worst().map(|_| totals.describe()));
        counts.extend((set_aside > 0).then(|| format!("{set_aside} known or accepted")));
        let mut line = format!("Passed: {place}");
        if !counts.is_empty() {
            line = format!("{line} ({})", counts.join("; "));
        }
        return match status {
            Some(status) => format!("{line}, but {}", plain(&status)),
            None => line,
        };
    }

    let start = match (totals.worst(), set_aside > 0 || has_regression) {
        (Some(Severity::Warning), true) => {
            format!("No new errors in {place} ({})", describe_worst(totals))
        }
        (Some(Severity::Warning), false) => {
            format!("No errors in {place} ({})", describe_worst(totals))
        }
        (Some(_), true) => format!("No new errors or warnings in {place}"),
        (None, true) => format!("No new findings in {place}"),
        (_, false) => format!("No errors or warnings in {place}"),
    };
    let caveats: Vec<_> = caveat.into_iter().chain(status).collect();
    format!("{start}, but {}.", plain(&caveats.join(", and ")))
}

/// Counts the errors and warnings, or else the infos.
fn describe_worst(totals: &Totals) -> String {
    let mut worst = totals.clone();
    worst
        .counts
        .retain(|(severity, _)| *severity > Severity::Info || !totals.has_alarm());
    worst.describe()
}

fn unread_input(review: &Review) -> Option<String> {
    let unread = review
        .not_checked
        .iter()
        .filter(|entry| entry.cause.is_unread());
    let files: BTreeSet<_> = unread.clone().map(|entry| &entry.file).collect();
    let files = truncated_list(files.into_iter(), MAX_FILES);
    let is_unwritten = unread.clone().all(|entry| entry.topic == Topic::Unwritten);
    let is_uncompared = unread.clone().all(NotChecked::is_about_prediction);
    Some(match unread.map(|entry| entry.cause).max()? {
        Cause::Input if is_unwritten => format!("{files} could not be fixed"),
        Cause::Input if is_uncompared => format!("{files} could not be compared with the baseline"),
        Cause::Input => format!("{files} could not be read"),
        _ => format!("{files} could not be read completely"),
    })
}

fn failing_checks(review: &Review, rows: &[Row]) -> Option<String> {
    let failed = rows
        .iter()
        .filter(|row| row.outcome.status == Status::Failed);
    let clause = match failed.map(|row| row.name).collect::<Vec<_>>()[..] {
        [] => return None,
        [name] => format!("the {name} check failed"),
        ref names => format!("the {} checks failed", prose_list(names, "and")),
    };
    Some(if rows.iter().any(|row| row.is_new_failure) {
        format!("{clause} after this change")
    } else if review.clusters.iter().any(|cluster| cluster.past.is_some()) {
        format!("{clause}, as before")
    } else {
        clause
    })
}

/// Returns a clause about an omission, or else about the core checks that were not made, or about another undecided check.
fn open_question(review: &Review, rows: &[Row]) -> Option<String> {
    let names_with = |status| -> Vec<_> {
        let open = rows.iter().filter(|row| row.outcome.status == status);
        open.map(|row| {
            if row.outcome.lacks_only_votes() {
                "the votes"
            } else {
                row.name
            }
        })
        .collect()
    };
    let not_checked = |names: Vec<&str>| match names[..] {
        [] => None,
        [name] if !name.ends_with('s') => Some(format!("{name} was not checked")),
        [_, _, _, _] => Some("none of the four checks was made".to_owned()),
        _ => Some(format!("{} were not checked", prose_list(names, "and"))),
    };
    let other = review
        .not_checked
        .iter()
        .find_map(|entry| match (entry.cause, entry.topic) {
            (_, Topic::Limit) => Some("a search has reached its limit"),
            (_, Topic::NewerRelease) => Some("the release of Pacemaker is newer than cib-lint"),
            (Cause::Check, _) => Some("a custom check was not decided"),
            _ => None,
        });
    // The row of a check that fails in one cluster hides that it was not made in another.
    let hidden = || {
        let (id, _) = *review.undecided().first()?;
        Some(if review.cluster(id).is_only_a_part() {
            format!(
                "{} was checked without its cluster",
                review.cluster_title(id)
            )
        } else {
            "a check was not made in every cluster".to_owned()
        })
    };

    // An omission for which `--strict` does not fail is never the reason for an incomplete run.
    let omitted = |fails_strict: bool| {
        let mut omissions = review.omissions();
        let (entry, omission) = omissions.find(|(_, it)| it.fails_strict() == fails_strict)?;
        Some(match omission {
            Omission::Prediction | Omission::LargePrediction => {
                "the effect of the change was not predicted".to_owned()
            }
            Omission::PartOfPrediction => {
                "some effects of the change were not predicted".to_owned()
            }
            Omission::HiddenSettings { .. } => format!("{} hides other settings", entry.file),
            Omission::EmptyFile => format!("{} is empty", entry.file),
            Omission::ChangedCopy | Omission::UnknownFile => format!("{} was skipped", entry.file),
        })
    };
    let is_incomplete = review.stated_outcome() == Outcome::Incomplete;

    omitted(true)
        .or_else(|| omitted(false).filter(|_| !is_incomplete))
        .or_else(|| not_checked(names_with(Status::NotChecked)))
        .or(other.map(str::to_owned))
        .or_else(hidden)
        .or_else(|| not_checked(names_with(Status::NotSelected)))
}
