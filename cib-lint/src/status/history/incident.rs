//! Describes a group of events: the harm, the trigger, the reasons, and what Pacemaker did.

use cib_model::text::{quote_value, truncated_list};
use serde::Serialize;

use super::event::{Certainty, Event, EventKind};
use super::grouping::Group;
use super::timeline::Outage;
use crate::status::logs::{self, LogLine, Logs};
use crate::status::wording::names;
use crate::text::phrases::count;

const MAX_CAUSES: usize = 4;
const MAX_CLAUSES: usize = 10;

/// The events that one trigger caused.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Incident {
    /// The time of the first event.
    pub time: Option<String>,
    /// The fenced nodes and interrupted services, or else the trigger.
    pub summary: String,
    /// The event with which it began.
    pub trigger: String,
    /// Further failures and changes, and the reasons of the scheduler.
    pub because: Vec<String>,
    /// The lines of logs about its failures, lost nodes and fencing.
    pub log: Vec<LogLine>,
    /// What followed, in order.
    pub then: Vec<String>,
    /// The findings of the lint about the responsible settings.
    pub findings: Vec<String>,
    /// All its events.
    pub events: Vec<Event>,
}

impl Incident {
    /// `next` is the time of the next incident.
    pub(super) fn new(
        group: Group,
        outages: &[Outage<'_>],
        logs: &Logs,
        next: Option<i64>,
    ) -> Self {
        let (events, first) = (&group.events, &group.events[0]);
        let has_trigger = !first.kind.is_action() && first.certainty != Certainty::Planned;
        let trigger = if has_trigger {
            first.message.clone()
        } else {
            let is_start = events.iter().all(|event| {
                matches!(
                    event.kind,
                    EventKind::Start | EventKind::Promote | EventKind::Attribute
                ) && event.certainty != Certainty::Planned
            });
            if is_start {
                "resources started"
            } else {
                "no input shows what caused these actions"
            }
            .to_owned()
        };
        let later = &events[usize::from(has_trigger)..];
        let is_cause = |event: &&Event| match event.kind {
            EventKind::Attribute => {
                first.kind == EventKind::Attribute && event.seconds == first.seconds
            }
            kind => {
                !kind.is_action()
                    && !matches!(
                        kind,
                        EventKind::Fenced | EventKind::Node | EventKind::Quorum
                    )
            }
        };
        let causes = counted(
            later
                .iter()
                .filter(is_cause)
                .map(|event| event.message.clone()),
        );
        let mut because: Vec<_> = causes
            .iter()
            .take(MAX_CAUSES)
            .map(
                |(text, times)| match times + usize::from(*text == trigger) {
                    1 => text.clone(),
                    times => format!("{times} times, {text}"),
                },
            )
            .collect();
        because.extend((causes.len() > MAX_CAUSES).then(|| {
            format!(
                "{} (see --verbose)",
                count(causes.len() - MAX_CAUSES, "more event")
            )
        }));
        because.extend(
            counted(group.reasons.iter().map(|(reason, _)| reason.text.clone()))
                .into_iter()
                .map(|(text, _)| text)
                .take(MAX_CAUSES),
        );
        let mut incident = Self {
            time: first.time.clone(),
            summary: summary(events, outages).unwrap_or_else(|| trigger.clone()),
            trigger,
            because,
            log: Vec::new(),
            then: reactions(later),
            findings: Vec::new(),
            events: group.events,
        };
        incident.quote(logs, next);
        incident
    }

    fn quote(&mut self, logs: &Logs, next: Option<i64>) {
        let Some(start) = self.events[0].seconds else {
            return;
        };
        for event in self
            .events
            .iter()
            .filter(|event| event.failure.is_some())
            .take(MAX_CAUSES)
        {
            if let (Some(resource), Some(node), Some(period)) = (
                &event.resource,
                &event.node,
                event.failure.and_then(|it| it.period),
            ) {
                self.log.extend(logs.of_failure(resource, node, period));
            }
        }
        let mut seen = foldhash::HashSet::default();
        for event in self
            .events
            .iter()
            .rev()
            .filter(|event| matches!(event.kind, EventKind::Lost | EventKind::Fenced))
        {
            let (Some(node), Some(time)) = (&event.node, event.seconds) else {
                continue;
            };
            if event.kind == EventKind::Lost {
                let lines = logs.of_loss(node, time);
                if lines
                    .iter()
                    .any(|line| line.node == *node && line.text.contains("[TOTEM"))
                {
                    self.because.insert(
                        0,
                        format!(
                            "{} was still running, and had lost contact too",
                            quote_value(node)
                        ),
                    );
                }
                self.log.extend(lines);
            }
            if !seen.insert(node) {
                continue;
            }
            let is_done = event.kind == EventKind::Fenced && event.certainty != Certainty::Planned;
            let period = (
                start - 1,
                if is_done {
                    time + 1
                } else {
                    next.unwrap_or(i64::MAX)
                },
            );
            self.log.extend(logs.of_fencing(node, period));
            let failed = logs
                .attempts(period)
                .iter()
                .filter(|it| it.target == node && !it.has_succeeded)
                .count();
            if failed > 0 {
                self.because.push(format!(
                    "{} to fence {} failed",
                    count(failed, "attempt"),
                    quote_value(node)
                ));
            }
        }
        logs::sort(&mut self.log);
    }

    /// Returns the label and text of each line below the summary.
    pub(in crate::status) fn rows(&self) -> Vec<(&'static str, String)> {
        let mut rows = Vec::from_iter(
            (self.trigger != self.summary).then(|| ("trigger", self.trigger.clone())),
        );
        rows.extend(self.because.iter().map(|text| ("because", text.clone())));
        rows.extend(self.log.iter().map(|line| ("log", line.describe())));
        rows.extend((!self.then.is_empty()).then(|| ("then", self.then.join("; "))));
        rows.extend(self.findings.iter().map(|text| ("finding", text.clone())));
        rows
    }
}

/// Returns each text once, with the number of its occurrences.
fn counted(texts: impl Iterator<Item = String>) -> Vec<(String, usize)> {
    let mut counts: Vec<(String, usize)> = Vec::new();
    for text in texts {
        match counts.iter_mut().find(|(known, _)| *known == text) {
            Some((_, times)) => *times += 1,
            None => counts.push((text, 1)),
        }
    }
    counts
}

fn fenced(event: &Event) -> String {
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

fn summary(events: &[Event], outages: &[Outage<'_>]) -> Option<String> {
    let mut parts: Vec<_> = events
        .iter()
        .filter(|event| event.kind == EventKind::Fenced)
        .map(fenced)
        .collect();
    // A node is gone for some seconds before the others notice.
    let since = if events.iter().any(|event| event.kind == EventKind::Lost) {
        " from the detection"
    } else {
        ""
    };
    for has_ended in [true, false] {
        let own = outages
            .iter()
            .filter(|outage| outage.end.is_some() == has_ended);
        let longest = own
            .clone()
            .filter_map(|outage| Some(outage.end? - outage.start + 1))
            .max();
        let (subject, verb) = match &counted(own.map(|outage| outage.service.clone()))[..] {
            [] => continue,
            [(only, _)] => (quote_value(only), "was"),
            all => (count(all.len(), "service"), "were"),
        };
        parts.push(match longest {
            Some(seconds @ ..600) => format!("{subject} {verb} down for up to {seconds}s{since}"),
            Some(seconds) => format!(
                "{subject} {verb} down for up to {} minutes",
                seconds / 60 + 1
            ),
            None => format!("{subject} went down"),
        });
    }
    (!parts.is_empty()).then(|| parts.join("; "))
}

/// Describes the actions. Resources share a clause if the same happened to them between two events of nodes.
fn reactions(events: &[Event]) -> Vec<String> {
    let mut clauses: Vec<(Vec<&String>, String)> = Vec::new();
    for (at, event) in events.iter().enumerate() {
        let starts_again = || {
            events[at..]
                .iter()
                .any(|it| it.resource == event.resource && it.kind == EventKind::Start)
        };
        match (event.kind, &event.resource) {
            (EventKind::Fenced, _) => clauses.push((Vec::new(), fenced(event))),
            (EventKind::Node | EventKind::Quorum, _) => {
                clauses.push((Vec::new(), event.message.clone()));
            }
            (EventKind::Stop, _) if event.certainty == Certainty::Inferred || starts_again() => {}
            (kind, Some(id)) if kind.is_action() => {
                let mut open = clauses.iter_mut().rev().take_while(|(ids, text)| {
                    !ids.is_empty() && (!ids.contains(&id) || *text == event.predicate)
                });
                match open.find(|(_, text)| *text == event.predicate) {
                    Some((ids, _)) if ids.contains(&id) => {}
                    Some((ids, _)) => ids.push(id),
                    None => clauses.push((vec![id], event.predicate.clone())),
                }
            }
            _ => {}
        }
    }
    let mut texts: Vec<_> = clauses
        .iter()
        .map(|(ids, text)| match text.strip_prefix("was ") {
            _ if ids.is_empty() => text.clone(),
            Some(rest) if ids.len() > 1 => format!("{} were {rest}", names(ids)),
            _ => format!("{} {text}", names(ids)),
        })
        .collect();
    if texts.len() > MAX_CLAUSES {
        let rest = texts.split_off(MAX_CLAUSES - 1);
        texts.push(truncated_list(rest.iter(), 1));
    }
    if events
        .iter()
        .any(|event| event.certainty == Certainty::Planned)
    {
        texts.push("no file shows the result".to_owned());
    }
    texts
}
