//! Where each service ran over time.

use super::event::{Certainty, Event, EventKind, Source};
use super::step::Step;

/// The nodes of a service from a time on. Empty while it is down, and `None` if that is not known or it does not exist.
pub(super) type Phase = (i64, Option<Vec<String>>);

#[derive(Debug, Clone, Default)]
pub(in crate::status) struct Timeline {
    pub(super) lanes: Vec<(String, Vec<Phase>)>,
}

/// A time in which a service that had been running was down.
pub(super) struct Outage<'t> {
    pub(super) service: &'t String,
    pub(super) start: i64,
    /// `None` if no file shows its next start.
    pub(super) end: Option<i64>,
    /// The first time at which a file shows it running again, which can be after a gap.
    pub(super) over_by: Option<i64>,
}

impl Timeline {
    pub(super) fn new(steps: &[Step]) -> Self {
        let mut timeline = Self::default();
        let mut previous = None;
        for step in steps {
            let latest = step.events.iter().filter_map(|event| event.seconds).max();
            let Some(now) = step.time.or(latest.max(previous)) else {
                continue;
            };

            let before = previous.replace(now).unwrap_or(now);
            for (id, phases) in &mut timeline.lanes {
                let is_planned = |event: &Event| {
                    event.certainty == Certainty::Planned && event.resource.as_ref() == Some(id)
                };
                add_logged(phases, id, step);
                if step.has_gap() || step.events.iter().any(is_planned) {
                    push(phases, before, None);
                }
            }

            for (id, node) in &step.stranded {
                if !timeline.lanes.iter().any(|(own, _)| own == id) {
                    timeline.lanes.push((id.clone(), Vec::new()));
                }
                for (_, phases) in timeline.lanes.iter_mut().filter(|(own, _)| own == id) {
                    push(phases, now, Some(vec![node.clone()]));
                }
            }

            for (id, nodes) in &step.serving {
                match (timeline.lanes.iter_mut().find(|(own, _)| own == id), nodes) {
                    (Some((_, phases)), Some(nodes)) => {
                        update(phases, id, nodes, step, (before, now));
                    }
                    (Some((_, phases)), None) => push(phases, now, None),
                    (None, _) => timeline
                        .lanes
                        .push((id.clone(), vec![(now, nodes.clone())])),
                }
            }
        }
        timeline
    }

    pub(super) fn outages(&self) -> Vec<Outage<'_>> {
        let mut outages = Vec::new();
        for (service, phases) in &self.lanes {
            for (at, (start, nodes)) in phases.iter().enumerate().skip(1) {
                if nodes.as_ref().is_some_and(Vec::is_empty) && phases[at - 1].1.is_some() {
                    let end = phases
                        .get(at + 1)
                        .filter(|(_, nodes)| nodes.is_some())
                        .map(|(time, _)| *time);
                    let running = phases[at..]
                        .iter()
                        .find(|(_, nodes)| nodes.as_ref().is_some_and(|it| !it.is_empty()));
                    outages.push(Outage {
                        over_by: running.map(|(time, _)| *time),
                        service,
                        start: *start,
                        end,
                    });
                }
            }
        }
        outages
    }
}

fn push(phases: &mut Vec<Phase>, time: i64, nodes: Option<Vec<String>>) {
    match phases.last() {
        Some((_, last)) if *last == nodes => {}
        last => phases.push((last.map_or(time, |(last, _)| time.max(*last)), nodes)),
    }
}

/// Adds the last action on a service that only a log confirms.
fn add_logged(phases: &mut Vec<Phase>, id: &String, step: &Step) {
    let mut events = step.events.iter();
    let last =
        events.rfind(|event| event.source == Source::Record && event.resource.as_ref() == Some(id));
    let Some((event, time)) = last.and_then(|event| Some((event, event.seconds?))) else {
        return;
    };
    let is_down = phases
        .last()
        .is_some_and(|(_, nodes)| nodes.as_ref().is_some_and(Vec::is_empty));
    // The log does not tell where the other instances of a clone run.
    let is_known = event.kind.brings_up() && (is_down || event.kind == EventKind::Move);
    push(
        phases,
        time,
        is_known.then(|| Vec::from_iter(event.node.clone())),
    );
}

/// Adds what a step did to a service, between the times of two inputs.
fn update(
    phases: &mut Vec<Phase>,
    id: &String,
    nodes: &[String],
    step: &Step,
    (before, now): (i64, i64),
) {
    use EventKind::{Demote, Failure, Fenced, Lost, Move, Node, Promote, Restart, Start, Stop};
    // It can come up and fail again between two inputs.
    let last_start = step
        .events
        .iter()
        .rfind(|event| event.kind.brings_up() && event.resource.as_ref() == Some(id));
    if let Some(start) = last_start
        && start.certainty != Certainty::Planned
        && nodes.is_empty()
        && phases
            .last()
            .is_some_and(|(_, old)| old.as_ref().is_none_or(Vec::is_empty))
        && step.events.iter().any(|event| {
            matches!(event.kind, Failure | Lost)
                && event.node == start.node
                && event.resource.as_ref().is_none_or(|own| own == id)
        })
    {
        push(
            phases,
            start.seconds.unwrap_or(before),
            Some(Vec::from_iter(start.node.clone())),
        );
    }
    let old = phases
        .last()
        .and_then(|(_, nodes)| nodes.clone())
        .unwrap_or_default();
    let times = |kinds: &[EventKind], nodes: &[String]| -> Vec<i64> {
        let own = step.events.iter().filter(|event| {
            kinds.contains(&event.kind) && event.resource.as_ref().is_none_or(|it| it == id)
        });
        own.filter(|event| event.node.as_ref().is_some_and(|node| nodes.contains(node)))
            .map(|event| event.seconds.unwrap_or(now))
            .collect()
    };
    let went_down = times(&[Failure, Stop, Demote, Lost, Fenced, Node], &old)
        .into_iter()
        .min();
    let came_up = times(&[Start, Restart, Move, Promote], nodes)
        .into_iter()
        .max();
    // A cleanup erases the history, so a service seems to be down until it is probed.
    if nodes.is_empty() && !old.is_empty() && went_down.is_none() {
        return;
    }

    let has_stayed = old.iter().any(|node| {
        nodes.contains(node) && times(&[Restart, Promote], std::slice::from_ref(node)).is_empty()
    });
    if !old.is_empty() && !has_stayed && !step.migrated.contains(id) {
        // The start of a restart overwrites its stop, which came after the trigger.
        let expiries = step
            .events
            .iter()
            .filter(|event| matches!(event.kind, EventKind::Expiry | EventKind::Cleanup));
        let trigger = expiries
            .filter_map(|event| event.seconds)
            .filter(|time| Some(*time) <= came_up)
            .max();
        push(
            phases,
            went_down
                .filter(|time| came_up.is_none_or(|up| *time <= up))
                .or(trigger)
                .unwrap_or(before),
            Some(Vec::new()),
        );
    }
    push(
        phases,
        came_up.or(went_down).unwrap_or(now),
        Some(nodes.to_vec()),
    );
}
