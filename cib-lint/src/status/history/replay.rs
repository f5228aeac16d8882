//! Reduces a series to its steps, from the newest input backwards, with only a few in memory at a time.
//!
//! If the history has a start, this ends at the last lull before it: an input after which no earlier incident goes on.

use cib_model::value::DateTime;

use super::event::EventKind;
use super::grouping::REBOOT;
use super::moment::{Moment, Presence};
use super::series::{Header, Series};
use super::step::Step;
use crate::linter::threads;

/// The number of inputs that are read in parallel.
const BATCH: usize = 64;

/// Returns one step for each input that the time from `since` on needs, and a last one with the actions whose result is in no file.
pub(super) fn steps(
    series: &Series<'_>,
    headers: &[Header],
    since: Option<DateTime>,
    now: DateTime,
) -> Vec<Step> {
    let latest_lull = since.and_then(|since| latest_possible_lull(headers, since));
    let moments = headers.rchunks(BATCH).flat_map(|batch| {
        let read = |at: &usize| {
            let header = &batch[*at];
            series.with_cluster(header.file, |cluster| Moment::new(header, cluster, now))
        };
        let indexes: Vec<_> = (0..batch.len()).rev().collect();
        threads::map(threads::available(), &indexes, || read)
    });
    let mut moments = moments.flatten().peekable();

    let mut steps = Vec::from_iter(moments.peek().map(Step::after));
    while let Some(moment) = moments.next() {
        let is_early = moment
            .time
            .zip(latest_lull)
            .is_some_and(|(time, latest)| time <= latest);
        if is_early && is_lull(&moment, &steps) {
            log::debug!(
                "history: starts at {}",
                series.files[moment.header.file].name
            );
            // This step only says where the services run. Its events belong to earlier incidents.
            steps.push(Step {
                events: Vec::new(),
                ..Step::new(series, None, &moment)
            });
            break;
        }
        steps.push(Step::new(series, moments.peek(), &moment));
    }
    steps.reverse();
    steps
}

/// Returns the latest time at which the replay may start. `None` if it needs all inputs.
fn latest_possible_lull(headers: &[Header], since: DateTime) -> Option<i64> {
    // An event without a time belongs to every period. Only the CIB of the running cluster, which is last, may lack one.
    let (_, inputs) = headers.split_last()?;
    if inputs.iter().any(|header| header.time.is_none()) {
        return None;
    }

    // The logs can add an event shortly after a lull, which then starts an incident.
    let mut latest = since.epoch_seconds() - 2 * REBOOT;
    // The outage of a deleted service never ends.
    let mut pairs = headers.array_windows();
    if let Some([before, _]) = pairs.find(|[old, new]| !old.resources.is_subset(&new.resources)) {
        latest = latest.min(before.time? - 1);
    }
    Some(latest)
}

/// Returns whether no incident or outage before this moment reaches into the `later` steps, which are newest first.
fn is_lull(moment: &Moment<'_>, later: &[Step]) -> bool {
    let is_healthy = moment.reaction.planned.is_empty()
        && moment.serving.iter().all(|(_, nodes)| !nodes.is_empty())
        && moment
            .nodes
            .values()
            .all(|node| !matches!(node.presence, Presence::Lost(_)) && !node.is_unseen);
    if !is_healthy {
        return false;
    }

    let is_later = |time: Option<i64>, seconds| {
        time.zip(moment.time)
            .is_some_and(|(time, own)| time > own + seconds)
    };
    let Some(next) = later
        .iter()
        .rfind(|step| !step.events.is_empty() || !step.planned.is_empty())
    else {
        return true;
    };
    // A changed attribute can join the incident before it, however old that is.
    let starts_incident = !next.events.is_empty()
        && next
            .events
            .iter()
            .all(|event| is_later(event.seconds, REBOOT) && event.kind != EventKind::Attribute);

    // An input can also reveal an old event, as after a gap.
    let mut events = later.iter().flat_map(|step| &step.events);
    starts_incident && events.all(|event| is_later(event.seconds, 0))
}
