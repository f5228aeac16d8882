//! Names the changed lines that cause an action or an outage.

use super::labels::{label, prefix, title};
use super::{Action, Cause, ChangeKind, DiffReport};
use crate::text::phrases::{line, name};

/// The maximum number of causes that are named.
const MAX_CAUSES: usize = 2;

/// Returns the reason for an action, such as "`ip` changed (line 45)", or the link through which a side effect spreads. `subject` is
/// the resource that the line of the action already names.
pub(super) fn describe_reason(
    report: &DiffReport,
    action: &Action,
    subject: Option<&str>,
) -> String {
    if !action.direct {
        return line(&action.reason);
    }

    let causes = list(&action.causes, |cause| {
        let change = &report.changes[cause.change];
        let Some(property) = cause.property.map(|index| &change.properties[index]) else {
            return locate(report, cause);
        };

        let mut text = format!("{}`{}`", prefix(property), name(&property.name));
        if !change.id.is_empty() && subject != Some(&change.id) {
            text = format!("{text} of {}", name(&change.id));
        }
        let (verb, place) = match property.change {
            ChangeKind::Removed => ("removed", "old line"),
            _ => ("changed", "line"),
        };
        match property.line {
            Some(line) => format!("{text} {verb} ({place} {line})"),
            None => format!("{text} {verb}"),
        }
    });
    if report.may_already_run(action) {
        return format!("{causes}, unless already running");
    }
    causes
}

/// Names the changed lines after the word "see", as in `options of fs-data (line 31)`.
pub(super) fn locate_causes(report: &DiffReport, causes: &[Cause]) -> String {
    list(causes, |cause| locate(report, cause))
}

fn list(causes: &[Cause], describe: impl Fn(Cause) -> String) -> String {
    let mut described: Vec<_> = causes
        .iter()
        .copied()
        .take(MAX_CAUSES)
        .map(describe)
        .collect();
    if causes.len() > MAX_CAUSES {
        described.push(format!("{} more", causes.len() - MAX_CAUSES));
    }
    described.join(", ")
}

fn locate(report: &DiffReport, cause: Cause) -> String {
    let change = &report.changes[cause.change];
    let (text, kind, line) = match cause.property.map(|index| &change.properties[index]) {
        Some(property) if change.id.is_empty() => (label(property), property.change, property.line),
        Some(property) => (
            format!("{} of {}", label(property), name(&change.id)),
            property.change,
            property.line,
        ),
        None if change.change == ChangeKind::Renamed => {
            ("renamed".to_owned(), change.change, change.line)
        }
        None if change.change == ChangeKind::Added => {
            (format!("new {}", title(change)), change.change, change.line)
        }
        None => (title(change), change.change, change.line),
    };
    match (kind, line) {
        (ChangeKind::Removed, Some(line)) => format!("{text} (removed, old line {line})"),
        (ChangeKind::Removed, None) => format!("{text} (removed)"),
        (_, Some(line)) => format!("{text} (line {line})"),
        (_, None) => text,
    }
}
