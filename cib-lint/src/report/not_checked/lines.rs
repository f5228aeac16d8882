//! Formats the record of what was not checked as a few lines for a terminal.

use super::NotChecked;
#[cfg(feature = "cli")]
use super::{Cause, Topic};
use crate::text::phrases::count;

/// The maximum number of unread parts that get their own line.
const MAX_UNREAD_LINES: usize = 10;

/// Returns a line for each entry about unread input, up to a limit.
pub(crate) fn unread_lines<'e>(entries: impl IntoIterator<Item = &'e NotChecked>) -> Vec<String> {
    let mut entries = entries.into_iter().filter(|it| it.cause.is_unread());
    let first = entries.by_ref().take(MAX_UNREAD_LINES);
    let mut lines: Vec<_> = first.map(NotChecked::to_string).collect();
    match entries.count() {
        0 => {}
        more => lines.push(format!("{} could not be read", count(more, "more part"))),
    }
    lines
}

/// An entry about readable input that could not be checked, and the number of similar ones that it stands for.
#[cfg(feature = "cli")]
pub(crate) struct Note<'e> {
    pub(crate) entry: &'e NotChecked,
    more: usize,
}

#[cfg(feature = "cli")]
impl Note<'_> {
    /// Returns the end of the line, such as " (also in 2 more files)". It may be empty.
    pub(crate) fn remainder(&self) -> String {
        match (self.more, self.entry.cause) {
            (0, _) => String::new(),
            (more, Cause::Check) => format!(
                " (and {}; `--format json` lists all)",
                count(more, "more check")
            ),
            (more, _) => format!(" (also in {})", count(more, "more file")),
        }
    }
}

/// Returns one note for each kind of entry, however many clusters there are, and one for each of the team's own checks, up
/// to a limit. Omissions get no note, because each has a line of its own.
#[cfg(feature = "cli")]
pub(crate) fn notes(entries: &[NotChecked]) -> Vec<Note<'_>> {
    let causes = [
        Cause::Status,
        Cause::Nodes,
        Cause::Rule,
        Cause::Agent,
        Cause::Excerpt,
        Cause::Partial,
        Cause::Assumed,
        Cause::Check,
    ];

    let mut all = Vec::new();
    for cause in causes {
        let mut notes: Vec<Note<'_>> = Vec::new();
        for entry in entries.iter().filter(|entry| {
            entry.cause == cause
                && entry.position.is_none()
                && entry.omission().is_none()
                && entry.topic != Topic::SavedBaseline
        }) {
            let similar = match cause {
                _ if entry.topic == Topic::Expiry => notes
                    .iter_mut()
                    .find(|note| note.entry.message == entry.message),
                Cause::Check => notes.get_mut(MAX_UNREAD_LINES - 1),
                Cause::Rule => notes.iter_mut().find(|note| {
                    note.entry.help == entry.help
                        && note.entry.is_about_prediction() == entry.is_about_prediction()
                }),
                _ => notes
                    .iter_mut()
                    .find(|note| note.entry.topic == entry.topic),
            };
            match similar {
                Some(note) => note.more += 1,
                None => notes.push(Note { entry, more: 0 }),
            }
        }
        all.extend(notes);
    }
    all
}

/// Returns a line for each of the [`notes`].
#[cfg(feature = "cli")]
pub(crate) fn unchecked_lines(entries: &[NotChecked]) -> Vec<String> {
    let notes = notes(entries).into_iter();
    notes
        .map(|note| format!("{}{}", note.entry, note.remainder()))
        .collect()
}
