//! Describes what the failure of each node would take down, and why. The model's [`Judgement`] decides what that is.

use std::collections::BTreeSet;

use cib_model::cib::Attr;
use cib_model::drill::Event;
use cib_model::internal::{
    Judgement, Loss, Shortfall, acts_without, broken_replication, is_drbd_constraint,
};
use cib_model::text::quote_value;
use cib_model::value::Role;

use super::causes::Investigator;
use super::wording::names;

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
    /// The reason why a failure could not be simulated.
    pub(super) unknown: Option<String>,
}

impl Failover {
    /// Fails each of the `nodes`. Those in `blocking` cannot be fenced, so nothing moves.
    pub(super) fn check<'v>(
        investigator: &Investigator<'_, 'v>,
        nodes: &[&'v str],
        blocking: &[&str],
    ) -> Self {
        let snapshot = investigator.snapshot;
        let mut failover = Self::default();
        let loses_quorum = |node| acts_without(investigator.drill, &[node]) == Some(false);
        for &node in nodes {
            if loses_quorum(node) && !snapshot.lacks_quorum() {
                failover.messages.push(format!(
                    "if {} fails, the cluster loses quorum",
                    quote_value(node)
                ));
            }
        }
        let unknown = |reason: &str| Self {
            unknown: Some(reason.to_owned()),
            messages: failover.messages.clone(),
            ..Self::default()
        };
        if nodes
            .len()
            .saturating_pow(2)
            .saturating_mul(snapshot.services.len())
            > MAX_WORK
        {
            return unknown("the cluster is too large");
        }
        let judgement = match &investigator.judgement {
            Ok(judgement) => judgement,
            Err(why) => return unknown(&why.reason),
        };
        for &node in nodes {
            if blocking.contains(&node) {
                failover.lost.extend(served_only_by(investigator, node));
                continue;
            }
            let mut losses = judgement.losses(node).unwrap_or_else(|why| {
                failover.unknown = Some(why.reason);
                Vec::new()
            });
            failover.lost.extend(
                losses
                    .iter()
                    .filter_map(|loss| snapshot.service_of(loss.service)),
            );
            losses.retain(|loss| !loss.is_pinned);
            losses.sort_by_key(|loss| {
                (
                    loss.shortfall != Shortfall::Unpromoted,
                    snapshot.service_of(loss.service),
                )
            });
            if losses.is_empty() || loses_quorum(node) {
                continue;
            }
            let consequence = format!("if {} fails, {}", quote_value(node), describe(&losses));
            let replication = losses
                .iter()
                .find_map(|loss| replication_problem(investigator, judgement, node, loss));
            failover.messages.push(match replication {
                Some(problem) => format!("no takeover: {problem}; {consequence}"),
                None if failover.messages.len() < MAX_EXPLAINED => {
                    consequence + &obstacle(investigator, node, nodes, &losses).unwrap_or_default()
                }
                None => consequence,
            });
        }
        failover
    }
}

/// Returns the services that run, or are promoted, on this node alone.
fn served_only_by(investigator: &Investigator<'_, '_>, node: &str) -> Vec<usize> {
    let mut indexes = Vec::new();
    for (index, service) in investigator.snapshot.services.iter().enumerate() {
        let is_only = |is_promoted| investigator.forecast.nodes_of(index, is_promoted) == [node];
        if !service.is_fence_device() && (is_only(false) || is_only(true)) {
            indexes.push(index);
        }
    }
    indexes
}

fn describe(losses: &[Loss<'_>]) -> String {
    let mut clauses = Vec::new();
    for (shortfall, predicate) in [
        (Shortfall::Unpromoted, "cannot be promoted"),
        (Shortfall::Down, "cannot run anywhere"),
    ] {
        let services = names(
            losses
                .iter()
                .filter(|loss| loss.shortfall == shortfall)
                .map(|loss| loss.service),
        );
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
    let (snapshot, cluster) = (investigator.snapshot, investigator.snapshot.cluster);
    let service = &snapshot.services[snapshot.service_of(loss.service)?];
    let clone = cluster.outermost(service.resource).id();
    let own = cluster
        .cib
        .locations()
        .filter(|location| location.rsc.as_ref().map(Attr::as_str) == Some(clone));
    if let Some(id) = own
        .filter_map(|location| Some(location.id.as_ref()?.as_str()))
        .find(|id| is_drbd_constraint(id))
    {
        return Some(format!(
            "DRBD has marked its peer as outdated with {}, which must stay until a resync removes it",
            quote_value(id)
        ));
    }
    let mut replicas = judgement.unpromotable_replicas(loss.service);
    replicas.retain(|node| {
        *node != failed
            && snapshot
                .working(service)
                .any(|instance| instance.node == *node && instance.role != Role::Promoted)
    });
    let first = replicas.first()?;
    Some(match broken_replication(cluster, loss.service, first) {
        Some(state) => {
            let kind = if state.name.starts_with("master-") {
                "promotion score "
            } else {
                ""
            };
            format!(
                "the replica on {} is not in sync ({kind}{})",
                quote_value(first),
                state.value.as_str()
            )
        }
        None => format!(
            "the agent gives the replica on {} no positive promotion score, as when it is not in sync",
            names(&replicas)
        ),
    })
}

/// Returns the scheduler's reason why another node does not take over, as a clause that starts with a colon.
fn obstacle<'v>(
    investigator: &Investigator<'_, 'v>,
    failed: &'v str,
    available: &[&str],
    losses: &[Loss<'v>],
) -> Option<String> {
    let mut reasons = Vec::new();
    for loss in losses
        .iter()
        .filter(|loss| !matches!(loss.shortfall, Shortfall::Apart { .. }))
        .take(MAX_EXPLAINED)
    {
        for score in investigator
            .drill
            .why(&Event::NodeFails(failed), loss.service)
            .ok()?
        {
            if score.node != failed
                && available.contains(&score.node)
                && let Some(part) = score
                    .parts
                    .iter()
                    .filter(|part| part.score <= 0)
                    .min_by_key(|part| part.score)
            {
                let subject = if losses.len() > 1 {
                    format!("for {} ", quote_value(loss.service))
                } else {
                    String::new()
                };
                reasons.push((
                    part.through.is_some(),
                    format!(": {subject}on {}, {}", quote_value(score.node), part.words),
                ));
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
