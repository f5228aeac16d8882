//! The result of a whole drill, as one phrase.

use cib_model::drill::HarmKind;

use super::events::EventRow;
use super::groups::group_by;
use crate::drill::effect::Severity;
use crate::drill::{DrillReport, EventHarm, PlayedEvent, Reaction};
use crate::text::phrases::{count, line, name, short_list};

/// The maximum number of services that the result names.
const MAX_SERVICES: usize = 3;

/// Describes the worst result, and returns its severity. `rows` start with the worst.
pub(super) fn of(report: &DrillReport, rows: &[EventRow<'_>]) -> (String, Severity) {
    let (mut verdict, worst) = worst_result(report, rows);
    if worst == Severity::Outage {
        verdict.extend(blame(report));
    } else if let Some(blocked) = report.running.iter().find(|it| it.is_blocked) {
        verdict = format!("{verdict}; {} is blocked already", name(blocked.member()));
    }
    if report.is_read_in_part && worst != Severity::Outage {
        verdict = format!(
            "not fully checked, because part of the input is damaged or hidden; in the rest, {verdict}"
        );
    }
    (verdict, worst)
}

/// Returns the harms that the report lists as outages.
pub(in crate::drill) fn outages(report: &DrillReport) -> impl Iterator<Item = &EventHarm> {
    // A failure that the cluster does not notice is not listed among the outages.
    let is_noticed = |event: &PlayedEvent| {
        !matches!(
            event.reaction,
            Reaction::Nothing | Reaction::NothingInRole | Reaction::NothingInMaintenance
        )
    };
    let events = report
        .events
        .iter()
        .filter(move |it| !it.event.is_variant() && is_noticed(it));
    events
        .flat_map(|event| &event.assumed_outcome().harms)
        .filter(|harm| harm.kind.is_outage())
}

/// Returns the clause to append to a result with outages, if the present conditions cause any of them.
pub(in crate::drill) fn blame(report: &DrillReport) -> Option<String> {
    let causes: Vec<_> = outages(report)
        // Such an outage has the cause of another one.
        .filter(|harm| !harm.is_passed_on || harm.conditions.is_some())
        .map(|harm| harm.conditions.as_deref())
        .collect();
    let first = causes.iter().flatten().next()?;
    let because = if causes.iter().flatten().all(|cause| cause == first) {
        first
    } else {
        "because of the present conditions"
    };
    let extent = if causes.contains(&None) {
        "partly "
    } else {
        ""
    };
    Some(format!(", {extent}{}", line(because)))
}

/// Describes the worst result without its cause.
fn worst_result(report: &DrillReport, rows: &[EventRow<'_>]) -> (String, Severity) {
    let outage = Severity::Outage;
    if let Some(names) =
        list_services(report.pending_outages().into_iter()).filter(|_| !rows.is_empty())
    {
        return (
            format!("some resources do not run, even without a failure ({names})"),
            outage,
        );
    }
    if let Some(names) = list_services(report.gaps()) {
        return (
            format!("some resources do not run after a cold start ({names})"),
            outage,
        );
    }

    let starts_with = |kind| {
        report
            .start()
            .is_some_and(|start| start.harms.iter().any(|it| it.kind == kind))
    };
    if starts_with(HarmKind::NotPromoted) {
        return (
            "some resources are not promoted after a cold start".to_owned(),
            outage,
        );
    }

    let has_outage = rows
        .first()
        .is_some_and(|it| it.severity == Severity::Outage);
    match report.start().filter(|_| !has_outage) {
        Some(start) if start.never_settles => {
            return (
                "the cluster never settles after a cold start".to_owned(),
                outage,
            );
        }
        Some(start) if !start.apart.is_empty() => {
            return ("after a cold start, some resources run on another node than a resource that they need".to_owned(),
                outage,
            );
        }
        _ => {}
    }
    let Some(worst) = rows.first().map(|it| it.severity) else {
        return (
            "not known, no failure was simulated".to_owned(),
            Severity::Unknown,
        );
    };
    if starts_with(HarmKind::NodeFenced) && worst >= Severity::Harm {
        return (
            "a healthy node is fenced at a cold start".to_owned(),
            Severity::Harm,
        );
    }

    let all = count(rows.iter().map(|it| it.events).sum(), "event");
    let alike: usize = rows
        .iter()
        .filter(|it| it.severity == worst)
        .map(|it| it.events)
        .sum();
    let text = match worst {
        Severity::Outage => format!("{} in {alike} of {all}", outage_of(rows)),
        Severity::Risk => format!("the cluster does not recover correctly in {alike} of {all}"),
        Severity::Unknown => format!("not known for {alike} of {all}"),
        Severity::Harm => format!("no outage, but side effects in {alike} of {all}"),
        Severity::Handled => format!("no outage in {all}"),
    };
    (text, worst)
}

/// Returns a phrase such as "an outage of db and web".
fn outage_of(rows: &[EventRow<'_>]) -> String {
    let effects = rows.iter().flat_map(|row| &row.outcome.certain);
    let outages =
        effects.filter(|it| it.kind.severity() == Severity::Outage && !it.resource.is_empty());
    match list_services(outages.map(|effect| effect.resource)) {
        Some(names) => format!("an outage of {names}"),
        None => "an outage".to_owned(),
    }
}

/// Lists the first few of these services, each once. `None` if there are none.
fn list_services<'r>(services: impl Iterator<Item = &'r str>) -> Option<String> {
    let distinct = group_by(services, |service| *service).into_iter();
    let names: Vec<_> = distinct.map(|(service, _)| service.to_owned()).collect();
    (!names.is_empty()).then(|| short_list(&names, MAX_SERVICES))
}
