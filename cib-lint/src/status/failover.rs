//! Describes what the failure of each node would take down, and why. The model's [`Judgement`] decides what that is.

use std::collections::BTreeSet;

use cib_model::drill::Event;
use cib_model::internal::{
    Judgement, Loss, Shortfall, StableSort as _, acts_without, broken_replication,
};
use cib_model::text::quote_value;
use cib_model::value::Role;

use super::availability::Availability;
use super::causes::Investigator;
use super::snapshot::Snapshot;
use super::wording::{names, outdated_peer};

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

        for node in nodes {
            if blocking.contains(&node) {
                let provided = providers.iter().filter(|(_, provider)| *provider == node);
                failover
                    .lost
                    .extend(provided.filter_map(|(id, _)| snapshot.service_of(id)));
                continue;
            }

            let losses = failover.unpinned_losses(snapshot, judgement, node);
            if losses.is_empty() || for_quorum.contains(&node) {
                continue;
            }

            let consequence = format!("if {} fails, {}", quote_value(node), describe(&losses));
            let replication = losses
                .iter()
                .find_map(|loss| replication_problem(investigator, judgement, node, loss));
            failover.messages.push(match replication {
                Some(problem) => format!("no takeover: {problem}; {consequence}"),
                None if failover.messages.len() < MAX_EXPLAINED => {
                    consequence
                        + &obstacle(investigator, node, available, &losses).unwrap_or_default()
                }
                None => consequence,
            });
        }
        failover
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
            "the agent gives the replica on {} no promotion score of 0 or more, as when it is not in sync",
            names(&replicas)
        ),
    })
}

/// Returns the scheduler's reason why another node does not take over, as a clause that starts with a colon.
fn obstacle<'v>(
    investigator: &Investigator<'_, 'v>,
    failed: &'v str,
    available: &Availability<'v>,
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
                && available.contains(score.node)
                && let Some(part) = score
                    .parts
                    .iter()
                    .filter(|part| part.score <= 0)
                    .min_by_key(|part| part.score)
            {
                let subject = if losses.len() > 1 {
                    format!(" for {}", quote_value(loss.service))
                } else {
                    String::new()
                };
                reasons.push((
                    part.through.is_some(),
                    format!(
                        ": {} is ruled out{subject} ({})",
                        quote_value(score.node),
                        part.words
                    ),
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
