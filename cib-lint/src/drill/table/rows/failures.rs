//! The rows for services that fail.

use std::collections::HashSet;

use super::merged::Merged;
use super::{Roster, Row};
use crate::drill::describe::{label, node_event, possible, resource_event};
use crate::drill::{DrillReport, PlayedEvent, Service};

/// The rows for primitives that fail. First those on one node are one that take each other along, then those to which the same happens.
pub(super) fn of_failures(report: &DrillReport, events: &[&PlayedEvent]) -> Vec<Row> {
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
    let groups = together
        .rows
        .into_iter()
        .flat_map(|((node, clone, ..), failures)| {
            apart_if_few(failures)
                .into_iter()
                .map(move |it| (node, clone, it))
        });
    for (node, clone, failures) in groups {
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
            resource_event::of_failure(report, end, &failing, &names.concat())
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

/// The failure of a primitive, and its service.
type Failure<'r> = (&'r PlayedEvent, &'r Service);

/// Failures with the same result: those of each service apart, so that a row tells who takes whom along. Many stay together.
fn apart_if_few(failures: Vec<Failure<'_>>) -> Vec<Vec<Failure<'_>>> {
    let mut by_service = Merged::default();
    for failure in &failures {
        by_service.add(&failure.1.name, *failure);
    }
    if by_service.rows.len() > node_event::MOST_NAMES {
        return vec![failures];
    }
    by_service.rows.into_iter().map(|(_, it)| it).collect()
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
    failures: &[Failure<'r>],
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
