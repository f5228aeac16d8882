//! The last lines of a terminal report: the core checks, and what else was not checked.

use cib_rules::internal::CoreCheck;

use super::common::core_rows::{self, Row};
use super::common::fragments::Fragments;
use super::common::problems::problems;
use super::common::summary::Totals;
use crate::linter::suppress::review::Review;
use crate::report::core_checks::{Outcome, Status};
use crate::report::not_checked::lines::{self, Note};
use crate::report::not_checked::{Cause, Topic};
use crate::text::phrases::count;
use crate::text::sanitize::plain;

/// The maximum number of lines for the concise format.
const MAX_ITEMS: usize = 3;

/// A line with a label such as "passed".
pub(super) struct Line {
    pub(super) status: Status,
    pub(super) label: &'static str,
    pub(super) text: String,
}

/// Returns the core checks, followed by the notes that they do not replace.
pub(super) fn lines(review: &Review) -> Vec<Line> {
    let fragments = Fragments::of(review);
    let rows = core_rows::rows(review, &fragments);
    let notes = note_lines(review, &rows, &fragments);
    rows.iter().map(row_line).chain(notes).collect()
}

/// Returns the result in one line, such as "2 errors, 1 warning in cib.xml".
pub(crate) fn summary_line(review: &Review) -> String {
    Totals::of(&problems(&review.report, &review.origins)).verdict(review)
}

/// Returns a few lines with what was not checked, for a format whose report has only findings.
pub(crate) fn not_checked_lines(review: &Review) -> Vec<String> {
    let fragments = Fragments::of(review);
    let mut rows = core_rows::rows(review, &fragments);
    // Input that was not read has its own messages.
    rows.retain(|row| row.outcome.status == Status::NotChecked && row.outcome != Outcome::unread());
    let notes = note_lines(review, &rows, &fragments);
    // A missing `corosync.conf` is usual, and must not displace the rest.
    let (usual, urgent): (Vec<_>, Vec<_>) = rows
        .iter()
        .partition(|row| row.checks == [CoreCheck::Quorum]);
    let urgent = urgent.into_iter().map(row_line);
    let lines: Vec<_> = urgent
        .chain(notes)
        .chain(usual.into_iter().map(row_line))
        .collect();

    let mut items = Vec::new();
    for line in lines.iter().take(MAX_ITEMS) {
        items.push(format!("{}: {}", line.label, line.text));
    }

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

fn row_line(row: &Row) -> Line {
    let status = row.outcome.status;
    Line {
        status,
        label: status.label(),
        text: row.text(),
    }
}

fn note_lines(review: &Review, rows: &[Row], fragments: &Fragments) -> Vec<Line> {
    let mut lines = Vec::new();
    let main_files = main_files(review);
    lines.extend(fragments.summary(review).map(|summary| Line {
        status: Status::NotChecked,
        label: Status::NotChecked.label(),
        text: summary.message_and_help(),
    }));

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
        lines.push(Line {
            status: Status::NotChecked,
            label: note.entry.label().unwrap_or_default(),
            text,
        });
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
        return row.checks.contains(&CoreCheck::Fencing);
    }
    match row.outcome.reason.as_deref() {
        Some(Outcome::EXCERPT) => entry.topic == Topic::Remainder,
        Some(reason) => entry.skip_reason.as_deref() == Some(reason),
        None => false,
    }
}
