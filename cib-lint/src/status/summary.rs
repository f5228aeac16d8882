//! The lists below the problems of a status report: why a resource runs where it does, and what Pacemaker does next.

use std::collections::BTreeSet;

use cib_model::internal::in_key_order;
use cib_model::text::quote_value;
use foldhash::HashMap;

use super::causes::{Investigator, Subject};
use super::diagnosis::Diagnosis;
use super::fencing::Outlook;
use super::snapshot::Snapshot;
use super::wording::{self, names};
use super::{Cause, State};

/// Returns the scheduler's reasons for the nodes on which a resource runs.
pub(super) fn placement(investigator: &Investigator<'_, '_>, index: usize) -> Vec<String> {
    let service = &investigator.snapshot.services[index];
    let nodes: Vec<_> = investigator
        .snapshot
        .working(service)
        .map(|it| it.node)
        .collect();
    let scores = investigator
        .scores(service)
        .unwrap_or_default()
        .into_iter()
        .filter(|it| !nodes.is_empty() && !it.parts.is_empty());
    let lines = scores.map(|score| {
        let parts: Vec<_> = score.parts.iter().map(|it| &*it.words).collect();
        let total = cib_model::value::Score::new(score.score.into());
        format!(
            "{} has the score {total}: {}",
            quote_value(score.node),
            parts.join("; ")
        )
    });
    lines.collect()
}

/// Describes the actions that have begun. The forecast treats a start or promotion among them as done.
fn actions_in_progress(snapshot: &Snapshot<'_>) -> Vec<String> {
    let mut resources = HashMap::<_, BTreeSet<_>>::default();
    for service in &snapshot.services {
        for instance in service.instances.iter().chain(&service.parts) {
            if let (Some(action), None) = (instance.pending, snapshot.lost_node_of(instance)) {
                resources
                    .entry(action)
                    .or_default()
                    .insert(instance.resource);
            }
        }
    }
    in_key_order(resources)
        .into_iter()
        .map(|(action, ids)| {
            format!(
                "the action {} of {} is in progress",
                quote_value(action),
                names(ids)
            )
        })
        .collect()
}

/// Returns whether the fencing of a node is a root cause, so that the report states its reason and its obstacles.
pub(super) fn explains_fencing(groups: &[Vec<Diagnosis<'_>>], node: &str) -> bool {
    let mut roots = groups.iter().map(|group| &group[0].subject);
    roots.any(|root| matches!(root, Subject::Node(name) if name.eq_ignore_ascii_case(node)))
}

/// Shortens the result of [`next`], which starts with one line for each fenced node, by what the problems state.
pub(super) fn without_causes(
    investigator: &Investigator<'_, '_>,
    groups: &[Vec<Diagnosis<'_>>],
    mut lines: Vec<String>,
) -> Vec<String> {
    for (line, fencing) in lines.iter_mut().zip(&investigator.forecast.fenced) {
        if explains_fencing(groups, fencing.node) {
            let node = quote_value(fencing.node);
            *line = match Outlook::new(investigator.snapshot, fencing.node).summary() {
                Some(_) => format!("{node} must be fenced first"),
                None => format!("Pacemaker tries to fence {node}"),
            };
        }
    }
    lines
}

/// Describes what Pacemaker does next.
pub(super) fn next(
    investigator: &Investigator<'_, '_>,
    groups: &[Vec<Diagnosis<'_>>],
) -> Vec<String> {
    let snapshot = investigator.snapshot;
    let forecast = investigator.forecast;
    let fenced = forecast.fenced.iter();
    let mut lines: Vec<_> = fenced
        .map(|fencing| {
            let node = quote_value(fencing.node);
            let reason = &fencing.reason;
            match Outlook::new(snapshot, fencing.node).summary() {
                Some(obstacle) => {
                    format!("{node} must be fenced, because {reason}, but {obstacle}")
                }
                None => format!("Pacemaker tries to fence {node}, because {reason}"),
            }
        })
        .collect();
    let is_fenced = !lines.is_empty();
    if let Some(reason) = investigator.doubt() {
        let subject = if is_fenced {
            "the other actions are "
        } else {
            ""
        };
        lines.push(format!("{subject}not known, because {reason}"));
        return lines;
    }

    lines.extend(actions_in_progress(snapshot));
    let actions = forecast
        .describe(snapshot, &forecast.lasting_actions(snapshot))
        .into_iter();
    let condition = if forecast.fenced.iter().any(|it| !it.is_guest) {
        "if fencing succeeds, "
    } else {
        ""
    };
    lines.extend(actions.map(|it| format!("{condition}Pacemaker {it}")));
    let is_idle = lines.is_empty();

    let mut abandoned = Vec::new();
    for root in groups.iter().map(|it| &it[0]) {
        let Subject::Service(index) = root.subject else {
            continue;
        };

        let stays_down = root.state == State::Down && forecast.nodes_of(index, false).is_empty();
        if root.explanation.cause == Cause::Failure && (stays_down || root.state == State::Blocked)
        {
            let id = snapshot.services[index].id();
            match root.explanation.expiry().map(wording::time) {
                Some(time) => lines.push(format!(
                    "Pacemaker can try {} again at {time}, when its failure expires",
                    quote_value(id)
                )),
                None => abandoned.push(id),
            }
        }
    }

    if !abandoned.is_empty() {
        lines.push(format!("Pacemaker has given up on {}", names(abandoned)));
    }
    match lines.first_mut() {
        Some(first) if is_idle => first.insert_str(0, "no pending actions; "),
        Some(_) => {}
        None => lines.push("no pending actions".to_owned()),
    }
    lines
}
