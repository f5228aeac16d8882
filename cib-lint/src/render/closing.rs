//! The end of a report in a terminal or a log: what was not checked, and the four core checks.

use cib_rules::Severity;
use cib_rules::internal::{CoreCheck, Words};
use foldhash::HashSet;

use super::change::Changed;
use super::common::core_rows::{self, Row};
use super::common::fragments::Fragments;
use super::common::problems::{Problem, by_urgency, causes};
use super::common::result_line::result_line;
use super::common::summary::scope;
use crate::linter::review::Review;
use crate::report::core_reason::Reason;
use crate::report::core_status::Status;
use crate::report::not_checked::lines::{self, Note};
use crate::report::not_checked::{Cause, Topic};
use crate::report::outcome::Outcome;
use crate::system::terminal::wrap;
use crate::text::sanitize::plain;
use crate::text::terminal::{Style, pad};

/// The maximum number of lines for the concise format.
const MAX_ITEMS: usize = 3;

/// The maximum number of helps in a log.
const MAX_HELPS: usize = 5;

/// The length of the longest text that a second check repeats.
const MAX_REPEATED: usize = 60;

/// Returns the omissions, and the notes that the rows of the core checks do not replace.
pub(super) fn notes(review: &Review, rows: &[Row], changed: Option<&Changed>) -> Vec<String> {
    let mut lines = omission_lines(review);
    lines.extend(note_lines(review, rows, &Fragments::of(review), changed));
    lines
}

fn omission_lines(review: &Review) -> Vec<String> {
    let omissions = review.omissions();
    omissions.map(|(entry, _)| entry.to_string()).collect()
}

/// Returns the notes and the lines with which a log ends. Its lines are not wrapped, so that they can be searched.
/// `follows_concise` tells whether the log has each finding on a line of its own, and without help.
pub(crate) fn log_ending(
    review: &Review,
    follows_concise: bool,
    changed: Option<&Changed>,
) -> (Vec<String>, Vec<String>) {
    let rows = core_rows::rows(review);
    let mut lines = Vec::new();
    if follows_concise {
        let causes = by_urgency(causes(&review.report));
        lines = help_lines(review, &causes);
    }
    if rows
        .iter()
        .any(|row| row.outcome.status != Status::NotSelected)
    {
        lines.extend(check_lines(&rows, false, None));
    }
    lines.push(result_line(review));
    let notes = note_lines(review, &rows, &Fragments::of(review), changed);
    (first_notes(review, &notes), lines)
}

/// Returns the help for the errors, and for the findings that keep a check from passing. If there are none, returns that for
/// the warnings of a failed run.
fn help_lines(review: &Review, causes: &[Problem<'_>]) -> Vec<String> {
    let mut results = review.core_checks();
    results.retain(|result| result.outcome.status != Status::Passed);
    let of_checks = results
        .iter()
        .flat_map(|result| &result.outcome.basis.causes);
    let of_checks: HashSet<_> = of_checks.map(|cause| cause.id).collect();
    let (mut shown, mut others): (Vec<_>, Vec<_>) =
        causes.iter().map(|cause| cause.first).partition(|entry| {
            let decides_check = of_checks.contains(&entry.finding.id);
            entry.finding.effective_severity == Severity::Error || decides_check
        });
    if shown.is_empty() && review.stated_outcome() == Outcome::Failed {
        others.retain(|entry| entry.finding.effective_severity > Severity::Info);
        shown = others;
    }

    let mut seen = HashSet::default();
    let mut lines = Vec::new();
    for entry in shown {
        if let Some(help) = entry.finding.advice()
            && seen.insert((entry.file, help))
        {
            let line = entry.finding.primary.start.line;
            lines.push(plain(&format!("{}:{line}: help: {help}", entry.file_name)).into_owned());
        }
    }
    if lines.len() > MAX_HELPS {
        lines.truncate(MAX_HELPS);
        lines.push("for the other remedies, add `--format text`".to_owned());
    }
    lines
}

/// Returns the name, the result and the text of each check, in columns.
pub(super) fn check_lines(rows: &[Row], color: bool, width: Option<usize>) -> Vec<String> {
    let name_width = rows.iter().map(|row| row.name.len()).max().unwrap_or(0);
    let label_width = rows
        .iter()
        .map(|row| row.outcome.label().len())
        .max()
        .unwrap_or(0);

    let mut lines = Vec::new();
    for (index, row) in rows.iter().enumerate() {
        let style = match row.outcome.status {
            Status::Failed => Style::Bad,
            Status::Passed if !row.outcome.is_at_risk() => Style::Good,
            Status::Passed | Status::NotChecked => Style::Doubtful,
            Status::NotApplicable | Status::NotSelected => Style::Faint,
        };
        let label = pad(&style.paint(row.outcome.label(), color), label_width);
        let mut text = text_after(&rows[..index], row);
        if let Some(width) = width {
            text = wrap(&text, name_width + label_width + 4, width);
        }
        lines.push(format!("{:name_width$}  {label}  {text}", row.name));
    }
    lines
}

/// Returns the text of a row, without a long reason that an earlier row has.
fn text_after(earlier: &[Row], row: &Row) -> String {
    match earlier.iter().find(|other| other.text == row.text) {
        Some(first) if row.text.len() > MAX_REPEATED => {
            format!("for the same reason as {}", first.name)
        }
        _ => row.text.clone(),
    }
}

/// Returns a few lines with what was not checked, for a format whose report has only findings.
pub(crate) fn not_checked_lines(review: &Review) -> Vec<String> {
    let fragments = Fragments::of(review);
    let mut results = review.core_checks();
    results.retain(|result| result.outcome.is_undecided() && !fragments.cover_result(result));
    let rows = core_rows::rows_of(review, &results);

    // A missing `corosync.conf` is usual, and must not displace the rest.
    let (usual, urgent): (Vec<_>, Vec<_>) = rows
        .chunk_by(|one, next| one.text == next.text)
        .partition(|alike| alike[0].name == Words::of(CoreCheck::Quorum).id);
    let mut lines: Vec<_> = urgent.into_iter().map(common_line).collect();
    lines.extend(note_lines(review, &rows, &fragments, None));
    lines.extend(usual.into_iter().map(common_line));
    first_notes(review, &lines)
}

/// Returns all omissions and the first few notes, each with the name of the file, and counts the other notes.
fn first_notes(review: &Review, lines: &[String]) -> Vec<String> {
    let mut items: Vec<_> = lines.iter().take(MAX_ITEMS).cloned().collect();
    if lines.len() > MAX_ITEMS {
        items.push(format!(
            "not checked: {} more, which `--format text` lists",
            lines.len() - MAX_ITEMS
        ));
    }
    let place = match main_files(review)[..] {
        [file] => plain(file).into_owned(),
        _ => scope(review),
    };
    let mut all = omission_lines(review);
    all.extend(items.iter().map(|item| format!("{place}: {item}")));
    all
}

/// Returns the name of the main file of each cluster.
fn main_files(review: &Review) -> Vec<&str> {
    let clusters = review.clusters_with_ids();
    clusters
        .map(|(id, _)| review.main_file(id).name.as_str())
        .collect()
}

/// Returns one line for rows with the same text.
fn common_line(rows: &[Row]) -> String {
    let names: Vec<_> = rows.iter().map(|row| row.name).collect();
    format!("not checked: {}: {}", names.join(", "), rows[0].text)
}

/// With the `changed` clusters of a review, leaves out the notes about the others.
fn note_lines(
    review: &Review,
    rows: &[Row],
    fragments: &Fragments,
    changed: Option<&Changed>,
) -> Vec<String> {
    let mut lines = Vec::new();
    let main_files = main_files(review);
    lines.extend(
        fragments
            .summary(review)
            .map(|summary| format!("not checked: {}", summary.message_and_help())),
    );

    let mut entries = review.not_checked.clone();
    entries.retain(|entry| !fragments.cover_entry(entry));
    if let Some(changed) = changed.filter(|_| main_files.len() > 1) {
        // Once an allow has expired, it fails the reviews of all clusters.
        entries.retain(|entry| {
            entry.topic == Topic::Expiry || entry.cluster.is_none_or(|id| changed.contains_key(&id))
        });
    }

    for note in lines::notes(&entries) {
        if rows.iter().any(|row| replaces(row, &note)) {
            continue;
        }

        let mut text = note.entry.message_and_help() + &note.remainder();
        if main_files != [&note.entry.file] {
            let cluster = note
                .entry
                .cluster
                .filter(|id| review.main_file(*id).name == note.entry.file);
            let place =
                cluster.map_or_else(|| note.entry.file.clone(), |id| review.cluster_title(id));
            text = format!("{}: {text}", plain(&place));
        }
        lines.push(format!(
            "{}: {text}",
            note.entry.label().unwrap_or_default()
        ));
    }
    lines
}

/// Returns whether the row of a core check says what a note would.
fn replaces(row: &Row, note: &Note<'_>) -> bool {
    let entry = note.entry;
    if row.outcome.status != Status::NotChecked {
        return false;
    }
    if entry.cause == Cause::Nodes {
        return row.name == Words::of(CoreCheck::Fencing).id;
    }
    match &row.outcome.basis.reason {
        Reason::Excerpt => entry.topic == Topic::Remainder,
        Reason::RuleGaveUp { reason, .. } => entry.skip_reason.as_ref() == Some(reason),
        _ => false,
    }
}
