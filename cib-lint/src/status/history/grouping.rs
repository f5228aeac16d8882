//! Groups events by their trigger. An action belongs to the trigger after which the scheduler first planned it.

use foldhash::HashMap;

use super::event::{Event, EventKind, Source};
use super::reaction::Reason;
use super::step::Step;

/// The seconds within which two events can have the same cause.
const AT_ONCE: i64 = 3;
/// The seconds within which an event can be an effect of the one before.
const SOON: i64 = 60;
/// The seconds within which a node is back from a reboot.
pub(super) const REBOOT: i64 = 900;

/// The events of one incident. The first is its trigger, if an input shows that.
#[derive(Default)]
pub(super) struct Group {
    pub(super) events: Vec<Event>,
    /// Each reason, with the index of its file.
    pub(super) reasons: Vec<(Reason, usize)>,
    pub(super) file: usize,
    /// Whether it begins in the first input after a gap.
    pub(super) follows_gap: bool,
    /// The time of the last event, apart from attributes.
    end: Option<i64>,
}

impl Group {
    pub(super) fn is_gap(&self) -> bool {
        self.events
            .first()
            .is_some_and(|first| first.kind == EventKind::Gap)
    }

    fn ended_within(&self, seconds: i64, time: Option<i64>) -> bool {
        self.end
            .zip(time)
            .is_none_or(|(end, time)| time - end <= seconds)
    }

    /// Returns whether an event that could be a trigger continues this incident instead.
    fn continues_with(&self, event: &Event, step: &Step) -> bool {
        use EventKind::{
            Attribute, Cleanup, Configuration, Failure, Fenced, Gap, Lost, Node, Quorum, Split,
        };
        let is_within = |seconds| self.ended_within(seconds, event.seconds);
        let Some(first) = self.events.first().filter(|first| first.kind != Gap) else {
            return false;
        };

        let is_simultaneous = first
            .seconds
            .zip(event.seconds)
            .map_or(self.file == step.file, |(first, time)| {
                time - first <= AT_ONCE
            });
        let of_node = || {
            self.events
                .iter()
                .filter(|it| matches!(it.kind, Lost | Fenced | Node) && it.node == event.node)
        };
        match event.kind {
            Gap | Split => false,
            Failure => {
                is_simultaneous
                    || (first.kind == Failure
                        && (&first.resource, &first.node) == (&event.resource, &event.node)
                        && is_within(SOON))
            }
            Lost | Fenced => {
                (matches!(first.kind, Lost | Split | Fenced) && is_simultaneous)
                    || (of_node().next_back().is_some_and(|it| it.kind == Lost)
                        && is_within(REBOOT))
            }
            // A node leaves with two events, and returns with a third.
            Node => {
                (first.kind == Node && is_simultaneous)
                    || ((1..3).contains(&of_node().count()) && is_within(REBOOT))
            }
            Quorum => is_within(SOON),
            // Agents set attributes when they start and stop.
            Attribute => {
                step.planned.is_empty()
                    || is_within(AT_ONCE)
                    || (!step.is_disruptive && is_within(SOON))
            }
            Configuration | Cleanup => {
                is_simultaneous && self.events.iter().all(|it| it.kind == event.kind)
            }
            kind => kind.is_action() && is_within(5 * SOON),
        }
    }
}

pub(super) fn group(steps: Vec<Step>) -> Vec<Group> {
    let mut groups: Vec<Group> = Vec::new();
    let mut owners: HashMap<String, usize> = HashMap::default();
    // The time and the subjects of the last decisions that had no trigger.
    let mut unexplained: (Option<i64>, Vec<String>) = (None, Vec::new());
    for mut step in steps {
        let mut latest_trigger = None;
        let follows_gap = step.has_gap();
        for event in std::mem::take(&mut step.events) {
            if event.source == Source::Gap
                && let Some(gap) = groups.iter_mut().rfind(|group| group.is_gap())
            {
                gap.events.push(event);
                continue;
            }

            let is_result = event.kind.is_action()
                || matches!(event.kind, EventKind::Fenced | EventKind::Lost)
                || event.failure.is_some_and(|it| !it.is_monitor);
            let owner = event
                .subject()
                .and_then(|subject| owners.get(subject))
                .copied()
                .filter(|_| is_result);
            let continues = groups
                .last()
                .is_some_and(|last| last.continues_with(&event, &step));
            if owner.is_none() && !continues {
                if let Some(last) = groups.last_mut() {
                    last.events.shrink_to_fit();
                }
                groups.push(Group {
                    file: step.file,
                    follows_gap,
                    ..Group::default()
                });
            }
            let at = owner.unwrap_or(groups.len() - 1);
            // What starts after an unplanned fencing is its result, whatever was planned before.
            if event.kind == EventKind::Fenced && owner.is_none() {
                owners.clear();
            }
            // A cleanup removes the fail count before the failure, and the scheduler reacts in between.
            let delay = event
                .seconds
                .zip(unexplained.0)
                .map(|(now, then)| now - then);
            if event.kind == EventKind::Cleanup && delay.is_some_and(|delay| delay <= AT_ONCE) {
                owners.extend(unexplained.1.drain(..).map(|subject| (subject, at)));
            }
            // After a gap, an input also shows old events, to which the scheduler has long reacted.
            let age = step.time.zip(event.seconds).map(|(now, then)| now - then);
            let is_old = step.lacks_predecessor && age.is_some_and(|age| age > SOON);
            if event.kind == EventKind::Gap {
                (owners, latest_trigger) = (HashMap::default(), None);
            } else if !event.kind.is_action() && !is_old {
                latest_trigger = latest_trigger.max(Some(at));
            }
            let group = &mut groups[at];
            if event.kind != EventKind::Attribute || group.events.is_empty() {
                group.end = group.end.max(event.seconds);
            }
            group.events.push(event);
        }

        owners.retain(|subject, _| step.pending.contains(subject));
        if step.planned.is_empty() {
            continue;
        }

        if latest_trigger.is_none() {
            unexplained = (step.time, step.planned.clone());
        }
        let is_open = |last: &Group| last.ended_within(SOON, step.time) && !last.is_gap();
        if latest_trigger.is_none() && !groups.last().is_some_and(is_open) {
            groups.push(Group {
                file: step.file,
                end: step.time,
                ..Group::default()
            });
        }
        let at = latest_trigger.unwrap_or(groups.len() - 1);
        groups[at]
            .reasons
            .extend(step.reasons.into_iter().map(|reason| (reason, step.file)));
        owners.extend(step.planned.into_iter().map(|subject| (subject, at)));
    }

    groups.retain(|group| !group.events.is_empty());
    groups
}
