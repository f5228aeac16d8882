//! Finds the direct cause of a promotable clone that runs, but is promoted nowhere.

use cib_model::cib::{Attr, Location};
use cib_model::cluster::ActiveInstance;
use cib_model::internal::ScoreOwner;
use cib_model::text::{quote_value, truncated_list};
use cib_model::value::{Role, Scalar as _, Score};

use super::nodes::Obstacle;
use super::{Explanation, Investigator};
use crate::conditions::{is_manual, out_of_sync, outdating_constraint, replica_state};
use crate::status::Cause;
use crate::status::remedy::Remedy;
use crate::status::snapshot::Service;
use crate::status::wording::{names, outdated_peer};

/// The maximum number of replicas whose state a message gives.
const MAX_STATES: usize = 3;

impl<'v> Investigator<'_, 'v> {
    /// Explains why no instance of the service with this index is promoted.
    pub(in crate::status) fn why_unpromoted(&self, index: usize) -> Explanation<'v> {
        let service = &self.snapshot.services[index];
        let mut instances = self.snapshot.working(service);
        if let Some(instance) = instances.find(|it| it.pending == Some("promote")) {
            let summary = format!("{} is still being promoted", quote_value(service.id()));
            let message = format!(
                "its promotion on {} is in progress",
                quote_value(instance.node)
            );
            return Explanation::new(Cause::Pending, summary, message);
        }

        let dependency = || self.dependencies.unmet(self.snapshot, service, true);
        let next = self.forecast.nodes_of(index, true);
        // The drill assumes that agents set promotion scores, so a missing one overrides its forecast.
        if !next.is_empty() && self.without_score(service).is_none() {
            return dependency().unwrap_or_else(|| self.pending(service, "promotes", &next));
        }

        self.disabled(service)
            .or_else(|| {
                let setting = self.target_role(service, Role::Unpromoted)?;
                let remedy = self
                    .remedies
                    .revert_meta(service, setting, "to promote it, run");
                let id = quote_value(service.id());
                Some(Explanation {
                    summary: format!("the promotion of {id} is disabled"),
                    ..self.intended("its promotion is disabled", setting, remedy)
                })
            })
            .or_else(|| self.without_quorum(service))
            .or_else(|| self.unmanaged(service, true))
            .or_else(|| self.without_fence_device())
            .or_else(|| self.missing_ticket(service, true))
            .or_else(dependency)
            .or_else(|| self.banned_from_promotion(service))
            .unwrap_or_else(|| {
                let explanation = self
                    .without_score(service)
                    .unwrap_or_else(|| self.unpromoted_by_scheduler(service));
                self.with_replicas(service, explanation)
            })
    }

    /// Adds the state of the replicas to an explanation, and the absent nodes that may have current data.
    fn with_replicas(
        &self,
        service: &Service<'v>,
        mut explanation: Explanation<'v>,
    ) -> Explanation<'v> {
        if !matches!(explanation.cause, Cause::PromotionScore | Cause::Constraint) {
            return explanation;
        }

        let absence = self.absent_primaries(service);
        if let Some(texts) = self.outdated_replicas(service) {
            (explanation.summary, explanation.message) = texts;
            if let Some(absence) = absence {
                explanation.summary = format!("{}, and {}", absence.summary, explanation.summary);
                explanation.message = format!("{}, and {}", absence.message, explanation.message);
                explanation.remedy = absence.remedy.or(explanation.remedy);
            }
        } else if explanation.cause == Cause::PromotionScore {
            // A running replica may be the former primary, so an absent node is a fact, but not the cause.
            let states = self.snapshot.working(service).filter_map(|instance| {
                let state = replica_state(self.snapshot.cluster, service.id(), instance.node)?;
                Some(format!("{state} on {}", quote_value(instance.node)))
            });
            let states: Vec<_> = states.collect();
            if !states.is_empty() {
                let states = truncated_list(states.iter(), MAX_STATES);
                explanation.message = format!("{}; it has recorded {states}", explanation.message);
            }
            if let Some(absence) = absence {
                explanation.message = format!("{}; {}", explanation.message, absence.message);
            }
        }
        explanation
    }

    /// Describes the nodes that are offline or in standby, and whose data is not known to be outdated.
    fn absent_primaries(&self, service: &Service<'v>) -> Option<Explanation<'v>> {
        let cluster = self.snapshot.cluster;
        let mut absent = Vec::new();
        for (node, obstacle) in self.obstacles(service) {
            if out_of_sync(cluster, service.id(), node).is_some()
                || outdating_constraint(cluster, service.id(), node).is_some()
            {
                continue;
            }
            match obstacle {
                Some(obstacle @ (Obstacle::Offline | Obstacle::Standby(_))) => {
                    absent.push((node, obstacle));
                }
                // The primary may be the instance that has failed, which has a diagnosis of its own.
                Some(Obstacle::Failure) => return None,
                _ => {}
            }
        }
        self.combine(service, absent)
    }

    /// Returns a summary and a message if DRBD or the agent has recorded that no running replica has current data.
    fn outdated_replicas(&self, service: &Service<'v>) -> Option<(String, String)> {
        let cluster = self.snapshot.cluster;
        let nodes: Vec<_> = self.snapshot.working(service).map(|it| it.node).collect();
        let (id, listed) = (quote_value(service.id()), names(&nodes));

        let constraints = nodes
            .iter()
            .map(|node| outdating_constraint(cluster, service.id(), node));
        if let Some(constraints) = constraints.collect::<Option<Vec<_>>>() {
            let (source, _) = self.locations_source(constraints.get(..1)?);
            return Some((
                format!("the data of {id} on {listed} is outdated"),
                format!(
                    "DRBD has marked the data on {listed} as outdated, with a constraint that must stay until a resync removes it{source}"
                ),
            ));
        }

        let (mut summaries, mut messages) = (Vec::new(), Vec::new());
        for node in nodes {
            let state = out_of_sync(cluster, service.id(), node)?;
            let node = quote_value(node);
            summaries.push(format!("the replica of {id} on {node} is {state}"));
            messages.push(format!("the replica on {node} is {state}"));
        }
        let summary = match &summaries[..] {
            [] => return None,
            [only] => only.clone(),
            _ => format!("no running replica of {id} is in sync"),
        };
        Some((summary, truncated_list(messages.iter(), MAX_STATES)))
    }

    /// Returns why the forecast is unreliable, if it depends on the promotion score that a running clone has yet to get.
    pub(super) fn awaited_score(&self) -> Option<String> {
        let mut services = self.snapshot.services.iter().enumerate();
        let (_, service) = services.find(|(index, service)| {
            if !self.is_promotable(service)
                || !self.snapshot.runs(service)
                || self.snapshot.is_promoted(service)
            {
                return false;
            }
            // The forecast assumes a score for an instance that has yet to start.
            if !self.forecast.nodes_of(*index, true).is_empty() {
                return self.without_score(service).is_some();
            }
            self.scores
                .keys()
                .all(|owner| !service.is_named(owner.resource))
                && self.why_unpromoted(*index).cause == Cause::PromotionScore
        })?;
        let id = quote_value(service.id());
        Some(format!(
            "Pacemaker waits until the agent of {id} sets a promotion score"
        ))
    }

    /// Returns whether the agent has given an instance a score that allows its promotion.
    fn has_score(&self, service: &Service<'v>, instance: &ActiveInstance<'v>) -> bool {
        let cluster = self.snapshot.cluster;
        // The scores of a bundle can be on the host of its container.
        let replicas = cluster.replicas_of(&cluster.outermost(service.resource));
        let container = replicas
            .unwrap_or_default()
            .iter()
            .find(|replica| replica.node.as_deref() == Some(instance.node))
            .and_then(|replica| {
                service
                    .parts
                    .iter()
                    .find(|part| part.resource == replica.container)
            });
        [instance].into_iter().chain(container).any(|holder| {
            let owner = ScoreOwner {
                node: holder.node.to_ascii_lowercase(),
                resource: instance.resource,
                instance: instance.instance,
            };
            self.scores
                .get(&owner)
                .is_some_and(|score| *score >= Score::ZERO)
        })
    }

    fn without_score(&self, service: &Service<'v>) -> Option<Explanation<'v>> {
        let snapshot = self.snapshot;
        // In a cloned group, the score of any member counts.
        let outermost = snapshot.cluster.outermost(service.resource);
        let mut members = snapshot
            .services_in(&outermost)
            .into_iter()
            .map(|it| &snapshot.services[it]);
        let is_preferred = snapshot.cluster.cib.locations().any(|location| {
            let mut roles = location
                .rules
                .iter()
                .map(|it| it.role.as_ref().map(Attr::as_str))
                .chain([location.role.as_ref().map(Attr::as_str)])
                .flatten();
            location
                .rsc
                .as_ref()
                .is_some_and(|it| it.as_str() == outermost.id())
                && roles.any(|it| Role::read(it) == Ok(Role::Promoted))
                && !is_manual(location)
                && !is_only_negative(location)
        });
        if is_preferred
            || members.any(|member| {
                snapshot
                    .working(member)
                    .any(|it| self.has_score(member, it))
            })
        {
            return None;
        }

        let nodes = names(snapshot.working(service).map(|it| it.node));
        let summary = format!(
            "the agent of {} allows no promotion",
            quote_value(service.id())
        );
        let message = format!(
            "its agent does not allow promotion on {nodes} (the score is missing or negative)"
        );
        let advice = "agents withhold the score while the data may be out of date: check the replication, and the agent's messages in the system log";
        let explanation = Explanation::new(Cause::PromotionScore, summary, message);
        Some(explanation.with_remedy(Remedy::advice(advice)))
    }

    /// Explains a clone whose only candidates for promotion are manually banned.
    fn banned_from_promotion(&self, service: &Service<'v>) -> Option<Explanation<'v>> {
        let cluster = self.snapshot.cluster;
        let clone = cluster.outermost(service.resource).id();
        let candidates = self
            .snapshot
            .working(service)
            .filter(|it| self.has_score(service, it));
        let bans = candidates.map(|instance| {
            let ban = cluster.cib.locations().find(|location| {
                is_manual(location)
                    && location.rsc.as_ref().map(Attr::as_str) == Some(clone)
                    && location.node.as_ref().map(Attr::as_str) == Some(instance.node)
                    && location
                        .score
                        .as_ref()
                        .is_some_and(|it| it.get().is_ok_and(Score::is_ban))
            })?;
            Some((instance.node, ban))
        });
        let (nodes, bans): (Vec<_>, Vec<_>) = bans.collect::<Option<_>>()?;
        if bans.is_empty() {
            return None;
        }

        let (source, line) = self.locations_source(&bans);
        let id = quote_value(service.id());
        let nodes = names(&nodes);
        let summary = format!("a manual ban or move prevents the promotion of {id}");
        let message = format!("a manual ban or move prevents its promotion on {nodes}{source}");
        let explanation = Explanation::new(Cause::Ban, summary, message).into_shared(line);
        Some(explanation.with_remedy(self.remedies.clear(&bans)))
    }

    fn unpromoted_by_scheduler(&self, service: &Service<'v>) -> Explanation<'v> {
        let scores = match self.scores(service) {
            Ok(scores) => scores,
            Err(reason) => {
                let fencing = self.awaiting_fencing("it cannot be promoted before");
                return fencing.unwrap_or_else(|| Self::unknown(service, &reason));
            }
        };
        let obstacles = self.snapshot.working(service).filter_map(|instance| {
            let score = scores.iter().find(|it| it.node == instance.node)?;
            let part = score
                .parts
                .iter()
                .min_by_key(|it| it.score)
                .filter(|it| it.score <= 0)?;
            Some((
                instance.node,
                Obstacle::Scheduler(part.as_obstacle().to_owned(), part.span),
            ))
        });
        let constraint = self.snapshot.drbd_constraint(service);
        let warning = constraint.map(|id| Remedy::advice(outdated_peer(id)));
        match self.combine(service, obstacles.collect()) {
            Some(explanation) => Explanation {
                summary: format!("no node can promote {}", quote_value(service.id())),
                remedy: warning.or(explanation.remedy),
                ..explanation
            },
            None => Self::unknown(service, "the scores show no reason"),
        }
    }
}

/// Returns whether a constraint can only lower scores, as DRBD's fence constraint does.
fn is_only_negative(location: &Location<'_>) -> bool {
    let is_negative = |score: Option<&Attr<'_, Score>>| {
        score.is_some_and(|score| score.get().is_ok_and(|score| score < Score::ZERO))
    };
    match &location.rules[..] {
        [] => is_negative(location.score.as_ref()),
        rules => rules.iter().all(|rule| is_negative(rule.score.as_ref())),
    }
}
