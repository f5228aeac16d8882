//! Decides which side was lost where only the files of one side are at hand. In a split, each side has lost the other.

use cib_model::text::quote_value;

use super::event::{Certainty, Event, EventKind, Source};
use super::grouping::REBOOT;
use super::step::{Step, index_at};
use crate::status::logs::Logs;
use crate::status::wording::names;

/// The seconds within which all nodes notice the same loss.
const SAME_LOSS: u64 = 30;
/// The seconds from a request to fence a node until corosync has lost it.
const FENCING_TIME: i64 = 120;

/// A cluster node, with its id in corosync.
pub(super) struct Member {
    pub(super) id: String,
    pub(super) name: String,
}

/// Corrects or qualifies each loss whose fencing was only planned. It may be the view of the side that was fenced.
pub(super) fn judge_sides(steps: &mut [Step]) {
    for end in 1..steps.len() {
        let planned = steps[end]
            .events
            .iter()
            .filter(|event| event.kind == EventKind::Fenced && !event.is_done_fencing());
        let targets: Vec<_> = planned.filter_map(|event| event.node.clone()).collect();
        let is_loss = |event: &Event| {
            event.kind == EventKind::Lost
                && event
                    .node
                    .as_ref()
                    .is_some_and(|node| targets.contains(node))
        };
        if targets.is_empty() {
            continue;
        }
        let Some(start) = steps[..end]
            .iter()
            .rposition(|step| step.events.iter().any(is_loss))
        else {
            continue;
        };

        let dc = steps[start].dc.clone();
        let time = steps[start].time;
        let fenced = time.and_then(|time| fencing_after(steps, &dc, time));
        let Some(fenced) = fenced else {
            for event in steps[start]
                .events
                .iter_mut()
                .filter(|event| is_loss(event))
            {
                event.message = seen_from(&event.message, &dc);
            }
            continue;
        };

        // The other side ran on, so nothing that this side has planned or concluded is true.
        steps[start].events.retain(|event| !is_loss(event));
        steps[start].events.insert(0, cut_off(&dc, &targets, time));
        for step in &mut steps[start..end] {
            (step.planned, step.reasons) = (Vec::new(), Vec::new());
            (step.serving, step.stranded) = (Vec::new(), Vec::new());
        }

        steps[end]
            .events
            .retain(|event| event.certainty != Certainty::Planned);
        steps[end].postpone_gap(fenced);
    }
}

/// Adds the losses that corosync has logged in a time that no scheduler input covers.
pub(super) fn add_logged_losses(steps: &mut [Step], logs: &Logs, members: &[Member]) {
    for loss in logs.losses() {
        let index = index_at(steps, loss.time);
        let is_known = |event: &Event| {
            event.kind == EventKind::Lost
                && event
                    .seconds
                    .is_some_and(|time| time.abs_diff(loss.time) <= SAME_LOSS)
        };
        let reporter = members
            .iter()
            .find(|member| loss.is_reported_by(&member.name));
        let Some(reporter) = reporter.map(|member| &member.name) else {
            continue;
        };
        if !steps[index].lacks_predecessor
            || steps.iter().flat_map(|step| &step.events).any(is_known)
        {
            continue;
        }

        let lost: Vec<_> = members
            .iter()
            .filter(|member| loss.ids.contains(&&*member.id))
            .map(|member| member.name.clone())
            .collect();
        // Corosync also loses a node that is fenced for another reason.
        let before = (loss.time - FENCING_TIME, loss.time - 1);
        if lost.iter().any(|node| logs.has_fencing_of(node, before)) {
            continue;
        }

        let is_fenced = |node: &String| fencing_after(steps, node, loss.time).is_some();
        let mut events = Vec::new();
        if is_fenced(reporter) && !lost.iter().any(is_fenced) {
            events.push(cut_off(reporter, &lost, Some(loss.time)));
        } else {
            for node in &lost {
                let mut event = Event::of_node(
                    EventKind::Lost,
                    node,
                    Some(loss.time),
                    "left the cluster unexpectedly",
                );
                if !is_fenced(node) {
                    event.message = seen_from(&event.message, reporter);
                }
                events.push(event);
            }
        }

        for mut event in events {
            event.source = Source::Record;
            steps[index].events.insert(0, event);
        }
    }
}

/// Returns the time at which a node was fenced soon after a loss.
fn fencing_after(steps: &[Step], node: &str, time: i64) -> Option<i64> {
    let events = steps[index_at(steps, time)..]
        .iter()
        .flat_map(|step| &step.events);
    let own = events.filter(|event| event.is_done_fencing() && event.node.as_deref() == Some(node));
    let times = own.filter_map(|event| event.seconds);
    times
        .filter(|fenced| (time..=time + REBOOT).contains(fenced))
        .min()
}

fn cut_off(node: &str, others: &[String], time: Option<i64>) -> Event {
    Event::of_node(
        EventKind::Lost,
        node,
        time,
        &format!("lost contact with {}", names(others)),
    )
}

fn seen_from(message: &str, node: &str) -> String {
    format!("{message}, as seen from {}", quote_value(node))
}
