//! Infers from two inputs whether a node was fenced. The CIB has no lasting record of that; `fencing_records` gives certainty.

use super::event::{Certainty, Event, EventKind};
use super::moment::{Moment, Presence};

/// Returns an event if a node was fenced between two moments. A lost node can also return before fencing succeeds.
pub(super) fn between(
    name: &str,
    old: &Moment<'_>,
    new: &Moment<'_>,
    actions: &[Event],
) -> Option<Event> {
    let before = old.nodes.get(name)?;
    let after = new.nodes.get(name)?;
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
