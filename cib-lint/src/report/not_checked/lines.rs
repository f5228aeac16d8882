//! Formats the record of what was not checked as a few lines for a terminal.

use super::NotChecked;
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

/// Returns the lines about readable input that could not be checked: one for each kind, however many clusters there
/// are, and one for each of the team's own checks, up to a limit.
#[cfg(feature = "cli")]
pub(crate) fn unchecked_lines(entries: &[NotChecked]) -> Vec<String> {
    use super::Cause;

    let causes = [
        Cause::Status,
        Cause::Nodes,
        Cause::Agent,
        Cause::Excerpt,
        Cause::Partial,
        Cause::Assumed,
    ];
    let mut lines: Vec<_> = causes
        .into_iter()
        .flat_map(|cause| lines_of(entries, cause))
        .collect();
    let mut checks = entries.iter().filter(|it| it.cause == Cause::Check);
    lines.extend(
        checks
            .by_ref()
            .take(MAX_UNREAD_LINES)
            .map(NotChecked::to_string),
    );
    match checks.count() {
        0 => {}
        more => lines.push(format!(
            "not checked: {}; `--format json` lists all",
            count(more, "more check")
        )),
    }
    lines
}

/// Returns one line for each topic among the entries of a cause.
#[cfg(feature = "cli")]
fn lines_of(entries: &[NotChecked], cause: super::Cause) -> Vec<String> {
    let mut groups: Vec<(&NotChecked, usize)> = Vec::new();
    for entry in entries
        .iter()
        .filter(|entry| entry.cause == cause && entry.position.is_none())
    {
        match groups
            .iter_mut()
            .find(|(first, _)| first.topic == entry.topic)
        {
            Some((_, more)) => *more += 1,
            None => groups.push((entry, 0)),
        }
    }
    groups
        .into_iter()
        .map(|(first, more)| match more {
            0 => first.to_string(),
            _ => format!("{first} (also in {})", count(more, "more file")),
        })
        .collect()
}
