//! Builds the rows for service failures.

use std::collections::HashSet;

use super::merged::OrderedGroups;
use super::{Row, ServiceIndex};
use crate::drill::describe::{label, node_event, possible, resource_event};
use crate::drill::{DrillReport, PlayedEvent, Service};

/// Returns the rows for failing primitives. First merges those on one node that take each other along, then those with
/// the same description.
pub(super) fn failure_rows(report: &DrillReport, events: &[&PlayedEvent]) -> Vec<Row> {
    let index = ServiceIndex::new(report);
    let mut together = OrderedGroups::default();
    for event in events {
        let Some(service) = index.service_of(event) else {
            continue;
        };
        let clone = service.is_clone.then_some(&*service.name);
        let after = index.outcome_placements(event);
        let is_fenced = !event.fenced_by.is_empty();
        let fate = (
            event.reaction,
            is_fenced,
            event.not_fenced,
            event.is_at_once,
        );
        let key = (
            event.affected_node(),
            clone,
            event.reason.as_deref(),
            fate,
            after,
        );
        together.add(key, (*event, service));
    }
    let mut alike = OrderedGroups::default();
    let groups = together
        .rows
        .into_iter()
        .flat_map(|((node, clone, ..), failures)| {
            split_by_service_if_few(failures)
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
        let description = possible::lines(event, |end| {
            resource_event::describe_failure(report, end, &failing, &names.concat())
        });
        // The description of services that move together applies only to them, so keep it apart from others.
        let set = (failing.len() > 1 && event.assumed_outcome().known)
            .then_some(event.subject.as_deref());
        for names in names {
            alike.add((description.clone(), set, clone), (node, names));
        }
    }
    let mut rows = OrderedGroups::default();
    for ((description, set, clone), failures) in alike.rows {
        let mut place = String::new();
        if let Some(clone) = clone {
            let nodes: Vec<_> = failures.iter().map(|(node, _)| *node).collect();
            place = clone_failure_suffix(&index, events, clone, &nodes);
        }
        let names = failures.into_iter().flat_map(|(_, names)| names);
        for name in names {
            rows.add((description.clone(), set, place.clone()), name);
        }
    }
    let rows = rows
        .rows
        .into_iter()
        .map(|((description, _, place), mut names)| {
            let mut seen = HashSet::new();
            names.retain(|name| seen.insert(*name));
            Row::new(label::failure_label(&names, &place), description)
        });
    rows.collect()
}

/// A failure event, and the service of the failing primitive.
type Failure<'r> = (&'r PlayedEvent, &'r Service);

/// Splits failures with the same outcome by service, so that each row shows which service takes which along. Does not
/// split if there are many services.
fn split_by_service_if_few(failures: Vec<Failure<'_>>) -> Vec<Vec<Failure<'_>>> {
    let mut by_service = OrderedGroups::default();
    for failure in &failures {
        by_service.add(&failure.1.name, *failure);
    }
    if by_service.rows.len() > node_event::MAX_NAMES {
        return vec![failures];
    }
    by_service.rows.into_iter().map(|(_, it)| it).collect()
}

/// Returns the label suffix for the nodes where a clone fails, such as " on web1" or " on any node".
fn clone_failure_suffix(
    index: &ServiceIndex<'_>,
    events: &[&PlayedEvent],
    clone: &str,
    at: &[&str],
) -> String {
    let all = events.iter().filter(|event| {
        let service = index.service_of(event);
        service.is_some_and(|service| service.is_clone && service.name == clone)
    });
    let mut all: Vec<_> = all.map(|event| event.affected_node()).collect();
    all.sort_unstable();
    all.dedup();
    if all.len() > 1 && all.iter().all(|node| at.contains(node)) {
        return " on any node".to_owned();
    }
    format!(" on {}", label::join_with_or(at))
}

/// Returns the name of the service if all its running primitives fail this way, else the names of those that do.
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
    let running = running.filter(|it| it.node.as_deref() == Some(event.affected_node()));
    let mut running = running.filter(|it| service.resources.contains(&it.resource));
    if running.all(|it| failing.contains(&&*it.resource)) {
        vec![&service.name]
    } else {
        failing
    }
}
