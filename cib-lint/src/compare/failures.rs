//! Describes the failures that have another outcome after a change.

use cib_model::Cluster;
use cib_model::diff::{Change, ChangeKind, Diff, EventChange, Harm, ObjectKind, Scenario};
use cib_model::internal::{Phase, predictions};
use cib_model::text::prose_list;
use foldhash::{HashMap, HashSet};

use super::Consequence;
use super::harms::{MAX_NAMES, consequence, predicates};
use super::services::is_loss;
use crate::linter::core_checks::verdict::{Fenceability, NodeVerdict};
use crate::text::phrases::short_list;

/// Describes the failures of all phases whose outcome is worse, or better. `other_side` has the verdicts of the
/// configuration that lacks the harm.
pub(super) fn failures(
    diff: &Diff,
    clusters: [&Cluster<'_>; 2],
    is_worse: bool,
    other_side: &[NodeVerdict],
) -> Vec<Consequence> {
    let broken = other_side
        .iter()
        .filter(|node| node.verdict == Fenceability::Broken);
    let broken: HashSet<_> = broken.map(|node| &node.node).collect();
    let places_services = may_place_services(&diff.changes, clusters);
    let counts = |event: &&EventChange| match event.harm {
        _ if event.is_worse != is_worse => false,
        // The simulation assumes that fencing works, but this node could not be fenced in any case.
        Harm::NotFenced => !broken.contains(&event.resource),
        // Without stickiness, a further fence device or another id breaks the scheduler's ties in another way.
        Harm::MovesBack => places_services,
        _ => true,
    };
    predictions(diff)
        .flat_map(|prediction| {
            failures_in(prediction.phase, prediction.events.iter().filter(counts))
        })
        .collect()
}

/// Returns false if the changes only rename objects, or concern the fencing or options that place nothing.
fn may_place_services(changes: &[Change], clusters: [&Cluster<'_>; 2]) -> bool {
    let is_device = |id: &str| {
        clusters
            .iter()
            .any(|cluster| cluster.fence_device(id).is_some())
    };
    let locations = clusters.iter().flat_map(|cluster| cluster.cib.locations());
    let locations_of_devices: HashSet<_> = locations
        .filter(|location| {
            location
                .rsc
                .as_ref()
                .is_some_and(|id| is_device(id.as_str()))
        })
        .filter_map(|location| Some(location.id.as_ref()?.as_str()))
        .collect();

    changes.iter().any(|change| match change.object {
        _ if change.kind == ChangeKind::Renamed && change.properties.is_empty() => false,
        ObjectKind::FencingLevel => false,
        ObjectKind::Primitive => !is_device(&change.id),
        ObjectKind::Location => !locations_of_devices.contains(&*change.id),
        ObjectKind::Options => change.properties.iter().any(|option| {
            matches!(
                &*option.name,
                "symmetric-cluster" | "placement-strategy" | "default-resource-stickiness"
            )
        }),
        _ => true,
    })
}

/// Describes the failures of one phase. Resources with the same outcome share a line.
fn failures_in<'e>(
    phase: Phase,
    events: impl Iterator<Item = &'e EventChange>,
) -> Vec<Consequence> {
    let mut groups: Vec<(&EventChange, Vec<String>)> = Vec::new();
    for event in events {
        let mut of_scenario = groups
            .iter_mut()
            .rev()
            .take_while(|(first, _)| first.scenario == event.scenario);
        match of_scenario
            .find(|(first, _)| first.harm == event.harm && first.otherwise == event.otherwise)
        {
            Some((_, resources)) => resources.push(event.resource.clone()),
            None => groups.push((event, vec![event.resource.clone()])),
        }
    }

    // Failures of single resources with the same outcome share a line too.
    let mut lines: Vec<(Vec<&Scenario>, String, bool)> = Vec::new();
    let mut by_outcome = HashMap::default();
    for (event, resources) in &groups {
        let outcome = describe_outcome(event, resources);
        let index = match event.scenario {
            Scenario::ResourceFails { node: None, .. } => {
                *by_outcome.entry(outcome.clone()).or_insert(lines.len())
            }
            _ => lines.len(),
        };
        match lines.get_mut(index) {
            Some((scenarios, ..)) => scenarios.push(&event.scenario),
            None => lines.push((vec![&event.scenario], outcome, is_loss(event))),
        }
    }

    let period = match phase {
        Phase::Now => "",
        Phase::AfterMaintenance => "after the maintenance: ",
        Phase::WithAllNodes => "with all nodes back: ",
    };
    let describe = |(scenarios, outcome, is_loss): (Vec<_>, _, _)| {
        let message = format!("{period}{}, {outcome}", describe_scenarios(&scenarios));
        Consequence {
            is_loss,
            ..consequence("failure", message)
        }
    };
    lines.into_iter().map(describe).collect()
}

/// Describes one event, or the failures of several resources.
pub(super) fn describe_scenarios(scenarios: &[&Scenario]) -> String {
    match scenarios {
        [Scenario::NodeFails(node)] => format!("if {node} fails"),
        [Scenario::NodeReturns(node)] => format!("when {node} returns after a failure"),
        [
            Scenario::ResourceFails {
                resource,
                node: Some(node),
            },
        ] => format!("if {resource} fails on {node}"),
        [Scenario::HypervisorFails(host)] => format!("if the hypervisor {host} fails"),
        [Scenario::ResourceKeepsFailing(id)] => format!("if {id} keeps failing"),
        [Scenario::StartFailsOnce(id)] => format!("if one start of {id} fails"),
        [Scenario::ColdStart] => "after a cold start".to_owned(),
        _ => {
            let resources: Vec<_> = scenarios
                .iter()
                .filter_map(|scenario| match scenario {
                    Scenario::ResourceFails { resource, .. } => Some(resource.clone()),
                    _ => None,
                })
                .collect();
            if resources.len() > MAX_NAMES {
                return format!("if one of {} fails", short_list(&resources, MAX_NAMES));
            }
            format!("if {} fails", prose_list(&resources, "or"))
        }
    }
}

fn describe_outcome(event: &EventChange, resources: &[String]) -> String {
    let is = if resources.len() == 1 { "is" } else { "are" };
    let (bad, good) = predicates(
        &event.harm,
        resources,
        &short_list(&event.otherwise, MAX_NAMES),
    );
    let good =
        if event.otherwise.is_empty() && !matches!(event.harm, Harm::Fenced | Harm::NotFenced) {
            format!("{is} stopped")
        } else {
            good
        };
    let (now, before) = if event.is_worse {
        (bad, good)
    } else {
        (good, bad)
    };
    format!(
        "{} {now} (before: {before})",
        short_list(resources, MAX_NAMES)
    )
}
