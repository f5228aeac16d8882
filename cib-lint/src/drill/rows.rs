//! The rows of the table: events that follow the same course are one row.

use std::collections::{BTreeSet, HashMap, HashSet};

use super::course;
use super::possible::{self, Lines, not_known};
use super::{
    DrillReport, EventKind, NotFenced, PlacedInstance, PlayedEvent, Reaction, Service, agents,
    failure, label, start,
};
use crate::names::list;
use crate::terminal::Style;

/// What helps where it is not known what runs now.
const WITHOUT_STATUS: &str = "for the drill of a cluster without failures, save only its configuration: cibadmin --query --scope configuration >cib.xml";

/// The table: first what becomes of the whole cluster, then what the failure of each service does.
#[derive(Debug, Default)]
pub(super) struct Rows {
    pub(super) of_cluster: Vec<Row>,
    pub(super) of_services: Vec<Row>,
}

/// What happens, and what follows.
#[derive(Debug)]
pub(super) struct Row {
    pub(super) what: String,
    pub(super) follows: Lines,
}

/// What will run when the cluster is done with what it has to do now.
pub(super) const SOON: &str = "soon";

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
pub(super) fn are_same(
    report: &DrillReport,
    one: &[PlacedInstance],
    other: &[PlacedInstance],
) -> bool {
    Roster::new(report).is_same(one, other)
}

/// The rows for all events. What says no more than another row is left out.
pub(super) fn all(report: &DrillReport) -> Rows {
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
        first.push(now(SOON, &report.running));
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
                if matches!(event.reaction, Reaction::Nothing | Reaction::NothingInRole) {
                    return false;
                }
                let tell = |end| failure::of_failure(report, end, &[device], &[&device.name]);
                event
                    .ends()
                    .iter()
                    .any(|it| tell(it).words != course::NOTHING)
            })
        }
        _ => true,
    };
    let shown: Vec<_> = events.iter().filter(is_worth_it).copied().collect();
    of(report, &shown).behind(first)
}

/// The rows for some events.
pub(super) fn of(report: &DrillReport, events: &[&PlayedEvent]) -> Rows {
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

/// Things that follow the same course, in the order of the first.
struct Merged<K, T> {
    rows: Vec<(K, Vec<T>)>,
    at: HashMap<K, usize>,
}

impl<K, T> Default for Merged<K, T> {
    fn default() -> Self {
        Self {
            rows: Vec::new(),
            at: HashMap::new(),
        }
    }
}

impl<K: Clone + Eq + std::hash::Hash, T> Merged<K, T> {
    fn add(&mut self, key: K, thing: T) {
        let at = *self.at.entry(key.clone()).or_insert(self.rows.len());
        match self.rows.get_mut(at) {
            Some((_, things)) => things.push(thing),
            None => self.rows.push((key, vec![thing])),
        }
    }
}

fn of_node(report: &DrillReport, event: &PlayedEvent) -> Lines {
    let mut lines = possible::lines(event, |end| course::of_node(report, end));
    let Some((words, style)) = lines.first_mut() else {
        return lines;
    };
    let rest = match style {
        Style::Doubtful => format!("the result is {words}"),
        _ => words.clone(),
    };
    *words = match (event.not_fenced, event.fenced_by.len()) {
        (Some(NotFenced::Disabled), _) => format!("it is NOT FENCED; {rest}"),
        (Some(NotFenced::Impossible), _) => {
            *style = Style::Bad;
            course::after_confirmation(&rest)
        }
        (None, 0) => return lines,
        (None, 1) => format!("{} fences it; {rest}", list(&event.fenced_by)),
        (None, _) => format!("{} fence it; {rest}", list(&event.fenced_by)),
    };
    lines
}

/// The rows for primitives that fail. First those on one node are one that take each other along, then those to which the same happens.
fn of_failures(report: &DrillReport, events: &[&PlayedEvent]) -> Vec<Row> {
    let roster = Roster::new(report);
    let mut together = Merged::default();
    for event in events {
        let Some(service) = roster.service_of(event) else {
            continue;
        };
        let clone = service.is_clone.then_some(&*service.name);
        let after = roster.ends(event);
        let is_fenced = !event.fenced_by.is_empty();
        let fate = (
            event.reaction,
            is_fenced,
            event.not_fenced,
            event.is_at_once,
        );
        let key = (event.at(), clone, event.reason.as_deref(), fate, after);
        together.add(key, (*event, service));
    }
    let mut alike = Merged::default();
    for ((node, clone, ..), failures) in together.rows {
        let Some((event, _)) = failures.first() else {
            continue;
        };
        let mut failing: Vec<&Service> = Vec::new();
        for (_, service) in &failures {
            if !failing.iter().any(|it| std::ptr::eq(*it, *service)) {
                failing.push(service);
            }
        }
        let names: Vec<_> = failing
            .iter()
            .map(|it| names(it, event, &failures))
            .collect();
        let course = possible::lines(event, |end| {
            failure::of_failure(report, end, &failing, &names.concat())
        });
        // Of several that go together the words tell only of these.
        let set = (failing.len() > 1 && event.assumed().known).then_some(event.subject.as_deref());
        for names in names {
            alike.add((course.clone(), set, clone), (node, names));
        }
    }
    let mut rows = Merged::default();
    for ((course, set, clone), failures) in alike.rows {
        let mut place = String::new();
        if let Some(clone) = clone {
            let nodes: Vec<_> = failures.iter().map(|(node, _)| *node).collect();
            place = clone_place(&roster, events, clone, &nodes);
        }
        let names = failures.into_iter().flat_map(|(_, names)| names);
        for name in names {
            rows.add((course.clone(), set, place.clone()), name);
        }
    }
    let rows = rows
        .rows
        .into_iter()
        .map(|((course, _, place), mut names)| {
            let mut told = HashSet::new();
            names.retain(|name| told.insert(*name));
            Row::new(label::of_services(&names, &place), course)
        });
    rows.collect()
}

/// Where instances of a clone fail.
fn clone_place(roster: &Roster<'_>, events: &[&PlayedEvent], clone: &str, at: &[&str]) -> String {
    let all = events.iter().filter(|event| {
        let service = roster.service_of(event);
        service.is_some_and(|service| service.is_clone && service.name == clone)
    });
    let mut all: Vec<_> = all.map(|event| event.at()).collect();
    all.sort_unstable();
    all.dedup();
    if all.len() > 1 && all.iter().all(|node| at.contains(node)) {
        return " on any node".to_owned();
    }
    format!(" on {}", label::any_of(at))
}

/// The service, if all of it fails that way, else its primitives that do.
fn names<'r>(
    service: &'r Service,
    event: &'r PlayedEvent,
    failures: &[(&'r PlayedEvent, &'r Service)],
) -> Vec<&'r str> {
    let failing = failures.iter().filter(|(_, it)| std::ptr::eq(*it, service));
    let failing: Vec<_> = failing
        .filter_map(|(it, _)| it.subject.as_deref())
        .collect();
    let running = event.before.iter();
    let running = running.filter(|it| it.node.as_deref() == Some(event.at()));
    let mut running = running.filter(|it| service.resources.contains(&it.resource));
    if running.all(|it| failing.contains(&&*it.resource)) {
        vec![&service.name]
    } else {
        failing
    }
}
