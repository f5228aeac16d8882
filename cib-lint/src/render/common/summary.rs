//! Summary lines with the number of findings.

use cib_model::text::prose_list;
use cib_rules::Severity;

use super::problems::{Problem, causes};
use crate::linter::review::Review;
use crate::report::Report;
use crate::text::phrases::count;
use crate::text::sanitize::plain;

/// The numbers of findings.
#[derive(Clone)]
pub(crate) struct Totals {
    /// The number for each severity that occurs, worst first.
    pub(crate) counts: Vec<(Severity, usize)>,
    /// The further findings that the report shows, such as "1 that follows from it".
    pub(crate) further: Option<String>,
}

impl Totals {
    pub(crate) fn new(severities: impl Iterator<Item = Severity>) -> Self {
        let mut counts = [Severity::Error, Severity::Warning, Severity::Info].map(|it| (it, 0));
        for severity in severities {
            counts
                .iter_mut()
                .filter(|it| it.0 == severity)
                .for_each(|it| it.1 += 1);
        }
        Self {
            counts: counts.into_iter().filter(|(_, count)| *count > 0).collect(),
            further: None,
        }
    }

    /// Counts the findings that these problems stand for, apart from their consequences.
    pub(crate) fn of(problems: &[Problem<'_>]) -> Self {
        Self::new(
            problems
                .iter()
                .flat_map(Problem::members)
                .map(|it| it.finding.effective_severity),
        )
    }

    /// Counts the causes of a review, and in parentheses the errors and warnings that follow from them. Together, these are all
    /// its errors and warnings.
    pub(crate) fn of_review(review: &Review) -> Self {
        let causes = causes(&review.report);
        let consequences = causes.iter().flat_map(|cause| &cause.consequences);
        let number = consequences
            .filter(|entry| entry.finding.effective_severity > Severity::Info)
            .count();
        let alarms = causes
            .iter()
            .filter(|cause| cause.severity > Severity::Info);
        let verb = if number == 1 { "follows" } else { "follow" };
        let object = if alarms.count() == 1 { "it" } else { "them" };
        Self {
            further: (number > 0).then(|| format!("{number} that {verb} from {object}")),
            ..Self::of(&causes)
        }
    }

    /// Returns the totals for each of a report's files.
    #[cfg(feature = "html")]
    pub(crate) fn by_file(problems: &[Problem<'_>], files: usize) -> Vec<Self> {
        let mut severities = vec![Vec::new(); files];
        for problem in problems {
            if let Some(own) = severities.get_mut(problem.first.file) {
                own.extend(
                    problem
                        .members()
                        .map(|entry| entry.finding.effective_severity),
                );
            }
        }
        severities
            .into_iter()
            .map(|it| Self::new(it.into_iter()))
            .collect()
    }

    pub(crate) fn worst(&self) -> Option<Severity> {
        self.counts.first().map(|(severity, _)| *severity)
    }

    /// Returns whether there is an error or a warning.
    pub(crate) fn has_alarm(&self) -> bool {
        self.worst() > Some(Severity::Info)
    }

    /// Returns a text such as "2 errors and 1 warning".
    pub(crate) fn describe(&self) -> String {
        let counted: Vec<_> = self
            .counts
            .iter()
            .map(|(it, number)| count(*number, it.name()))
            .collect();
        match &self.further {
            _ if counted.is_empty() => "no findings".to_owned(),
            Some(further) => format!("{} (and {further})", prose_list(counted, "and")),
            None => prose_list(counted, "and"),
        }
    }
}

fn files(report: &Report) -> String {
    // Each play has its own entry for a file that several use.
    let mut seen = foldhash::HashSet::default();
    let files: Vec<_> = report
        .files
        .iter()
        .filter(|file| seen.insert(&file.name))
        .collect();
    match &files[..] {
        [file] => plain(&file.name).into_owned(),
        [one, other] => format!("{} and {}", plain(&one.name), plain(&other.name)),
        files => format!("{} files", files.len()),
    }
}

/// Returns what was checked: the files or the running cluster, and with `--target` both ends of the upgrade.
pub(crate) fn scope(review: &Review) -> String {
    let files = match &review.live_name {
        Some(name) if review.clusters.len() == 1 => name.clone(),
        _ => files(&review.report),
    };
    if review.upgrades.is_empty() {
        return files;
    }
    let upgrades: Vec<_> = review.upgrades.iter().map(String::as_str).collect();
    format!("{files} for the upgrade {}", upgrades.join(", and "))
}

/// Returns a note such as "not shown: 5 accepted, 12 known from the baseline". `None` if nothing was suppressed.
#[cfg(feature = "html")]
pub(crate) fn suppressed_note(review: &Review) -> Option<String> {
    let allowed = review.report.accepted().len();
    let counted = [
        (allowed, "accepted"),
        (review.known(), "known from the baseline"),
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
        .clusters
        .iter()
        .filter_map(|cluster| cluster.profile_note.clone())
        .collect()
}
