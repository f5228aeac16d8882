//! The result of the events that `--event` or `--why` asks for.

use std::collections::BTreeSet;

use super::DrillReport;
use super::effect::Severity;
use super::sections::{blame, outages};
use crate::report::outcome::Outcome;
use crate::text::phrases::{name, short_list, with_other_cib};

/// The maximum number of resources that the line names.
const MAX_RESOURCES: usize = 3;

/// Returns the last line of the report. `outcome` decides the exit status, and can tolerate an outage.
pub(crate) fn result_line(report: &DrillReport, outcome: Outcome) -> String {
    with_other_cib(
        describe_outcome(report, outcome, BTreeSet::new()),
        report.other_cib.as_deref(),
    )
}

/// Like [`result_line`], for a summary without the events. It also names the services that these take down.
pub(crate) fn summary_line(report: &DrillReport, outcome: Outcome) -> String {
    let down = outages(report).map(|harm| harm.subject.clone());
    describe_outcome(report, outcome, down.collect())
}

fn describe_outcome(report: &DrillReport, outcome: Outcome, mut down: BTreeSet<String>) -> String {
    let totals = report.totals();
    let severity = totals.worst;
    down.extend(
        report
            .gaps()
            .chain(report.pending_outages())
            .map(str::to_owned),
    );
    let fact = match severity {
        Severity::Outage if !down.is_empty() => &format!(
            "an outage of {}",
            short_list(&Vec::from_iter(down), MAX_RESOURCES)
        ),
        Severity::Outage if totals.is_unfenceable => "an outage, because a node cannot be fenced",
        Severity::Outage => "an outage",
        Severity::Risk if totals.is_unfenceable => {
            "a node cannot be fenced, although it runs no service that must move"
        }
        Severity::Risk if totals.is_fencing_disabled => {
            "fencing is disabled, so a service can run twice"
        }
        Severity::Risk => "the cluster does not recover correctly",
        Severity::Unknown => "the outcome is not known",
        Severity::Harm => "no outage, but side effects",
        Severity::Handled => "no outage",
    };
    let blame = blame(report).filter(|_| severity == Severity::Outage);
    let fact = fact.to_owned() + &blame.unwrap_or_default();
    match (outcome, severity, report.unproven_fencing()) {
        (Outcome::Failed, ..) => format!("Failed: {fact}"),
        (Outcome::Incomplete, ..) => format!("Incomplete: {fact}"),
        _ if totals.has_failed_event() => format!("Not enforced: {fact}"),
        (_, Severity::Risk, _) => format!("At risk: {fact}"),
        _ if report.is_read_in_part => {
            format!("Not fully checked: {fact}; part of the input was not read")
        }
        (.., Some(node)) => format!(
            "Not fully checked: {fact}; the files do not show that {} can be fenced",
            name(node)
        ),
        (_, Severity::Unknown, _) => format!("Not fully checked: {fact}"),
        _ => format!("Passed: {fact}"),
    }
}
