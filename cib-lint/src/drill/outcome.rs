//! The outcome of an event: its certain effects, and those that depend on promotion scores.

mod changes;
pub(super) mod harms;

use cib_model::internal::StableSort as _;
use foldhash::HashSet;

use super::effect::{Effect, Kind, Place, Severity};
use super::{DrillReport, EventKind, NotFenced, PlayedEvent, Reaction};
use crate::linter::core_checks::verdict::{Fenceability, NodeVerdict};

/// The effects of an event. Events with equal outcomes share a row.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub(super) struct Outcome<'r> {
    pub(super) certain: Vec<Effect<'r>>,
    /// The reason why the other effects are unknown: a clause to follow "because".
    pub(super) doubt: Option<&'r str>,
    pub(super) possible: Vec<Possibility<'r>>,
}

/// The effects that only one of several possible results has.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) struct Possibility<'r> {
    /// The promotion scores that lead to this result: a phrase to follow "with".
    pub(super) condition: Option<&'r str>,
    pub(super) effects: Vec<Effect<'r>>,
}

impl<'r> Outcome<'r> {
    pub(super) fn new(report: &'r DrillReport, event: &'r PlayedEvent) -> Self {
        let context = changes::Context::new(report, event);
        let fenced = event
            .lost_remote
            .as_deref()
            .unwrap_or(event.affected_node());
        let mut outcome = Self {
            certain: reactions(event, context.place(fenced)),
            ..Self::default()
        };
        // Requested scores assume that the failure is noticed, so the recovery is shown with them.
        let is_ignored = event.is_unnoticed && report.scores.is_empty();
        // A resource that is left as it is can still stop those that depend on it.
        let is_harmless = outcome.has(Kind::LeftAlone)
            && context
                .changes(event)
                .iter()
                .all(|it| !event.known || it.kind == Kind::NeedsCleanup);
        if is_ignored || outcome.has(Kind::InMaintenance) || is_harmless {
            outcome.certain.truncate(1);
            if is_harmless && !is_ignored {
                outcome.certain.extend(harms::effects(report, event));
            }
            return outcome;
        }

        let mut results: Vec<(Vec<Effect<'r>>, &PlayedEvent)> = Vec::new();
        for result in event.outcomes().iter().filter(|it| it.known) {
            // The overview has the other effects of a variant in the row of the plain failure.
            let effects = if event.event.is_variant() && report.start().is_some() {
                harms::of_variant(report, result)
            } else {
                context.changes(result)
            };
            if results.iter().all(|(known, _)| *known != effects) {
                results.push((effects, result));
            }
        }

        // The default scores of this agent are known, and take precedence over the assumed ones.
        if matches!(&results[..], [_, (_, result)] if result.is_default) {
            results.remove(0);
        }
        let mut common = results.first().map_or(Vec::new(), |(it, _)| it.clone());
        if results.len() != 1 {
            outcome.doubt = Some(event.reason.as_deref().unwrap_or_default());
            for (effects, _) in &results {
                let effects: HashSet<_> = effects.iter().collect();
                common.retain(|effect| effects.contains(effect));
            }
            let is_common: HashSet<_> = common.iter().collect();
            for (mut effects, result) in results {
                effects.retain(|effect| !is_common.contains(effect));
                let condition = result.condition.as_deref();
                outcome.possible.push(Possibility { condition, effects });
            }
        }
        let can_fence = !report.is_fencing_disabled && !outcome.has(Kind::NoQuorum);
        common.retain(|it| it.kind != Kind::DeviceStops || can_fence);
        outcome.certain.extend(common);
        outcome
    }

    pub(super) fn has(&self, kind: Kind) -> bool {
        self.certain.iter().any(|it| it.kind == kind)
    }

    /// Returns whether every result is a recovery, and only the choice of the promoted instance is open.
    pub(super) fn is_routine_choice(&self) -> bool {
        let is_routine =
            |it: &Possibility<'_>| it.condition.is_none() && it.severity() >= Severity::Harm;
        !self.possible.is_empty() && self.possible.iter().all(is_routine)
    }

    /// Returns the worst severity that is certain. A possible outage is only [`Severity::Unknown`].
    pub(super) fn severity(&self) -> Severity {
        let failover = [Kind::Moves, Kind::Promoted, Kind::RestartsPromoted];
        let needs_failover = self.is_routine_choice() || failover.iter().any(|it| self.has(*it));
        if self.has(Kind::Unfenceable) && needs_failover {
            Severity::Outage
        } else if self.doubt.is_some() && !self.is_routine_choice() {
            worst(&self.certain).min(Severity::Unknown)
        } else {
            worst(&self.certain)
        }
    }
}

impl Possibility<'_> {
    pub(super) fn severity(&self) -> Severity {
        worst(&self.effects)
    }
}

fn worst(effects: &[Effect<'_>]) -> Severity {
    let severities = effects.iter().map(|it| it.kind.severity());
    severities.min().unwrap_or(Severity::Handled)
}

/// Returns the reactions of the cluster before it places any resource. `node` is the node of the event.
fn reactions<'r>(event: &'r PlayedEvent, node: Place<'r>) -> Vec<Effect<'r>> {
    let subject = event.subject.as_deref().unwrap_or_default();
    let mut kinds = match event.reaction {
        Reaction::Recovery => Vec::new(),
        Reaction::Nothing => vec![Kind::NoMonitor],
        Reaction::NothingInRole if event.was_promoted(subject, event.affected_node()) => {
            vec![Kind::NoPromotedMonitor]
        }
        Reaction::NothingInRole => vec![Kind::NoUnpromotedMonitor],
        Reaction::NothingInMaintenance => vec![Kind::InMaintenance],
        Reaction::LeftAlone => vec![Kind::LeftAlone],
        Reaction::Unmanaged if event.is_blocked => vec![Kind::Blocked],
        Reaction::Unmanaged => vec![Kind::Unmanaged],
        Reaction::Standby => vec![Kind::Standby],
    };
    if event.is_at_once && event.reaction != Reaction::Unmanaged {
        kinds.push(Kind::NoRetry);
    }
    kinds.extend(event.never_settles.then_some(Kind::NeverSettles));

    let verdict = event.to_fence.as_ref().and(event.fencing.first());
    let problems = fencing_problems(event.not_fenced, verdict);
    let devices = event.fenced_by.iter().filter(|_| problems.is_empty());
    let fencing = devices.map(|device| (Kind::Fences, &**device));

    let kinds = kinds.iter().chain(&problems).map(|kind| (*kind, ""));
    let effects = kinds.chain(fencing).map(|(kind, resource)| Effect {
        kind,
        place: match kind {
            Kind::FencingCause => fault(verdict),
            // The reactions before this one concern the resource, whichever node runs it.
            _ if kind < Kind::Unfenceable => Place::Unnamed,
            _ => node,
        },
        resource,
    });
    effects
        .chain(guest_reactions(event))
        .chain(lasting_failure(event))
        .collect()
}

/// Returns the outage of a blocked resource that fails, unless another instance has its role. The placement still shows it.
fn lasting_failure(event: &PlayedEvent) -> Option<Effect<'_>> {
    let resource = event
        .subject
        .as_deref()
        .filter(|_| event.is_blocked && event.reaction == Reaction::Unmanaged)?;
    let (failing, others): (Vec<_>, Vec<_>) = event
        .before
        .iter()
        .filter(|it| it.resource == resource)
        .partition(|it| it.node == event.node);
    let role = failing.first()?.role;
    others.iter().all(|it| it.role < role).then_some(Effect {
        kind: Kind::Nowhere,
        place: Place::Unnamed,
        resource,
    })
}

/// Returns what goes wrong when a node must be fenced.
fn fencing_problems(reason: Option<NotFenced>, node: Option<&NodeVerdict>) -> Vec<Kind> {
    let with_cause = |kind| match node.and_then(NodeVerdict::cause) {
        Some(_) => vec![kind, Kind::FencingCause],
        None => vec![kind],
    };
    match reason {
        Some(NotFenced::Disabled) => vec![Kind::FencingDisabled],
        // Such a device may report success, and then Pacemaker does not wait.
        Some(NotFenced::Impossible) if node.is_some_and(NodeVerdict::has_hidden_fault) => {
            with_cause(Kind::Unfenceable)
        }
        Some(NotFenced::Impossible) => vec![Kind::Unfenceable, Kind::AwaitsConfirmation],
        Some(NotFenced::Unmanaged) => vec![Kind::FencingDelayed],
        Some(NotFenced::NoQuorum) => vec![Kind::NoQuorum],
        None if node.is_some_and(|node| node.verdict == Fenceability::Disputed) => {
            with_cause(Kind::FencingDisputed)
        }
        None => Vec::new(),
    }
}

/// Returns the place of the effect that says why the fencing of a node is broken or disputed.
fn fault(node: Option<&NodeVerdict>) -> Place<'static> {
    node.and_then(NodeVerdict::cause)
        .map_or(Place::Unnamed, Place::Fault)
}

/// Returns how the cluster fences the guests of a failed hypervisor, in display order.
fn guest_reactions(event: &PlayedEvent) -> Vec<Effect<'_>> {
    let verdicts: foldhash::HashMap<_, _> = event
        .fencing
        .iter()
        .map(|node| (&node.node, node))
        .collect();
    let effects = event.guests.iter().flat_map(|guest| {
        let verdict = verdicts.get(&guest.node).copied();
        let mut kinds = fencing_problems(guest.not_fenced, verdict);
        if kinds.is_empty() {
            kinds.push(Kind::Fenced);
        }
        kinds.into_iter().map(move |kind| Effect {
            kind,
            place: match kind {
                Kind::FencingCause => fault(verdict),
                Kind::AwaitsConfirmation | Kind::NoQuorum => Place::Unnamed,
                _ => Place::Node(&guest.node),
            },
            resource: "",
        })
    });
    let mut effects: Vec<_> = effects.collect();
    effects.stable_sort_by_key(|effect| effect.kind);
    effects.dedup();
    effects
}

impl PlayedEvent {
    /// Returns whether a node goes down in this event. Without quorum, its resources stay recorded there.
    pub(super) fn loses(&self, node: &str) -> bool {
        let is_unrecovered = self.event == EventKind::NodeFails
            && self.not_fenced.is_some()
            && self.subject.as_deref() == Some(node);
        is_unrecovered || self.guests.iter().any(|guest| guest.node == node)
    }

    /// Returns the outcome for the assumed promotion scores.
    pub(super) fn assumed_outcome(&self) -> &Self {
        &self.outcomes()[0]
    }

    /// Returns the outcome for the agent's default promotion scores if they are known, else for the assumed ones.
    pub(super) fn likely_outcome(&self) -> &Self {
        let default = self.possible.iter().find(|it| it.is_default);
        default.unwrap_or(self.assumed_outcome())
    }

    /// Returns the possible outcomes, or the event itself if it has only one.
    pub(super) fn outcomes(&self) -> &[Self] {
        match &self.possible[..] {
            [] => std::slice::from_ref(self),
            possible => possible,
        }
    }
}
