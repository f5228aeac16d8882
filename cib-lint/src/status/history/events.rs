//! Derives events from the differences between the status sections of two scheduler inputs.

use std::collections::BTreeSet;
use std::mem::discriminant;

use cib_model::internal::SortedGroups;
use cib_model::text::quote_value;
use foldhash::HashSet;

use super::event::{Certainty, Event, EventKind};
use super::moment::{Moment, Presence};
use super::{actions, fencing};
use crate::status::wording::names;

/// Returns the events between two moments. Those of the same second are in order.
pub(super) fn between(old: &Moment<'_>, new: &Moment<'_>) -> Vec<Event> {
    let mut events = failures(Some(old), new);
    let actions = actions::between(old, new);
    let fenced: Vec<_> = new
        .nodes
        .keys()
        .filter_map(|node| fencing::between(node, old, new, &actions))
        .collect();
    let is_fenced = |node: &str| {
        fenced
            .iter()
            .any(|event| event.node.as_deref() == Some(node))
    };
    let presences: Vec<_> = new
        .nodes
        .keys()
        .filter_map(|node| presence(node, old, new, is_fenced(node)))
        .collect();
    events.extend(expiries(Some(old), new));
    events.extend(fenced);
    events.extend(actions);
    events.extend(split(new));
    events.extend(presences);
    events.extend(cleanups(old, new));
    events.extend(cluster_events(old, new));
    events
}

fn split(moment: &Moment<'_>) -> Option<Event> {
    let dc = quote_value(&moment.header.dc);
    let rival = quote_value(moment.header.rival.as_ref()?);
    let message = format!(
        "the cluster split: {dc} and {rival} both ran, and each had lost the other; this history follows {dc}"
    );
    Some(Event::new(EventKind::Split, moment.time, message))
}

/// Returns what an input shows by itself: its failures and lost nodes. `old` is the last input before a gap, if any.
pub(super) fn without_predecessor(old: Option<&Moment<'_>>, new: &Moment<'_>) -> Vec<Event> {
    let mut events = failures(old, new);
    if old.is_none() {
        events.extend(expiries(None, new));
    }
    events.extend(split(new));
    for (name, node) in &new.nodes {
        if node.is_unseen && !new.header.has_quorum {
            let words = format!(
                "was not seen by {}, which started without quorum: its files do not show what ran elsewhere",
                quote_value(&new.header.dc)
            );
            events.push(Event::of_node(EventKind::Lost, name, new.time, &words));
        } else if let Presence::Lost(reason) = node.presence {
            events.push(Event::of_node(EventKind::Lost, name, new.time, reason));
        }
    }
    events
}

/// Returns the failures that are new.
fn failures(old: Option<&Moment<'_>>, new: &Moment<'_>) -> Vec<Event> {
    let added = new
        .failures
        .iter()
        .filter(|(key, _)| old.is_none_or(|old| !old.failures.contains_key(key)));
    added
        .map(|((place, time, _), failure)| Event {
            message: failure.message.clone(),
            failure: Some(failure.details),
            ..Event::of_resource(EventKind::Failure, place, time.or(new.time), String::new())
        })
        .collect()
}

/// Returns the failures and rules that have ended. Time alone may cause no input, so they have their own time.
fn expiries(old: Option<&Moment<'_>>, new: &Moment<'_>) -> Vec<Event> {
    let is_first = old.is_none();
    let old = old.unwrap_or(new);
    let mut events = Vec::new();
    for (key @ (place @ (resource, node), failed, _), failure) in &old.failures {
        let Some(expiry) = failure.expiry else {
            continue;
        };
        if failure.is_expired && !is_first {
            continue;
        }

        let has_expired = match new.failures.get(key) {
            Some(later) => later.is_expired,
            None => {
                new.time.is_none_or(|time| time >= expiry)
                    && new.is_settled(node)
                    && !new.failures.keys().any(|it| it.0 == *place)
            }
        };
        if has_expired {
            // A failure still counts in the last second of its timeout.
            let seconds = expiry.saturating_sub(failed.unwrap_or(expiry)).max(1) - 1;
            let message = format!(
                "the failure of {} on {} expired (`failure-timeout={seconds}s`)",
                quote_value(resource),
                quote_value(node)
            );
            events.push(Event {
                resource: Some(resource.clone()),
                ..Event::new(EventKind::Cleanup, Some(expiry), message)
            });
        }
    }

    for (id, end) in &old.rule_ends {
        if old
            .time
            .zip(new.time)
            .is_some_and(|(old, new)| (old..new).contains(end))
        {
            events.push(Event::new(
                EventKind::Expiry,
                Some(*end),
                format!("the constraint {} expired", quote_value(id)),
            ));
        }
    }

    events
        .into_iter()
        .map(|event| event.with_certainty(Certainty::Inferred))
        .collect()
}

/// Returns an event for each resource whose failures have disappeared early from a node that stayed online.
fn cleanups(old: &Moment<'_>, new: &Moment<'_>) -> Vec<Event> {
    let remaining: HashSet<_> = new.failures.keys().map(|(place, ..)| place).collect();
    let mut cleared = SortedGroups::default();
    for ((place @ (resource, node), ..), failure) in &old.failures {
        let is_early = failure
            .expiry
            .is_none_or(|expiry| new.time.is_some_and(|time| time < expiry));
        if is_early && !remaining.contains(place) && old.is_settled(node) && new.is_settled(node) {
            cleared.push(resource, node);
        }
    }

    cleared
        .into_iter()
        .map(|(resource, nodes)| {
            let message = format!(
                "the failures of {} on {} were cleared",
                quote_value(resource),
                names(nodes)
            );
            Event {
                resource: Some(resource.clone()),
                ..Event::new(EventKind::Cleanup, new.time, message)
            }
        })
        .collect()
}

/// Returns an event if a node has joined or left between two moments.
fn presence(name: &str, old: &Moment<'_>, new: &Moment<'_>, is_fenced: bool) -> Option<Event> {
    let (kind, words) = match (old.nodes.get(name)?.presence, new.nodes.get(name)?.presence) {
        (before, after) if discriminant(&before) == discriminant(&after) => return None,
        (_, Presence::Lost(reason)) => (EventKind::Lost, reason),
        (_, Presence::Offline) if is_fenced => return None,
        (Presence::Lost(_), Presence::Offline) => {
            (EventKind::Node, "counts as offline without being fenced")
        }
        (Presence::ShuttingDown, Presence::Offline) => (EventKind::Node, "has shut down"),
        (_, Presence::Offline) => (EventKind::Node, "went offline"),
        (_, Presence::ShuttingDown) => (EventKind::Node, "began to shut down"),
        (_, Presence::Online) => (EventKind::Node, "joined the cluster"),
    };
    Some(Event::of_node(kind, name, new.time, words))
}

/// Returns the changed attributes of the nodes that stayed online.
pub(super) fn attributes(old: &Moment<'_>, new: &Moment<'_>) -> Vec<Event> {
    let mut events = Vec::new();
    for (node, after) in new
        .nodes
        .iter()
        .filter(|(node, _)| old.is_settled(node) && new.is_settled(node))
    {
        let Some(before) = old.nodes.get(node) else {
            continue;
        };

        for name in before
            .attributes
            .keys()
            .chain(after.attributes.keys())
            .collect::<BTreeSet<_>>()
        {
            let change = match [before, after]
                .map(|it| it.attributes.get(name).map(|value| quote_value(value)))
            {
                [from, to] if from == to => continue,
                [Some(from), Some(to)] => format!("changed from {from} to {to}"),
                [None, Some(to)] => format!("was set to {to}"),
                [_, None] => "was removed".to_owned(),
            };
            let resource = name.strip_prefix("master-");
            let what = if resource.is_some() {
                "promotion score of"
            } else {
                "attribute"
            };
            let message = format!(
                "the {what} {} on {} {change}",
                quote_value(resource.unwrap_or(name)),
                quote_value(node)
            );
            events.push(Event {
                node: Some(node.clone()),
                resource: resource.map(str::to_owned),
                ..Event::new(EventKind::Attribute, new.time, message)
            });
        }
    }
    events
}

fn cluster_events(old: &Moment<'_>, new: &Moment<'_>) -> Vec<Event> {
    let mut events = Vec::new();
    if old.header.has_quorum != new.header.has_quorum {
        let verb = if new.header.has_quorum {
            "gained"
        } else {
            "lost"
        };
        events.push(Event::new(
            EventKind::Quorum,
            new.time,
            format!("the cluster {verb} quorum"),
        ));
    }

    for ticket in old.tickets.symmetric_difference(&new.tickets) {
        let verb = if new.tickets.contains(ticket) {
            "granted"
        } else {
            "revoked"
        };
        let message = format!("the ticket {} was {verb}", quote_value(ticket));
        events.push(Event::new(EventKind::Ticket, new.time, message));
    }
    events
}
