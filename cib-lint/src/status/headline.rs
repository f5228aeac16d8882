//! The first line of a status report: why services are down or stopping, or else the most important condition.

use cib_model::cluster::{ClusterNode, ClusterResource, NodeCondition};
use cib_model::text::quote_value;
use cib_model::value::Role;

use super::causes::{Investigator, Subject};
use super::diagnosis::Diagnosis;
use super::failover::Gap;
use super::outages::{Outages, intended_causes, is_outage, is_side_effect};
use super::risks::Risks;
use super::wording::names;
use super::{Cause, State};
use crate::conditions::{Condition, service_names};
use crate::text::phrases::count;

/// The state of the services.
pub(super) struct Summary {
    pub(super) text: String,
    /// Whether the text only says what is running, so that "but" can follow.
    pub(super) is_good_news: bool,
}

impl Summary {
    fn good(text: String) -> Self {
        Self {
            text,
            is_good_news: true,
        }
    }

    fn bad(text: String) -> Self {
        Self {
            text,
            is_good_news: false,
        }
    }

    /// Returns the words between the text and a further problem.
    pub(super) fn conjunction(&self) -> &'static str {
        if self.is_good_news {
            ", but "
        } else {
            "; also, "
        }
    }

    fn with_problem(self, problem: Option<String>) -> Self {
        match problem {
            Some(problem) => Self::bad(format!("{}{}{problem}", self.text, self.conjunction())),
            None => self,
        }
    }
}

fn is_or_are(number: usize) -> &'static str {
    if number == 1 { "is" } else { "are" }
}

/// Formats a subject such as "2 of 5 services" or "All 5 services".
fn share(number: usize, total: usize) -> String {
    match total {
        _ if number != total => format!("{number} of {}", count(total, "service")),
        1 => "The only service".to_owned(),
        2 => "Both services".to_owned(),
        _ => format!("All {total} services"),
    }
}

/// Formats the start of a sentence, such as "2 of 5 services are".
fn share_is(number: usize, total: usize) -> String {
    let verb = is_or_are(if total == 1 { 1 } else { number });
    format!("{} {verb}", share(number, total))
}

/// Returns the cause of the first alarm, and counts the others. A pending start counts only if there is nothing else.
fn first_alarm(groups: &[Vec<Diagnosis<'_>>]) -> Option<String> {
    let roots = groups.iter().map(|group| &group[0]);
    let mut alarms: Vec<_> = roots.filter(|root| root.is_alarm).collect();
    let is_fault = |root: &&Diagnosis<'_>| root.explanation.cause != Cause::Pending;
    if alarms.iter().any(is_fault) {
        alarms.retain(is_fault);
    }

    let first = &alarms.first()?.explanation.summary;
    Some(match alarms.len() - 1 {
        0 => first.clone(),
        more => format!("{first} (and {})", count(more, "more problem")),
    })
}

/// Returns the summary for the whole cluster. Each group is a root cause, followed by its consequences.
pub(super) fn of_cluster(
    investigator: &Investigator<'_, '_>,
    groups: &[Vec<Diagnosis<'_>>],
) -> Summary {
    let outages = Outages::count(investigator, groups);
    let alarm = first_alarm(groups);
    let (down, total) = (outages.down.len(), outages.total);
    if let Some(cause) = alarm.as_ref().filter(|_| down > 0) {
        let subject = share_is(down, total);
        if let Some(recovery) = recovery(investigator, groups, &outages.down) {
            return Summary::bad(format!("{subject} down, {recovery}"));
        }
        let mut state = match investigator.snapshot.visible_nodes() {
            Some(nodes) => format!("{subject} not running on {}", names(nodes)),
            None => format!("{subject} down"),
        };
        let stopping = outages.stopping.iter().filter(|(index, root)| {
            root.is_alarm && investigator.forecast.nodes_of(*index, false).is_empty()
        });
        if let more @ 1.. = stopping.count() {
            state = format!("{state}, and {more} {} stopping", is_or_are(more));
        }
        return Summary::bad(format!("{state}: {cause}"));
    }

    match stopping(investigator, &outages) {
        Some(state) if outages.stopping.iter().any(|(_, root)| root.is_alarm) => {
            Summary::bad(format!("{state}: {}", alarm.unwrap_or_default()))
        }
        Some(state) => {
            let roots = outages.stopping.iter().map(|(_, root)| &root.explanation);
            let roots: Vec<_> = roots.chain(outages.stopped_roots.iter().copied()).collect();
            Summary::bad(format!("{state}: {}", intended_causes(&roots))).with_problem(alarm)
        }
        None => without_outage(&outages).with_problem(alarm),
    }
}

/// Describes the recovery of the services that are `down`, if all of them start and nothing blocks that.
fn recovery(
    investigator: &Investigator<'_, '_>,
    groups: &[Vec<Diagnosis<'_>>],
    down: &[usize],
) -> Option<String> {
    let (snapshot, forecast) = (investigator.snapshot, investigator.forecast);
    let is_stuck = |diagnosis: &Diagnosis<'_>| {
        matches!(
            diagnosis.state,
            State::Blocked | State::Unclean | State::NoQuorum
        ) || (diagnosis.is_alarm && diagnosis.state == State::Stopping)
    };
    if investigator.doubt().is_some()
        || !forecast.fenced.is_empty()
        || snapshot.cluster.lacks_fencing()
        || groups.iter().flatten().any(is_stuck)
    {
        return None;
    }

    let mut nodes = Vec::new();
    for &index in down {
        let targets =
            forecast.nodes_of(index, investigator.is_promotable(&snapshot.services[index]));
        if targets.is_empty() {
            return None;
        }
        nodes.extend(targets);
    }

    let mut clause = format!("but starting on {}", names(nodes));
    let mut alarms = groups
        .iter()
        .map(|group| &group[0])
        .filter(|it| it.is_alarm);
    let mut conditions = investigator.conditions.iter();
    if alarms.any(|root| root.explanation.cause != Cause::Pending) {
        clause = format!("{clause}: {}", first_alarm(groups)?);
    } else if let Some(condition) = conditions.find(|it| it.kind().is_some()) {
        // The status does not show whether the condition has caused the recovery.
        clause = format!("{clause}; {condition}");
    }
    Some(clause)
}

/// Describes the services that are about to stop or be demoted, if there are any.
fn stopping(investigator: &Investigator<'_, '_>, outages: &Outages<'_, '_>) -> Option<String> {
    let mut indexes = outages.stopping.iter().map(|(index, _)| *index).peekable();
    indexes.peek()?;
    let stops = indexes.any(|index| investigator.forecast.nodes_of(index, false).is_empty());
    let verb = if stops { "stopping" } else { "being demoted" };
    let number = outages.stopping.len() + count_stranded_clones(investigator);
    let state = format!("{} {verb}", share_is(number, outages.total));

    // A service that was disabled long ago has nothing to do with an alarm.
    let is_intended = outages.stopping.iter().all(|(_, root)| !root.is_alarm);
    Some(match outages.stopped + outages.side_effects.len() {
        stopped @ 1.. if is_intended => {
            format!("{state}, and {stopped} {} stopped", is_or_are(stopped))
        }
        _ => state,
    })
}

/// Counts the clones that a partition without quorum stops, and that remain only on the nodes that it cannot reach.
fn count_stranded_clones(investigator: &Investigator<'_, '_>) -> usize {
    let snapshot = investigator.snapshot;
    let unreachable = snapshot.unreachable_nodes();
    let services = snapshot.services.iter().enumerate();
    let stranded = services.filter(|(index, service)| {
        let after = investigator.forecast.nodes_of(*index, false);
        !service.is_fence_device()
            && snapshot.runs(service)
            && !snapshot.is_promoted(service)
            && !after.is_empty()
            && after.iter().all(|node| unreachable.contains(node))
    });
    stranded.count()
}

/// Describes services that run, are stopped on purpose, or whose state is not known.
fn without_outage(outages: &Outages<'_, '_>) -> Summary {
    let Outages { total, unknown, .. } = *outages;
    let side_effects = outages.side_effects.len();
    let stopped = outages.stopped + side_effects;
    let causes = intended_causes(&outages.stopped_roots);
    if total == 0 {
        return Summary::good("The cluster has no services".to_owned());
    }
    if unknown == total {
        let subject = if total == 1 {
            "the service is"
        } else {
            "the services are"
        };
        return Summary::bad(format!("It is not known whether {subject} running"));
    }

    let unknown_clause = (unknown > 0).then(|| format!("the state of {unknown} is not known"));
    if side_effects > 0 || stopped == total {
        let dependents = match side_effects {
            0 => String::new(),
            _ => format!(" ({side_effects} of them only as a side effect)"),
        };
        let text = format!("{} stopped{dependents}: {causes}", share_is(stopped, total));
        return Summary::bad(text).with_problem(unknown_clause);
    }

    let state = format!(
        "{} running",
        share_is(total.saturating_sub(stopped + unknown), total)
    );
    let remarks: Vec<_> = (stopped > 0)
        .then_some(causes)
        .into_iter()
        .chain(unknown_clause)
        .collect();
    Summary::good(match &remarks[..] {
        [] => state,
        _ => format!("{state} ({})", remarks.join("; ")),
    })
}

/// Returns the summary for one resource. `groups` has only the problems that affect it.
pub(super) fn of_resource<'v>(
    investigator: &Investigator<'_, 'v>,
    resource: &ClusterResource<'v>,
    groups: &[Vec<Diagnosis<'v>>],
) -> Summary {
    let snapshot = investigator.snapshot;
    let id = quote_value(resource.id());
    let indexes = snapshot.services_in(resource);
    let find = |has_state: &dyn Fn(usize, State) -> bool| {
        groups.iter().find_map(|group| {
            let own = group.iter().find(|diagnosis| {
                matches!(diagnosis.subject, Subject::Service(index) if indexes.contains(&index) && has_state(index, diagnosis.state))
            })?;
            Some((own, &group[0]))
        })
    };
    if let Some((own, root)) = find(&|index, state| is_outage(investigator, index, state)) {
        let cause = &root.explanation.summary;
        let down = Outages::count(investigator, groups).down;
        let recovery =
            recovery(investigator, groups, &down).filter(|_| own.is_alarm && !down.is_empty());
        return Summary::bad(
            match (own.state, snapshot.visible_nodes().map(names), recovery) {
                (State::Stopped, ..) if is_side_effect(root, own) => {
                    format!("{id} is down as a side effect: {cause}")
                }
                (State::Stopped, ..) if root.explanation.disabled == Some(resource.id()) => {
                    format!("{id} is stopped on purpose")
                }
                (State::Stopped, ..) => format!("{id} is stopped on purpose: {cause}"),
                (State::Unpromoted, Some(nodes), _) => {
                    format!("{id} is not promoted on {nodes}: {cause}")
                }
                (State::Unpromoted, None, _) => format!("{id} is not promoted: {cause}"),
                (_, Some(nodes), _) => format!("{id} is not running on {nodes}: {cause}"),
                (_, None, Some(recovery)) => format!("{id} is down, {recovery}"),
                (_, None, None) => format!("{id} is down: {cause}"),
            },
        );
    }

    let instances: Vec<_> = indexes
        .iter()
        .flat_map(|it| snapshot.working(&snapshot.services[*it]))
        .collect();
    if instances.is_empty() {
        let mut all = groups.iter().flatten();
        return Summary::bad(
            match all.find(|it| matches!(it.state, State::Unmanaged | State::Unprobed)) {
                Some(left) => format!(
                    "the state of {id} is not known: {}",
                    left.explanation.summary
                ),
                None => format!("{id} has nothing to run"),
            },
        );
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
    let stopping = find(&|_, state| state == State::Stopping).map(|(_, root)| root);
    let alarm = groups.iter().map(|it| &it[0]).find(|it| it.is_alarm);
    let problem = alarm
        .or(stopping)
        .map(|root| root.explanation.summary.clone());
    Summary::good(state).with_problem(problem)
}

/// Returns the summary for one node. `groups` has only the problems that concern it.
pub(super) fn of_node(
    investigator: &Investigator<'_, '_>,
    node: &ClusterNode<'_>,
    groups: &[Vec<Diagnosis<'_>>],
) -> Summary {
    for group in groups {
        let is_own =
            |it: &Diagnosis<'_>| matches!(&it.subject, Subject::Node(name) if node.is_named(name));
        if let Some(index) = group.iter().position(is_own) {
            let state = &group[index].explanation.summary;
            return Summary::bad(match index {
                0 => state.clone(),
                _ => format!("{state}: {}", group[0].explanation.summary),
            });
        }
    }

    let snapshot = investigator.snapshot;
    let unavailable = investigator
        .conditions
        .iter()
        .find_map(|condition| match condition {
            Condition::Nodes(state, nodes) if nodes.contains(&&*node.name) => {
                Some(state.to_string())
            }
            _ => None,
        });
    let condition = snapshot.condition(&node.name);
    let is_offline = matches!(condition, None | Some(NodeCondition::Offline));
    let state =
        unavailable.unwrap_or_else(|| if is_offline { "offline" } else { "online" }.to_owned());
    let mut text = format!("{} is {state}", quote_value(&node.name));

    let mut running = Vec::new();
    for service in snapshot.services.iter().filter(|it| !it.is_fence_device()) {
        let mut instances = snapshot.working(service).chain(service.containers());
        if instances.any(|instance| node.is_named(instance.node)) {
            running.push(service.id());
        }
    }
    // Another partition, or the node itself, may still run what the status does not show.
    if !is_offline {
        text = match running[..] {
            [] => format!("{text}, and runs no service"),
            _ => format!("{text}, and runs {}", names(running)),
        };
    }
    // After "but", a clause about the cluster would read as one about the node.
    Summary::bad(text).with_problem(first_alarm(groups))
}

/// Returns the clauses to append to a summary without an alarm: the most important condition or risk, and what limits an
/// all-clear.
pub(super) fn caveat(
    investigator: &Investigator<'_, '_>,
    groups: &[Vec<Diagnosis<'_>>],
    risks: &Risks,
    summary: &Summary,
) -> String {
    let mut caveat = String::new();
    if let Some(concern) = main_concern(investigator, groups, risks, summary) {
        caveat = format!("{}{concern}", summary.conjunction());
    }
    match &risks.unknown {
        _ if risks.gap.is_some() => caveat,
        Some(reason) => {
            format!("{caveat}; whether a failover would work is not known, because {reason}")
        }
        None => caveat + &risks.limits().unwrap_or_default(),
    }
}

fn main_concern(
    investigator: &Investigator<'_, '_>,
    groups: &[Vec<Diagnosis<'_>>],
    risks: &Risks,
    summary: &Summary,
) -> Option<String> {
    let conditions = &investigator.conditions;
    let first = conditions.first();
    if let Some(maintenance @ Condition::MaintenanceMode(_)) = first {
        return Some(format!(
            "{maintenance}, so Pacemaker does not react to failures"
        ));
    }

    // The start of a service that is not probed yet may turn out to be unnecessary.
    let is_probed = Outages::count(investigator, groups).unknown == 0;
    let (recovery, others): (Vec<_>, Vec<_>) = conditions
        .iter()
        .partition(|it| matches!(it, Condition::Recovery(..)));
    if let Some(recovery) = recovery.first().filter(|_| is_probed) {
        return Some(match others.first() {
            Some(other) => format!("{recovery}; {other}"),
            None => recovery.to_string(),
        });
    }
    if let Some(gap) = &risks.gap {
        return Some(without_failover(investigator, gap, summary));
    }

    let mut roots = groups.iter().map(|group| &group[0]);
    let notice =
        roots.find(|root| matches!(root.state, State::Recovered | State::Slow | State::Orphaned));
    let notice = notice.map(|root| match (&root.subject, root.state) {
        (Subject::Service(index), State::Recovered) => {
            let id = investigator.snapshot.services[*index].id();
            format!("{} failed earlier, and has recovered", quote_value(id))
        }
        _ => root.explanation.summary.clone(),
    });
    let condition = others.first().map(ToString::to_string);
    let risk = risks.messages.get(usize::from(risks.implied.is_some()));
    condition.or(risk.cloned()).or(notice)
}

fn without_failover(investigator: &Investigator<'_, '_>, gap: &Gap, summary: &Summary) -> String {
    let Some(cause) = &gap.cause else {
        return gap.message.clone().unwrap_or_default();
    };

    let snapshot = investigator.snapshot;
    let services = snapshot.services.iter().enumerate();
    let mut running = services.filter(|(_, it)| !it.is_fence_device() && snapshot.runs(it));
    let is_all = gap.services.is_empty() || running.all(|(index, _)| gap.services.contains(&index));
    let subject = match (is_all, summary.is_good_news) {
        (true, true) => "cannot".to_owned(),
        (true, false) => "nothing can".to_owned(),
        (false, _) => {
            let ids: Vec<_> = gap
                .services
                .iter()
                .map(|it| snapshot.services[*it].id())
                .collect();
            format!("{} cannot", names(service_names(snapshot.cluster, &ids)))
        }
    };
    format!("{subject} fail over: {cause}")
}
