//! Phrases that several parts of the status report use.

use cib_model::cluster::{RecordedFailure, UncleanReason};
use cib_model::text::quote_value;
use cib_model::value::DateTime;

pub(super) use crate::conditions::{names, names_are, unhealthy};

/// The maximum number of different failures in one message.
const MAX_FAILURES: usize = 3;

/// Formats a time as `2026-07-01 02:41:07 UTC`.
pub(super) fn time(seconds: i64) -> String {
    readable_time(&DateTime::from_epoch_seconds(seconds).to_string()) + " UTC"
}

/// Formats the time of the last of several events, as " at TIME" or ", last at TIME".
pub(super) fn when(last: Option<i64>, events: usize) -> String {
    match last {
        Some(last) if events > 1 => format!(", last at {}", time(last)),
        Some(last) => format!(" at {}", time(last)),
        None => String::new(),
    }
}

/// Quotes the message of an agent. Backticks are replaced, because they mark names.
pub(super) fn quotation(message: &str) -> String {
    format!("\"{}\"", message.trim().replace('`', "'"))
}

/// Converts `2026-07-01T02:41:07Z` to `2026-07-01 02:41:07`.
pub(super) fn readable_time(time: &str) -> String {
    time.trim_end_matches('Z').replace('T', " ")
}

/// Formats the source of a cause, such as " (colocation `vip-with-db`, line 88)".
pub(super) fn source(what: &str, line: Option<u32>) -> String {
    match line {
        Some(line) => format!(" ({what}, line {line})"),
        None => format!(" ({what})"),
    }
}

/// Returns the name of a failed operation. A monitor without an interval is a probe.
pub(super) fn operation<'f>(failure: &RecordedFailure<'f>) -> &'f str {
    let interval = failure.failure.operation.interval.as_ref();
    match failure.failure.task {
        "monitor" if interval.is_none_or(|it| it.as_str() == "0") => "probe",
        task if task.chars().all(|c| c.is_ascii_lowercase() || c == '_') => task,
        _ => "operation",
    }
}

/// Explains the constraint that DRBD's fence handler has added.
pub(super) fn outdated_peer(constraint: &str) -> String {
    format!(
        "DRBD has marked its peer as outdated with {}, which must stay until a resync removes it",
        quote_value(constraint)
    )
}

/// Returns the result of a failed operation with the message of its agent, such as `(error): "no such device"`.
pub(super) fn result(failure: &RecordedFailure<'_>) -> String {
    let words = failure.failure.words();
    match &failure.exit_reason {
        Some(reason) => format!("({words}): {}", quotation(reason)),
        None => format!("({words})"),
    }
}

/// Describes the failures of the service `id`, and combines those that differ only in node and time.
pub(super) fn failures(id: &str, failures: &[&RecordedFailure<'_>]) -> String {
    let mut groups: Vec<Vec<&RecordedFailure<'_>>> = Vec::new();
    for &failure in failures {
        let is_same = |other: &RecordedFailure<'_>| {
            (other.resource, operation(other), result(other))
                == (failure.resource, operation(failure), result(failure))
        };
        if let Some(group) = groups.iter_mut().find(|group| is_same(group[0])) {
            group.push(failure);
        } else if groups.len() < MAX_FAILURES {
            groups.push(vec![failure]);
        }
    }

    let clauses = groups.iter().map(|group| {
        let first = group[0];
        let subject = if first.resource == id {
            format!("its {}", operation(first))
        } else {
            format!(
                "the {} of {}",
                operation(first),
                quote_value(first.resource)
            )
        };
        let times = group.iter().filter_map(|it| it.failure.operation.time());
        let when = when(times.max(), group.len());
        let mut nodes: Vec<_> = group.iter().map(|it| it.node).collect();
        nodes.sort_unstable();
        format!(
            "{subject} failed on {}{when} {}",
            names(nodes),
            result(first)
        )
    });
    clauses.collect::<Vec<_>>().join("; ")
}

/// Summarizes a failure as "the start of `db` failed".
pub(super) fn failure_summary(failure: &RecordedFailure<'_>) -> String {
    let operation = operation(failure);
    let resource = quote_value(failure.resource);
    format!("the {operation} of {resource} failed")
}

/// Returns why a node is unclean, as a predicate for the node's name.
pub(super) fn unclean(reason: UncleanReason) -> &'static str {
    match reason {
        UncleanReason::Unseen => "has not been seen since the cluster started",
        UncleanReason::Refused => "was refused when it tried to join",
        UncleanReason::Gone => "left the cluster unexpectedly",
        UncleanReason::ControllerGone => "no longer runs Pacemaker",
        UncleanReason::NotJoined => "has not joined the cluster",
        UncleanReason::Requested => "is marked for fencing with the attribute `terminate`",
        UncleanReason::LeftRunning => "went offline while resources were active on it",
    }
}
