//! Recognizes that scheduler inputs are missing between two others.

use std::collections::BTreeSet;

use super::actions;
use super::event::{Certainty, Event, EventKind};
use super::moment::{Moment, Transition};
use crate::status::wording::{self, names};

/// Returns the event for a gap between two moments, if there is one. `absent` are the nodes of which there is no input.
pub(super) fn between(
    old: &Moment<'_>,
    new: &Moment<'_>,
    absent: &BTreeSet<String>,
) -> Option<Event> {
    let known = transitions(old);
    let unseen = &transitions(new) - &known;
    let sign = sign(old, new, &unseen)?;
    // One controller has run all the time, so no other node has saved inputs.
    let is_same_controller = old.header.dc == new.header.dc
        && !unseen.is_empty()
        && unseen
            .iter()
            .all(|new| known.iter().any(|old| old.0 == new.0));
    let end = new
        .time
        .map(|time| format!(" until {}", wording::time(time)));
    let own = format!("the other files of {}", names([&new.header.dc]));
    let help = if is_same_controller || (new.header.skips_a_number && absent.is_empty()) {
        format!("add {own}")
    } else if new.header.skips_a_number {
        format!("{}, and {own}", ask_for(absent))
    } else {
        ask_for(absent)
    };
    let message = format!(
        "inputs are missing{}: {sign}; {help}",
        end.unwrap_or_default()
    );
    let mut event = Event::new(EventKind::Gap, old.time, message);
    event.until = new.time;
    Some(event.with_certainty(Certainty::Inferred))
}

/// Asks for the files of the nodes of which there is no input.
pub(super) fn ask_for(absent: &BTreeSet<String>) -> String {
    if absent.is_empty() {
        "add all files of each node".to_owned()
    } else {
        format!("add the files of {}", names(absent))
    }
}

/// Returns the controller and the number of each transition that has left a result.
fn transitions<'m>(moment: &'m Moment<'_>) -> BTreeSet<&'m Transition> {
    let actions = moment.actions.values();
    actions.filter_map(|it| it.transition.as_ref()).collect()
}

/// Returns the sign that inputs are missing. Without a gap, the new results are from the transition of `old`.
fn sign(
    old: &Moment<'_>,
    new: &Moment<'_>,
    unseen: &BTreeSet<&Transition>,
) -> Option<&'static str> {
    // Each retry of a failed fencing is a transition without an input.
    let is_fencing = old.nodes.values().any(|node| node.fencing.is_some());
    let has_several = unseen
        .first()
        .zip(unseen.last())
        .is_some_and(|(first, last)| first.0 != last.0 || (last.1 - first.1 > 2 && !is_fencing));
    let has_dc_restarted = old.actions.iter().any(|(place, before)| {
        place.1 == old.header.dc
            && old.is_settled(&place.1)
            && new
                .actions
                .get(place)
                .is_some_and(|after| (0..before.call).contains(&after.call))
    });
    let is_late = old
        .time
        .zip(new.time)
        .is_none_or(|(old, new)| new - old > 600);
    let changes = new.header.version[1].saturating_sub(old.header.version[1]);
    let is_unplanned = old.reaction.is_idle
        && actions::between(old, new)
            .iter()
            .any(|event| event.kind != EventKind::Start);
    let is_dc_settled = |moment: &Moment<'_>| moment.is_settled(&old.header.dc);
    let has_dc_returned =
        old.header.dc == new.header.dc && !is_dc_settled(old) && is_dc_settled(new);
    // A new controller always saves an input.
    let lacks_new_dc = old.header.dc != new.header.dc && old.time.is_some() && new.time.is_none();
    if new.header.skips_a_number {
        Some("the numbers of the files jump")
    } else if has_several || (is_unplanned && changes > 1) {
        Some("the next file has results of other transitions")
    } else if lacks_new_dc {
        Some("another node has become the designated controller")
    } else if has_dc_restarted || (has_dc_returned && old.nodes.len() > 1) {
        Some("the node that saved them has restarted")
    } else if is_late && changes > 4 {
        Some("the version of the configuration jumps")
    } else {
        None
    }
}
