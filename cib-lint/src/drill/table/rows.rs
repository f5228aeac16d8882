//! The rows of the table: events that follow the same course are one row.

mod failures;
mod merged;

use std::collections::BTreeSet;

use failures::of_failures;
use foldhash::HashMap;
use merged::Merged;

use crate::drill::describe::possible::{self, Lines, not_known};
use crate::drill::describe::{agents, label, node_event, resource_event, start};
use crate::drill::{
    DrillReport, EventKind, NotFenced, PlacedInstance, PlayedEvent, Reaction, Service,
};
use crate::text::phrases::list;
use crate::text::terminal::Style;

/// What helps where it is not known what runs now.
const WITHOUT_STATUS: &str = "for the drill of a cluster without failures, save only its configuration: cibadmin --query --scope configuration >cib.xml";

/// The table: first what becomes of the whole cluster, then what the failure of each service does.
#[derive(Debug, Default)]
pub(in crate::drill) struct Rows {
    pub(in crate::drill) of_cluster: Vec<Row>,
    pub(in crate::drill) of_services: Vec<Row>,
}

/// What happens, and what follows.
#[derive(Debug)]
pub(in crate::drill) struct Row {
    pub(in crate::drill) what: String,
    pub(in crate::drill) follows: Lines,
}

/// What will run when the cluster is done with what it has to do now.
pub(in crate::drill) const SOON: &str = "soon";

impl Row {
    fn new(what: String, follows: Lines) -> Self {
        Self { what, follows }
    }
}

/// The report, and the services by their primitives.
struct Roster<'r> {
    report: &'r DrillReport,
    services: HashMap<&'r str, &'r Service>,
}

impl<'r> Roster<'r> {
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

    /// The service of the primitive that fails.
    fn service_of(&self, event: &PlayedEvent) -> Option<&'r Service> {
        self.services.get(event.subject.as_deref()?).copied()
    }

    /// What runs where, without fence devices.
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

    /// What runs where in each result of an event, without fence devices.
    fn ends<'p>(&self, event: &'p PlayedEvent) -> BTreeSet<Vec<&'p PlacedInstance>> {
        let ends = event.ends().iter();
        ends.map(|it| self.services_in(&it.placement).collect())
            .collect()
    }

    /// Whether the failure of the node has told already what its standby does.
    fn is_like_failure(&self, standby: &PlayedEvent) -> bool {
        let mut events = self.report.events.iter();
        let failure =
            events.find(|it| it.event == EventKind::NodeFails && it.subject == standby.subject);
        failure.is_some_and(|failure| {
            failure.reason == standby.reason && self.ends(failure) == self.ends(standby)
        })
    }
}

/// Whether the same services run on the same nodes. Fence devices do not count.
pub(in crate::drill) fn are_same(
    report: &DrillReport,
    one: &[PlacedInstance],
    other: &[PlacedInstance],
) -> bool {
    Roster::new(report).is_same(one, other)
}

/// The rows for all events. What says no more than another row is left out.
pub(in crate::drill) fn all(report: &DrillReport) -> Rows {
    let roster = Roster::new(report);
    let events: Vec<_> = report.events.iter().collect();
    let mut first = Vec::new();
    let start = report.start().filter(|it| it.known && events.len() > 1);
    if let Some(doubt) = &report.doubt {
        // Every other event would say the same.
        first.push(Row {
            what: "now".to_owned(),
            follows: vec![not_known(doubt), (WITHOUT_STATUS.to_owned(), Style::Normal)],
        });
        return of(report, &start.into_iter().collect::<Vec<_>>()).behind(first);
    }
    let now = |what: &str, placement| Row {
        what: what.to_owned(),
        follows: start::lines(report, placement),
    };
    if !report.found.is_empty() {
        first.push(now("now", &report.found));
        first.push(match &report.unsettled {
            Some(reason) => Row::new(SOON.to_owned(), vec![not_known(reason)]),
            None => now(SOON, &report.running),
        });
    } else if start.is_some_and(|start| !roster.is_same(&report.running, &start.placement)) {
        first.push(now("now", &report.running));
    }
    let is_worth_it = |event: &&&PlayedEvent| match event.event {
        EventKind::Start => true,
        _ if report.runs_nothing() => false,
        EventKind::NodeStandby => !roster.is_like_failure(event),
        EventKind::ResourceFails => {
            let device = roster.service_of(event).filter(|it| it.is_fence_device);
            device.is_none_or(|device| {
                if matches!(
                    event.reaction,
                    Reaction::Nothing | Reaction::NothingInRole | Reaction::NothingInMaintenance
                ) {
                    return false;
                }
                let tell =
                    |end| resource_event::of_failure(report, end, &[device], &[&device.name]);
                event
                    .ends()
                    .iter()
                    .any(|it| tell(it).words != node_event::NOTHING)
            })
        }
        _ => true,
    };
    let shown: Vec<_> = events.iter().filter(is_worth_it).copied().collect();
    of(report, &shown).behind(first)
}

/// The rows for some events.
pub(in crate::drill) fn of(report: &DrillReport, events: &[&PlayedEvent]) -> Rows {
    let mut rows = Vec::new();
    let is_whole = |kind| matches!(kind, EventKind::Start | EventKind::Now);
    for event in events.iter().filter(|it| is_whole(it.event)) {
        if event.event == EventKind::Now && !report.found.is_empty() {
            rows.push(Row {
                what: "now".to_owned(),
                follows: start::lines(report, &report.found),
            });
        }
        rows.push(Row {
            what: match event.event {
                EventKind::Now if !report.found.is_empty() => SOON.to_owned(),
                kind => label::of_nodes(kind, &[], 0),
            },
            follows: if let Some(reason) = &event.reason {
                vec![not_known(reason)]
            } else {
                let mut lines = start::lines(report, &event.placement);
                lines.extend(report.unstarted.iter().map(start::why_not));
                let choices = agents::choices(report, event).into_iter();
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
        let mut merged = Merged::default();
        for event in events {
            merged.add(of_node(report, event), event.at());
        }
        rows.extend(merged.rows.into_iter().map(|(course, nodes)| {
            Row::new(label::of_nodes(kind, &nodes, report.nodes.len()), course)
        }));
    }
    let failures = events
        .iter()
        .filter(|it| it.event == EventKind::ResourceFails);
    Rows {
        of_cluster: rows,
        of_services: of_failures(report, &failures.copied().collect::<Vec<_>>()),
    }
}

impl Rows {
    fn behind(mut self, first: Vec<Row>) -> Self {
        self.of_cluster.splice(..0, first);
        self
    }
}

fn of_node(report: &DrillReport, event: &PlayedEvent) -> Lines {
    let mut lines = possible::lines(event, |end| node_event::of_node(report, end));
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
            node_event::after_confirmation(&rest)
        }
        (None, 0) => return lines,
        (None, 1) => format!("{} fences it; {rest}", list(&event.fenced_by)),
        (None, _) => format!("{} fence it; {rest}", list(&event.fenced_by)),
    };
    lines
}
