//! The sentences that sum up a status report: its first line, and what Pacemaker does next.

use std::collections::{BTreeMap, BTreeSet};

use cib_model::cluster::ClusterResource;
use cib_model::text::quote_value;
use cib_model::value::Role;

use super::causes::{Investigator, Subject};
use super::diagnosis::Diagnosis;
use super::fencing::Outlook;
use super::forecast::describe_actions;
use super::snapshot::Snapshot;
use super::wording::{self, names};
use super::{Cause, State};
use crate::text::phrases::count;

/// Returns whether a state means that the service is not available.
fn is_outage(investigator: &Investigator<'_, '_>, index: usize, state: State) -> bool {
    let snapshot = investigator.snapshot;
    let service = &snapshot.services[index];
    match state {
        State::Down | State::Stopped | State::Starting | State::Lost | State::Unpromoted => true,
        State::Failed | State::Blocked if investigator.is_promotable(service) => {
            !snapshot.is_promoted(service)
        }
        State::Failed | State::Blocked => !snapshot.runs(service),
        _ => false,
    }
}

/// Returns whether a service is down only because of the `target-role` of another one, which is its root cause.
fn is_side_effect(root: &Diagnosis<'_>, diagnosis: &Diagnosis<'_>) -> bool {
    root.explanation.cause == Cause::TargetRole
        && !diagnosis.is_alarm
        && !diagnosis.explanation.is_intended
}

/// The number of services in each state. Fence devices do not count.
#[derive(Default)]
pub(super) struct Outages {
    pub(super) total: usize,
    pub(super) down: usize,
    /// Those that are stopped on purpose.
    pub(super) stopped: usize,
    /// The indexes of those that are not disabled, but need a resource that is.
    pub(super) side_effects: Vec<usize>,
    /// Those that are not probed yet, or were left running on a node on which the cluster is stopped.
    pub(super) unknown: usize,
}

impl Outages {
    pub(super) fn count(
        investigator: &Investigator<'_, '_>,
        groups: &[Vec<Diagnosis<'_>>],
    ) -> Self {
        let snapshot = investigator.snapshot;
        let services = snapshot.services.iter();
        let mut outages = Self {
            total: services.filter(|it| !it.is_fence_device()).count(),
            ..Self::default()
        };

        let with_roots = groups
            .iter()
            .flat_map(|group| group.iter().map(|diagnosis| (&group[0], diagnosis)));
        for (root, diagnosis) in with_roots {
            let Subject::Service(index) = diagnosis.subject else {
                continue;
            };

            let service = &snapshot.services[index];
            let is_down = is_outage(investigator, index, diagnosis.state);
            match diagnosis.state {
                _ if service.is_fence_device() => {}
                State::Unprobed => outages.unknown += 1,
                State::Unmanaged if !snapshot.runs(service) => outages.unknown += 1,
                _ if is_down && diagnosis.is_alarm => outages.down += 1,
                _ if is_down && is_side_effect(root, diagnosis) => outages.side_effects.push(index),
                _ => outages.stopped += usize::from(is_down),
            }
        }
        outages
    }
}

/// Returns the first line for the whole cluster. Each group is a root cause, followed by its consequences.
pub(super) fn of_cluster(
    investigator: &Investigator<'_, '_>,
    groups: &[Vec<Diagnosis<'_>>],
) -> String {
    let Outages {
        total,
        down,
        stopped,
        side_effects,
        unknown,
    } = Outages::count(investigator, groups);
    let side_effects = side_effects.len();
    let verb = |number, one, several| if number == 1 { one } else { several };
    let alarms: Vec<_> = groups
        .iter()
        .map(|it| &it[0])
        .filter(|it| it.is_alarm)
        .collect();
    let cause = alarms.first().map(|first| match alarms.len() - 1 {
        0 => first.explanation.summary.clone(),
        more => format!(
            "{} (and {})",
            first.explanation.summary,
            count(more, "more problem")
        ),
    });
    let all = count(total, "service");
    if let Some(cause) = cause.as_ref().filter(|_| down > 0) {
        let state = match investigator.snapshot.visible_nodes() {
            Some(nodes) => format!("{} not run on {}", verb(down, "does", "do"), names(nodes)),
            None => format!("{} down", verb(down, "is", "are")),
        };
        return format!("{down} of {all} {state}: {cause}");
    }

    let stopping = groups
        .iter()
        .flatten()
        .filter_map(|diagnosis| match diagnosis.subject {
            Subject::Service(index) if diagnosis.is_alarm && diagnosis.state == State::Stopping => {
                Some(index)
            }
            _ => None,
        });
    let stops = stopping.map(|it| investigator.forecast.nodes_of(it, false).is_empty());
    let subject = verb(total, "it is", "some are");
    let cause = match stops.max() {
        Some(true) => cause.map(|it| format!("{subject} about to stop: {it}")),
        Some(false) => cause.map(|it| format!("{subject} about to be demoted: {it}")),
        None => cause,
    };
    let running = total.saturating_sub(stopped + side_effects + unknown);
    let others = [
        (
            stopped,
            format!(
                "{stopped} {} stopped on purpose",
                verb(stopped, "is", "are")
            ),
        ),
        (
            side_effects,
            format!(
                "{side_effects} {} down as a side effect",
                verb(side_effects, "is", "are")
            ),
        ),
        (unknown, format!("the state of {unknown} is not known")),
    ];
    let others: Vec<_> = others
        .into_iter()
        .filter(|it| it.0 > 0)
        .map(|it| it.1)
        .collect();
    let state = match (total, &others[..]) {
        (0, _) => "The cluster has no services".to_owned(),
        (1, []) => "The only service runs".to_owned(),
        (_, []) => format!("All {all} run"),
        _ if unknown == total => format!(
            "It is not known whether {} {}",
            verb(total, "the service", "the services"),
            verb(total, "runs", "run")
        ),
        _ => format!(
            "{running} of {all} {} ({})",
            verb(if total == 1 { 1 } else { running }, "runs", "run"),
            others.join(", ")
        ),
    };
    cause.map_or_else(|| state.clone(), |cause| format!("{state}, but {cause}"))
}

/// Returns the first line for one resource. `groups` has only the problems that affect it.
pub(super) fn of_resource<'v>(
    investigator: &Investigator<'_, 'v>,
    resource: &ClusterResource<'v>,
    groups: &[Vec<Diagnosis<'v>>],
) -> String {
    let snapshot = investigator.snapshot;
    let id = quote_value(resource.id());
    let indexes = snapshot.services_in(resource);
    let outage = groups.iter().find_map(|group| {
        let own = group.iter().find(|diagnosis| {
            matches!(diagnosis.subject, Subject::Service(index) if indexes.contains(&index) && is_outage(investigator, index, diagnosis.state))
        })?;
        Some((own, &group[0]))
    });
    if let Some((own, root)) = outage {
        let cause = &root.explanation.summary;
        return match (own.state, snapshot.visible_nodes().map(names)) {
            (State::Stopped, _) if is_side_effect(root, own) => {
                format!("{id} is down as a side effect")
            }
            (State::Stopped, _) => format!("{id} is stopped on purpose"),
            (State::Unpromoted, Some(nodes)) => format!("{id} is not promoted on {nodes}: {cause}"),
            (State::Unpromoted, None) => format!("{id} is not promoted: {cause}"),
            (_, Some(nodes)) => format!("{id} does not run on {nodes}: {cause}"),
            (_, None) => format!("{id} is down: {cause}"),
        };
    }

    let instances: Vec<_> = indexes
        .iter()
        .flat_map(|it| snapshot.working(&snapshot.services[*it]))
        .collect();
    if instances.is_empty() {
        let mut all = groups.iter().flatten();
        return match all.find(|it| matches!(it.state, State::Unmanaged | State::Unprobed)) {
            Some(left) => format!(
                "the state of {id} is not known: {}",
                left.explanation.summary
            ),
            None => format!("{id} has nothing to run"),
        };
    }

    let promoted: Vec<_> = instances
        .iter()
        .filter(|it| it.role == Role::Promoted)
        .map(|it| it.node)
        .collect();
    let mut state = format!("{id} runs on {}", names(instances.iter().map(|it| it.node)));
    if !promoted.is_empty() {
        state = format!("{state}, and is promoted on {}", names(promoted));
    }
    match groups.iter().map(|it| &it[0]).find(|it| it.is_alarm) {
        Some(alarm) => format!("{state}, but {}", alarm.explanation.summary),
        None => state,
    }
}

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
    let mut resources = BTreeMap::<_, BTreeSet<_>>::new();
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
    resources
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
    let actions = describe_actions(snapshot, &forecast.lasting_actions(snapshot)).into_iter();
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
