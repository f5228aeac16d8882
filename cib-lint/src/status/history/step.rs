//! The difference between an input and the one before it.

use super::event::{Event, EventKind, Source};
use super::moment::{Moment, Presence};
use super::reaction::Reason;
use super::series::Series;
use super::{changes, events, gap};

/// What is new in one input.
#[derive(Default)]
pub(super) struct Step {
    pub(super) file: usize,
    pub(super) time: Option<i64>,
    /// The node that saved the input.
    pub(super) dc: String,
    /// Whether the input before this one is missing, or there is none.
    pub(super) lacks_predecessor: bool,
    pub(super) events: Vec<Event>,
    /// The resources and nodes that the scheduler wants to act on.
    pub(super) pending: Vec<String>,
    /// Those of them for which this is a new decision.
    pub(super) planned: Vec<String>,
    /// Whether a new decision stops, moves or demotes something.
    pub(super) is_disruptive: bool,
    pub(super) reasons: Vec<Reason>,
    /// The nodes of the services that have changed or restarted. `None` for a deleted one, or if they are not known.
    pub(super) serving: Vec<(String, Option<Vec<String>>)>,
    /// The services that went down with a lost node, and that node. Only needed without a predecessor.
    pub(super) stranded: Vec<(String, String)>,
    /// The services that moved without a stop.
    pub(super) migrated: Vec<String>,
}

impl Step {
    pub(super) fn new(series: &Series<'_>, old: Option<&Moment<'_>>, new: &Moment<'_>) -> Self {
        let gap = old.and_then(|old| gap::between(old, new, &series.absent_nodes));
        let predecessor = old.filter(|_| gap.is_none());
        let mut step = Self {
            file: new.header.file,
            time: new.time,
            dc: new.header.dc.clone(),
            lacks_predecessor: predecessor.is_none(),
            ..Self::default()
        };
        let mut changes = old.map_or_default(|old| changes_of(series, old, new));
        if let Some(old) = predecessor {
            step.events = events::between(old, new);
            step.events.extend(changes);
            step.events.extend(events::attributes(old, new));
        } else {
            if let (Some(old), Some(gap)) = (old, gap) {
                step.events.clone_from(&old.reaction.planned);
                step.events.push(gap);
                // A change resets `num_updates`, and gives an input at once. Any other is older than this input.
                if !is_single_change(old, new) || new.header.version[2] > 0 {
                    for change in &mut changes {
                        (change.source, change.seconds, change.time) =
                            (Source::Gap, old.time, None);
                    }
                }
            }
            step.events.extend(changes);
            step.events.extend(events::without_predecessor(old, new));
        }
        step.add_decisions(predecessor, new);
        step.add_services(predecessor, new);
        step
    }

    /// Returns the step after the last input, with the actions whose result is in no file.
    pub(super) fn after(last: &Moment<'_>) -> Self {
        Self {
            file: last.header.file,
            lacks_predecessor: true,
            events: last.time.map_or_default(|_| last.reaction.planned.clone()),
            ..Self::default()
        }
    }

    /// Records what the scheduler wants to do, and which of that is new.
    fn add_decisions(&mut self, old: Option<&Moment<'_>>, new: &Moment<'_>) {
        let earlier = old.map_or(&[][..], |old| &old.reaction.planned);
        for event in &new.reaction.planned {
            let Some(subject) = event.subject() else {
                continue;
            };

            self.pending.push(subject.clone());
            let is_start = matches!(event.kind, EventKind::Start | EventKind::Promote);
            let is_known = earlier.iter().any(|old| old.message == event.message);
            // The start that is left of a move is no new decision.
            let is_remainder = is_start
                && earlier
                    .iter()
                    .any(|old| old.subject() == Some(subject) && old.kind != EventKind::Stop);
            let has_ended = self.events.iter().any(|done| {
                done.subject() == Some(subject)
                    && (done.kind == event.kind
                        || done.kind == EventKind::Failure
                        || (event.kind == EventKind::Start && done.kind.brings_up()))
            });
            // A lost node overturns the decisions about its resources.
            let is_overturned = self.events.iter().any(|lost| {
                lost.kind == EventKind::Lost
                    && earlier
                        .iter()
                        .any(|old| old.resource.as_ref() == Some(subject) && old.node == lost.node)
            });
            if has_ended || is_overturned || !(is_known || is_remainder) {
                self.planned.push(subject.clone());
                self.is_disruptive |= !is_start;
            }
        }

        self.reasons.clone_from(&new.reaction.reasons);
        self.reasons
            .retain(|reason| self.planned.contains(&reason.subject));
    }

    /// Records where the services run that have changed.
    fn add_services(&mut self, old: Option<&Moment<'_>>, new: &Moment<'_>) {
        let has_event = |id: &String| {
            self.events.iter().any(|event| {
                event.resource.as_ref() == Some(id) && event.kind != EventKind::Attribute
            })
        };
        let is_blind = old.is_none() && new.nodes.values().any(|node| node.is_unseen);

        for service @ (id, nodes) in &new.serving {
            // A node that starts alone does not know what its peers run.
            if is_blind && nodes.is_empty() {
                self.serving.push((id.clone(), None));
                continue;
            }

            if old.is_none_or(|old| !old.serving.contains(service)) || has_event(id) {
                self.serving.push((id.clone(), Some(nodes.clone())));
            }
            if old.is_none() && nodes.is_empty() {
                let is_lost = |node| {
                    new.nodes
                        .get(node)
                        .is_some_and(|node| matches!(node.presence, Presence::Lost(_)))
                };
                let mut places = new.instances.keys();
                self.stranded.extend(
                    places
                        .find(|(resource, node)| resource == id && is_lost(node))
                        .cloned(),
                );
            }
            if nodes.iter().any(|node| {
                new.actions
                    .get(&(id.clone(), node.clone()))
                    .is_some_and(|it| it.task == "migrate_from")
            }) {
                self.migrated.push(id.clone());
            }
        }

        for (id, _) in old.iter().flat_map(|old| &old.serving) {
            if !new.serving.iter().any(|(other, _)| other == id) {
                self.serving.push((id.clone(), None));
            }
        }
    }

    pub(super) fn has_gap(&self) -> bool {
        self.events.iter().any(|event| event.kind == EventKind::Gap)
    }

    /// Lets the gap of this step begin after an event that a record has confirmed.
    pub(super) fn postpone_gap(&mut self, time: i64) {
        let is_of_gap =
            |event: &mut Event| event.kind == EventKind::Gap || event.source == Source::Gap;
        let mut of_gap: Vec<_> = self.events.extract_if(.., is_of_gap).collect();
        for event in &mut of_gap {
            event.seconds = event.seconds.max(Some(time));
            if event.kind == EventKind::Gap {
                event.set_time(event.seconds);
            }
        }
        self.events.extend(of_gap);
    }
}

/// Returns the index of the step that covers a time.
pub(super) fn index_at(steps: &[Step], time: i64) -> usize {
    let index = steps.partition_point(|step| step.time.is_some_and(|own| own < time));
    index.min(steps.len().saturating_sub(1))
}

fn is_single_change(old: &Moment<'_>, new: &Moment<'_>) -> bool {
    old.header.version[1].checked_add(1) == Some(new.header.version[1])
}

/// Returns the changes of the configuration between two moments.
fn changes_of(series: &Series<'_>, old: &Moment<'_>, new: &Moment<'_>) -> Vec<Event> {
    if old.header.version[..2] == new.header.version[..2] {
        return Vec::new();
    }
    let changes = series.with_cluster(old.header.file, |before| {
        series.with_cluster(new.header.file, |after| {
            changes::between(before, after, new.time, is_single_change(old, new))
        })
    });
    changes.into_iter().flatten().flatten().collect()
}
