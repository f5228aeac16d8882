//! Corrects the inferred fencing events with what the logs and the fencer's history have recorded.

use cib_model::internal::{BY_HAND, FencingResult};
use cib_model::text::quote_value;

use super::event::{Certainty, Event, EventKind, Source};
use super::grouping::REBOOT;
use super::step::{Step, index_at};
use crate::status::logs::Logs;

/// Confirms and dates the fencing events with the results of the fencer, and adds those that no input shows.
pub(super) fn reconcile(steps: &mut [Step], logs: &Logs) {
    for result in logs.attempts((i64::MIN, i64::MAX)) {
        if result.has_succeeded {
            add_confirmed(steps, confirmed(result), result.time);
        }
    }

    // A node that came back while all attempts failed was not fenced.
    let mut previous = i64::MIN;
    for step in steps {
        let attempts = logs.attempts((previous, step.time.unwrap_or(i64::MAX)));
        let has_failed = |event: &Event| {
            attempts
                .iter()
                .any(|attempt| event.node.as_deref() == Some(&attempt.target))
        };
        let has_takeover = step
            .events
            .iter()
            .any(|event| matches!(event.kind, EventKind::Move | EventKind::Promote));
        step.events.retain(|event| {
            (event.kind, event.certainty) != (EventKind::Fenced, Certainty::Inferred)
                || has_takeover
                || !has_failed(event)
        });
        previous = step.time.unwrap_or(previous);
    }
}

fn confirmed(result: &FencingResult) -> Event {
    let (client, origin) = result.requester.split_once('@').unwrap_or_default();
    // A process id follows the client, and in older releases the id of the request follows the node.
    let [client, short_origin] =
        [client, origin].map(|name| name.split('.').next().unwrap_or_default());
    let is_manual = result.executor.as_deref() == Some(BY_HAND);
    let is_by_cluster = matches!(
        client,
        "" | "crmd" | "stonith-ng" | "pacemaker-fenced" | "pacemaker-controld"
    );
    let predicate = match &result.executor {
        _ if is_manual => format!(
            "was declared off by hand on {}, and no device fenced it",
            quote_value(short_origin)
        ),
        _ if !is_by_cluster => format!(
            "was fenced at the request of {} on {}",
            quote_value(client),
            quote_value(short_origin)
        ),
        Some(executor) => format!("was fenced by {}", quote_value(executor)),
        None => "was fenced".to_owned(),
    };
    Event {
        is_manual,
        source: Source::Record,
        requested_on: (is_by_cluster && !is_manual).then(|| short_origin.to_owned()),
        ..Event::of_node(
            EventKind::Fenced,
            &result.target,
            Some(result.time),
            &predicate,
        )
    }
}

/// Replaces the event that the inputs give for a fencing at this time, or adds it.
fn add_confirmed(steps: &mut [Step], confirmed: Event, time: i64) {
    // The clocks of the nodes can differ a little.
    let [first, at, last] = [-5, 0, 5].map(|skew| index_at(steps, time + skew));
    let is_same = |event: &Event| {
        event.kind == EventKind::Fenced
            && event.node == confirmed.node
            && event.source == Source::Input
    };
    let mut events = steps[first..=last]
        .iter_mut()
        .flat_map(|step| &mut step.events);
    if let Some(known) = events.find(|event| is_same(event) && event.is_done_fencing()) {
        *known = confirmed;
        return;
    }

    let step = &mut steps[at];
    let is_its_plan = |event: &Event| {
        is_same(event) && event.seconds.is_none_or(|planned| time - planned <= REBOOT)
    };
    if let Some(index) = step.events.iter().position(is_its_plan) {
        step.events.remove(index);
        // The other planned actions wait for the fencing.
        for event in &mut step.events {
            if event.certainty == Certainty::Planned {
                event.set_time(Some(time));
            }
        }
        step.postpone_gap(time);
    }
    step.events.insert(0, confirmed);
}
