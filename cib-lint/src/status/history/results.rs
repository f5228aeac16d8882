//! Confirms the actions of a last transition with the results in the logs.

use cib_model::text::quote_value;

use super::event::{Certainty, Event, EventKind, Source};
use super::grouping::REBOOT;
use super::step::Step;
use crate::status::logs::Logs;

/// Replaces each planned action whose success was logged.
pub(super) fn confirm(steps: &mut [Step], logs: &Logs) {
    for step in steps {
        let mut latest = None;
        for event in &mut step.events {
            if event.certainty == Certainty::Planned
                && let Some(done) = logged(event, logs, step.time)
            {
                latest = latest.max(done.seconds);
                *event = done;
            }
        }
        if let Some(latest) = latest {
            step.postpone_gap(latest);
        }
    }
}

/// Returns the event for the result of a planned action, which is logged before the next input.
fn logged(planned: &Event, logs: &Logs, next_input: Option<i64>) -> Option<Event> {
    let (task, words) = match planned.kind {
        EventKind::Start => ("start", "started on"),
        EventKind::Move => ("start", "moved to"),
        EventKind::Restart => ("start", "restarted on"),
        EventKind::Stop => ("stop", "stopped on"),
        EventKind::Promote => ("promote", "was promoted on"),
        EventKind::Demote => ("demote", "was demoted on"),
        _ => return None,
    };
    let place = (planned.resource.clone()?, planned.node.clone()?);
    let start = planned.seconds?;
    let end = next_input.unwrap_or(i64::MAX).min(start + REBOOT);
    let time = logs.success([task, &place.0, &place.1], (start, end))?;
    let predicate = format!("{words} {}", quote_value(&place.1));
    Some(Event {
        source: Source::Record,
        ..Event::of_resource(planned.kind, &place, Some(time), predicate)
    })
}
