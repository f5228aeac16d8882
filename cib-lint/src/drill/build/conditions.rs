//! Adds the present conditions to a drill, and blames them for the outages that end with them.

use cib_model::Cluster;
use cib_model::cluster::NodeKind;
use cib_model::drill::{Drill, Event};
use cib_model::internal::{Judgement, configured_condition};
use cib_model::value::DateTime;
use foldhash::HashSet;

use super::Redactor;
use crate::conditions::{
    Blame, Condition, NodeState, Present, describe, is_absent, is_manual, node_conditions,
};
use crate::drill::{DrillReport, EventHarm, EventKind, PlayedEvent};
use crate::text::phrases::unquoted;

impl DrillReport {
    /// Records the conditions. `events` has the event of each entry of the report, and `budget` is the number of them
    /// that may be simulated again.
    pub(super) fn add_conditions<'v>(
        &mut self,
        (cluster, now): (&'v Cluster<'_>, Option<DateTime>),
        drill: &Drill<'v, '_>,
        events: &[Event<'v>],
        budget: usize,
    ) {
        let redactor = Redactor::new(cluster);
        let conditions = find(cluster, drill, now.or(cluster.now()));
        for condition in &conditions {
            let mut text = unquoted(&redactor.message(&condition.to_string()));
            if matches!(condition, Condition::Failure(..)) {
                text += ", so it cannot run there";
                self.conditions.has_failures = true;
            }
            self.conditions.clauses.push(text);
            if let Condition::Nodes(state, nodes) = condition {
                let text = redactor.message(&state.to_string());
                let states = nodes.iter().map(|it| (redactor.name(it), text.clone()));
                self.conditions.node_states.extend(states);
            }
        }

        self.omit_fencing_of_last_node(&conditions, &redactor);
        if !conditions.is_empty() {
            self.blame_conditions(cluster, drill, &conditions, (events, budget));
        }
    }

    fn blame_conditions<'v>(
        &mut self,
        cluster: &Cluster<'_>,
        drill: &Drill<'v, '_>,
        conditions: &[Condition<'v>],
        (events, budget): (&[Event<'v>], usize),
    ) {
        // The node that returns may restore quorum, which the simulation does not know.
        let lacks_quorum = conditions
            .iter()
            .any(|it| matches!(it, Condition::NoQuorum));
        let outages = self.events.iter_mut().zip(events.iter().cloned());
        let outages =
            outages.filter(|(played, _)| !lacks_quorum || played.event != EventKind::NodeReturns);
        let (played, events): (Vec<_>, Vec<_>) = outages
            .filter(|(played, _)| !lost_resources(played).is_empty())
            .unzip();
        let blame = Blame::new(cluster, drill, conditions, &events, budget);

        let redactor = Redactor::new(cluster);
        for (index, played) in played.into_iter().enumerate() {
            let lost = lost_resources(played);
            let lost: HashSet<_> = lost.iter().map(String::as_str).collect();
            let possible = played.possible.iter_mut().flat_map(|it| &mut it.harms);
            for harm in played.harms.iter_mut().chain(possible) {
                // The second run uses the assumed promotion scores, so it says nothing about an outage that needs others.
                if harm.kind.is_outage() && lost.contains(&*harm.subject) {
                    let causes = blame.causes(index, &harm.subject, &lost);
                    if !causes.is_empty() {
                        blame_harm(harm, &causes, cluster, &redactor);
                    }
                }
            }
        }
    }

    /// Removes the device that would fence the only node that is online. No node is left to run it.
    fn omit_fencing_of_last_node(&mut self, conditions: &[Condition<'_>], redactor: &Redactor<'_>) {
        let mut online = self.nodes.clone();
        for condition in conditions {
            if let Condition::Nodes(NodeState::Offline | NodeState::AwaitingFencing, nodes) =
                condition
            {
                let gone = redactor.names(nodes);
                online.retain(|node| !gone.contains(node));
            }
        }

        for event in &mut self.events {
            if event.event == EventKind::NodeFails && event.subject.as_slice() == online {
                event.fenced_by.clear();
            }
        }
    }
}

/// Returns the resources that an event takes down with the assumed promotion scores.
fn lost_resources(event: &PlayedEvent) -> Vec<String> {
    let harms = event.assumed_outcome().harms.iter();
    let outages = harms.filter(|harm| harm.kind.is_outage());
    outages.map(|harm| harm.subject.clone()).collect()
}

/// Makes conditions the cause of an outage.
fn blame_harm(
    harm: &mut EventHarm,
    causes: &[&Condition<'_>],
    cluster: &Cluster<'_>,
    redactor: &Redactor<'_>,
) {
    let clause = redactor.message(&describe(causes));
    let mut because = format!("because {}", unquoted(&clause));
    let span = causes[0].span().filter(|_| causes.len() == 1);
    harm.conditions = Some(because.clone());
    if span.is_some() && span == harm.span {
        // The scores have already found this manual ban.
        return;
    }

    // A rule can depend on the present too, as after the loss of a ping target.
    let mut locations = cluster
        .cib
        .locations()
        .filter(|it| !it.rules.is_empty() && !is_manual(it));
    let is_by_rule = locations.any(|it| {
        it.id
            .as_ref()
            .is_some_and(|id| Some(id.span()) == harm.span)
    });
    if let Some(rule) = harm.cause.as_ref().filter(|_| is_by_rule) {
        because = format!("{because}, and because of {rule}");
        harm.cause = Some(format!("{clause}, and {rule}"));
    } else {
        harm.cause = Some(clause);
        harm.span = span;
    }
    harm.because = Some(because);
}

/// Returns the conditions from which the events start.
fn find<'v>(
    cluster: &'v Cluster<'_>,
    drill: &Drill<'v, '_>,
    now: Option<DateTime>,
) -> Vec<Condition<'v>> {
    // Without a time, the drill assumes that every failure with a timeout has expired.
    let now = now.unwrap_or(DateTime::from_epoch_seconds(u32::MAX.into()));
    let mut nodes = node_conditions(cluster, &cluster.active_instances(now));
    let is_running = nodes
        .iter()
        .any(|(node, condition)| node.kind == NodeKind::Member && !is_absent(*condition));
    let mut failures = Vec::new();
    let mut plan = None;
    if is_running {
        failures = cluster.recorded_failures(now);
        plan = drill.plan().ok();
    } else {
        // The drill begins with a cold start.
        for (node, condition) in &mut nodes {
            *condition = configured_condition(cluster, node);
        }
    }

    let fenced = plan.iter().flat_map(|plan| &plan.fenced);
    let actions = plan.iter().flat_map(|plan| &plan.actions);
    let judgement = Judgement::new(drill).ok();
    let present = Present {
        cluster,
        now,
        nodes: &nodes,
        failures: &failures,
        fenced: &fenced.map(|it| it.node).collect::<Vec<_>>(),
        actions: &actions.collect::<Vec<_>>(),
        judgement: judgement.as_ref(),
    };
    present.conditions()
}
