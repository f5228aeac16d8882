//! Merges events with equal outcomes into rows, and labels them. Each label is a valid `--event`.

use cib_model::internal::StableSort as _;
use cib_model::text::{comma_list, prose_list};
use foldhash::HashSet;

use super::groups::group_by;
use super::{Detail, Row, lines};
use crate::drill::effect::{Kind, Severity};
use crate::drill::outcome::{Outcome, harms};
use crate::drill::{DrillReport, EventKind, PlayedEvent};
use crate::text::phrases::name;

/// The maximum number of names in a label. The rest is counted.
const MAX_NAMES: usize = 8;

/// Events of one kind with the same outcome.
pub(super) struct EventRow<'r> {
    pub(super) kind: EventKind,
    pub(super) severity: Severity,
    pub(super) outcome: Outcome<'r>,
    /// The affected nodes, or the failing resources.
    pub(super) subjects: Vec<&'r str>,
    /// The number of events.
    pub(super) events: usize,
    /// The label of the first event alone.
    pub(super) example: String,
    label: String,
    /// The node of the events, if there is only one.
    node: Option<&'r str>,
}

impl EventRow<'_> {
    /// Returns whether the label counts some subjects instead of naming them.
    pub(super) fn is_abbreviated(&self) -> bool {
        self.subjects.len() > MAX_NAMES + 1
    }

    pub(super) fn row(&self, detail: Detail) -> Row {
        // The heading of a requested event states the assumption.
        let assumption = match detail {
            Detail::Short => self.assumption(),
            Detail::Full => "",
        };
        Row {
            label: self.label.clone(),
            lines: lines::of_outcome(&self.outcome, self.node, assumption, detail),
        }
    }

    /// Returns the assumption on which the changes rest, to precede the first of them.
    pub(super) fn assumption(&self) -> &'static str {
        let skips_restart = |kind: Kind| {
            kind < Kind::Unfenceable || matches!(kind, Kind::Standby | Kind::HealthyFenced)
        };
        let mut kinds = self.outcome.certain.iter().map(|effect| effect.kind);
        // A fence device is still used either way.
        let matters = kinds.clone().any(|kind| kind != Kind::DeviceStops);
        if self.kind == EventKind::ResourceFails && matters && !kinds.any(skips_restart) {
            lines::IF_RESTART_FAILS
        } else {
            ""
        }
    }
}

/// Returns the events that add information to the overview.
pub(in crate::drill) fn informative(report: &DrillReport) -> Vec<&PlayedEvent> {
    // Every event would repeat the placement, or the reason why it is unknown.
    if report.doubt.is_some() || (report.runs_nothing() && report.start().is_some()) {
        return Vec::new();
    }

    let events = report.events.iter().filter(|event| match event.event {
        EventKind::Start | EventKind::Now => false,
        EventKind::NodeFails | EventKind::NodeReturns | EventKind::HypervisorFails => true,
        EventKind::NodeStandby => !equals_node_failure(report, event),
        // The resources that Pacemaker creates for bundles and guest nodes belong to no service.
        EventKind::ResourceFails => {
            report.failing_service(event).is_some() && !is_harmless_device_failure(report, event)
        }
        EventKind::ResourceKeepsFailing | EventKind::StartFailsOnce => {
            let mut results = event.outcomes().iter();
            report.start().is_none()
                || (report.failing_service(event).is_some()
                    && results.any(|it| !it.known || !harms::of_variant(report, it).is_empty()))
        }
    });
    events.collect()
}

fn equals_node_failure(report: &DrillReport, standby: &PlayedEvent) -> bool {
    let covers = |one: &PlayedEvent, other: &PlayedEvent| {
        one.outcomes().iter().all(|one| {
            let mut others = other.outcomes().iter();
            others.any(|it| report.is_same_placement(&one.placement, &it.placement))
        })
    };
    report.events.iter().any(|failure| {
        (failure.event, &failure.subject, &failure.reason)
            == (EventKind::NodeFails, &standby.subject, &standby.reason)
            && covers(failure, standby)
            && covers(standby, failure)
    })
}

/// Returns whether a fence device fails and at most moves. It can fence from any node.
fn is_harmless_device_failure(report: &DrillReport, event: &PlayedEvent) -> bool {
    let service = report.failing_service(event);
    let Some(device) = service.filter(|it| it.is_fence_device) else {
        return false;
    };
    let outcome = Outcome::new(report, event);
    outcome.doubt.is_none()
        && outcome.certain.iter().all(|effect| {
            effect.kind.is_unnoticed()
                || (effect.kind, effect.resource) == (Kind::Moves, &*device.name)
        })
}

/// Returns the rows for node events and resource failures, worst first.
pub(super) fn rows<'r>(report: &'r DrillReport, events: Vec<&'r PlayedEvent>) -> Vec<EventRow<'r>> {
    // Merge the nodes first, and then the resources, so that a label covers every combination of the two.
    let by_resource = group_by(events, |&event| {
        let resource = event.node.as_ref().and(event.subject.as_deref());
        (event.event, resource, Outcome::new(report, event))
    });
    let by_nodes = group_by(by_resource, |((kind, _, outcome), events)| {
        let service = report.failing_service(events[0]);
        let has_nodes = service.is_none_or(|it| it.is_clone);
        let events = events.iter().filter(|_| has_nodes);
        let mut nodes: Vec<_> = events.map(|&it| it.affected_node()).collect();
        nodes.dedup();
        (*kind, nodes, outcome.clone())
    });
    let rows = by_nodes
        .into_iter()
        .map(|((kind, nodes, outcome), groups)| {
            let events: Vec<_> = groups.into_iter().flat_map(|(_, it)| it).collect();
            let subjects = if kind.is_resource_failure() {
                failing_names(report, &events)
            } else {
                nodes.clone()
            };
            EventRow {
                kind,
                severity: outcome.severity(),
                outcome,
                events: events.len(),
                example: label(report, kind, &subjects[..1], &nodes[..nodes.len().min(1)]),
                label: label(report, kind, &subjects, &nodes),
                node: nodes.first().copied().filter(|_| nodes.len() == 1),
                subjects,
            }
        });
    let mut rows: Vec<_> = rows.collect();
    rows.stable_sort_by_key(|it| (it.severity, it.kind));
    rows
}

/// Returns the names of the failing primitives. A group replaces its members if all that run are among them.
fn failing_names<'r>(report: &'r DrillReport, events: &[&'r PlayedEvent]) -> Vec<&'r str> {
    let subject = |event: &&'r PlayedEvent| event.subject.as_deref().unwrap_or_default();
    let failing: HashSet<_> = events.iter().map(subject).collect();
    let names = events.iter().map(|event| {
        let group = report.failing_service(event).filter(|group| {
            let running = event.before.iter().filter(|it| it.node == event.node);
            let mut members = running.filter(|it| group.resources.contains(&it.resource));
            members.all(|it| failing.contains(&*it.resource))
        });
        group.map_or(subject(event), |it| &it.name)
    });
    let mut seen = HashSet::default();
    names.filter(|it| seen.insert(*it)).collect()
}

/// Returns a label such as "any node returns" or "db or vip fails on web1".
pub(in crate::drill) fn label(
    report: &DrillReport,
    kind: EventKind,
    subjects: &[&str],
    nodes: &[&str],
) -> String {
    if kind == EventKind::HypervisorFails {
        return format!("hypervisor {} fails", join_with_or(nodes));
    }

    // Only cluster nodes have events of their own.
    let all = if kind.is_resource_failure() {
        report.all_nodes().count()
    } else {
        report.nodes.len()
    };
    let nodes = match nodes.len() {
        count @ 2.. if count == all => "any node".to_owned(),
        _ => join_with_or(nodes),
    };
    let verb = match kind {
        EventKind::NodeReturns => "returns",
        EventKind::NodeStandby => "in standby",
        EventKind::ResourceKeepsFailing => "keeps failing",
        EventKind::StartFailsOnce => "fails to start once",
        _ => "fails",
    };
    match (kind.is_resource_failure(), &*nodes) {
        (true, "") => format!("{} {verb}", join_with_or(subjects)),
        (true, _) => format!("{} {verb} on {nodes}", join_with_or(subjects)),
        (false, _) => format!("{nodes} {verb}"),
    }
}

/// Joins names as "a, b or c", and counts the rest of a long list.
pub(super) fn join_with_or(names: &[&str]) -> String {
    let shown = names.iter().map(|it| name(it));
    if names.len() <= MAX_NAMES + 1 {
        return prose_list(shown, "or");
    }
    let first = comma_list(shown.take(MAX_NAMES));
    format!("{first} or {} others", names.len() - MAX_NAMES)
}
