//! Writes the heading of an incident: the fenced nodes, and the services that were down.

use std::collections::BTreeSet;

use cib_model::text::quote_value;

use super::clauses;
use super::event::{Certainty, Event, EventKind, Source};
use super::timeline::Outage;
use crate::text::phrases::count;

/// The longest outage that is given in seconds.
const MAX_SECONDS: i64 = 599;

/// The services whose outages have ended, or those whose outages have not.
struct Downtime<'o> {
    services: BTreeSet<&'o str>,
    /// The longest outage, if they have ended.
    seconds: Option<i64>,
    /// Whether further services may be affected, because a result is in no file.
    is_lower_bound: bool,
    /// Whether the outage began unnoticed: a node is gone for some seconds before the others detect that.
    counts_from_detection: bool,
}

/// Returns `None` if no node was fenced and no service was down.
pub(super) fn of(events: &[Event], outages: &[Outage<'_>]) -> Option<String> {
    let fencings = events
        .iter()
        .filter(|event| event.kind == EventKind::Fenced);
    let mut parts: Vec<_> = fencings.map(clauses::fenced).collect();
    // If only a log shows the loss of a node, no input shows what it took down.
    let is_unseen = |event: &Event| event.kind == EventKind::Lost && event.source == Source::Record;
    if !events.iter().any(is_unseen) {
        let (ended, open): (Vec<_>, Vec<_>) =
            outages.iter().partition(|outage| outage.end.is_some());
        for outages in [ended, open] {
            parts.extend(Downtime::new(events, &outages).describe());
        }
    }
    (!parts.is_empty()).then(|| parts.join("; "))
}

impl<'o> Downtime<'o> {
    fn new(events: &[Event], outages: &[&Outage<'o>]) -> Self {
        let lengths = outages
            .iter()
            .filter_map(|outage| Some(outage.end? - outage.start + 1));
        Self {
            services: outages
                .iter()
                .map(|outage| outage.service.as_str())
                .collect(),
            seconds: lengths.max(),
            is_lower_bound: events
                .iter()
                .any(|event| event.certainty == Certainty::Planned),
            counts_from_detection: events.iter().any(|event| event.kind == EventKind::Lost),
        }
    }

    /// Returns a phrase such as "`db` was down for up to 40s", or `None` without services.
    fn describe(&self) -> Option<String> {
        let first = self.services.first()?;
        let (subject, verb) = match self.services.len() {
            1 => (quote_value(first), "was"),
            number if self.is_lower_bound => {
                (format!("at least {}", count(number, "service")), "were")
            }
            number => (count(number, "service"), "were"),
        };
        let Some(seconds) = self.seconds else {
            return Some(format!("{subject} went down"));
        };

        let length = if seconds > MAX_SECONDS {
            format!("{} minutes", seconds / 60 + 1)
        } else if self.counts_from_detection {
            format!("{seconds}s from the detection")
        } else {
            format!("{seconds}s")
        };
        Some(format!("{subject} {verb} down for up to {length}"))
    }
}
