//! Finds mandatory colocations that cannot be satisfied: either no node may run the resources together, or they must be
//! both together and apart.
//!
//! Resources that must run together, because of constraints or group membership, form one component of a union-find
//! structure. Each component tracks the nodes that none of its resources is banned from, so each constraint is visited
//! once.

use std::collections::VecDeque;

use crate::cib::{Colocation, Location};
use crate::cluster::NodeSet;
use crate::cluster::{Cluster, ClusterResource, ResourceElement};
use crate::cluster::{Colocated, ColocatedPair};
use crate::text::hash::{HashMap, HashSet};
use crate::value::Role;

/// The maximum length of a reported path between two resources.
const MAX_STEPS: usize = 1000;
const MAX_REASONS: usize = 8;

/// A set of mandatory colocations that cannot be satisfied.
#[derive(Debug, Clone)]
pub enum ColocationConflict<'v, 'c> {
    /// No node may run both resources of a pair, together with everything that is colocated with them.
    NoCommonNode {
        /// The first pair, in document order, that leaves no common node.
        pair: ColocatedPair<'v, 'c>,
        /// The bans that exclude the nodes, each with the id of the banned resource. A long list is truncated.
        bans: Vec<(&'c str, &'c Location<'c>)>,
    },
    /// No node may run all members of a group.
    GroupWithoutNode {
        /// The group.
        group: &'v ClusterResource<'c>,
        /// The bans that exclude the nodes, each with the id of the banned resource. A long list is truncated.
        bans: Vec<(&'c str, &'c Location<'c>)>,
    },
    /// Two resources are required to run both together and apart.
    Opposite(AntiColocationConflict<'v, 'c>),
}

/// An anti-colocated pair of resources, with the links that force them onto the same node.
#[derive(Debug, Clone)]
pub struct AntiColocationConflict<'v, 'c> {
    /// The pair that must be apart.
    pub pair: ColocatedPair<'v, 'c>,
    /// The chain of links from one resource to the other. Empty if the chain is too long.
    pub ties: Vec<ColocationLink<'v, 'c>>,
}

/// A reason why two resources must run on the same node.
#[derive(Debug, Clone, Copy)]
pub enum ColocationLink<'v, 'c> {
    /// A mandatory colocation constraint.
    Colocation(&'c Colocation<'c>),
    /// A group that contains both resources.
    Group(&'v ClusterResource<'c>),
}

/// Returns the mandatory colocations that cannot be satisfied. Of the location constraints, only definite bans
/// count.
pub fn colocation_conflicts<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<ColocationConflict<'v, 'c>> {
    let pairs = cluster.colocated_pairs();
    let mut components = Components::new(cluster, &pairs);
    for group in cluster.resources().iter().filter(|it| it.is_group()) {
        components.add_group(group);
    }
    for pair in pairs.iter().filter(|pair| pair.is_together()) {
        components.add_pair(pair);
    }
    components.find_unplaceable_clones(&pairs);
    components.find_anti_colocation_conflicts(&pairs);
    components.found
}

/// Returns whether one side of a colocation can take effect. A role other than `Started` needs a promotable resource.
fn can_take_effect(cluster: &Cluster<'_>, end: &Colocated<'_, '_>) -> bool {
    match end.role {
        None => true,
        Some(Role::Promoted | Role::Unpromoted) => {
            cluster.is_promotable(end.resource) == Some(true)
        }
        Some(_) => false,
    }
}

/// A resource's depth in the spanning tree of its component, and its parent with the link to it.
type TreeEntry<'v, 'c> = (usize, Option<(usize, ColocationLink<'v, 'c>)>);

struct Components<'v, 'c> {
    cluster: &'v Cluster<'c>,
    /// The union-find parent of each resource. The root of a component is its own parent.
    parents: Vec<usize>,
    /// For each component root, the nodes that are still allowed.
    allowed: HashMap<usize, NodeSet>,
    /// The components with no allowed node. They are already reported, here or by another check.
    unplaceable: HashSet<usize>,
    /// The links that merged the components, as adjacency lists.
    ties: HashMap<usize, Vec<(usize, ColocationLink<'v, 'c>)>>,
    found: Vec<ColocationConflict<'v, 'c>>,
}

impl<'v, 'c> Components<'v, 'c> {
    fn new(cluster: &'v Cluster<'c>, pairs: &[ColocatedPair<'v, 'c>]) -> Self {
        let resources = cluster.resources();
        let mut components = Self {
            cluster,
            parents: (0..resources.len()).collect(),
            allowed: HashMap::default(),
            unplaceable: HashSet::default(),
            ties: HashMap::default(),
            found: Vec::new(),
        };
        let together = pairs.iter().filter(|pair| pair.is_together());
        let paired: HashSet<_> = together
            .flat_map(|pair| [pair.dependent.resource.at, pair.primary.resource.at])
            .collect();

        for resource in resources {
            // A clone or bundle represents the resources in it: an instance needs a node that can run all of them.
            let named = if cluster.is_instance(resource) {
                cluster.outermost(resource).at
            } else {
                resource.at
            };
            let is_tied = paired.contains(&named) || cluster.container_of(resource).is_some();
            let primitive = cluster.resolved(resource).filter(|_| is_tied);
            let Some(allowed) = primitive.and_then(|it| cluster.allowed_nodes(it)) else {
                continue;
            };

            if allowed.is_empty() {
                components.unplaceable.insert(named);
            }
            components.restrict_nodes(named, &allowed);
        }
        components
    }

    /// Restricts a component to the nodes in `to`. Returns `true` if this removes its last allowed node.
    fn restrict_nodes(&mut self, of: usize, to: &NodeSet) -> bool {
        if let Some(allowed) = self.allowed.get_mut(&of) {
            allowed.intersect_with(to);
        } else {
            self.allowed.insert(of, to.clone());
        }
        self.allowed.get(&of).is_some_and(NodeSet::is_empty) && self.unplaceable.insert(of)
    }

    fn find_root(&mut self, of: usize) -> usize {
        let mut root = of;
        while let Some(next) = self.parents.get(root).filter(|next| **next != root) {
            root = *next;
        }
        let mut at = of;
        while let Some(next) = self.parents.get_mut(at).filter(|next| **next != root) {
            at = std::mem::replace(next, root);
        }
        root
    }

    /// Merges two components. Returns `true` if each had an allowed node, but they have none in common.
    fn merge(&mut self, one: usize, other: usize, tie: ColocationLink<'v, 'c>) -> bool {
        let to = self.find_root(one);
        let from = self.find_root(other);
        if to == from {
            return false;
        }
        self.ties.entry(one).or_default().push((other, tie));
        self.ties.entry(other).or_default().push((one, tie));
        if let Some(parents) = self.parents.get_mut(from) {
            *parents = to;
        }
        if self.unplaceable.contains(&from) {
            self.unplaceable.insert(to);
        }
        let allowed = self.allowed.remove(&from);
        allowed.is_some_and(|allowed| self.restrict_nodes(to, &allowed))
    }

    fn add_group(&mut self, group: &'v ClusterResource<'c>) {
        let cluster = self.cluster;
        if cluster.own_meta_of(group, "collocated").is_some() {
            return;
        }
        let is_instance = cluster.is_instance(group);
        let mut is_split = false;
        for member in cluster.members_of(group) {
            if !is_instance {
                is_split |= self.merge(group.at, member.at, ColocationLink::Group(group));
            }
        }
        if is_split {
            let bans = self.bans(group.at);
            let found = ColocationConflict::GroupWithoutNode { group, bans };
            self.found.push(found);
        }
    }

    fn add_pair(&mut self, pair: &ColocatedPair<'v, 'c>) {
        let cluster = self.cluster;
        let one = pair.dependent;
        let other = pair.primary;
        if !can_take_effect(cluster, &one) || !can_take_effect(cluster, &other) {
            return;
        }

        let is_split = match (
            runs_on_one_node(one.resource),
            runs_on_one_node(other.resource),
        ) {
            (true, true) => {
                let tie = ColocationLink::Colocation(pair.colocation);
                self.merge(one.resource.at, other.resource.at, tie)
            }
            (true, false) => {
                let allowed = self.allowed.get(&other.resource.at).cloned();
                let root = self.find_root(one.resource.at);
                let is_other_stranded = self.unplaceable.contains(&other.resource.at);
                let is_split = allowed.is_some_and(|allowed| self.restrict_nodes(root, &allowed));
                is_split && !is_other_stranded
            }
            // A clone or bundle as the dependent is checked later, when all components are complete.
            (false, _) => false,
        };
        if is_split {
            let mut bans = self.bans(one.resource.at);
            if !runs_on_one_node(other.resource) {
                self.add_bans_of(other.resource, &mut bans);
            }
            let pair = *pair;
            let found = ColocationConflict::NoCommonNode { pair, bans };
            self.found.push(found);
        }
    }

    /// Finds clones that are colocated with a resource that can run on none of the clone's allowed nodes.
    fn find_unplaceable_clones(&mut self, pairs: &[ColocatedPair<'v, 'c>]) {
        for pair in pairs.iter().filter(|pair| pair.is_together()) {
            let one = pair.dependent;
            let other = pair.primary;
            let is_effective =
                can_take_effect(self.cluster, &one) && can_take_effect(self.cluster, &other);
            if runs_on_one_node(one.resource) || !is_effective {
                continue;
            }

            let root = self.find_root(other.resource.at);
            if self.unplaceable.contains(&root) || self.unplaceable.contains(&one.resource.at) {
                continue;
            }
            let (Some(allowed), Some(needed)) =
                (self.allowed.get(&one.resource.at), self.allowed.get(&root))
            else {
                continue;
            };

            let mut left = allowed.clone();
            left.intersect_with(needed);
            if left.is_empty() {
                let mut bans = self.bans(other.resource.at);
                self.add_bans_of(one.resource, &mut bans);
                let pair = *pair;
                let found = ColocationConflict::NoCommonNode { pair, bans };
                self.found.push(found);
            }
        }
    }

    fn find_anti_colocation_conflicts(&mut self, pairs: &[ColocatedPair<'v, 'c>]) {
        let cluster = self.cluster;
        let spanning_forest = self.spanning_forest();
        let mut together = HashMap::default();
        for pair in pairs.iter().filter(|pair| pair.is_together()) {
            together.insert(unordered_key(pair), pair.colocation);
        }

        for pair in pairs.iter().filter(|pair| pair.is_apart()) {
            let one = pair.dependent;
            let other = pair.primary;
            let is_effective = can_take_effect(cluster, &one) && can_take_effect(cluster, &other);
            if !is_effective || are_same_or_nested(cluster, one.resource, other.resource) {
                continue;
            }

            let direct = together.get(&unordered_key(pair));
            let ties = match direct {
                Some(colocation) => vec![ColocationLink::Colocation(colocation)],
                None if !runs_on_one_node(one.resource) || !runs_on_one_node(other.resource) => {
                    continue;
                }
                None if self.find_root(one.resource.at) != self.find_root(other.resource.at) => {
                    continue;
                }
                None => path_between(&spanning_forest, one.resource.at, other.resource.at),
            };
            let pair = *pair;
            let found = ColocationConflict::Opposite(AntiColocationConflict { pair, ties });
            self.found.push(found);
        }
    }

    /// Builds a spanning tree of each component, with the depth and parent link of every resource.
    ///
    /// Links only join separate components, so there is exactly one path between any two resources.
    fn spanning_forest(&self) -> HashMap<usize, TreeEntry<'v, 'c>> {
        let mut spanning_forest = HashMap::default();
        for root in 0..self.parents.len() {
            if !self.ties.contains_key(&root) || spanning_forest.contains_key(&root) {
                continue;
            }
            spanning_forest.insert(root, (0, None));
            let mut queue = VecDeque::from([(root, 0)]);
            while let Some((at, depth)) = queue.pop_front() {
                for (next, tie) in self.ties.get(&at).into_iter().flatten() {
                    spanning_forest.entry(*next).or_insert_with(|| {
                        queue.push_back((*next, depth + 1));
                        (depth + 1, Some((at, *tie)))
                    });
                }
            }
        }
        spanning_forest
    }

    /// Collects the bans that exclude the resources of a component from nodes.
    fn bans(&self, of: usize) -> Vec<(&'c str, &'c Location<'c>)> {
        let mut seen = HashSet::from_iter([of]);
        let mut queue = VecDeque::from([of]);
        let mut bans = Vec::new();
        while let Some(at) = queue.pop_front() {
            if let Some(resource) = self.cluster.resources().get(at) {
                self.add_bans_of(resource, &mut bans);
            }
            for (next, _) in self.ties.get(&at).into_iter().flatten() {
                if seen.insert(*next) {
                    queue.push_back(*next);
                }
            }
            if bans.len() >= MAX_REASONS {
                break;
            }
        }
        bans
    }

    /// Adds the bans of a primitive, or of the first primitive in a clone or bundle, to `bans`.
    fn add_bans_of(
        &self,
        resource: &ClusterResource<'c>,
        bans: &mut Vec<(&'c str, &'c Location<'c>)>,
    ) {
        let cluster = self.cluster;
        // Skip groups: their members are in the same component, and add their own bans.
        let primitive = cluster.first_primitive(resource);
        let Some(primitive) = primitive.filter(|_| !resource.is_group()) else {
            return;
        };
        let Some(allowed) = cluster.allowed_nodes(primitive) else {
            return;
        };

        let indexes = 0..cluster.nodes().map_or(0, <[_]>::len);
        for index in indexes.filter(|index| !allowed.contains(*index)) {
            let Some(ban) = cluster.ban_on_node_index(primitive, index) else {
                continue;
            };
            let is_new = !bans.iter().any(|(_, known)| std::ptr::eq(*known, ban));
            if is_new && bans.len() < MAX_REASONS {
                bans.push((resource.id(), ban));
            }
        }
    }
}

/// Returns the links from one resource to another in the same component, or an empty list if the path is too long.
fn path_between<'v, 'c>(
    spanning_forest: &HashMap<usize, TreeEntry<'v, 'c>>,
    from: usize,
    to: usize,
) -> Vec<ColocationLink<'v, 'c>> {
    let mut ends = [from, to];
    let mut ways = [Vec::new(), Vec::new()];
    while ends[0] != ends[1] {
        let depth = ends.map(|end| spanning_forest.get(&end).map_or(0, |(depth, _)| *depth));
        let deeper = usize::from(depth[1] > depth[0]);
        let Some((_, Some((next, tie)))) = spanning_forest.get(&ends[deeper]) else {
            return Vec::new();
        };

        ends[deeper] = *next;
        ways[deeper].push(*tie);
        if ways[deeper].len() > MAX_STEPS {
            log::debug!("limit: a conflict involves more than {MAX_STEPS} colocations");
            return Vec::new();
        }
    }

    let [mut way, back] = ways;
    way.extend(back.into_iter().rev());
    way
}

/// Returns a key for a colocated pair that does not depend on which side is the dependent.
fn unordered_key(pair: &ColocatedPair<'_, '_>) -> [(usize, u8); 2] {
    let end = |end: &Colocated<'_, '_>| {
        let role = match end.role {
            None => 0,
            Some(Role::Unpromoted) => 1,
            Some(_) => 2,
        };
        (end.resource.at, role)
    };
    let mut ends = [end(&pair.dependent), end(&pair.primary)];
    ends.sort_unstable();
    ends
}

/// Returns whether the resource runs on a single node, unlike a clone or bundle.
fn runs_on_one_node(resource: &ClusterResource<'_>) -> bool {
    matches!(
        resource.element,
        ResourceElement::Primitive(_) | ResourceElement::Group(_)
    )
}

/// Returns whether the two resources are the same, or one directly contains the other.
fn are_same_or_nested<'c>(
    cluster: &Cluster<'c>,
    one: &ClusterResource<'c>,
    other: &ClusterResource<'c>,
) -> bool {
    let is_in = |inner: &ClusterResource<'c>, outer: &ClusterResource<'c>| {
        cluster.container_of(inner).is_some_and(|it| it.is(outer))
    };
    one.is(other) || is_in(one, other) || is_in(other, one)
}
