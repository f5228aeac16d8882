//! Indexes the changes by primitive, and the primitives by the groups and constraints that connect them.

use std::collections::BTreeMap;

use crate::cluster::{Cluster, ClusterResource, OrderKind};
use crate::simulation::diff::{Change, ObjectKind};
use crate::text::hash::{HashMap, HashSet};
use crate::value::Score;

pub(in crate::simulation::diff) struct Relations<'c> {
    /// The indexes of the changes of each primitive, of its group or clone, and of the constraints on these.
    changes: BTreeMap<&'c str, Vec<usize>>,
    /// For each primitive, the primitives that it can move or stop, each with the reason.
    neighbors: BTreeMap<&'c str, Vec<(&'c str, String)>>,
}

impl<'c> Relations<'c> {
    pub(in crate::simulation::diff) fn new(
        clusters: [&'c Cluster<'c>; 2],
        changes: &[Change],
    ) -> Self {
        let mut relations = Self {
            changes: BTreeMap::new(),
            neighbors: BTreeMap::new(),
        };

        for (index, change) in changes.iter().enumerate() {
            let names: Vec<_> = match change.object {
                object if object.is_resource() => {
                    change.old_id.iter().chain([&change.id]).collect()
                }
                object if object.is_constraint() || object == ObjectKind::Tag => {
                    change.references.iter().collect()
                }
                _ => continue,
            };

            for cluster in clusters {
                let targets = names
                    .iter()
                    .filter_map(|name| cluster.resolve_constraint_target(name));
                for primitive in targets.flat_map(|target| primitives(cluster, target.resources()))
                {
                    let indexes = relations.changes.entry(primitive).or_default();
                    if indexes.last() != Some(&index) {
                        indexes.push(index);
                    }
                }
            }
        }

        relations.connect(clusters[1]);
        relations
    }

    fn connect(&mut self, cluster: &'c Cluster<'c>) {
        for group in cluster.resources().iter().filter(|it| it.is_group()) {
            for pair in primitives(cluster, &[group]).windows(2) {
                let (earlier, later, id) = (pair[0], pair[1], group.id());
                self.link(
                    &[earlier],
                    &[later],
                    &format!("needs {earlier} (group {id})"),
                );
                self.link(
                    &[later],
                    &[earlier],
                    &format!("runs with {later} (group {id})"),
                );
            }
        }

        for pair in cluster.colocated_pairs() {
            let id = pair.colocation.id();
            let verb = if pair.score < Some(Score::ZERO) {
                "avoids"
            } else {
                "runs with"
            };

            let ends = [pair.primary.resource, pair.dependent.resource];
            // The preferences of the dependent also move the primary.
            for [from, to] in [ends, [ends[1], ends[0]]] {
                let reason = format!("{verb} {} (colocation {id})", from.id());
                self.link(
                    &primitives(cluster, &[from]),
                    &primitives(cluster, &[to]),
                    &reason,
                );
            }
        }

        for ordering in cluster
            .orderings()
            .iter()
            .filter(|it| it.kind == OrderKind::Mandatory && !it.is_inverse)
        {
            let id = ordering.order.id();
            let then: Vec<_> = ordering.then.iter().map(|it| it.resource).collect();
            for first in &ordering.first {
                let reason = format!("comes after {} (order {id})", first.resource.id());
                self.link(
                    &primitives(cluster, &[first.resource]),
                    &primitives(cluster, &then),
                    &reason,
                );
            }
        }
    }

    fn link(&mut self, from: &[&'c str], to: &[&'c str], reason: &str) {
        for from in from {
            let neighbors = self.neighbors.entry(from).or_default();
            neighbors.extend(to.iter().map(|to| (*to, reason.to_owned())));
        }
    }

    pub(super) fn changes_of(&self, primitive: &str) -> impl Iterator<Item = usize> {
        self.changes.get(primitive).into_iter().flatten().copied()
    }

    pub(super) fn changed_resources(&self) -> impl Iterator<Item = &'c str> {
        self.changes.keys().copied()
    }

    /// Returns the changed primitives, these others, and all that are connected to them. Returns `None` if a change
    /// concerns no particular primitive.
    pub(in crate::simulation::diff) fn reach(
        &self,
        changes: &[Change],
        others: impl Iterator<Item = &'c str>,
    ) -> Option<HashSet<&'c str>> {
        let located: HashSet<_> = self.changes.values().flatten().collect();
        if located.len() < changes.len() {
            return None;
        }

        let mut both_ways: HashMap<_, Vec<_>> = HashMap::default();
        for (from, neighbors) in &self.neighbors {
            for (to, _) in neighbors {
                both_ways.entry(*from).or_default().push(*to);
                both_ways.entry(*to).or_default().push(*from);
            }
        }

        let mut open: Vec<_> = self.changed_resources().chain(others).collect();
        let mut reached = HashSet::default();
        while let Some(next) = open.pop() {
            reached.insert(next);
            open.extend(both_ways.remove(next).into_iter().flatten());
        }
        Some(reached)
    }

    pub(super) fn neighbors(&self, primitive: &str) -> &[(&'c str, String)] {
        self.neighbors.get(primitive).map_or(&[], Vec::as_slice)
    }
}

/// Returns the primitives in these resources, including those that Pacemaker creates for bundles and guest nodes.
fn primitives<'c>(cluster: &'c Cluster<'c>, resources: &[&ClusterResource<'c>]) -> Vec<&'c str> {
    let mut ids = Vec::new();
    for resource in resources {
        for primitive in cluster.primitives_within(resource) {
            ids.push(primitive.id());
            let guest = cluster
                .resolved(primitive)
                .and_then(|it| it.own_meta("remote-node"));
            ids.extend(guest.map(|it| it.value.as_str()));
        }

        for replica in cluster.replicas_of(resource).unwrap_or_default() {
            let parts = [
                Some(&replica.container),
                replica.address.as_ref(),
                replica.node.as_ref(),
            ];
            ids.extend(parts.into_iter().flatten().map(String::as_str));
        }
    }
    ids
}
