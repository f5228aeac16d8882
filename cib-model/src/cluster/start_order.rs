//! The order in which top-level resources start, without the detail of actions and group members.

use super::{Cluster, ClusterResource, OrderAction, OrderKind, OrderedAction, ResolvedPrimitive};
use crate::value::Duration;

/// A graph of the resources that wait for the start or promotion of others.
#[derive(Debug)]
pub struct StartOrder<'v, 'c> {
    cluster: &'v Cluster<'c>,
    /// The successors of each vertex. The resources come first, by their number. Each ordering adds a vertex between its two
    /// sides, so that sets do not need an edge for each pair.
    next: Vec<Vec<usize>>,
}

/// # The order of starts
impl<'c> Cluster<'c> {
    /// Builds the graph from the order constraints.
    pub fn start_order(&self) -> StartOrder<'_, 'c> {
        let mut next = vec![Vec::new(); self.resources().len()];
        let vertices = |actions: &[OrderedAction<'_, 'c>]| -> Vec<usize> {
            let starts = actions
                .iter()
                .filter(|it| matches!(it.action, OrderAction::Start | OrderAction::Promote));
            starts
                .map(|it| self.outermost(it.resource).number())
                .collect()
        };

        for ordering in self
            .orderings()
            .iter()
            .filter(|it| !it.is_inverse && it.kind != OrderKind::Serialize)
        {
            let first = vertices(&ordering.first);
            let mut then = vertices(&ordering.then);
            then.retain(|it| !first.contains(it));
            let between = next.len();
            next.push(then);
            for vertex in first {
                next[vertex].push(between);
            }
        }

        StartOrder {
            cluster: self,
            next,
        }
    }
}

impl<'c> StartOrder<'_, 'c> {
    /// Returns whether `then` waits for `first`, directly or not, or is in the same group or clone.
    pub fn follows(&self, first: &ResolvedPrimitive<'c>, then: &ResolvedPrimitive<'c>) -> bool {
        let vertex = |primitive: &ResolvedPrimitive<'c>| {
            Some(
                self.cluster
                    .outermost(self.cluster.resource(primitive.id())?)
                    .number(),
            )
        };
        let mut open = Vec::from_iter(vertex(first));
        let target = vertex(then);
        let mut seen = crate::text::hash::HashSet::default();
        while let Some(vertex) = open.pop() {
            if Some(vertex) == target {
                return true;
            }
            open.extend(self.next[vertex].iter().filter(|it| seen.insert(**it)));
        }
        false
    }

    /// Returns the largest sum of the times of resources that start one after the other. Returns `None` if a time is unknown, or
    /// if the graph has a loop.
    pub(crate) fn longest_path(
        &self,
        time: impl Fn(&ClusterResource<'c>) -> Option<Duration>,
    ) -> Option<Duration> {
        let mut waiting = vec![0_usize; self.next.len()];
        for vertex in self.next.iter().flatten() {
            waiting[*vertex] += 1;
        }

        let mut ready: Vec<_> = (0..waiting.len()).filter(|it| waiting[*it] == 0).collect();
        let mut ends = vec![Duration::ZERO; waiting.len()];
        while let Some(vertex) = ready.pop() {
            let resource = self
                .cluster
                .resources()
                .get(vertex)
                .filter(|it| self.cluster.container_of(it).is_none());
            ends[vertex] = ends[vertex].plus(resource.map_or(Some(Duration::ZERO), &time)?);

            for &next in &self.next[vertex] {
                ends[next] = ends[next].max(ends[vertex]);
                waiting[next] -= 1;
                ready.extend((waiting[next] == 0).then_some(next));
            }
        }

        let longest = ends.into_iter().max().unwrap_or(Duration::ZERO);
        waiting.iter().all(|it| *it == 0).then_some(longest)
    }
}
