//! Describes the failures that have another outcome after a change.

use std::slice;

use cib_model::Cluster;
use cib_model::diff::{Change, ChangeKind, Diff, EventChange, Harm, ObjectKind};
use cib_model::internal::{Phase, Prediction, lost_failover, predictions};
use cib_model::text::quote_value;
use foldhash::{HashMap, HashSet};

use super::{Consequence, Kind, Listing, MAX_NAMES};
use crate::compare::outcomes::{self, Outcome};
use crate::compare::services::is_loss;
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
            let events = prediction.events.iter().filter(counts);
            failures_in(prediction, events, clusters[1])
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
    prediction: Prediction<'_>,
    events: impl Iterator<Item = &'e EventChange>,
    new: &Cluster<'_>,
) -> Vec<Consequence> {
    let mut outcomes: Vec<Outcome<'e>> = Vec::new();
    for event in events {
        let mut of_scenario = outcomes
            .iter_mut()
            .rev()
            .take_while(|outcome| outcome.event.scenario == event.scenario);
        match of_scenario.find(|outcome| outcome.is_like(event)) {
            Some(outcome) => outcome.add(event),
            None => outcomes.push(Outcome::new(event)),
        }
    }

    let period = match prediction.phase {
        Phase::Now => "",
        Phase::AfterMaintenance => "after the maintenance: ",
        Phase::WithAllNodes => "with all nodes back: ",
    };
    let lines = join_resource_failures(&outcomes);
    let mut consequences = Vec::new();
    for line in &lines {
        let message = format!("{period}{}", outcomes::describe(line, new));
        let event = line[0].event;
        consequences.push(match explain_lost_failover(event) {
            Some(loss) => Consequence {
                explanation: Some(prediction.phase.qualify(&loss)),
                ..Consequence::new(Kind::FailoverLost, message)
            },
            None => Consequence::new(kind(event, prediction.events), message),
        });
    }

    for (group, indexes) in member_failures(&lines, new) {
        let outcomes: Vec<_> = indexes.iter().map(|index| lines[*index][0]).collect();
        let Some(sentence) = outcomes::describe_members(&outcomes, group, new) else {
            continue;
        };
        for index in &indexes {
            consequences[*index].listing = Listing::Covered;
        }
        consequences[indexes[0]].listing = Listing::ForGroup(format!("{period}{sentence}"));
    }
    consequences
}

fn explain_lost_failover(event: &EventChange) -> Option<String> {
    let (service, node) = lost_failover(slice::from_ref(event))?;
    let [service, node] = [service, node].map(quote_value);
    Some(format!(
        "{service} no longer survives the failure of {node}"
    ))
}

/// Returns the kind of an event other than a lost failover. `events` has all changed outcomes of the same phase.
fn kind(event: &EventChange, events: &[EventChange]) -> Kind {
    let spares_another = |other: &EventChange| {
        !other.is_worse && other.harm == Harm::Fenced && other.scenario == event.scenario
    };
    match event.harm {
        _ if is_loss(event) => Kind::RecoveryLost,
        Harm::MovesBack | Harm::Interrupted => Kind::MinorFailure,
        // A service with `on-fail=fence` has moved to this node.
        Harm::Fenced if events.iter().any(spares_another) => Kind::MinorFailure,
        _ => Kind::WorseFailure,
    }
}

/// Returns the outcomes of each line. Failures of single resources with the same outcome share one.
fn join_resource_failures<'o, 'e>(outcomes: &'o [Outcome<'e>]) -> Vec<Vec<&'o Outcome<'e>>> {
    let mut lines: Vec<Vec<_>> = Vec::new();
    let mut by_outcome = HashMap::default();
    for outcome in outcomes {
        let EventChange {
            harm, otherwise, ..
        } = outcome.event;
        let nodes = match harm {
            _ if outcome.is_about_nodes() => None,
            Harm::Separated(_) if !otherwise.is_empty() => None,
            _ => Some(short_list(otherwise, MAX_NAMES)),
        };
        let index = match outcome.failed_resource() {
            Some(_) => *by_outcome
                .entry((harm, short_list(&outcome.resources, MAX_NAMES), nodes))
                .or_insert(lines.len()),
            None => lines.len(),
        };
        match lines.get_mut(index) {
            Some(line) => line.push(outcome),
            None => lines.push(vec![outcome]),
        }
    }
    lines
}

/// Returns each group with the indexes of the lines in which one of its members fails and leaves resources down, if
/// there are several.
fn member_failures<'c>(
    lines: &[Vec<&Outcome<'_>>],
    new: &Cluster<'c>,
) -> Vec<(&'c str, Vec<usize>)> {
    let mut by_group: HashMap<_, Vec<_>> = HashMap::default();
    for (index, line) in lines.iter().enumerate() {
        if let [outcome] = line[..]
            && outcome.event.harm == Harm::RunsNowhere
            && let Some(member) = outcome.failed_resource()
            && let Some(group) = outcomes::group_of(member, new)
        {
            by_group.entry(group.id()).or_default().push(index);
        }
    }
    by_group.retain(|_, indexes| indexes.len() > 1);
    by_group.into_iter().collect()
}
