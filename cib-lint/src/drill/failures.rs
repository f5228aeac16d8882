//! Lists the results of a drill that fail `--fail-on`.

use super::effect::{Effect, Kind, Place, Severity, Subject};
use super::outcome::{Outcome, harms};
use super::sections::events::{informative, label};
use super::{DrillReport, EventKind, PlayedEvent};
use crate::text::phrases::{line, name};

/// The mildest result that fails a drill.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "cli", derive(clap::ValueEnum))]
pub(crate) enum Limit {
    /// An event under "Outages"
    Outage,
    /// Also an event that is not handled correctly, or that has side effects
    Harm,
}

/// Tells whether the user accepts the result of an event, given its label, for a node or resource.
pub(crate) type Accepts<'a> = &'a dyn Fn(&str, &str) -> bool;

/// The results that no known case covers, one line each.
#[derive(Debug, Default)]
pub(crate) struct Verdict {
    pub(crate) failures: Vec<String>,
    /// The events that may fail the drill, depending on what it cannot know.
    pub(crate) undecided: Vec<String>,
}

struct Gate<'g> {
    limit: Limit,
    accepts: Accepts<'g>,
    verdict: Verdict,
}

/// Checks the cold start, the current placement and each event that the table lists.
pub(crate) fn check(report: &DrillReport, limit: Limit, accepts: Accepts<'_>) -> Verdict {
    let mut gate = Gate {
        limit,
        accepts,
        verdict: Verdict::default(),
    };
    let settled = report
        .events
        .iter()
        .filter(|it| matches!(it.event, EventKind::Start | EventKind::Now));

    for event in settled {
        let label = if event.event == EventKind::Start {
            "start"
        } else {
            "now"
        };
        gate.add(label, "", &without_failure(report, event));
    }

    // A resource that is down already does not change in any event.
    let down = report
        .running
        .iter()
        .filter(|it| report.is_gap(it))
        .filter(|instance| {
            report
                .start()
                .is_none_or(|start| !start.placement.contains(instance))
        });
    let mut effects = report.pending_effects();
    for instance in down {
        let effect = Effect {
            kind: Kind::Nowhere,
            place: Place::Unnamed,
            resource: instance.member(),
        };
        if !effects.contains(&effect) {
            effects.push(effect);
        }
    }
    let now = Outcome {
        certain: effects,
        doubt: report.doubt.as_deref(),
        possible: Vec::new(),
    };
    gate.add("now", "", &now);

    for event in informative(report) {
        let subject = event.subject.as_deref().unwrap_or_default();
        let has_node = report.failing_service(event).is_none_or(|it| it.is_clone);
        let node = has_node.then(|| event.affected_node());
        gate.add(
            &label(report, event.event, &[subject], node.as_slice()),
            subject,
            &Outcome::new(report, event),
        );
    }
    gate.verdict
}

/// Returns the problems of the placement after a cold start or the pending actions.
pub(super) fn without_failure<'r>(report: &'r DrillReport, event: &'r PlayedEvent) -> Outcome<'r> {
    let effect = |kind, place, resource| Effect {
        kind,
        place,
        resource,
    };
    let down = event
        .placement
        .iter()
        .filter(|it| report.is_gap(it))
        .map(|it| effect(Kind::Nowhere, Place::Unnamed, it.member()));
    let apart = event.apart.iter().map(|separation| {
        effect(
            Kind::Apart,
            Place::Without(&separation.needs, separation.promoted),
            &separation.resource,
        )
    });
    let endless = event
        .never_settles
        .then(|| effect(Kind::NeverSettles, Place::Unnamed, ""));
    Outcome {
        certain: down
            .chain(apart)
            .chain(endless)
            .chain(harms::without_failure(report, event))
            .collect(),
        doubt: event.reason.as_deref(),
        possible: Vec::new(),
    }
}

impl Gate<'_> {
    /// Checks one event. `subject` is the node or resource that fails, which also stands for effects without a resource.
    fn add(&mut self, event: &str, subject: &str, outcome: &Outcome<'_>) {
        let is_known = |subject: &str| (self.accepts)(event, subject);
        let name_of = |effect: &Effect<'_>| {
            Some(effect.resource)
                .filter(|it| !it.is_empty())
                .unwrap_or(subject)
                .to_owned()
        };
        let fails = |effect: &&Effect<'_>| {
            let is_bad = match effect.kind.severity() {
                Severity::Outage => true,
                _ if effect.kind == Kind::Unfenceable && outcome.severity() == Severity::Outage => {
                    true
                }
                Severity::Risk | Severity::Harm => self.limit == Limit::Harm,
                Severity::Unknown | Severity::Handled => false,
            };
            is_bad && !is_known(&name_of(effect))
        };
        let mut effects: Vec<_> = outcome.certain.iter().filter(fails).collect();
        let possible: Vec<_> = outcome
            .possible
            .iter()
            .map(|it| it.effects.iter().find(fails))
            .collect();
        if effects.is_empty() && !possible.contains(&None) {
            effects.extend(possible.first().copied().flatten());
        }
        let is_open =
            possible.iter().any(Option::is_some) || (possible.is_empty() && !is_known(subject));
        if let Some(doubt) = outcome.doubt.filter(|_| effects.is_empty() && is_open) {
            self.verdict
                .undecided
                .push(format!("{event}: not known, because {}", line(doubt)));
        } else if effects.is_empty() && outcome.has(Kind::FencingDisputed) && !is_known(subject) {
            self.verdict.undecided.push(format!(
                "{event}: not known, because the fencing may not work"
            ));
        }
        self.verdict
            .failures
            .extend(effects.into_iter().map(|effect| {
                let who = Subject {
                    text: name(effect.resource),
                    is_plural: false,
                };
                format!(
                    "{event}: {}",
                    effect.kind.describe(&who, effect.place, None, false)
                )
            }));
    }
}
