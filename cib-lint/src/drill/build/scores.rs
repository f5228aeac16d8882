//! The scores that decide where a resource runs.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::drill::{Drill, Event, NodeScore};
use cib_model::internal::StableSort as _;
use foldhash::{HashMap, HashSet};

use super::Redactor;
use crate::drill::{DrillReport, EventKind, PlacedInstance, PlayedEvent, Role, Service};

/// The maximum number of unstarted services to explain.
const MAX_UNSTARTED: usize = 3;

/// The node scores of a primitive or group after an event.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Scores {
    /// The id of the primitive or group.
    pub resource: String,
    /// The scores per node, best node first.
    pub nodes: Vec<NodeScores>,
    /// Whether the resource has failed, and Pacemaker restarts it only on the same node.
    pub is_down: bool,
    /// The reason why the scores are unknown: a clause to follow "because".
    pub reason: Option<String>,
}

/// The score of a resource on one node.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct NodeScores {
    /// The name of the node.
    pub node: String,
    /// The role of the resource on this node after the event. `None` if it does not run here.
    pub role: Option<Role>,
    /// The total score. `-1000000` and `1000000` mean `-INFINITY` and `INFINITY`.
    pub score: i32,
    /// The components of the score, each with its description, largest first. A component of 0 explains why another
    /// node is chosen.
    pub parts: Vec<(String, i32)>,
    /// The largest component as a clause, if it keeps the resource off the node.
    pub(in crate::drill) obstacle: Option<String>,
}

impl DrillReport {
    /// Returns the scores of these resources after an event, and of the resources that they are placed with, up to
    /// `limit` entries.
    pub(in crate::drill) fn explain_placements<'v>(
        &self,
        mut resources: Vec<String>,
        limit: usize,
        cluster: &Cluster<'_>,
        drill: &Drill<'v, '_>,
        (event, played): (&Event<'v>, &PlayedEvent),
    ) -> Vec<Scores> {
        let redactor = Redactor::new(cluster);
        let others = played.is_default.then(|| drill.simulate(event).otherwise);
        let result = others.iter().flatten().find(|it| it.is_default);

        let explainer = drill.explainer(result, event);

        let placement = by_resource(&played.placement);
        let failing = self.failing_primitives(played);
        let groups: HashMap<_, _> = self
            .services
            .iter()
            .filter_map(|it| Some((&*it.name, &**it.resources.first()?)))
            .collect();
        let mut known: HashSet<_> = resources.iter().cloned().collect();

        let mut all = Vec::new();
        while let Some(resource) = resources
            .get(all.len())
            .filter(|_| all.len() < limit)
            .cloned()
        {
            let scores = match explainer.scores(&resource) {
                Ok(scores) => scores,
                Err(reason) => {
                    all.push(Scores {
                        resource,
                        nodes: Vec::new(),
                        is_down: false,
                        reason: Some(redactor.reason(&reason)),
                    });
                    continue;
                }
            };

            let parts = scores.iter().flat_map(|node| &node.parts);
            for name in parts.filter_map(|part| part.follows) {
                let name = redactor.name(name);
                // Explain each resource only once.
                if known.insert(name.clone()) {
                    resources.push(name);
                }
            }

            // The first primitive of a group represents its location.
            let primitive = groups.get(&*resource).copied().unwrap_or(&resource);
            let instances = placement.get(primitive).map_or(&[][..], Vec::as_slice);
            let mut nodes: Vec<_> = scores
                .iter()
                .map(|it| node_scores(&redactor, instances, it, played))
                .collect();
            nodes.stable_sort_by_key(|it| (Reverse(it.role), Reverse(it.score)));
            all.push(Scores {
                is_down: [failing, &played.restarted]
                    .iter()
                    .all(|ids| ids.iter().any(|id| id == primitive)),
                resource,
                nodes,
                reason: None,
            });
        }
        all
    }

    /// Returns the scores of the first few services that do not start, unless a cluster option stops them all.
    pub(in crate::drill) fn explain_unstarted(
        &self,
        cluster: &Cluster<'_>,
        drill: &Drill<'_, '_>,
    ) -> Vec<Scores> {
        let Some(start) = self
            .start()
            .filter(|_| !self.lacks_fencing && self.idle_by.is_none())
        else {
            return Vec::new();
        };

        let gaps: BTreeSet<_> = self.gaps().collect();
        let services = self.services.iter();
        let names: Vec<_> = services
            .filter_map(|service| service.first_matching(|it| gaps.contains(it)))
            .take(MAX_UNSTARTED)
            .collect();
        let count = names.len();
        self.explain_placements(names, count, cluster, drill, (&Event::Start, start))
    }

    /// Returns the primitives of the service that fails, unless it is a clone. If they restart, they could not move.
    fn failing_primitives(&self, played: &PlayedEvent) -> &[String] {
        let failing = played.subject.as_deref().and_then(|it| self.service(it));
        let failing = failing.filter(|it| played.event == EventKind::ResourceFails && !it.is_clone);
        failing.map_or(&[], |service| &service.resources)
    }

    /// Returns the services that the first event moves, starts, stops, restarts or fails to start, except for fence
    /// devices. A partly affected service is named by its first affected primitive.
    pub(in crate::drill) fn affected_services(&self) -> Vec<String> {
        let Some(event) = self.events.first().map(PlayedEvent::likely_outcome) else {
            return Vec::new();
        };

        let unstarted: BTreeSet<_> = self
            .gaps()
            .filter(|_| event.event == EventKind::Start)
            .collect();
        let [before, after] = [&event.before, &event.placement].map(|it| by_resource(it));
        let services = self.services.iter().filter(|it| !it.is_fence_device);
        let changed = services.filter_map(|service| {
            // For a clone, only the promoted instances and the failing one matter.
            let counts = |role| !service.is_clone || role == Role::Promoted;
            let places = |all: &InstancesByResource<'_>, resource: &str| {
                let there = all
                    .get(resource)
                    .into_iter()
                    .flatten()
                    .filter(|it| it.node.is_some() && counts(it.role))
                    .map(|it| (it.node.clone(), it.role));
                there.collect::<BTreeSet<_>>()
            };
            service.first_matching(|resource| {
                event.subject.as_deref() == Some(resource)
                    || unstarted.contains(resource)
                    || !event.restarted_nodes(resource).is_empty()
                    || places(&before, resource) != places(&after, resource)
            })
        });
        changed.collect()
    }
}

type InstancesByResource<'p> = HashMap<&'p str, Vec<&'p PlacedInstance>>;

fn by_resource(placement: &[PlacedInstance]) -> InstancesByResource<'_> {
    let mut by_resource = InstancesByResource::default();
    for instance in placement {
        by_resource
            .entry(&instance.resource)
            .or_default()
            .push(instance);
    }
    by_resource
}

/// Converts the score on one node. `instances` are those of the resource after the event.
fn node_scores(
    redactor: &Redactor<'_>,
    instances: &[&PlacedInstance],
    score: &NodeScore<'_>,
    played: &PlayedEvent,
) -> NodeScores {
    let node = redactor.name(score.node);
    let there = instances
        .iter()
        .filter(|it| it.node.as_ref() == Some(&node));
    let parts = score.parts.iter();
    let decisive = score.parts.first().filter(|part| part.score <= 0);
    NodeScores {
        role: if played.loses(&node) {
            None
        } else {
            there.map(|it| it.role).max()
        },
        node,
        score: score.score,
        obstacle: decisive.map(|part| redactor.message(part.as_obstacle())),
        parts: parts
            .map(|it| (redactor.message(&it.words), it.score))
            .collect(),
    }
}

impl Service {
    /// Returns the first primitive that matches, or the name of the service if that is its first primitive.
    fn first_matching(&self, is: impl Fn(&str) -> bool) -> Option<String> {
        match self.resources.iter().position(|it| is(it))? {
            0 => Some(self.name.clone()),
            at => Some(self.resources[at].clone()),
        }
    }
}
