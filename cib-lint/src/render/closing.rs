//! The lines of a terminal report that say what was not checked.

use cib_rules::internal::{CoreCheck, Words};

use super::common::core_rows::{self, Row};
use super::common::fragments::Fragments;
use super::common::problems::problems;
use super::common::summary::Totals;
use crate::linter::review::Review;
use crate::report::core_outcome::{CoreOutcome, Status};
use crate::report::not_checked::lines::{self, Note};
use crate::report::not_checked::{Cause, Topic};
use crate::text::phrases::count;
use crate::text::sanitize::plain;

/// The maximum number of lines for the concise format.
const MAX_ITEMS: usize = 3;

/// Returns the notes that the rows of the core checks do not replace.
pub(super) fn notes(review: &Review, rows: &[Row]) -> Vec<String> {
    note_lines(review, rows, &Fragments::of(review))
}

/// Returns the result in one line, such as "2 errors and 1 warning in cib.xml".
pub(crate) fn summary_line(review: &Review) -> String {
    Totals::of(&problems(&review.report, &review.origins)).verdict(review)
}

/// Returns a few lines with what was not checked, for a format whose report has only findings.
pub(crate) fn not_checked_lines(review: &Review) -> Vec<String> {
    let fragments = Fragments::of(review);
    let mut results = review.core_checks();
    // Input that was not read has its own messages.
    results.retain(|result| {
        result.outcome.status == Status::NotChecked
            && result.outcome != CoreOutcome::unread()
            && !fragments.cover_result(result)
    });
    let rows = core_rows::rows_of(review, &results);

    // A missing `corosync.conf` is usual, and must not displace the rest.
    let (usual, urgent): (Vec<_>, Vec<_>) = rows
        .chunk_by(|one, next| one.text(true) == next.text(true))
        .partition(|alike| alike[0].name == Words::of(CoreCheck::Quorum).id);
    let mut lines: Vec<_> = urgent.into_iter().map(common_line).collect();
    lines.extend(note_lines(review, &rows, &fragments));
    lines.extend(usual.into_iter().map(common_line));

    let mut items: Vec<_> = lines.iter().take(MAX_ITEMS).cloned().collect();
    if lines.len() > MAX_ITEMS {
        items.push(format!(
            "not checked: {} more, which `--format text` lists",
            lines.len() - MAX_ITEMS
        ));
    }
    let place = match main_files(review)[..] {
        [file] => plain(file).into_owned(),
        ref files => count(files.len(), "cluster"),
    };
    items
        .iter()
        .map(|item| format!("{place}: {item}"))
        .collect()
}

/// Returns the name of the main file of each cluster.
fn main_files(review: &Review) -> Vec<&str> {
    let files = review.report.files.iter().zip(&review.origins);
    let main = files.filter(|(_, origin)| origin.core.is_some());
    main.map(|(file, _)| file.name.as_str()).collect()
}

/// Returns one line for rows with the same text.
fn common_line(rows: &[Row]) -> String {
    let names: Vec<_> = rows.iter().map(|row| row.name).collect();
    format!("not checked: {}: {}", names.join(", "), rows[0].text(true))
}

fn note_lines(review: &Review, rows: &[Row], fragments: &Fragments) -> Vec<String> {
    let mut lines = Vec::new();
    let main_files = main_files(review);
    lines.extend(
        fragments
            .summary(review)
            .map(|summary| format!("not checked: {}", summary.message_and_help())),
    );

    let mut entries = review.not_checked.clone();
    entries.retain(|entry| !fragments.cover_entry(entry));

    for note in lines::notes(&entries) {
        if rows.iter().any(|row| replaces(row, &note)) {
            continue;
        }

        let mut text = note.entry.message_and_help() + &note.remainder();
        if main_files != [&note.entry.file] {
            text = format!("{}: {text}", plain(&note.entry.file));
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
    match row.outcome.reason.as_deref() {
        Some(CoreOutcome::EXCERPT) => entry.topic == Topic::Remainder,
        Some(reason) => entry.skip_reason.as_deref() == Some(reason),
        None => false,
    }
}
