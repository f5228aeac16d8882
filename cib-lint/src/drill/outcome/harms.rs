//! Converts the harms of an event into effects.

use cib_model::drill::HarmKind;
use cib_model::internal::StableSort as _;

use crate::drill::effect::{Effect, Kind, Place};
use crate::drill::{DrillReport, EventHarm, PlayedEvent};

/// Returns the effects for the harms of one result. An outage is visible in the placement, so only its cause is added.
pub(in crate::drill) fn effects<'r>(
    report: &'r DrillReport,
    result: &'r PlayedEvent,
) -> Vec<Effect<'r>> {
    let mut harms: Vec<_> = result
        .harms
        .iter()
        .filter(|it| it.unset.is_none() || report.start().is_none())
        .filter_map(|it| Some((kind_and_cause(it)?, &*it.subject)))
        .collect();
    harms.stable_sort();

    let mut effects = Vec::new();
    for alike in harms.chunk_by(|one, other| one.0 == other.0) {
        let (kind, place) = alike[0].0;
        let subjects: Vec<_> = alike.iter().map(|it| it.1).collect();
        // The node and the resource of the event have no name here, so that equal events share a row.
        let names = match kind {
            Kind::NeverMoves | Kind::NeedsCleanup => vec![""],
            Kind::HealthyFenced if result.node.as_deref() == Some(subjects[0]) => vec![""],
            Kind::HealthyFenced => subjects,
            _ => report.collapse_to_services(&subjects),
        };
        effects.extend(names.into_iter().map(|resource| Effect {
            kind,
            place,
            resource,
        }));
    }
    effects
}

fn kind_and_cause(harm: &EventHarm) -> Option<(Kind, Place<'_>)> {
    let cause = harm
        .because
        .as_deref()
        .map(|it| Place::Cause(it, harm.line));
    let kind = match harm.kind {
        kind if kind.is_outage() => cause.map(|_| Kind::OutageCause)?,
        HarmKind::NodeFenced => Kind::HealthyFenced,
        HarmKind::MovesAgain => Kind::MovesAgain,
        HarmKind::NeverMoves => Kind::NeverMoves,
        HarmKind::NeedsCleanup => Kind::NeedsCleanup,
        _ => Kind::Interrupted,
    };
    Some((kind, cause.unwrap_or(Place::Unnamed)))
}

/// Returns the effects that a variant of a resource failure adds to the plain failure.
pub(in crate::drill) fn of_variant<'r>(
    report: &'r DrillReport,
    result: &'r PlayedEvent,
) -> Vec<Effect<'r>> {
    let mut effects = effects(report, result);
    effects.retain(|it| it.kind >= Kind::MovesAgain);
    effects
}

/// Returns the effects for the harms of a cold start, which has no earlier placement that could show a lost promotion.
pub(in crate::drill) fn without_failure<'r>(
    report: &'r DrillReport,
    result: &'r PlayedEvent,
) -> Vec<Effect<'r>> {
    let unpromoted: Vec<_> = result
        .harms
        .iter()
        .filter(|it| it.kind == HarmKind::NotPromoted)
        .map(|it| &*it.subject)
        .collect();
    let unpromoted = report
        .collapse_to_services(&unpromoted)
        .into_iter()
        .map(|resource| Effect {
            kind: Kind::NonePromoted,
            place: Place::Unnamed,
            resource,
        });
    unpromoted.chain(effects(report, result)).collect()
}
