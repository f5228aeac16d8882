//! The graph of ordering dependencies between resource actions.
//!
//! A vertex is an action of a resource. A group action has a begin and a done vertex, with the actions of the members
//! in between. Constraints lead to the begin vertex and from the done vertex. A many-to-many ordering goes through an
//! extra junction vertex, so the graph is linear, not quadratic, in the size of a set.

use crate::cluster::{Cluster, ClusterResource, OrderAction, OrderedAction, Ordering};
use crate::text::hash::{HashMap, HashSet};

/// The index of a vertex.
pub(super) type Vertex = usize;

/// The event that a vertex represents.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Event {
    /// A resource's action begins. Except for groups, this also represents its completion.
    Begins(usize, OrderAction),
    /// A group's action is complete.
    Done(usize, OrderAction),
    /// All `first` actions of the ordering with this index are complete.
    Junction(usize),
}

/// An edge, with its target and the index of the ordering that causes it. Implicit edges, such as those within a group,
/// have no ordering.
#[derive(Debug, Clone, Copy)]
pub(super) struct Edge {
    pub(super) to: Vertex,
    pub(super) by: Option<usize>,
}

/// A directed graph of actions, built from orderings.
#[derive(Debug, Default)]
pub(super) struct Graph {
    pub(super) events: Vec<Event>,
    pub(super) edges: Vec<Vec<Edge>>,
    vertices: HashMap<Event, Vertex>,
}

impl Graph {
    pub(super) fn new(cluster: &Cluster<'_>, orderings: &[Ordering<'_, '_>]) -> Self {
        let mut graph = Self::default();
        let mut known = HashSet::default();
        for (at, ordering) in orderings.iter().enumerate() {
            let sides = || ordering.first.iter().chain(&ordering.then);
            // An action that is never scheduled blocks the actions that wait for it, but cannot close a loop.
            let happens = |ordered: &OrderedAction<'_, '_>| {
                !ordered.action.needs_promotion()
                    || cluster.is_promotable(ordered.resource) == Some(true)
            };
            // Nor can an order that mixes starting and stopping, because no resource does both at the same time.
            let is_upward = |it: &OrderedAction<'_, '_>| it.action.is_upward();
            let turns = sides().any(is_upward) && !sides().all(is_upward);
            if ordering.with_itself().is_some() || turns || !sides().all(happens) {
                continue;
            }

            for side in sides() {
                graph.add_implicit_edges(cluster, side.resource, &mut known);
            }
            graph.add_ordering(cluster, at, ordering);
        }
        graph
    }

    fn add_ordering(&mut self, cluster: &Cluster<'_>, at: usize, ordering: &Ordering<'_, '_>) {
        if let Some((first, then)) = ordering.pair() {
            // A group that is ordered before its own member only has to begin its action, not complete it
            // (`lib/pacemaker/pcmk_sched_actions.c`).
            let container = cluster.container_of(then.resource);
            let first = if container.is_some_and(|container| container.is(first.resource)) {
                Event::Begins(first.resource.at, first.action)
            } else {
                completion_event(first.resource, first.action)
            };
            let then = Event::Begins(then.resource.at, then.action);
            self.add(first, then, Some(at));
            return;
        }

        for first in &ordering.first {
            // With `require-all="false"`, an action counts as soon as it begins.
            let first = if ordering.needs_all {
                completion_event(first.resource, first.action)
            } else {
                Event::Begins(first.resource.at, first.action)
            };
            self.add(first, Event::Junction(at), Some(at));
        }

        for then in &ordering.then {
            let then = Event::Begins(then.resource.at, then.action);
            self.add(Event::Junction(at), then, Some(at));
        }
    }

    /// Adds the implicit edges of a resource, or of its group and all members of that group.
    fn add_implicit_edges(
        &mut self,
        cluster: &Cluster<'_>,
        resource: &ClusterResource<'_>,
        known: &mut HashSet<usize>,
    ) {
        let resource = cluster.container_of(resource).unwrap_or(resource);
        if !known.insert(resource.at) {
            return;
        }
        if !resource.is_group() {
            self.add_promotion_edges(cluster, resource);
            return;
        }

        let ordered = crate::cluster::is_ordered(cluster, resource);
        let mut before: Option<usize> = None;
        for member in cluster.members_of(resource) {
            for action in [OrderAction::Start, OrderAction::Stop] {
                let of_member = Event::Begins(member.at, action);
                self.add(Event::Begins(resource.at, action), of_member, None);
                self.add(of_member, Event::Done(resource.at, action), None);
            }

            if let Some(before) = before.filter(|_| ordered) {
                let event = |at, action| Event::Begins(at, action);
                let start = OrderAction::Start;
                self.add(event(before, start), event(member.at, start), None);
                let stop = OrderAction::Stop;
                self.add(event(member.at, stop), event(before, stop), None);
            }
            before = Some(member.at);
        }
    }

    /// Adds the edges "demote before stop" and "start before promote" of a promotable clone.
    ///
    /// "Stop before restart" is omitted, because it cannot close a loop with orders in one direction.
    fn add_promotion_edges(&mut self, cluster: &Cluster<'_>, resource: &ClusterResource<'_>) {
        use OrderAction::{Demote, Promote, Start, Stop};
        if cluster.is_promotable(resource) == Some(true) {
            for (first, then) in [(Demote, Stop), (Start, Promote)] {
                let then = Event::Begins(resource.at, then);
                self.add(completion_event(resource, first), then, None);
            }
        }
    }

    fn add(&mut self, from: Event, to: Event, by: Option<usize>) {
        let from = self.get_or_add_vertex(from);
        let to = self.get_or_add_vertex(to);
        if let Some(edges) = self.edges.get_mut(from) {
            edges.push(Edge { to, by });
        }
    }

    fn get_or_add_vertex(&mut self, event: Event) -> Vertex {
        let next = self.events.len();
        let vertex = *self.vertices.entry(event).or_insert(next);
        if vertex == next {
            self.events.push(event);
            self.edges.push(Vec::new());
        }
        vertex
    }
}

fn completion_event(resource: &ClusterResource<'_>, action: OrderAction) -> Event {
    if resource.is_group() {
        Event::Done(resource.at, action)
    } else {
        Event::Begins(resource.at, action)
    }
}
