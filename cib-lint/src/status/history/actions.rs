//! Finds the starts, stops, moves and promotions between two scheduler inputs.

use std::collections::BTreeSet;

use cib_model::internal::StableSort as _;
use cib_model::text::quote_value;

use super::event::{Certainty, Event, EventKind};
use super::moment::{Moment, Place};

/// An event with the call id of its operation, which orders the events of one second.
type Numbered = (i64, Event);

pub(super) fn between(old: &Moment<'_>, new: &Moment<'_>) -> Vec<Event> {
    let resources: BTreeSet<_> = old
        .instances
        .keys()
        .chain(new.instances.keys())
        .map(|(resource, _)| resource)
        .collect();
    let mut numbered: Vec<_> = resources
        .into_iter()
        .flat_map(|resource| Transition { old, new, resource }.events())
        .collect();
    numbered.stable_sort_by_key(|(call, _)| *call);
    numbered.into_iter().map(|(_, event)| event).collect()
}

/// One resource in two consecutive moments.
struct Transition<'m> {
    old: &'m Moment<'m>,
    new: &'m Moment<'m>,
    resource: &'m str,
}

impl<'m> Transition<'m> {
    /// Returns the places at which the resource has started successfully.
    fn places(&self, moment: &'m Moment<'m>) -> Vec<&'m Place> {
        let from = moment
            .instances
            .range((self.resource.to_owned(), String::new())..);
        let own = from.take_while(|((resource, _), _)| resource == self.resource);
        own.filter(|(_, it)| !it.is_failed_start)
            .map(|(place, _)| place)
            .collect()
    }

    /// Returns the name of the last operation at a place, if it is new.
    fn new_task(&self, place: &Place) -> Option<&'m str> {
        let action = self.new.actions.get(place)?;
        (self.old.actions.get(place) != Some(action)).then_some(&*action.task)
    }

    fn event(&self, kind: EventKind, place: &Place, words: &str) -> Numbered {
        let action = self
            .new
            .actions
            .get(place)
            .filter(|_| self.new_task(place).is_some());
        let time = action.and_then(|it| it.time).or(self.new.time);
        let event = Event::of_resource(
            kind,
            place,
            time,
            format!("{words} {}", quote_value(&place.1)),
        );
        match action {
            Some(action) if action.task != "monitor" || kind == EventKind::Start => {
                (action.call, event)
            }
            _ => (0, event.with_certainty(Certainty::Inferred)),
        }
    }

    fn events(&self) -> Vec<Numbered> {
        let before = self.places(self.old);
        let after = self.places(self.new);
        let is_new_probe = |place| self.new_task(place) == Some("monitor");
        // A cleanup erases the history, so the resource seems to stop until it is probed again.
        let is_erased = |place: &Place| {
            !self.new.actions.contains_key(place)
                && self.old.is_settled(&place.1)
                && self.new.is_settled(&place.1)
        };
        let left = before
            .iter()
            .copied()
            .filter(|it| !after.contains(it) && !is_erased(it));
        let came = after.iter().copied().filter(|it| !before.contains(it));
        let (left, came): (Vec<_>, Vec<_>) = (left.collect(), came.collect());
        let mut events = Vec::new();
        if let ([from], [to], 1) = (&left[..], &came[..], after.len()) {
            let verb = if self.new_task(to) == Some("migrate_from") {
                "migrated"
            } else {
                "moved"
            };
            events.push(self.event(
                EventKind::Move,
                to,
                &format!("{verb} from {} to", quote_value(&from.1)),
            ));
        } else {
            for place in left {
                let is_stopped = self.new.actions.contains_key(place) && !is_new_probe(place);
                let words = if is_stopped {
                    "stopped on"
                } else {
                    "no longer runs on"
                };
                events.push(self.event(EventKind::Stop, place, words));
            }

            for place in came {
                if !is_new_probe(place) {
                    events.push(self.event(EventKind::Start, place, "started on"));
                } else if after.len() > 1
                    && !before.is_empty()
                    && !self.new.instances[place].is_promoted
                {
                    events.push(self.event(EventKind::Start, place, "was found active on"));
                }
            }
        }

        for place in after {
            let was_promoted = self
                .old
                .instances
                .get(place)
                .is_some_and(|it| it.is_promoted);
            let is_promoted = self.new.instances[place].is_promoted;
            let change = match self.new_task(place) {
                Some("promote") if is_promoted => (EventKind::Promote, "was promoted on"),
                Some("start") if before.contains(&place) => (EventKind::Restart, "restarted on"),
                _ if was_promoted && !is_promoted => (EventKind::Demote, "was demoted on"),
                _ => continue,
            };
            events.push(self.event(change.0, place, change.1));
        }
        events
    }
}
