//! Reduces a series to its differences, with only a few inputs in memory at a time.

use cib_model::value::DateTime;

use super::event::{Event, EventKind};
use super::moment::Moment;
use super::reaction::Reason;
use super::series::{Header, Series};
use super::{changes, events};
use crate::linter::threads;

/// The number of inputs that are read in parallel.
const BATCH: usize = 64;

/// What is new in one input.
#[derive(Default)]
pub(super) struct Step {
    pub(super) file: usize,
    pub(super) time: Option<i64>,
    pub(super) events: Vec<Event>,
    /// The resources and nodes that the scheduler wants to act on.
    pub(super) pending: Vec<String>,
    /// Those of them for which this is a new decision.
    pub(super) planned: Vec<String>,
    /// Whether a new decision stops, moves or demotes something.
    pub(super) is_disruptive: bool,
    pub(super) reasons: Vec<Reason>,
    /// The nodes of the services that have changed or restarted. `None` for a deleted one.
    pub(super) serving: Vec<(String, Option<Vec<String>>)>,
    /// The services that moved without a stop.
    pub(super) migrated: Vec<String>,
}

/// Returns one step for each input, and a last one with the actions whose result is in no file.
pub(super) fn steps(series: &Series<'_>, headers: &[Header], now: DateTime) -> Vec<Step> {
    let (mut steps, mut last) = (Vec::new(), None);
    for batch in headers.chunks(BATCH) {
        let indexes: Vec<_> = (0..batch.len()).collect();
        let read = |at: &usize| {
            series.with_cluster(batch[*at].file, |cluster| {
                Moment::new(&batch[*at], cluster, now)
            })
        };
        for new in threads::map(threads::available(), &indexes, || read)
            .into_iter()
            .flatten()
        {
            steps.push(Step::new(series, last.as_ref(), &new));
            last = Some(new);
        }
    }
    if let Some(last) = last {
        let events = if last.time.is_some() {
            last.reaction.planned
        } else {
            Vec::new()
        };
        steps.push(Step {
            file: last.header.file,
            events,
            ..Step::default()
        });
    }
    steps
}

impl Step {
    fn new(series: &Series<'_>, old: Option<&Moment<'_>>, new: &Moment<'_>) -> Self {
        let mut step = Self {
            file: new.header.file,
            time: new.time,
            reasons: new.reaction.reasons.clone(),
            ..Self::default()
        };
        step.events = old.map_or_else(|| events::initial(new), |old| events::between(old, new));
        if let Some(old) = old {
            if old.header.version[..2] != new.header.version[..2] {
                let is_single = old.header.version[1].checked_add(1) == Some(new.header.version[1]);
                let changes = series.with_cluster(old.header.file, |before| {
                    series.with_cluster(step.file, |after| {
                        changes::between(before, after, new.time, is_single)
                    })
                });
                step.events.extend(changes.into_iter().flatten().flatten());
            }
            if step.has_gap() {
                step.events
                    .splice(..0, old.reaction.planned.iter().cloned());
            } else {
                step.events.extend(events::attributes(old, new));
            }
        }
        let old = old.filter(|_| !step.has_gap());
        let has_event = |id: &String| {
            step.events.iter().any(|event| {
                event.resource.as_ref() == Some(id) && event.kind != EventKind::Attribute
            })
        };
        for event in &new.reaction.planned {
            let Some(subject) = event.subject() else {
                continue;
            };
            step.pending.push(subject.clone());
            let is_known = old.is_some_and(|old| {
                old.reaction
                    .planned
                    .iter()
                    .any(|it| it.message == event.message)
            });
            // The start that is left of a move is no new decision.
            let is_remainder = matches!(event.kind, EventKind::Start | EventKind::Promote)
                && old.is_some_and(|old| old.reaction.concerns(subject));
            let has_ended = step.events.iter().any(|it| {
                it.subject() == Some(subject)
                    && (it.kind == event.kind || it.kind == EventKind::Failure)
            });
            if has_ended || !(is_known || is_remainder) {
                step.planned.push(subject.clone());
                step.is_disruptive |= !matches!(event.kind, EventKind::Start | EventKind::Promote);
            }
        }
        step.reasons
            .retain(|reason| step.planned.contains(&reason.subject));
        for service @ (id, nodes) in &new.serving {
            if old.is_none_or(|old| !old.serving.contains(service)) || has_event(id) {
                step.serving.push((id.clone(), Some(nodes.clone())));
            }
            if nodes.iter().any(|node| {
                new.actions
                    .get(&(id.clone(), node.clone()))
                    .is_some_and(|it| it.task == "migrate_from")
            }) {
                step.migrated.push(id.clone());
            }
        }
        for (id, _) in old.iter().flat_map(|old| &old.serving) {
            if !new.serving.iter().any(|(other, _)| other == id) {
                step.serving.push((id.clone(), None));
            }
        }
        step
    }

    pub(super) fn has_gap(&self) -> bool {
        self.events.iter().any(|event| event.kind == EventKind::Gap)
    }
}
