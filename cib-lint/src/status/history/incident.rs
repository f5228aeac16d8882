//! Describes a group of events: the harm, the trigger, the reasons, and what Pacemaker did.

use cib_model::text::quote_value;
use serde::Serialize;

use super::clauses::{self, Clause};
use super::event::{Certainty, Event, EventKind};
use super::evidence::Evidence;
use super::grouping::Group;
use super::reaction::Reason;
use super::rows::{self, Detail, Row, Trigger};
use super::summary;
use super::timeline::Outage;
use crate::status::logs::LogLine;
use crate::text::phrases::count;

const MAX_CAUSES: usize = 4;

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
    /// The incident as one list in order of time.
    #[serde(skip)]
    pub(in crate::status) rows: Vec<Row>,
}

impl Incident {
    pub(super) fn new(
        group: Group,
        outages: &[Outage<'_>],
        evidence: Evidence,
        findings: Vec<String>,
        detail: Detail,
    ) -> Self {
        let events = &group.events;
        let missing_trigger = missing_trigger(&group, &evidence.help);
        let trigger = missing_trigger
            .clone()
            .unwrap_or_else(|| events[0].message.clone());
        let reasons = reasons(&group, &evidence);
        let clauses = clauses::of(events);
        // The first clause is the trigger, unless that is missing.
        let later = match clauses.split_first() {
            Some((_, later)) if missing_trigger.is_none() => later,
            _ => &clauses,
        };
        let harm = summary::of(events, outages);
        let trigger_row = match missing_trigger {
            None => Trigger::FirstEvent,
            Some(_) if harm.is_none() => Trigger::InHeading,
            Some(text) => Trigger::Missing(text),
        };
        let summary = harm.unwrap_or_else(|| trigger.clone());
        let mut rows = rows::of(events, trigger_row, &reasons, &evidence, detail);
        // A single event needs no list.
        if events.len() == 1
            && rows.len() == 1
            && summary == events[0].message
            && detail == Detail::Brief
        {
            rows.clear();
        }
        rows.extend(findings.iter().map(|text| Row::new("finding", text)));
        Self {
            time: events[0].time.clone(),
            summary,
            trigger,
            because: causes(events, later, &reasons, &evidence),
            then: clauses::reactions(later),
            log: evidence.lines,
            findings,
            rows,
            events: group.events,
        }
    }

    /// Returns the time beside the summary. That starts with the fencing, if there was one.
    pub(in crate::status) fn headline_time(&self) -> Option<&str> {
        let fencing = self.events.iter().find(|event| event.is_done_fencing());
        fencing.map_or(&self.time, |event| &event.time).as_deref()
    }

    /// Returns how much the incident matters: a fencing most, then an outage.
    #[cfg(feature = "html")]
    pub(in crate::status) fn weight(&self) -> (bool, bool) {
        let has_fencing = self
            .events
            .iter()
            .any(|event| event.kind == EventKind::Fenced);
        (has_fencing, self.summary != self.trigger)
    }
}

/// Returns the reasons from the logs and those of the scheduler, each once.
fn reasons(group: &Group, evidence: &Evidence) -> Vec<Reason> {
    let mut reasons = evidence.reasons.clone();
    for (reason, _) in &group.reasons {
        let is_its_restart = |event: &Event| {
            event.kind == EventKind::Restart && event.subject() == Some(&reason.subject)
        };
        // The scheduler has planned a restart that did not happen.
        if reason.is_for_restart && !group.events.iter().any(is_its_restart) {
            continue;
        }
        if !reasons.iter().any(|known| known.text == reason.text) {
            reasons.push(reason.clone());
        }
    }
    reasons
}

/// Says what is known instead if the first event is not the trigger.
fn missing_trigger(group: &Group, help: &str) -> Option<String> {
    let events = &group.events;
    let first = &group.events[0];
    if let (Some(_), Some(node)) = (&first.requested_on, &first.node) {
        let node = quote_value(node);
        return Some(format!("no input shows why {node} was fenced; {help}"));
    }
    // Something has made the cluster start or stop the resource.
    if group.follows_gap && first.failure.is_some_and(|failure| !failure.is_monitor) {
        return Some("no input shows what led to this".to_owned());
    }
    if !first.kind.is_action() && first.certainty != Certainty::Planned {
        return None;
    }

    let is_start = events.iter().all(|event| {
        matches!(
            event.kind,
            EventKind::Start | EventKind::Promote | EventKind::Attribute
        ) && event.certainty != Certainty::Planned
    });
    let text = if is_start {
        "resources started"
    } else {
        "no input shows what caused these actions"
    };
    Some(text.to_owned())
}

/// Returns the further failures and changes, and the reasons of the scheduler.
fn causes(
    events: &[Event],
    later: &[Clause<'_>],
    reasons: &[Reason],
    evidence: &Evidence,
) -> Vec<String> {
    let causes: Vec<_> = later.iter().filter(|clause| clause.is_cause()).collect();
    let mut texts: Vec<_> = causes
        .iter()
        .take(MAX_CAUSES)
        .map(|clause| clause.text())
        .collect();
    if causes.len() > MAX_CAUSES {
        texts.push(format!(
            "{} (see --verbose)",
            count(causes.len() - MAX_CAUSES, "more event")
        ));
    }
    // A move back after the recovery is a consequence of the fencing, and so is its reason.
    let fenced = events
        .iter()
        .find(|event| event.is_done_fencing())
        .and_then(|event| event.seconds);
    let reasons = reasons
        .iter()
        .filter(|reason| fenced.is_none() || reason.time < fenced);
    texts.extend(reasons.take(MAX_CAUSES).map(|reason| reason.text.clone()));
    texts.extend(
        evidence
            .failed_attempts
            .iter()
            .map(|(_, text)| text.clone()),
    );
    texts
}
