//! Summary lines with the number of findings.

use cib_rules::Severity;
use cib_rules::internal::CoreCheck;

use super::problems::Problem;
use crate::linter::suppress::review::Review;
use crate::report::Report;
use crate::report::core_checks::Status;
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

    /// Returns a text such as "2 errors, 1 warning in cib.xml".
    pub(crate) fn in_report(&self, report: &Report) -> String {
        self.in_place(&files(report))
    }

    /// Like [`Self::in_report`], or that the check is incomplete: there may be problems in what could not be read.
    pub(crate) fn verdict(&self, review: &Review) -> String {
        if !self.0.is_empty() {
            return self.in_place(&scope(review));
        }
        if !review.is_complete() {
            return "Incomplete check: part of the input could not be read.".to_owned();
        }

        let place = scope(review);
        let statuses = fencing_statuses(review);
        if statuses.contains(&Status::Failed) {
            let accepted = match review.allowed.len() + review.known {
                0 => String::new(),
                number => format!(" ({number} accepted)"),
            };
            return format!(
                "No open findings in {place}{accepted}, but the check of fencing still fails."
            );
        }
        self.in_place(&(place + fencing_caveat(&statuses)))
    }

    /// Returns a text such as "2 errors, 1 warning".
    pub(crate) fn describe(&self) -> String {
        let counted: Vec<_> = self
            .0
            .iter()
            .map(|(it, number)| count(*number, it.name()))
            .collect();
        if counted.is_empty() {
            "no findings".to_owned()
        } else {
            counted.join(", ")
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

/// Returns the status of the check of fencing in each cluster.
fn fencing_statuses(review: &Review) -> Vec<Status> {
    let results = review.core_checks();
    let fencing = results
        .iter()
        .filter(|result| result.check == CoreCheck::Fencing);
    fencing.map(|result| result.outcome.status).collect()
}

/// Returns what must follow "No problems found" if fencing was not checked.
fn fencing_caveat(statuses: &[Status]) -> &'static str {
    let is_unchecked = |status: &Status| matches!(status, Status::NotChecked | Status::NotSelected);
    if !statuses.iter().any(is_unchecked) {
        ""
    } else if statuses.iter().all(is_unchecked) {
        ", but fencing was not checked"
    } else {
        ", but fencing was not checked in some"
    }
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

/// Returns a note such as "not shown: 5 allowed, 12 known from the baseline". `None` if nothing was suppressed.
#[cfg(feature = "html")]
pub(crate) fn suppressed_note(review: &Review) -> Option<String> {
    let allowed = review.allowed.len();
    let counted = [
        (allowed, "allowed"),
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
