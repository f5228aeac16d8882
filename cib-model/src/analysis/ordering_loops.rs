//! Finds ordering loops: cycles of actions that wait for each other.

use std::collections::VecDeque;
use std::collections::hash_map::Entry;

mod components;
mod graph;

use components::strongly_connected_components;
use graph::{Edge, Event, Graph, Vertex};

use crate::cib::{Attr, Order};
use crate::cluster::{Cluster, ClusterResource, OrderAction, Ordering};
use crate::text::Span;
use crate::text::hash::{HashMap, HashSet};
use crate::text::sort::StableSort as _;

/// The maximum number of search passes. Each pass ignores the orders that closed a loop in earlier passes. Any further
/// loops are reported once the user has fixed these.
const MAX_ROUNDS: usize = 8;

/// A cycle of ordered actions: the last step ends where the first begins.
#[derive(Debug, Clone)]
pub struct OrderingLoop<'v, 'c> {
    /// The order constraint that closes the loop: the last one in the document that is part of it.
    pub closed_by: &'c Order<'c>,
    /// The shortest cycle through `closed_by`, starting with the step of that constraint.
    pub steps: Vec<OrderingStep<'v, 'c>>,
}

/// One step of an ordering loop: an action that must run before another.
#[derive(Debug, Clone, Copy)]
pub struct OrderingStep<'v, 'c> {
    /// The action that must complete first, with its resource.
    pub first: (&'v ClusterResource<'c>, OrderAction),
    /// The action that waits for `first`, with its resource.
    pub then: (&'v ClusterResource<'c>, OrderAction),
    /// The reason why `then` waits for `first`.
    pub by: OrderingCause<'v, 'c>,
}

/// The reason why one action waits for another.
#[derive(Debug, Clone, Copy)]
pub enum OrderingCause<'v, 'c> {
    /// An order constraint, with the span to report.
    Order(&'c Order<'c>, Span),
    /// Both resources are members of this group, which starts them in sequence.
    Group(&'v ClusterResource<'c>),
    /// One resource contains the other.
    Member,
    /// Both are actions of the same resource.
    Itself,
}

/// Returns the loops that order constraints form, alone or with the implicit order of groups.
///
/// A transition that contains all actions of a loop never completes. The test `ordering` checks this against
/// `crm_simulate` with random input.
///
/// Runs in time linear in the size of the order constraints.
pub fn ordering_loops<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<OrderingLoop<'v, 'c>> {
    let orderings = cluster.orderings();
    if orderings.is_empty() {
        return Vec::new();
    }
    LoopFinder::new(cluster, &orderings).loops()
}

struct LoopFinder<'o, 'v, 'c> {
    cluster: &'v Cluster<'c>,
    orderings: &'o [Ordering<'v, 'c>],
    /// For each ordering, the index of its order constraint.
    orders: Vec<usize>,
    graph: Graph,
}

/// A cycle in the graph: each vertex with the edge to the next.
type Cycle = Vec<(Vertex, Edge)>;

impl<'o, 'v, 'c> LoopFinder<'o, 'v, 'c> {
    fn new(cluster: &'v Cluster<'c>, orderings: &'o [Ordering<'v, 'c>]) -> Self {
        let mut orders = Vec::with_capacity(orderings.len());
        let mut last = None;
        let mut number = 0;
        for ordering in orderings {
            let order = std::ptr::from_ref(ordering.order);
            if last.is_some_and(|last| last != order) {
                number += 1;
            }
            last = Some(order);
            orders.push(number);
        }
        Self {
            cluster,
            orderings,
            orders,
            graph: Graph::new(cluster, orderings),
        }
    }

    fn loops(&self) -> Vec<OrderingLoop<'v, 'c>> {
        let mut loops = Vec::new();
        let mut broken = HashSet::default();
        for _ in 0..MAX_ROUNDS {
            let known = broken.clone();
            let count = self.graph.events.len();
            let mut components = strongly_connected_components(count, |of| {
                self.outgoing_edges(of, &known)
                    .map(|edge| edge.to)
                    .collect()
            });
            // A loop of starts usually implies a loop of stops. Report it once, for the starts.
            components.stable_sort_by_key(|component| !self.has_start_action(component));
            let found = loops.len();

            for component in &components {
                let Some((closing, cycle)) = self.shortest_cycle(component, &known) else {
                    continue;
                };

                let mut orders = cycle
                    .iter()
                    .filter_map(|(_, edge)| self.order_index(edge.by));
                if orders.any(|order| broken.contains(&order)) {
                    continue;
                }

                broken.extend(self.order_index(Some(closing)));
                loops.extend(self.orderings.get(closing).map(|ordering| OrderingLoop {
                    closed_by: ordering.order,
                    steps: self.cycle_to_steps(cycle),
                }));
            }

            if loops.len() == found {
                return loops;
            }
        }

        log::debug!("limit: the search for ordering loops ends after {MAX_ROUNDS} rounds");
        loops
    }

    fn order_index(&self, of: Option<usize>) -> Option<usize> {
        self.orders.get(of?).copied()
    }

    fn has_start_action(&self, component: &[Vertex]) -> bool {
        component.iter().any(|vertex| {
            matches!(
                self.graph.events.get(*vertex),
                Some(Event::Begins(_, OrderAction::Start | OrderAction::Promote))
            )
        })
    }

    /// Returns the outgoing edges of a vertex, except those of the `broken` order constraints.
    fn outgoing_edges<'s>(
        &'s self,
        of: Vertex,
        broken: &'s HashSet<usize>,
    ) -> impl Iterator<Item = Edge> + 's {
        let edges = self.graph.edges.get(of).into_iter().flatten().copied();
        edges.filter(|edge| {
            let order = self.order_index(edge.by);
            order.is_none_or(|order| !broken.contains(&order))
        })
    }

    /// Finds the shortest cycle in a component through an edge of its last order constraint in the document.
    ///
    /// Returns the index of that edge's ordering, and the cycle starting with that edge.
    fn shortest_cycle(
        &self,
        component: &[Vertex],
        broken: &HashSet<usize>,
    ) -> Option<(usize, Cycle)> {
        let within: HashSet<Vertex> = component.iter().copied().collect();
        let inner = |from: Vertex| {
            let edges = self.outgoing_edges(from, broken);
            edges.filter(|edge| within.contains(&edge.to))
        };
        let all = component
            .iter()
            .flat_map(|from| inner(*from).map(|edge| (*from, edge)));
        let by_order = all.filter_map(|(from, edge)| Some((edge.by?, from, edge)));
        // Within one constraint, prefer the explicit direction to the implicit reverse.
        let (closing, from, edge) = by_order.max_by_key(|(by, from, edge)| {
            let ordering = self.orderings.get(*by);
            let is_written = ordering.is_some_and(|ordering| !ordering.is_inverse);
            (self.order_index(Some(*by)), is_written, *by, *from, edge.to)
        })?;

        let mut came: HashMap<Vertex, (Vertex, Edge)> = HashMap::default();
        let mut queue = VecDeque::from([edge.to]);
        while let Some(at) = queue.pop_front().filter(|at| *at != from) {
            for edge in inner(at) {
                if let Entry::Vacant(entry) = came.entry(edge.to) {
                    entry.insert((at, edge));
                    queue.push_back(edge.to);
                }
            }
        }

        let mut back = Vec::new();
        let mut at = from;
        while at != edge.to {
            let (before, edge) = *came.get(&at)?;
            back.push((before, edge));
            at = before;
        }

        back.push((from, edge));
        back.reverse();
        Some((closing, back))
    }

    /// Converts a cycle to steps between resource actions, skipping junction vertices.
    fn cycle_to_steps(&self, mut cycle: Cycle) -> Vec<OrderingStep<'v, 'c>> {
        let is_junction =
            |vertex: Vertex| matches!(self.graph.events.get(vertex), Some(Event::Junction(_)));
        if cycle.first().is_some_and(|(from, _)| is_junction(*from)) {
            cycle.rotate_right(1);
        }

        let mut steps = Vec::new();
        let mut edges = cycle.into_iter().peekable();
        while let Some((from, mut edge)) = edges.next() {
            if is_junction(edge.to) {
                edge = edges.next().map_or(edge, |(_, edge)| edge);
            } else if edge.by.is_none() {
                // Merge consecutive implicit edges into one step.
                while let Some((_, next)) = edges.next_if(|(_, next)| next.by.is_none()) {
                    edge = next;
                }
            }
            steps.extend(self.edge_to_step(from, edge));
        }
        steps
    }

    /// Converts an edge to a step. Returns `None` for an implicit edge from an action to itself.
    fn edge_to_step(&self, from: Vertex, edge: Edge) -> Option<OrderingStep<'v, 'c>> {
        let first = self.vertex_action(from)?;
        let then = self.vertex_action(edge.to)?;
        let by = match edge.by {
            Some(by) => {
                let ordering = self.orderings.get(by)?;
                let mut named = ordering.then.iter();
                let named = named.find(|it| it.resource.is(then.0))?.named;
                let id = ordering.order.id.as_ref().map(Attr::span);
                let is_plain = ordering.order.resource_sets.is_empty();
                OrderingCause::Order(ordering.order, id.filter(|_| is_plain).unwrap_or(named))
            }
            None if first.0.is(then.0) && first.1 == then.1 => return None,
            None => self.implicit_cause(first.0, then.0),
        };
        Some(OrderingStep { first, then, by })
    }

    fn vertex_action(&self, vertex: Vertex) -> Option<(&'v ClusterResource<'c>, OrderAction)> {
        match *self.graph.events.get(vertex)? {
            Event::Begins(at, action) | Event::Done(at, action) => {
                Some((self.cluster.resources().get(at)?, action))
            }
            Event::Junction(_) => None,
        }
    }

    fn implicit_cause(
        &self,
        first: &'v ClusterResource<'c>,
        then: &'v ClusterResource<'c>,
    ) -> OrderingCause<'v, 'c> {
        let is_in = |inner: &ClusterResource<'c>, outer: &ClusterResource<'c>| {
            let container = self.cluster.container_of(inner);
            container.is_some_and(|container| container.is(outer))
        };
        match self.cluster.container_of(first) {
            _ if first.is(then) => OrderingCause::Itself,
            Some(group) if is_in(then, group) => OrderingCause::Group(group),
            _ => OrderingCause::Member,
        }
    }
}
