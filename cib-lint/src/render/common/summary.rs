//! Summary lines with the number of findings.

use cib_model::text::prose_list;
use cib_rules::Severity;

use super::core_rows::{self, Row};
use super::problems::Problem;
use crate::linter::review::Review;
use crate::report::Report;
use crate::report::core_outcome::Status;
use crate::report::not_checked::Topic;
use crate::text::phrases::count;
use crate::text::sanitize::plain;

/// The number of findings or problems for each severity that occurs, worst first.
pub(crate) struct Totals(pub(crate) Vec<(Severity, usize)>);

impl Totals {
    pub(crate) fn new(severities: impl Iterator<Item = Severity>) -> Self {
        let mut counts = [Severity::Error, Severity::Warning, Severity::Info].map(|it| (it, 0));
        for severity in severities {
            counts
                .iter_mut()
                .filter(|it| it.0 == severity)
                .for_each(|it| it.1 += 1);
        }
        Self(counts.into_iter().filter(|(_, count)| *count > 0).collect())
    }

    pub(crate) fn of(problems: &[Problem<'_>]) -> Self {
        Self::new(problems.iter().map(|it| it.severity))
    }

    /// Returns the totals for each of a report's files.
    #[cfg(feature = "html")]
    pub(crate) fn by_file(problems: &[Problem<'_>], files: usize) -> Vec<Self> {
        let mut severities = vec![Vec::new(); files];
        for problem in problems {
            severities
                .get_mut(problem.first.file)
                .into_iter()
                .for_each(|it| it.push(problem.severity));
        }
        severities
            .into_iter()
            .map(|it| Self::new(it.into_iter()))
            .collect()
    }

    /// Returns a text such as "2 errors and 1 warning in cib.xml".
    pub(crate) fn in_report(&self, report: &Report) -> String {
        self.in_place(&files(report))
    }

    /// Returns whether there is an error or a warning.
    pub(crate) fn has_alarm(&self) -> bool {
        self.0
            .iter()
            .any(|(severity, _)| *severity > Severity::Info)
    }

    /// Returns the result in one line, which contradicts no core check.
    pub(crate) fn verdict(&self, review: &Review) -> String {
        let place = scope(review);
        let rows = core_rows::rows(review);
        if self.has_alarm() {
            return self.in_place(&place) + &checks_in_brief(&rows);
        }
        if !review.is_complete() {
            return "Incomplete check: part of the input could not be read.".to_owned();
        }

        let has_accepted = review.allowed.len() + review.known + review.regressions().count() > 0;
        let absent = match (has_accepted, self.0.is_empty()) {
            (true, true) => "new findings",
            (true, false) => "new errors or warnings",
            (false, _) => "errors or warnings",
        };
        match caveat(&rows) {
            Some(caveat) => format!("No {absent} in {place}, but {caveat}."),
            None if review.regressions().next().is_some() => {
                format!("No {absent} in {place}, but there is a warning about the change.")
            }
            None if review
                .not_checked
                .iter()
                .any(|entry| entry.topic == Topic::Limit) =>
            {
                format!("No {absent} in {place}, but a search has reached its limit.")
            }
            None if has_accepted => format!("No {absent} in {place}."),
            None if self.0.is_empty() => self.in_place(&place),
            None => format!("Passed, with {}: {place}", self.describe()),
        }
    }

    /// Returns a text such as "2 errors and 1 warning".
    pub(crate) fn describe(&self) -> String {
        let counted: Vec<_> = self
            .0
            .iter()
            .map(|(it, number)| count(*number, it.name()))
            .collect();
        if counted.is_empty() {
            "no findings".to_owned()
        } else {
            prose_list(counted, "and")
        }
    }

    fn in_place(&self, place: &str) -> String {
        if self.0.is_empty() {
            format!("No problems found in {place}.")
        } else {
            format!("{} in {place}", self.describe())
        }
    }
}

/// Returns the number and the names of the checks with one of these results.
fn names_with(rows: &[Row], statuses: &[Status]) -> (usize, String) {
    let rows = rows
        .iter()
        .filter(|row| statuses.contains(&row.outcome.status));
    let names: Vec<_> = rows.map(|row| row.name).collect();
    (names.len(), prose_list(names, "and"))
}

/// Returns what follows the number of errors and warnings: the checks that have failed, or that all are in order.
fn checks_in_brief(rows: &[Row]) -> String {
    match names_with(rows, &[Status::Failed]) {
        (1.., names) => format!("; FAILED: {names}"),
        _ if rows.is_empty() || caveat(rows).is_some() => String::new(),
        _ => "; no core check failed".to_owned(),
    }
}

/// Returns a clause about the core checks that have failed, or else about those that were not checked.
fn caveat(rows: &[Row]) -> Option<String> {
    let has_new_failure = rows.iter().any(|row| row.is_new_failure);
    let when = if has_new_failure { "now" } else { "still" };
    Some(
        match (
            names_with(rows, &[Status::Failed]),
            names_with(rows, &[Status::NotChecked, Status::NotSelected]),
        ) {
            ((1, name), _) => format!("the check of {name} {when} fails"),
            ((2.., names), _) => format!("the checks of {names} {when} fail"),
            (_, (0, _)) => return None,
            (_, (1, name)) => format!("{name} was not checked"),
            (_, (4, _)) => "none of the four checks was made".to_owned(),
            (_, (_, names)) => format!("{names} were not checked"),
        },
    )
}

fn files(report: &Report) -> String {
    match &report.files[..] {
        [file] => plain(&file.name).into_owned(),
        files => format!("{} files", files.len()),
    }
}

/// Returns what was checked: the files, and with `--target` both ends of the upgrade.
pub(crate) fn scope(review: &Review) -> String {
    let files = files(&review.report);
    if review.upgrades.is_empty() {
        return files;
    }
    let upgrades: Vec<_> = review.upgrades.iter().map(String::as_str).collect();
    format!("{files} for the upgrade {}", upgrades.join(", and "))
}

/// Returns a note such as "not shown: 5 accepted, 12 known from the baseline". `None` if nothing was suppressed.
#[cfg(feature = "html")]
pub(crate) fn suppressed_note(review: &Review) -> Option<String> {
    let allowed = review.allowed.len();
    let counted = [
        (allowed, "accepted"),
        (review.known, "known from the baseline"),
    ];
    let counted: Vec<String> = counted
        .iter()
        .filter(|(count, _)| *count > 0)
        .map(|(count, what)| format!("{count} {what}"))
        .collect();
    let hidden = (!counted.is_empty()).then(|| format!("not shown: {}", counted.join(", ")));
    let parts: Vec<_> = solved_note(review).into_iter().chain(hidden).collect();
    (!parts.is_empty()).then(|| parts.join("; "))
}

/// Returns a note such as "the change solves 2 findings".
#[cfg(feature = "html")]
pub(crate) fn solved_note(review: &Review) -> Option<String> {
    (review.solved > 0).then(|| format!("the change solves {}", count(review.solved, "finding")))
}

/// Returns the different notes on profiles.
#[cfg(feature = "html")]
pub(crate) fn profile_notes(review: &Review) -> std::collections::BTreeSet<String> {
    review
        .origins
        .iter()
        .filter_map(|origin| origin.profile_note.clone())
        .collect()
}
