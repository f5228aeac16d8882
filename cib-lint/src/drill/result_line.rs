//! The result of the events that `--event` or `--why` asks for.

use std::collections::BTreeSet;

use super::effect::{Kind, Severity};
use super::outcome::Outcome;
use super::{DrillReport, EventKind};
use crate::linter::core_checks::verdict::Fenceability;
use crate::report::outcome::Outcome as RunOutcome;
use crate::text::phrases::{name, short_list};

/// The maximum number of resources that the line names.
const MAX_RESOURCES: usize = 3;

/// Returns whether the requested events leave a service down, or a lost node that cannot be fenced.
pub(crate) fn has_failed(report: &DrillReport) -> bool {
    worst_severity(report) == Severity::Outage
        || has(report, Kind::Unfenceable)
        || has(report, Kind::FencingDisabled)
}

fn has(report: &DrillReport, kind: Kind) -> bool {
    outcomes(report).any(|outcome| outcome.has(kind))
}

/// Returns a node that the simulation fences, although the files do not show that this works.
fn unproven_fencing(report: &DrillReport) -> Option<&str> {
    let mut verdicts = report.events.iter().flat_map(|event| &event.fencing);
    let unproven = verdicts
        .find(|node| matches!(node.verdict, Fenceability::Unknown | Fenceability::Disputed))?;
    Some(&unproven.node)
}

/// Returns the last line of the report. `outcome` decides the exit status, and can tolerate an outage.
pub(crate) fn result_line(report: &DrillReport, outcome: RunOutcome) -> String {
    let severity = worst_severity(report);
    let down: BTreeSet<_> = report.gaps().map(str::to_owned).collect();
    let is_unfenceable = has(report, Kind::Unfenceable);
    let fact = match severity {
        Severity::Outage if !down.is_empty() => &format!(
            "an outage of {}",
            short_list(&Vec::from_iter(down), MAX_RESOURCES)
        ),
        Severity::Outage if is_unfenceable => "an outage, because a node cannot be fenced",
        Severity::Outage => "an outage",
        Severity::Risk if is_unfenceable => {
            "a node cannot be fenced, although it runs no service that must move"
        }
        Severity::Risk if has(report, Kind::FencingDisabled) => {
            "fencing is disabled, so a service can run twice"
        }
        Severity::Risk => "the cluster does not recover correctly",
        Severity::Unknown => "the outcome is not known",
        Severity::Harm => "no outage, but side effects",
        Severity::Handled => "no outage",
    };
    match (outcome, severity, unproven_fencing(report)) {
        (RunOutcome::Failed, ..) => format!("Failed: {fact}"),
        (RunOutcome::Incomplete, ..) => format!("Incomplete: {fact}"),
        _ if has_failed(report) => format!("Not enforced: {fact}"),
        (_, Severity::Risk, _) => format!("At risk: {fact}"),
        (.., Some(node)) => format!(
            "Not fully checked: {fact}; the files do not show that {} can be fenced",
            name(node)
        ),
        (_, Severity::Unknown, _) => format!("Not fully checked: {fact}"),
        _ => format!("Passed: {fact}"),
    }
}

fn worst_severity(report: &DrillReport) -> Severity {
    if report.gaps().next().is_some() {
        return Severity::Outage;
    }
    let severities = outcomes(report).map(|outcome| outcome.severity());
    severities.min().unwrap_or(Severity::Unknown)
}

fn outcomes(report: &DrillReport) -> impl Iterator<Item = Outcome<'_>> {
    report.events.iter().map(|event| match event.event {
        EventKind::Start | EventKind::Now => super::gate::without_failure(report, event),
        _ => Outcome::new(report, event),
    })
}
