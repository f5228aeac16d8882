//! The scores that decide where a resource runs.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::drill::{Drill, Event, NodeScore};

use super::Hidden;
use crate::drill::{DrillReport, EventKind, PlacedInstance, PlayedEvent, Role, Service};

/// Each explanation costs as much as an event.
const MOST_UNSTARTED: usize = 3;

/// How much a primitive or group is drawn to each node after an event.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Scores {
    /// The id of the primitive or group.
    pub resource: String,
    /// The nodes, the best first.
    pub nodes: Vec<NodeScores>,
    /// Whether it has failed, and Pacemaker starts it only on the same node again.
    pub is_down: bool,
    /// Why they are not known: words behind `because`.
    pub reason: Option<String>,
}

/// How much it is drawn to a node.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct NodeScores {
    /// The node.
    pub node: String,
    /// Its role there after the event. None if it does not run there.
    pub role: Option<Role>,
    /// The score. `-1000000` and `1000000` are the infinities.
    pub score: i32,
    /// What it is made of, with the share of each, the largest first. What adds nothing tells why another node is taken.
    pub parts: Vec<(String, i32)>,
}

impl DrillReport {
    /// The scores of some services or primitives after an event, and of those that they follow: at most so many.
    pub(in crate::drill) fn scores_of<'v>(
        &self,
        mut resources: Vec<String>,
        most: usize,
        cluster: &Cluster<'_>,
        drill: &Drill<'v, '_>,
        (event, played): (&Event<'v>, &PlayedEvent),
    ) -> Vec<Scores> {
        let hidden = Hidden::new(cluster);
        let others = played.is_default.then(|| drill.play(event).otherwise);
        let result = others.iter().flatten().find(|it| it.is_default);
        let mut all = Vec::new();
        while let Some(resource) = resources.iter().take(most).nth(all.len()).cloned() {
            let scores = match drill.why_in(result, event, &resource) {
                Ok(scores) => scores,
                Err(reason) => {
                    all.push(Scores {
                        resource,
                        nodes: Vec::new(),
                        is_down: false,
                        reason: Some(hidden.reason(&reason)),
                    });
                    continue;
                }
            };
            let parts = scores.iter().flat_map(|node| &node.parts);
            for name in parts.filter_map(|part| part.follows) {
                let name = hidden.name(name);
                // A member of a group that is asked about has told what the group does.
                let is_known = |known: &String| *known == name;
                if !resources.iter().any(is_known) {
                    resources.push(name);
                }
            }
            let nodes = scores
                .iter()
                .map(|it| self.node_scores(&hidden, &resource, it, played));
            let mut nodes: Vec<_> = nodes.collect();
            nodes.sort_by_key(|it| (Reverse(it.role), Reverse(it.score)));
            all.push(Scores {
                is_down: self.is_down(&resource, played),
                resource,
                nodes,
                reason: None,
            });
        }
        all
    }

    /// The scores of the first services that run nowhere after the start, unless one option stops them all.
    pub(in crate::drill) fn scores_of_unstarted(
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
        let names = services.filter_map(|service| service.first_that(|it| gaps.contains(it)));
        let names: Vec<_> = names.take(MOST_UNSTARTED).collect();
        let count = names.len();
        self.scores_of(names, count, cluster, drill, (&Event::Start, start))
    }

    /// Whether the resource fails with its service, and can only be started again where it failed.
    fn is_down(&self, resource: &str, played: &PlayedEvent) -> bool {
        let failing = played.subject.as_deref().and_then(|it| self.service(it));
        let failing = failing.filter(|it| played.event == EventKind::ResourceFails && !it.is_clone);
        let primitive = self.first_primitive(resource);
        failing.is_some_and(|it| it.resources.iter().any(|it| it == primitive))
            && played.restarted.iter().any(|it| it == primitive)
    }

    /// The primitive by which a group is told to be somewhere, else the resource itself.
    fn first_primitive<'r>(&'r self, resource: &'r str) -> &'r str {
        let group = self.service(resource).filter(|it| it.name == resource);
        let first = group.and_then(|it| it.resources.first());
        first.map_or(resource, String::as_str)
    }

    fn node_scores(
        &self,
        hidden: &Hidden<'_>,
        resource: &str,
        score: &NodeScore<'_>,
        played: &PlayedEvent,
    ) -> NodeScores {
        let node = hidden.name(score.node);
        let primitive = self.first_primitive(resource);
        let placement = played.placement.iter();
        let there =
            placement.filter(|it| it.resource == primitive && it.node.as_ref() == Some(&node));
        let parts = score.parts.iter();
        NodeScores {
            role: there.map(|it| it.role).max(),
            node,
            score: score.score,
            parts: parts
                .map(|it| (hidden.words(&it.words), it.score))
                .collect(),
        }
    }

    /// Each service that the first event moves, starts, stops, restarts or cannot start, or the first of its primitives that it does; fence
    /// devices are of no interest.
    pub(in crate::drill) fn changed(&self) -> Vec<String> {
        let Some(event) = self.events.first().map(PlayedEvent::likely) else {
            return Vec::new();
        };
        let unstarted: BTreeSet<_> = self
            .gaps()
            .filter(|_| event.event == EventKind::Start)
            .collect();
        let services = self.services.iter().filter(|it| !it.is_fence_device);
        let changed = services.filter_map(|service| {
            // Of a clone it matters where it is promoted, and where it fails.
            let counts = |role| !service.is_clone || role == Role::Promoted;
            let places = |all: &[PlacedInstance], resource: &str| {
                let there = all.iter().filter(|it| it.resource == resource);
                let there = there.filter(|it| it.node.is_some() && counts(it.role));
                let there = there.map(|it| (it.node.clone(), it.role));
                there.collect::<BTreeSet<_>>()
            };
            service.first_that(|it| {
                event.subject.as_deref() == Some(it)
                    || unstarted.contains(it)
                    || !event.restarted_nodes(it).is_empty()
                    || places(&event.before, it) != places(&event.placement, it)
            })
        });
        changed.collect()
    }
}

impl Service {
    /// The first primitive of which something is true. If that is its first one, the name of the service.
    fn first_that(&self, is: impl Fn(&str) -> bool) -> Option<String> {
        match self.resources.iter().position(|it| is(it))? {
            0 => Some(self.name.clone()),
            at => Some(self.resources[at].clone()),
        }
    }
}
