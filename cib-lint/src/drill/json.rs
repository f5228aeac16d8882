//! The drill report as JSON, version 1. Its schema is `docs/reference/schemas/drill-v1.schema.json`.

use std::io::{self, Write};

use cib_model::drill::HarmKind;
use serde::{Serialize, Serializer};

use super::{
    DrillGate, DrillReport, EventHarm, PlacedInstance, PlayedEvent, RestartedInstance, Separation,
    Severity,
};
use crate::report::not_checked::NotChecked;
use crate::report::outcome::Outcome;
use crate::text::json::write_pretty;

#[derive(Serialize)]
struct Document<'r> {
    schema: u32,
    outcome: Outcome,
    worst: Severity,
    pacemaker: &'r str,
    events: Vec<Entry<'r>>,
    not_checked: &'r [NotChecked],
}

#[derive(Serialize)]
struct Entry<'r> {
    #[serde(flatten)]
    event: &'r PlayedEvent,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    choices: Vec<Choice<'r>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    possible: Vec<PossibleOutcome<'r>>,
}

/// One possible outcome of an event whose result is unknown.
#[derive(Serialize)]
struct PossibleOutcome<'r> {
    placement: &'r [PlacedInstance],
    #[serde(skip_serializing_if = "<[RestartedInstance]>::is_empty")]
    restarts: &'r [RestartedInstance],
    #[serde(skip_serializing_if = "<[Separation]>::is_empty")]
    apart: &'r [Separation],
    #[serde(skip_serializing_if = "<[EventHarm]>::is_empty")]
    harms: &'r [EventHarm],
}

/// An alternative promotion that the agent of a primitive may choose.
#[derive(Serialize)]
struct Choice<'r> {
    resource: &'r str,
    /// The nodes on which the primitive may be promoted instead.
    nodes: &'r [String],
    /// The resources that could then not run.
    stopped: &'r [String],
    /// The stopped resources that could then run.
    #[serde(skip_serializing_if = "<[String]>::is_empty")]
    started: &'r [String],
}

/// Writes the report as JSON, with the parts of the input that were not checked. Its `outcome` is that of the default
/// [`DrillGate`].
pub fn json(
    report: &DrillReport,
    not_checked: &[NotChecked],
    out: &mut dyn Write,
) -> io::Result<()> {
    let outcome = report.outcome(DrillGate::default());
    json_with_outcome(report, outcome.with_unread(not_checked), not_checked, out)
}

pub(crate) fn json_with_outcome(
    report: &DrillReport,
    outcome: Outcome,
    not_checked: &[NotChecked],
    out: &mut dyn Write,
) -> io::Result<()> {
    let entries = report.events.iter().map(|event| Entry {
        event,
        choices: choices(event),
        possible: event.possible.iter().map(possible_outcome).collect(),
    });
    let document = Document {
        schema: 1,
        outcome,
        worst: report.worst(),
        pacemaker: &report.pacemaker,
        events: entries.collect(),
        not_checked,
    };
    write_pretty(&document, out)
}

fn possible_outcome(end: &PlayedEvent) -> PossibleOutcome<'_> {
    PossibleOutcome {
        placement: &end.placement,
        restarts: &end.restarts,
        apart: &end.apart,
        harms: &end.harms,
    }
}

fn choices(event: &PlayedEvent) -> Vec<Choice<'_>> {
    let choices = event.alternatives.iter().map(|(resource, nodes)| Choice {
        resource,
        nodes,
        stopped: event.stranded_by(resource),
        started: event.rescued_by(resource),
    });
    choices.collect()
}

#[expect(
    clippy::trivially_copy_pass_by_ref,
    reason = "serde passes a reference"
)]
pub(super) fn harm_kind<S: Serializer>(kind: &HarmKind, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(match kind {
        HarmKind::RunsNowhere => "runs-nowhere",
        HarmKind::NotPromoted => "not-promoted",
        HarmKind::NodeFenced => "node-fenced",
        HarmKind::MovesAgain => "moves-again",
        HarmKind::NeverMoves => "never-moves",
        HarmKind::NeedsCleanup => "needs-cleanup",
        _ => "interrupted",
    })
}
