//! Lists an incident in order of time: its events, the lines of the logs, and after an action its reason.

use cib_model::internal::StableSort as _;
use cib_model::value::DateTime;

use super::clauses::{self, Clause, NO_RESULT};
use super::event::{Certainty, Event, EventKind};
use super::evidence::Evidence;
use super::reaction::Reason;
use crate::text::phrases::count;

/// The maximum number of clauses in a brief list, apart from fencing.
const MAX_CLAUSES: usize = 14;
const MAX_REASONS: usize = 5;

/// How many of the events a list has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Detail {
    Brief,
    /// Each event has its own row, with its kind and its certainty.
    Every,
}

/// One line of an incident.
#[derive(Debug, Clone)]
pub(in crate::status) struct Row {
    /// The time of day, or a word such as "because". It can be empty.
    pub(in crate::status) label: String,
    pub(in crate::status) text: String,
}

impl Row {
    pub(super) fn new(label: &str, text: impl Into<String>) -> Self {
        Self {
            label: label.to_owned(),
            text: text.into(),
        }
    }

    /// `time` is in ISO 8601.
    fn at(time: Option<&str>, text: String) -> Self {
        Self::new(
            time.and_then(|time| time.get(11..19)).unwrap_or_default(),
            text,
        )
    }
}

/// Where an incident shows what began it.
#[derive(PartialEq, Eq)]
pub(super) enum Trigger {
    FirstEvent,
    /// No event shows it. The text says what is known instead.
    Missing(String),
    /// No event shows it, and the heading says so.
    InHeading,
}

/// Returns the rows of an incident. `missing_trigger` replaces the trigger if the first event is none.
pub(super) fn of(
    events: &[Event],
    trigger: Trigger,
    reasons: &[Reason],
    evidence: &Evidence,
    detail: Detail,
) -> Vec<Row> {
    let mut clauses = match detail {
        Detail::Brief => clauses::of(events),
        Detail::Every => events.iter().map(Clause::new).collect(),
    };
    let mut left_out = 0;
    if detail == Detail::Brief && clauses.len() > MAX_CLAUSES {
        left_out = clauses
            .extract_if(MAX_CLAUSES.., |clause| {
                clause.event.kind != EventKind::Fenced
            })
            .count();
    }
    let has_trigger = trigger == Trigger::FirstEvent && events[0].kind != EventKind::Gap;
    let mut rows = Vec::new();
    if let Trigger::Missing(text) = trigger {
        rows.push(Row::new("trigger", text));
    }
    let mut reasons: Vec<_> = reasons
        .iter()
        .filter(|reason| !is_obvious(reason, events))
        .take(MAX_REASONS)
        .collect();

    let mut records = records(evidence).into_iter().peekable();
    // The summary of a gap has its message.
    let first = usize::from(events[0].kind == EventKind::Gap);
    for (index, clause) in clauses.iter().enumerate().skip(first) {
        let time = clause.event.time.as_deref();
        // Within one second, the lines are about the trigger, but precede the other events.
        let is_earlier =
            |own: &str| Some(own) < time || (Some(own) == time && !(index == 0 && has_trigger));
        while let Some((_, row)) = records.next_if(|(own, _)| is_earlier(own)) {
            rows.push(row);
        }

        let lead = if index == 0 && has_trigger {
            "trigger: "
        } else {
            ""
        };
        rows.push(Row::at(time, format!("{lead}{}", describe(clause, detail))));
        let is_explained = |reason: &mut &Reason| explains(reason, clause);
        rows.extend(
            reasons
                .extract_if(.., is_explained)
                .map(|reason| Row::new("because", &reason.text)),
        );
    }

    rows.extend(records.map(|(_, row)| row));
    // No event shows that the node was fenced.
    let is_of_node = |reason: &&Reason| {
        events
            .iter()
            .any(|event| event.node.as_ref() == Some(&reason.subject))
    };
    let reasons = reasons.into_iter().filter(is_of_node);
    rows.extend(reasons.map(|reason| Row::new("decided", &reason.text)));
    if left_out > 0 {
        rows.push(Row::new(
            "",
            format!("and {}; see --verbose", count(left_out, "more event")),
        ));
    }
    let mut planned = events
        .iter()
        .filter(|event| event.certainty == Certainty::Planned);
    // The node that went on has recorded the result of a fencing.
    if planned.clone().any(|event| event.kind == EventKind::Fenced) {
        rows.push(Row::new("", format!("{NO_RESULT}; {}", evidence.help)));
    } else if planned.next().is_some() {
        rows.push(Row::new("", NO_RESULT));
    }
    rows
}

/// Returns the rows from logs and from the fencer, each with its time, in order.
fn records(evidence: &Evidence) -> Vec<(String, Row)> {
    let mut records = Vec::new();
    for line in &evidence.lines {
        records.push((
            line.time.clone(),
            Row::at(Some(&line.time), line.describe_without_time()),
        ));
    }
    for (seconds, text) in &evidence.failed_attempts {
        let time = DateTime::from_epoch_seconds(*seconds).to_string();
        records.push((time.clone(), Row::at(Some(&time), text.clone())));
    }
    records.stable_sort_by(|one, other| one.0.cmp(&other.0));
    records
}

fn describe(clause: &Clause<'_>, detail: Detail) -> String {
    let event = clause.event;
    match (detail, event.certainty) {
        (Detail::Brief, _) => clause.text(),
        (Detail::Every, Certainty::Confirmed) => {
            format!("{} [{}]", event.message, event.kind.label())
        }
        (Detail::Every, Certainty::Inferred) => {
            format!("{} [{}, inferred]", event.message, event.kind.label())
        }
        (Detail::Every, Certainty::Planned) => {
            format!("{} [{}, planned]", event.message, event.kind.label())
        }
    }
}

/// Returns whether a clause has the action that the scheduler decided for a reason, or the loss that a log explains.
fn explains(reason: &Reason, clause: &Clause<'_>) -> bool {
    let event = clause.event;
    let is_of_kind = match reason.time {
        None => event.kind == EventKind::Lost,
        Some(_) => event.kind.is_action() || event.kind == EventKind::Fenced,
    };
    // The times of operations are rounded down.
    let is_later = event
        .seconds
        .is_none_or(|seconds| reason.time <= Some(seconds + 1));
    is_of_kind && is_later && clause.concerns(&reason.subject)
}

/// Returns whether a reason only says that a lost node had to be fenced.
fn is_obvious(reason: &Reason, events: &[Event]) -> bool {
    let of_node = || {
        events.iter().filter(|event| {
            event.resource.is_none() && event.node.as_ref() == Some(&reason.subject)
        })
    };
    reason.time.is_some()
        && of_node().any(|event| event.kind == EventKind::Lost)
        && of_node().any(Event::is_done_fencing)
}
