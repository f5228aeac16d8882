//! Decides whether a node was fenced. The CIB has no lasting record of that, so only a log gives certainty.

use cib_model::text::quote_value;

use super::event::{Certainty, Event, EventKind};
use super::moment::{Moment, Presence};
use super::step::Step;
use crate::status::logs::Logs;

/// Returns an event if a node was fenced between two moments. A lost node can also return before fencing succeeds.
pub(super) fn between(
    name: &str,
    old: &Moment<'_>,
    new: &Moment<'_>,
    actions: &[Event],
) -> Option<Event> {
    let (before, after) = (old.nodes.get(name)?, new.nodes.get(name)?);
    let has_left = after.presence == Presence::Offline && before.presence != Presence::Offline;
    let is_recorded = has_left && after.is_just_fenced;
    // Disabling fencing also ends the unclean state.
    if !old.can_fence || !new.can_fence || after.fencing.is_some() {
        return None;
    }
    let Some(reason) = &before.fencing else {
        return is_recorded.then(|| {
            Event::of_node(
                EventKind::Fenced,
                name,
                new.time,
                "was fenced, which the scheduler had not requested",
            )
        });
    };
    let is_takeover = |event: &&Event| {
        matches!(
            event.kind,
            EventKind::Start | EventKind::Move | EventKind::Promote
        ) && event.node.as_deref() != Some(name)
            && event
                .resource
                .as_ref()
                .is_some_and(|id| old.instances.contains_key(&(id.clone(), name.to_owned())))
    };
    let takeover = actions
        .iter()
        .filter(is_takeover)
        .min_by_key(|event| event.seconds);
    let has_old_history = new
        .actions
        .iter()
        .any(|(place, action)| place.1 == name && old.actions.get(place) == Some(action));
    // A node that ran nothing leaves no other trace if it is back by the next input.
    let was_idle = !old.reaction.planned.iter().any(|event| is_takeover(&event))
        && after.presence == Presence::Online;
    let (certainty, verb) = if is_recorded {
        (Certainty::Confirmed, "was")
    } else if !has_old_history && (has_left || takeover.is_some() || was_idle) {
        (Certainty::Inferred, "was probably")
    } else {
        return None;
    };
    // The takeover waits for the fencing.
    let time = takeover.map_or(new.time, |event| event.seconds);
    Some(
        Event::of_node(
            EventKind::Fenced,
            name,
            time,
            &format!("{verb} fenced, because {reason}"),
        )
        .with_certainty(certainty),
    )
}

/// Confirms and dates the fencing events with the results in the logs, and adds those that no input shows.
pub(super) fn reconcile(steps: &mut [Step], logs: &Logs) {
    let Some(start) = steps.first().and_then(|step| step.time) else {
        return;
    };
    for attempt in logs
        .attempts((start, i64::MAX))
        .into_iter()
        .filter(|attempt| attempt.has_succeeded)
    {
        // The clocks of the nodes can differ a little.
        let [first, at, last] = [-5, 0, 5].map(|skew| {
            steps
                .partition_point(|step| step.time.is_some_and(|time| time < attempt.time + skew))
                .min(steps.len() - 1)
        });
        let (client, origin) = attempt.requester.split_once('@').unwrap_or_default();
        let [client, origin] =
            [client, origin].map(|name| name.split('.').next().unwrap_or_default());
        let predicate = match client {
            _ if attempt.is_manual => format!(
                "was declared off by hand on {}, and no device fenced it",
                quote_value(origin)
            ),
            "" | "crmd" | "stonith-ng" | "pacemaker-fenced" | "pacemaker-controld" => {
                "was fenced".to_owned()
            }
            _ => format!(
                "was fenced at the request of {} on {}",
                quote_value(client),
                quote_value(origin)
            ),
        };
        let mut confirmed = Event::of_node(
            EventKind::Fenced,
            attempt.target,
            Some(attempt.time),
            &predicate,
        );
        confirmed.is_manual = attempt.is_manual;
        let mut events = steps[first..=last]
            .iter_mut()
            .flat_map(|step| &mut step.events);
        if let Some(known) = events.find(|event| {
            event.kind == EventKind::Fenced
                && event.node == confirmed.node
                && event.certainty != Certainty::Planned
        }) {
            *known = confirmed;
            continue;
        }
        let events = &mut steps[at].events;
        events.retain(|event| event.kind != EventKind::Fenced || event.node != confirmed.node);
        events.insert(0, confirmed);
    }
    // A node that came back while all attempts failed was not fenced.
    let mut previous = start;
    for step in steps {
        let attempts = logs.attempts((previous, step.time.unwrap_or(i64::MAX)));
        let has_failed = |event: &Event| {
            attempts
                .iter()
                .any(|attempt| event.node.as_deref() == Some(attempt.target))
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
