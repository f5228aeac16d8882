//! Condenses the events of an incident: resources share a clause if the same happened to them.

use cib_model::text::truncated_list;

use super::event::{Certainty, Event, EventKind};
use crate::status::wording::names;

const MAX_REACTIONS: usize = 10;
/// The seconds within which actions can share a clause, and so its time.
const TOGETHER: i64 = 5;
pub(super) const NO_RESULT: &str = "no file shows the result";

/// One or several events that read as one.
pub(super) struct Clause<'e> {
    /// The first of the events.
    pub(super) event: &'e Event,
    /// The resources of an action.
    resources: Vec<&'e String>,
    /// How often a failure or change was repeated.
    times: usize,
}

impl<'e> Clause<'e> {
    pub(super) fn new(event: &'e Event) -> Self {
        let resource = event.resource.iter().filter(|_| event.kind.is_action());
        Self {
            event,
            resources: resource.collect(),
            times: 1,
        }
    }

    /// Returns whether this is a failure or change, and not something that the cluster did.
    pub(super) fn is_cause(&self) -> bool {
        let kind = self.event.kind;
        !kind.is_action()
            && !matches!(
                kind,
                EventKind::Fenced | EventKind::Node | EventKind::Quorum
            )
    }

    pub(super) fn concerns(&self, subject: &String) -> bool {
        self.resources.contains(&subject)
            || (self.event.resource.is_none() && self.event.node.as_ref() == Some(subject))
    }

    pub(super) fn text(&self) -> String {
        let Event {
            kind,
            certainty,
            message,
            predicate,
            ..
        } = self.event;
        if *kind == EventKind::Fenced && *certainty != Certainty::Confirmed {
            return fenced(self.event);
        }
        if self.times > 1 {
            return format!("{} times, {message}", self.times);
        }

        match predicate.strip_prefix("was ") {
            _ if self.resources.len() < 2 => message.clone(),
            Some(rest) => format!("{} were {rest}", names(&self.resources)),
            None => format!("{} {predicate}", names(&self.resources)),
        }
    }
}

/// Returns the clauses in order. The first event always has one.
pub(super) fn of(events: &[Event]) -> Vec<Clause<'_>> {
    let mut clauses: Vec<Clause<'_>> = Vec::new();
    for (index, event) in events.iter().enumerate() {
        let new = Clause::new(event);
        if index > 0 && is_implied(event, events, index) {
            continue;
        }

        if let [id] = new.resources[..] {
            // Resources share a clause only between two other events, and while each keeps its own order.
            let mut open = clauses.iter_mut().rev().take_while(|old| {
                let delay = event.seconds.zip(old.event.seconds);
                !old.resources.is_empty()
                    && delay.is_none_or(|(new, old)| new - old <= TOGETHER)
                    && (!old.resources.contains(&id) || old.event.predicate == event.predicate)
            });
            if let Some(same) = open.find(|old| old.event.predicate == event.predicate) {
                if !same.resources.contains(&id) {
                    same.resources.push(id);
                }
                continue;
            }
        } else if new.is_cause()
            && let Some(same) = clauses
                .iter_mut()
                .find(|old| old.event.message == event.message)
        {
            same.times += 1;
            continue;
        }
        clauses.push(new);
    }
    clauses
}

/// Returns whether an event only accompanies another one.
fn is_implied(event: &Event, events: &[Event], index: usize) -> bool {
    let is_its_start =
        |later: &Event| later.resource == event.resource && later.kind == EventKind::Start;
    match event.kind {
        EventKind::Stop => {
            event.certainty == Certainty::Inferred || events[index..].iter().any(is_its_start)
        }
        // Agents set attributes when they start and stop.
        EventKind::Attribute => {
            events[0].kind != EventKind::Attribute || event.seconds != events[0].seconds
        }
        _ => false,
    }
}

/// Describes what the cluster did.
pub(super) fn reactions(clauses: &[Clause<'_>]) -> Vec<String> {
    let reactions = clauses.iter().filter(|clause| !clause.is_cause());
    let mut texts: Vec<_> = reactions.map(Clause::text).collect();
    if texts.len() > MAX_REACTIONS {
        let rest = texts.split_off(MAX_REACTIONS - 1);
        texts.push(truncated_list(rest.iter(), 1));
    }
    if clauses
        .iter()
        .any(|clause| clause.event.certainty == Certainty::Planned)
    {
        texts.push(NO_RESULT.to_owned());
    }
    texts
}

/// Says in a few words that a node was fenced.
pub(super) fn fenced(event: &Event) -> String {
    if event.is_manual {
        return event.message.clone();
    }
    let verb = match event.certainty {
        Certainty::Confirmed => "was",
        Certainty::Inferred => "was probably",
        Certainty::Planned => "was to be",
    };
    format!("{} {verb} fenced", names(&event.node))
}
