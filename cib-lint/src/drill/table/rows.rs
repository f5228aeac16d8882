//! Builds the rows of the table. Events with the same outcome share a row.

mod failures;
mod merged;

use std::collections::BTreeSet;

use failures::failure_rows;
use foldhash::HashMap;
use merged::OrderedGroups;

use crate::drill::describe::possible::{self, Lines, unknown_outcome_line};
use crate::drill::describe::{agents, label, node_event, resource_event, start};
use crate::drill::{
    DrillReport, EventKind, NotFenced, PlacedInstance, PlayedEvent, Reaction, Service,
};
use crate::text::phrases::list;
use crate::text::terminal::Style;

/// The advice to show if the current placement is unknown.
const WITHOUT_STATUS: &str = "for the drill of a cluster without failures, save only its configuration: cibadmin --query --scope configuration >cib.xml";

/// The rows of the table: first the cluster and node events, then the service failures.
#[derive(Debug, Default)]
pub(in crate::drill) struct Rows {
    pub(in crate::drill) cluster_rows: Vec<Row>,
    pub(in crate::drill) service_rows: Vec<Row>,
}

/// A table row: the label of the event, and its outcome.
#[derive(Debug)]
pub(in crate::drill) struct Row {
    pub(in crate::drill) label: String,
    pub(in crate::drill) outcome: Lines,
}

/// The label of the row with the placement after the pending actions.
pub(in crate::drill) const SOON: &str = "soon";

impl Row {
    fn new(label: String, outcome: Lines) -> Self {
        Self { label, outcome }
    }
}

/// A report with an index from primitive id to service.
struct ServiceIndex<'r> {
    report: &'r DrillReport,
    services: HashMap<&'r str, &'r Service>,
}

impl<'r> ServiceIndex<'r> {
    fn new(report: &'r DrillReport) -> Self {
        let services = report.services.iter().flat_map(|service| {
            let resources = service.resources.iter();
            resources.map(move |resource| (&**resource, service))
        });
        Self {
            report,
            services: services.collect(),
        }
    }

    /// Returns the service of the failing primitive.
    fn service_of(&self, event: &PlayedEvent) -> Option<&'r Service> {
        self.services.get(event.subject.as_deref()?).copied()
    }

    /// Returns the instances of a placement, without fence devices.
    fn services_in<'p>(
        &self,
        placement: &'p [PlacedInstance],
    ) -> impl Iterator<Item = &'p PlacedInstance> {
        let service = |it: &PlacedInstance| self.services.get(&*it.resource);
        let placement = placement.iter();
        placement.filter(move |it| !service(it).is_some_and(|it| it.is_fence_device))
    }

    fn is_same(&self, one: &[PlacedInstance], other: &[PlacedInstance]) -> bool {
        self.services_in(one).eq(self.services_in(other))
    }

    /// Returns the placement of each possible outcome, without fence devices.
    fn outcome_placements<'p>(&self, event: &'p PlayedEvent) -> BTreeSet<Vec<&'p PlacedInstance>> {
        let ends = event.outcomes().iter();
        ends.map(|it| self.services_in(&it.placement).collect())
            .collect()
    }

    /// Returns whether the standby of a node has the same outcome as its failure.
    fn standby_equals_failure(&self, standby: &PlayedEvent) -> bool {
        let mut events = self.report.events.iter();
        let failure =
            events.find(|it| it.event == EventKind::NodeFails && it.subject == standby.subject);
        failure.is_some_and(|failure| {
            failure.reason == standby.reason
                && self.outcome_placements(failure) == self.outcome_placements(standby)
        })
    }
}

/// Returns whether two placements are equal, ignoring fence devices.
pub(in crate::drill) fn is_same_placement(
    report: &DrillReport,
    one: &[PlacedInstance],
    other: &[PlacedInstance],
) -> bool {
    ServiceIndex::new(report).is_same(one, other)
}

/// Returns the rows for all events, without those that add no information.
pub(in crate::drill) fn all(report: &DrillReport) -> Rows {
    let index = ServiceIndex::new(report);
    let events: Vec<_> = report.events.iter().collect();
    let mut first = Vec::new();
    let start = report.start().filter(|it| it.known && events.len() > 1);
    if let Some(doubt) = &report.doubt {
        // Every other event would repeat this reason.
        first.push(Row {
            label: "now".to_owned(),
            outcome: vec![
                unknown_outcome_line(doubt),
                (WITHOUT_STATUS.to_owned(), Style::Normal),
            ],
        });
        return for_events(report, &start.into_iter().collect::<Vec<_>>()).prepend(first);
    }
    let now = |label: &str, placement| Row {
        label: label.to_owned(),
        outcome: start::lines(report, placement),
    };
    if !report.found.is_empty() {
        first.push(now("now", &report.found));
        first.push(match &report.unsettled {
            Some(reason) => Row::new(SOON.to_owned(), vec![unknown_outcome_line(reason)]),
            None => now(SOON, &report.running),
        });
    } else if start.is_some_and(|start| !index.is_same(&report.running, &start.placement)) {
        first.push(now("now", &report.running));
    }
    let is_worth_it = |event: &&&PlayedEvent| match event.event {
        EventKind::Start => true,
        _ if report.runs_nothing() => false,
        EventKind::NodeStandby => !index.standby_equals_failure(event),
        EventKind::ResourceFails => {
            let device = index.service_of(event).filter(|it| it.is_fence_device);
            device.is_none_or(|device| {
                if matches!(
                    event.reaction,
                    Reaction::Nothing | Reaction::NothingInRole | Reaction::NothingInMaintenance
                ) {
                    return false;
                }
                let describe =
                    |end| resource_event::describe_failure(report, end, &[device], &[&device.name]);
                event
                    .outcomes()
                    .iter()
                    .any(|it| describe(it).words != node_event::NOTHING_MOVES)
            })
        }
        _ => true,
    };
    let shown: Vec<_> = events.iter().filter(is_worth_it).copied().collect();
    for_events(report, &shown).prepend(first)
}

/// Returns the rows for the given events.
pub(in crate::drill) fn for_events(report: &DrillReport, events: &[&PlayedEvent]) -> Rows {
    let mut rows = Vec::new();
    let is_whole = |kind| matches!(kind, EventKind::Start | EventKind::Now);
    for event in events.iter().filter(|it| is_whole(it.event)) {
        if event.event == EventKind::Now && !report.found.is_empty() {
            rows.push(Row {
                label: "now".to_owned(),
                outcome: start::lines(report, &report.found),
            });
        }
        rows.push(Row {
            label: match event.event {
                EventKind::Now if !report.found.is_empty() => SOON.to_owned(),
                kind => label::node_event_label(kind, &[], 0),
            },
            outcome: if let Some(reason) = &event.reason {
                vec![unknown_outcome_line(reason)]
            } else {
                let mut lines = start::lines(report, &event.placement);
                lines.extend(report.unstarted.iter().map(start::explain_not_started));
                let choices = agents::alternative_promotions(report, event).into_iter();
                lines.extend(choices.map(|choice| (choice, Style::Normal)));
                lines
            },
        });
    }
    for kind in [
        EventKind::NodeFails,
        EventKind::NodeReturns,
        EventKind::NodeStandby,
    ] {
        let events = events.iter().filter(|it| it.event == kind);
        let mut merged = OrderedGroups::default();
        for event in events {
            merged.add(node_event_lines(report, event), event.affected_node());
        }
        rows.extend(merged.rows.into_iter().map(|(description, nodes)| {
            Row::new(
                label::node_event_label(kind, &nodes, report.nodes.len()),
                description,
            )
        }));
    }
    let failures = events
        .iter()
        .filter(|it| it.event == EventKind::ResourceFails);
    Rows {
        cluster_rows: rows,
        service_rows: failure_rows(report, &failures.copied().collect::<Vec<_>>()),
    }
}

impl Rows {
    fn prepend(mut self, first: Vec<Row>) -> Self {
        self.cluster_rows.splice(..0, first);
        self
    }
}

fn node_event_lines(report: &DrillReport, event: &PlayedEvent) -> Lines {
    let mut lines = possible::lines(event, |end| node_event::describe(report, end));
    let Some((words, style)) = lines.first_mut() else {
        return lines;
    };
    let rest = if words.starts_with(possible::NOT_KNOWN) {
        format!("the result is {words}")
    } else {
        words.clone()
    };
    *words = match (event.not_fenced, event.fenced_by.len()) {
        (Some(NotFenced::Disabled), _) => format!("it is NOT FENCED; {rest}"),
        (Some(NotFenced::Impossible), _) => {
            *style = Style::Bad;
            node_event::describe_unfenceable(&rest)
        }
        (None, 0) => return lines,
        (None, 1) => format!("{} fences it; {rest}", list(&event.fenced_by)),
        (None, _) => format!("{} fence it; {rest}", list(&event.fenced_by)),
    };
    lines
}
