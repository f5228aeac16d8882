//! Partitions resources into the sets that colocations keep on one node.

use super::is_collective;
use crate::cib::Colocation;
use crate::cluster::{
    Cluster, ClusterResource, Colocated, ColocatedPair, ResolvedPrimitive, ResourceElement,
};
use crate::facts::{AgentNeeds, ResourceKind};
use crate::text::hash::HashMap;
use crate::value::Role;

/// A primitive with its kind.
#[derive(Clone, Copy)]
pub(super) struct Member<'v, 'c> {
    pub(super) resource: &'v ClusterResource<'c>,
    pub(super) primitive: &'v ResolvedPrimitive<'c>,
    pub(super) kind: ResourceKind,
    pub(super) facts: Option<&'static AgentNeeds>,
}

impl Member<'_, '_> {
    pub(super) fn is_server(&self) -> bool {
        self.facts.is_some_and(|it| it.is_server)
    }
}

/// Returns whether the kind of a primitive is more than a guess: a custom OCF agent may be anything.
pub(super) fn has_known_kind(primitive: &ResolvedPrimitive<'_>) -> bool {
    primitive.class() != "ocf" || primitive.known_agent().is_some()
}

/// Resources that run on one node. A clone is a set of its own, unless others follow its only promoted instance.
#[derive(Default)]
pub(super) struct NodeMates<'v, 'c> {
    by_kind: HashMap<ResourceKind, Vec<Member<'v, 'c>>>,
    /// The indexes of the sets that are colocated with this one, where one side is a clone.
    pub(super) neighbours: Vec<usize>,
    /// Whether the set is a clone or bundle that is not promotable.
    pub(super) is_clone: bool,
    /// Whether the set contains a promotable clone.
    pub(super) has_promotable: bool,
}

impl<'v, 'c> NodeMates<'v, 'c> {
    /// Returns the primitives of one kind in document order.
    pub(super) fn of(&self, kind: ResourceKind) -> &[Member<'v, 'c>] {
        self.by_kind.get(&kind).map_or(&[], Vec::as_slice)
    }

    pub(super) fn has(&self, kind: ResourceKind) -> bool {
        !self.of(kind).is_empty()
    }
}

/// A partition of all resources by their colocations.
pub(super) struct Partition<'v, 'c> {
    cluster: &'v Cluster<'c>,
    pub(super) sets: Vec<NodeMates<'v, 'c>>,
    /// For each resource, the index of its set.
    set_of: Vec<usize>,
    /// The first primitive of each kind in a resource, by the index of that resource.
    firsts: HashMap<(usize, ResourceKind), &'v ClusterResource<'c>>,
    /// The colocation between two top-level resources, by their indexes in ascending order.
    colocations: HashMap<(usize, usize), &'c Colocation<'c>>,
}

impl<'v, 'c> Partition<'v, 'c> {
    /// Joins the resources of each pair into one set.
    pub(super) fn new(cluster: &'v Cluster<'c>, pairs: &[ColocatedPair<'v, 'c>]) -> Self {
        let mut parents: Vec<_> = cluster
            .resources()
            .iter()
            .map(|it| cluster.outermost(it).at)
            .collect();

        let mut colocations = HashMap::default();
        let mut with_clones = Vec::new();
        for pair in pairs {
            let tops =
                [pair.dependent.resource, pair.primary.resource].map(|it| cluster.outermost(it).at);
            colocations
                .entry(ascending(tops))
                .or_insert(pair.colocation);
            if is_on_one_node(cluster, &pair.dependent) && is_on_one_node(cluster, &pair.primary) {
                let (first, second) = ascending(tops.map(|it| root(&mut parents, it)));
                parents[second] = first;
            } else {
                with_clones.push(tops);
            }
        }

        let mut partition = Self {
            cluster,
            sets: Vec::new(),
            set_of: Vec::new(),
            firsts: HashMap::default(),
            colocations,
        };

        let mut numbers = HashMap::default();
        for resource in cluster.resources() {
            let number = *numbers
                .entry(root(&mut parents, resource.at))
                .or_insert(partition.sets.len());
            partition.add(resource, number);
        }

        for tops in with_clones {
            let [one, other] = tops.map(|it| partition.set_of[it]);
            if one != other {
                partition.sets[one].neighbours.push(other);
                partition.sets[other].neighbours.push(one);
            }
        }
        partition
    }

    fn add(&mut self, resource: &'v ClusterResource<'c>, number: usize) {
        let cluster = self.cluster;
        self.set_of.push(number);
        if number == self.sets.len() {
            self.sets.push(NodeMates::default());
        }
        let set = &mut self.sets[number];
        if is_collective(resource) {
            let is_plain = cluster.is_promotable(resource) == Some(false);
            set.is_clone |= is_plain;
            set.has_promotable |= !is_plain;
        }
        if let Some(primitive) = cluster.resolved(resource) {
            let is_bundled = matches!(
                cluster.outermost(resource).element,
                ResourceElement::Bundle(_)
            );
            let kind = if is_bundled {
                ResourceKind::Other
            } else {
                primitive.kind()
            };

            for outer in std::iter::successors(Some(resource), |it| cluster.container_of(it)) {
                self.firsts.entry((outer.at, kind)).or_insert(resource);
            }

            let facts = primitive.agent_needs();
            set.by_kind.entry(kind).or_default().push(Member {
                resource,
                primitive,
                kind,
                facts,
            });
        }
    }

    /// Like [`Cluster::first_of_kind`], but in constant time.
    pub(super) fn first_of_kind(
        &self,
        within: &ClusterResource<'c>,
        kind: ResourceKind,
    ) -> Option<&'v ClusterResource<'c>> {
        self.firsts.get(&(within.at, kind)).copied()
    }

    /// Returns the set that contains a resource.
    pub(super) fn set(&self, of: &ClusterResource<'c>) -> &NodeMates<'v, 'c> {
        &self.sets[self.set_of[of.at]]
    }

    pub(super) fn are_together(
        &self,
        one: &ClusterResource<'c>,
        other: &ClusterResource<'c>,
    ) -> bool {
        self.set_of[one.at] == self.set_of[other.at]
    }

    /// Returns the colocation between the top-level resources of two primitives.
    pub(super) fn colocation(
        &self,
        one: &ClusterResource<'c>,
        other: &ClusterResource<'c>,
    ) -> Option<&'c Colocation<'c>> {
        let tops = [one, other].map(|it| self.cluster.outermost(it).at);
        self.colocations.get(&ascending(tops)).copied()
    }
}

/// Returns whether one side of a colocation is on a single node: it is no clone, or the only promoted instance.
fn is_on_one_node<'c>(cluster: &Cluster<'c>, side: &Colocated<'_, 'c>) -> bool {
    let top = cluster.outermost(side.resource);
    !is_collective(&top)
        || (side.role == Some(Role::Promoted) && cluster.several_promoted(&top).is_none())
}

/// Returns the root of an element in a disjoint-set forest, and halves the path to it.
fn root(parents: &mut [usize], mut at: usize) -> usize {
    while parents[at] != at {
        parents[at] = parents[parents[at]];
        at = parents[at];
    }
    at
}

fn ascending([one, other]: [usize; 2]) -> (usize, usize) {
    (one.min(other), one.max(other))
}
