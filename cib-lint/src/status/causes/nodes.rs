//! Finds what keeps a service off each node, and combines these obstacles into one cause.

mod obstacle;

use cib_model::cib::{Attr, Condition, Location, Rule};
use cib_model::cluster::{ClusterNode, NodeCondition, NodeKind, OnFail};
use cib_model::text::quote_value;
use cib_model::value::Score;
pub(super) use obstacle::Obstacle;

use super::dependencies::follows;
use super::{Explanation, Investigator};
use crate::conditions::is_manual;
use crate::status::snapshot::Service;

impl<'v> Investigator<'_, 'v> {
    /// Returns the nodes of a kind that can run a service, each with the obstacle that the status section shows.
    pub(super) fn obstacles(&self, service: &Service<'v>) -> Vec<(&'v str, Option<Obstacle<'v>>)> {
        let snapshot = self.snapshot;
        let is_bundled = snapshot.cluster.outermost(service.resource).kind() == "bundle";
        let own_node = snapshot.cluster.node(service.id());
        let needs_member = service.is_fence_device()
            || own_node.is_some_and(|it| it.kind == NodeKind::Remote)
            || snapshot
                .cluster
                .meta_of(service.resource, "remote-node")
                .is_some();
        let nodes = snapshot.nodes.iter().filter(|(node, _)| match node.kind {
            NodeKind::Member => true,
            NodeKind::Remote => !needs_member,
            _ => !needs_member && !is_bundled && !snapshot.is_bundle_node(node),
        });
        let obstacles =
            nodes.map(|&(node, condition)| (&*node.name, self.obstacle(service, node, condition)));
        obstacles.collect()
    }

    /// Returns the most lasting obstacle on a node: it is no use ending the standby of a node that is banned anyway.
    fn obstacle(
        &self,
        service: &Service<'v>,
        node: &'v ClusterNode<'v>,
        condition: NodeCondition<'v>,
    ) -> Option<Obstacle<'v>> {
        let location = self.location_obstacle(service, node);
        if matches!(
            location,
            Some(Obstacle::Constraint(_) | Obstacle::NotAllowed)
        ) {
            return location;
        }

        let has_failed = service.has_failed_on(node);
        let forced_standby = self.snapshot.failures.iter().find(|failed| {
            node.is_named(failed.node)
                && failed.reaction == Some(OnFail::Standby)
                && !failed.is_expired
        });
        match condition {
            NodeCondition::Unclean(_) => Some(Obstacle::Unclean),
            NodeCondition::Offline => Some(Obstacle::Offline),
            NodeCondition::Joining => Some(Obstacle::Changing("joining the cluster")),
            NodeCondition::ShuttingDown => Some(Obstacle::Changing("shutting down")),
            _ if has_failed => Some(Obstacle::Failure),
            _ if matches!(location, Some(Obstacle::Ban(_))) => location,
            NodeCondition::Standby(setting) => Some(Obstacle::Standby(setting)),
            NodeCondition::Maintenance(setting) => Some(Obstacle::Maintenance(setting)),
            _ => forced_standby
                .map(|it| Obstacle::ForcedStandby(it.resource))
                .or_else(|| self.health_obstacle(service, node))
                .or(location),
        }
    }

    fn health_obstacle(
        &self,
        service: &Service<'v>,
        node: &ClusterNode<'v>,
    ) -> Option<Obstacle<'v>> {
        let judgement = self.judgement.as_ref().ok()?;
        let resource = self.snapshot.cluster.outermost(service.resource);
        let is_banned = judgement.is_unhealthy_for(resource.id(), &node.name);
        is_banned.then(|| Obstacle::Unhealthy(judgement.health_problems(&node.name)))
    }

    fn location_obstacle(
        &self,
        service: &Service<'v>,
        node: &ClusterNode<'v>,
    ) -> Option<Obstacle<'v>> {
        let cluster = self.snapshot.cluster;
        let placement = cluster.recorded_placement(service.primitive?, node, self.snapshot.now);
        if placement.is_allowed() != Some(false) {
            return None;
        }

        let negative = placement
            .reasons
            .iter()
            .filter(|it| it.score.is_some_and(|it| it < Score::ZERO));
        let worst = negative.min_by_key(|it| (it.score, is_manual(it.location)));
        let Some(location) = worst.map(|it| it.location) else {
            // The rules that could allow the node do not match it.
            let mut locations = cluster.cib.locations().filter(|location| {
                let mut ancestry = self.snapshot.ancestry(service.resource);
                !location.rules.is_empty()
                    && ancestry.any(|ancestor| {
                        location
                            .rsc
                            .as_ref()
                            .is_some_and(|id| id.as_str() == ancestor.id())
                    })
            });
            let obstacle = locations.find_map(|it| self.attribute_obstacle(it, node));
            return obstacle.or(Some(Obstacle::NotAllowed));
        };
        if is_manual(location) {
            return Some(Obstacle::Ban(location));
        }

        self.attribute_obstacle(location, node)
            .or(Some(Obstacle::Constraint(location)))
    }

    /// Returns the obstacle of a constraint whose rules test a node attribute that the node lacks, or that a resource sets.
    fn attribute_obstacle(
        &self,
        location: &'v Location<'v>,
        node: &ClusterNode<'v>,
    ) -> Option<Obstacle<'v>> {
        let cluster = self.snapshot.cluster;
        let mut names = Vec::new();
        for rule in &location.rules {
            add_attributes(cluster.resolved_rule(rule), &mut names);
        }

        names.into_iter().find_map(|name| {
            let state = match cluster.recorded_attribute(node, name) {
                // A permanent attribute that other nodes have assigns roles to nodes, like a plain constraint.
                None if self
                    .snapshot
                    .nodes
                    .iter()
                    .any(|(it, _)| cluster.node_attribute(it, name).is_some()) =>
                {
                    return None;
                }
                None => "is not set".to_owned(),
                Some(_) if !cluster.is_transient_somewhere(name) => return None,
                Some(setting) => format!("is {}", quote_value(setting.value.as_str())),
            };
            Some(Obstacle::Attribute(location, name, state))
        })
    }

    /// Explains a service for which the status section shows an obstacle on every node.
    pub(super) fn excluded_everywhere(&self, service: &Service<'v>) -> Option<Explanation<'v>> {
        let obstacles = self
            .obstacles(service)
            .into_iter()
            .map(|(node, obstacle)| Some((node, obstacle?)));
        self.combine(service, obstacles.collect::<Option<_>>()?)
    }

    /// Explains a service with the scheduler's reasons for the nodes that have no evident obstacle.
    pub(super) fn excluded_by_scheduler(&self, service: &Service<'v>) -> Explanation<'v> {
        let (scores, unknown) = match self.scores(service) {
            Ok(scores) => (scores, "the scores show no reason".to_owned()),
            Err(reason) => (Vec::new(), reason),
        };

        let mut obstacles = Vec::new();
        let mut origin = None;
        for (node, evident) in self.obstacles(service) {
            let score = scores
                .iter()
                .find(|it| it.node == node && evident.is_none());
            let part = score.and_then(|it| it.parts.iter().min_by_key(|it| it.score));
            let part = part.filter(|it| it.score <= 0);
            let other = part.and_then(|it| self.snapshot.cluster.resource(it.through?));
            let mut others = other
                .map(|it| self.snapshot.services_in(it))
                .into_iter()
                .flatten();
            let stopped = others.find(|index| {
                let other = &self.snapshot.services[*index];
                !other.resource.is(service.resource) && !self.snapshot.runs(other)
            });
            origin = origin.or(stopped);
            let explained =
                part.map(|it| Obstacle::Scheduler(it.as_obstacle().to_owned(), it.span));
            obstacles.extend(evident.or(explained).map(|it| (node, it)));
        }

        let is_explained = obstacles
            .iter()
            .any(|(_, it)| matches!(it, Obstacle::Scheduler(..)));
        // Without the scheduler, a failure or a ban on some nodes is still the best lead.
        let has_lead = obstacles
            .iter()
            .any(|(_, it)| matches!(it, Obstacle::Failure | Obstacle::Ban(_)));
        match self.combine(service, obstacles) {
            Some(explanation) if is_explained => match origin.filter(|_| !has_lead) {
                Some(origin) => follows(self.snapshot, service, origin, explanation.message),
                None => explanation,
            },
            Some(explanation) if has_lead => Explanation {
                message: format!(
                    "{}; for the other nodes, the cause is not known",
                    explanation.message
                ),
                ..explanation
            },
            _ => self
                .awaiting_fencing("it cannot start before")
                .unwrap_or_else(|| Self::unknown(service, &unknown)),
        }
    }
}

/// Collects the node attributes that a rule tests, except the built-in ones.
fn add_attributes<'v>(rule: &'v Rule<'v>, names: &mut Vec<&'v str>) {
    for condition in &rule.conditions {
        match condition {
            Condition::Expression(expression) => {
                let name = expression.attribute.as_ref().map(Attr::as_str);
                names.extend(name.filter(|it| !it.starts_with('#')));
            }
            Condition::Rule(rule) => add_attributes(rule, names),
            _ => {}
        }
    }
}
