//! Describes what the failure of each node would take down, and why. The model's [`Judgement`] decides what that is.

use std::collections::BTreeSet;

use cib_model::drill::Event;
use cib_model::internal::{
    Judgement, Loss, Shortfall, StableSort as _, acts_without, down_without_conditions,
};
use cib_model::text::quote_value;
use cib_model::value::Role;

use super::availability::Availability;
use super::causes::Investigator;
use super::snapshot::{Service, Snapshot};
use super::wording::{names, outdated_peer};
use crate::conditions::{self, Blame, Condition, describe_replicas, service_names};

/// The maximum work for simulating the failure of each node: nodes times nodes times services.
const MAX_WORK: usize = 2_000_000;
/// The maximum number of failures whose reason is searched, and of services that are tried for each.
const MAX_EXPLAINED: usize = 3;

/// The result of failing each available node in turn.
#[derive(Default)]
pub(super) struct Failover {
    /// One sentence for each node whose failure takes down a service that is not pinned to it.
    pub(super) messages: Vec<String>,
    /// The indexes of the services that some failure takes down, including pinned ones.
    pub(super) lost: BTreeSet<usize>,
    /// The ids of the constraints that pin services.
    pub(super) pins: BTreeSet<String>,
    /// The reason why a failure could not be simulated.
    pub(super) unknown: Option<String>,
    /// The first failure that would take services down.
    pub(super) gap: Option<Gap>,
}

/// Services that cannot fail over.
#[derive(Debug, Clone)]
pub(super) struct Gap {
    /// The indexes of the services. Empty for all that run.
    pub(super) services: Vec<usize>,
    /// The cause, as a clause. Without one, only the message describes the gap.
    pub(super) cause: Option<String>,
    /// The risk that describes the failure of their node, if that was simulated.
    pub(super) message: Option<String>,
}

impl Gap {
    pub(super) fn of_all(cause: String) -> Self {
        Self {
            services: Vec::new(),
            cause: Some(cause),
            message: None,
        }
    }
}

impl Failover {
    /// Fails each of the `members`, and each available remote node that alone provides a service. A guest node fails with
    /// its host. The nodes in `blocking` cannot be fenced, so nothing moves.
    pub(super) fn check<'v>(
        investigator: &Investigator<'_, 'v>,
        members: &[&'v str],
        available: &Availability<'v>,
        blocking: &[&str],
    ) -> Self {
        let snapshot = investigator.snapshot;
        let mut failover = Self::default();
        let mut for_quorum = members.to_vec();
        for_quorum.retain(|node| acts_without(investigator.drill, &[node]) == Some(false));
        if !snapshot.lacks_quorum() {
            for node in &for_quorum {
                let message = format!("if {} fails, the cluster loses quorum", quote_value(node));
                failover.messages.push(message);
            }
            failover.gap = failover.messages.first().map(|message| {
                Gap::of_all(match &available.clause {
                    Some(nodes) => format!("{nodes}, and {message}"),
                    None => message.clone(),
                })
            });
        }
        let judgement = match &investigator.judgement {
            Ok(judgement) => judgement,
            Err(why) => return failover.with_unknown(&why.reason),
        };
        let providers = judgement.sole_providers();
        let mut nodes = available.remotes.clone();
        nodes.retain(|remote| providers.iter().any(|(_, node)| node == remote));
        nodes.splice(..0, members.iter().copied());
        if nodes
            .len()
            .saturating_pow(2)
            .saturating_mul(snapshot.services.len())
            > MAX_WORK
        {
            log::debug!("limit: the cluster is too large to simulate its failovers");
            return failover.with_unknown("the cluster is too large");
        }

        let stuck = providers
            .iter()
            .filter(|(_, node)| blocking.contains(node) && nodes.contains(node));
        let (services, unfenceable): (Vec<_>, BTreeSet<_>) = stuck
            .filter_map(|&(id, node)| Some((snapshot.service_of(id)?, node)))
            .unzip();
        failover.lost.extend(&services);
        if !services.is_empty() {
            let cause = format!("{} cannot be fenced", names(unfenceable));
            failover.gap.get_or_insert(Gap {
                services,
                ..Gap::of_all(cause)
            });
        }

        for node in nodes.into_iter().filter(|node| !blocking.contains(node)) {
            let losses = failover.unpinned_losses(snapshot, judgement, node);
            if losses.is_empty() || for_quorum.contains(&node) {
                continue;
            }

            failover.add_losses(investigator, judgement, node, available, &losses);
        }
        failover
    }

    /// Describes what the failure of a node takes down, and why.
    fn add_losses<'v>(
        &mut self,
        investigator: &Investigator<'_, 'v>,
        judgement: &Judgement<'_, 'v, 'v>,
        node: &'v str,
        available: &Availability<'v>,
        losses: &[Loss<'v>],
    ) {
        let snapshot = investigator.snapshot;
        let consequence = format!(
            "if {} fails, {}",
            quote_value(node),
            describe(snapshot, losses)
        );
        let replication = losses
            .iter()
            .find_map(|loss| replication_problem(investigator, judgement, node, loss));
        let is_explained = replication.is_none() && self.messages.len() < MAX_EXPLAINED;
        let temporary = if is_explained {
            blamed_conditions(investigator, node, losses)
        } else {
            replication.clone()
        };
        let cause = match &temporary {
            None if is_explained => obstacle(investigator, node, available, losses),
            cause => cause.clone(),
        };
        self.messages.push(match &cause {
            Some(problem) if replication.is_some() => {
                format!("no takeover: {problem}; {consequence}")
            }
            Some(cause) => format!("{consequence}: {cause}"),
            None => consequence,
        });

        // A service on another node stays down too, but it is not the one that fails over.
        let runs_there = |index: &usize| {
            let mut instances = snapshot.working(&snapshot.services[*index]);
            instances.any(|instance| instance.node == node)
        };
        let services = losses
            .iter()
            .filter_map(|it| snapshot.service_of(it.service));
        let services: Vec<_> = services.filter(runs_there).collect();
        self.gap.get_or_insert_with(|| Gap {
            cause: temporary.filter(|_| !services.is_empty()),
            services,
            message: self.messages.last().cloned(),
        });
    }

    fn with_unknown(mut self, reason: &str) -> Self {
        self.unknown = Some(reason.to_owned());
        self
    }

    /// Records what the failure of a node takes down, and returns the losses that no constraint intends.
    fn unpinned_losses<'v>(
        &mut self,
        snapshot: &Snapshot<'v>,
        judgement: &Judgement<'_, 'v, 'v>,
        node: &'v str,
    ) -> Vec<Loss<'v>> {
        let mut losses = judgement.losses(node).unwrap_or_else(|why| {
            self.unknown = Some(why.reason);
            Vec::new()
        });

        for loss in &losses {
            self.lost.extend(snapshot.service_of(loss.service));
            self.pins.extend(loss.pin.map(str::to_owned));
        }

        losses.retain(|loss| loss.pin.is_none());
        losses.stable_sort_by_key(|loss| {
            (
                loss.shortfall != Shortfall::Unpromoted,
                snapshot.service_of(loss.service),
            )
        });
        losses
    }
}

fn describe(snapshot: &Snapshot<'_>, losses: &[Loss<'_>]) -> String {
    let mut clauses = Vec::new();
    for (shortfall, predicate) in [
        (Shortfall::Unpromoted, "cannot be promoted"),
        (Shortfall::Down, "cannot run anywhere"),
    ] {
        let alike = losses.iter().filter(|loss| loss.shortfall == shortfall);
        let ids: Vec<_> = alike.map(|loss| loss.service).collect();
        let services = names(service_names(snapshot.cluster, &ids));
        if !services.is_empty() {
            clauses.push(format!("{services} {predicate}"));
        }
    }

    clauses.extend(losses.iter().find_map(|loss| match loss.shortfall {
        Shortfall::Apart { needs, .. } => Some(format!(
            "{} runs apart from {}",
            quote_value(loss.service),
            quote_value(needs)
        )),
        _ => None,
    }));
    clauses.join(", and ")
}

/// Explains a lost promotion by what the agent has recorded about its replicas.
fn replication_problem(
    investigator: &Investigator<'_, '_>,
    judgement: &Judgement<'_, '_, '_>,
    failed: &str,
    loss: &Loss<'_>,
) -> Option<String> {
    if loss.shortfall != Shortfall::Unpromoted {
        return None;
    }

    let snapshot = investigator.snapshot;
    let cluster = investigator.snapshot.cluster;
    let service = &snapshot.services[snapshot.service_of(loss.service)?];
    if let Some(id) = snapshot.drbd_constraint(service) {
        return Some(outdated_peer(id));
    }

    let mut replicas = judgement.unpromotable_replicas(loss.service);
    replicas.retain(|node| {
        *node != failed
            && snapshot
                .working(service)
                .any(|instance| instance.node == *node && instance.role != Role::Promoted)
    });
    describe_replicas(cluster, loss.service, &replicas)
}

/// Describes why nothing can fail over from `last`, the only available node. `nodes` describes the other nodes.
pub(super) fn without_other_node<'v>(
    investigator: &Investigator<'_, 'v>,
    last: &'v str,
    nodes: &str,
) -> String {
    let snapshot = investigator.snapshot;
    let kinds: Vec<_> = investigator
        .conditions
        .iter()
        .filter_map(Condition::kind)
        .collect();
    let event = [Event::NodeFails(last)];
    let results = down_without_conditions(snapshot.cluster, investigator.drill, &event, &kinds);
    let still_down = results.into_iter().flatten().next().unwrap_or_default();

    let running = snapshot
        .services
        .iter()
        .filter(|it| !it.is_fence_device() && snapshot.runs(it));
    let stuck: Vec<_> = running
        .map(Service::id)
        .filter(|id| still_down.contains(*id))
        .collect();
    let is_unhealthy =
        |it: &Condition<'_>| matches!(it, Condition::Nodes(..)) && it.kind().is_none();
    if stuck.is_empty() || investigator.conditions.iter().any(is_unhealthy) {
        return nodes.to_owned();
    }
    let stuck = names(service_names(snapshot.cluster, &stuck));
    format!("{nodes}, and even with every node available, {stuck} could not fail over")
}

/// Returns the present conditions that cause the losses, if these would not happen without the conditions.
fn blamed_conditions<'v>(
    investigator: &Investigator<'_, 'v>,
    failed: &'v str,
    losses: &[Loss<'v>],
) -> Option<String> {
    // A service that runs apart from another one is not down in any case.
    let losses = losses
        .iter()
        .filter(|loss| !matches!(loss.shortfall, Shortfall::Apart { .. }));
    let services: Vec<_> = losses.map(|loss| loss.service).collect();
    let lost = services.iter().copied().collect();
    let blame = Blame::new(
        investigator.snapshot.cluster,
        investigator.drill,
        &investigator.conditions,
        &[Event::NodeFails(failed)],
        usize::MAX,
    );

    let mut causes: Vec<&Condition<'_>> = Vec::new();
    for service in services {
        let own = blame.causes(0, service, &lost);
        if own.is_empty() {
            return None;
        }
        for condition in own {
            if !causes.iter().any(|known| std::ptr::eq(*known, condition)) {
                causes.push(condition);
            }
        }
    }
    (!causes.is_empty()).then(|| conditions::describe(&causes))
}

/// Returns the scheduler's reason why another node does not take over.
fn obstacle<'v>(
    investigator: &Investigator<'_, 'v>,
    failed: &'v str,
    available: &Availability<'v>,
    losses: &[Loss<'v>],
) -> Option<String> {
    let explainer = investigator
        .drill
        .explainer(None, &Event::NodeFails(failed));
    let mut reasons = Vec::new();
    for loss in losses
        .iter()
        .filter(|loss| !matches!(loss.shortfall, Shortfall::Apart { .. }))
        .take(MAX_EXPLAINED)
    {
        for score in explainer.scores(loss.service).ok()? {
            if score.node != failed
                && available.contains(score.node)
                && let Some(part) = score
                    .parts
                    .iter()
                    .filter(|part| part.score <= 0)
                    .min_by_key(|part| part.score)
            {
                let reason = format!(
                    "{} cannot take over {} ({})",
                    quote_value(score.node),
                    quote_value(loss.service),
                    part.words
                );
                reasons.push((part.through.is_some(), reason));
            }
        }
    }

    // A reason of the service itself is closer to the cause than one that it inherits.
    Some(
        reasons
            .into_iter()
            .min_by_key(|(is_inherited, _)| *is_inherited)?
            .1,
    )
}
