//! Computes the nodes that a resource may run on, as far as location constraints decide this with certainty.

use std::collections::BTreeSet;

use super::placement::ResourceConstraints;
use crate::cib::Location;
use crate::cluster::resources::ResolvedPrimitive;
use crate::cluster::{Cluster, ClusterResource, NodeKind, PlacementScore, ResourceElement};
use crate::text::hash::HashSet;
use crate::value::Score;

/// The maximum number of constraints to list as reasons. A longer list would not help the user.
const MAX_REASONS: usize = 8;

/// A bit set of nodes, indexed by their position in the cluster's node list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct NodeSet(Vec<u64>);

impl NodeSet {
    pub(in crate::cluster) fn empty(nodes: usize) -> Self {
        Self(vec![0; nodes.div_ceil(64)])
    }

    pub(in crate::cluster) fn insert(&mut self, index: usize) {
        if let Some(word) = self.0.get_mut(index / 64) {
            *word |= 1 << (index % 64);
        }
    }

    fn remove(&mut self, index: usize) {
        if let Some(word) = self.0.get_mut(index / 64) {
            *word &= !(1 << (index % 64));
        }
    }

    pub(crate) fn contains(&self, index: usize) -> bool {
        let word = self.0.get(index / 64);
        word.is_some_and(|word| word & (1 << (index % 64)) != 0)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.iter().all(|word| *word == 0)
    }

    pub(crate) fn len(&self) -> u32 {
        self.0.iter().map(|word| word.count_ones()).sum()
    }

    /// Returns the index of the node if the set has exactly one.
    pub(crate) fn only(&self) -> Option<usize> {
        let mut words = self.0.iter().enumerate().filter(|(_, word)| **word != 0);
        let (at, word) = words.next()?;
        (word.is_power_of_two() && words.next().is_none())
            .then(|| at * 64 + word.trailing_zeros() as usize)
    }

    /// Removes the nodes that are not in `other`.
    pub(crate) fn intersect_with(&mut self, other: &Self) {
        for (word, other) in self.0.iter_mut().zip(&other.0) {
            *word &= other;
        }
    }
}

/// A resource that no node may run.
#[derive(Debug, Clone)]
pub struct UnplaceableResource<'v, 'c> {
    /// The resource. This is the group, clone or bundle if none of its primitives can run.
    pub resource: &'v ClusterResource<'c>,
    /// The location constraints that exclude nodes. A long list is truncated.
    pub reasons: Vec<&'c Location<'c>>,
}

/// Selects which location constraints exclude a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ExcludeBy {
    /// Only bans: no other preference can override them.
    Bans,
    /// All constraints: valid if no colocation or group adds to the resource's scores.
    All,
}

impl ExcludeBy {
    fn excludes(self, placement: &PlacementScore<'_>) -> bool {
        match self {
            Self::Bans => placement.score.is_some_and(Score::is_ban),
            Self::All => placement.is_allowed() == Some(false),
        }
    }
}

/// # Constraints: resources without a node
impl<'c> Cluster<'c> {
    /// Returns the resources that location constraints exclude from every node, regardless of which nodes are online.
    ///
    /// Fence devices, which need not run, and resources that are configured to be stopped are skipped.
    pub fn resources_without_node(&self) -> Vec<UnplaceableResource<'_, 'c>> {
        if !self.knows_constraints() || self.nodes().is_none() {
            return Vec::new();
        }

        let mut pulled = None;
        let mut unplaceable = vec![false; self.resources().len()];
        for (at, resource) in self.resources().iter().enumerate() {
            let Some(primitive) = self.resolved(resource) else {
                continue;
            };
            if primitive.class() == "stonith" || self.is_stopped(primitive).is_some() {
                continue;
            }

            // A resource that bans exclude everywhere also passes the test with all constraints.
            unplaceable[at] = self.is_excluded_everywhere(primitive, ExcludeBy::All)
                && (self.is_excluded_everywhere(primitive, ExcludeBy::Bans)
                    || (resource.is_outside_group(self)
                        && !pulled
                            .get_or_insert_with(|| self.pulled_by_colocations())
                            .contains(&self.outermost(resource).at)));
        }
        self.collapse_to_top_level(&unplaceable)
    }

    /// Returns the top-level resources that positive colocations can pull onto nodes with a negative score.
    ///
    /// A dependent is pulled only by an optional colocation, since a mandatory one only removes nodes. A primary is
    /// pulled by the preferences of its dependents (tested with `crm_simulate`).
    fn pulled_by_colocations(&self) -> HashSet<usize> {
        let mut pulled = HashSet::default();
        for pair in self.colocated_pairs() {
            if pair.score.is_some_and(|score| score <= Score::ZERO) {
                continue;
            }
            pulled.insert(self.outermost(pair.primary.resource).at);
            if !pair.is_together() {
                pulled.insert(self.outermost(pair.dependent.resource).at);
            }
        }
        pulled
    }

    /// Reports each chosen primitive, or its top-level resource instead if all primitives in that resource are chosen.
    fn collapse_to_top_level(&self, chosen: &[bool]) -> Vec<UnplaceableResource<'_, 'c>> {
        let mut left = vec![0_usize; chosen.len()];
        for (at, resource) in self.resources().iter().enumerate() {
            if self.resolved(resource).is_some() && !chosen.get(at).is_some_and(|it| *it) {
                left[self.outermost(resource).at] += 1;
            }
        }

        let mut reported = HashSet::default();
        let mut found = Vec::new();
        for resource in self.resources() {
            if !chosen.get(resource.at).is_some_and(|it| *it) {
                continue;
            }

            let outermost = self.outermost(resource).at;
            let named = if left[outermost] == 0 {
                outermost
            } else {
                resource.at
            };
            if let (true, Some(named), Some(primitive)) = (
                reported.insert(named),
                self.resources().get(named),
                self.resolved(resource),
            ) {
                found.push(UnplaceableResource {
                    resource: named,
                    reasons: self.negative_locations(primitive),
                });
            }
        }
        found
    }

    /// Returns the location constraints that give a resource a negative score on some node.
    fn negative_locations(&self, primitive: &ResolvedPrimitive<'c>) -> Vec<&'c Location<'c>> {
        let on = self.constraints_on(primitive);
        let mut reasons: Vec<&'c Location<'c>> = Vec::new();
        for index in self.distinct_candidates(primitive, &on) {
            for reason in self.placement_on_node_index(&on, index).reasons {
                let is_new = !reasons.iter().any(|it| std::ptr::eq(*it, reason.location));
                if reason.score < Some(Score::ZERO) && reason.score.is_some() && is_new {
                    reasons.push(reason.location);
                }
            }
            if reasons.len() >= MAX_REASONS {
                break;
            }
        }
        reasons
    }

    /// Returns the constraint that bans a resource from the node with this index.
    pub(crate) fn ban_on_node_index(
        &self,
        primitive: &ResolvedPrimitive<'c>,
        index: usize,
    ) -> Option<&'c Location<'c>> {
        let placement = self.placement_on_node_index(&self.constraints_on(primitive), index);
        let mut reasons = placement.reasons.iter();
        let ban = reasons.find(|reason| reason.score.is_some_and(Score::is_ban));
        ban.map(|reason| reason.location)
    }

    /// Returns the nodes that a primitive is not definitely banned from, or `None` if it may run on all candidate
    /// nodes.
    pub(crate) fn allowed_nodes(&self, primitive: &ResolvedPrimitive<'c>) -> Option<NodeSet> {
        let nodes = self.nodes()?;
        let on = self.constraints_on(primitive);
        let named_nodes = self.node_indexes_named_by(&on);
        if self.allows_all_nodes(named_nodes.as_ref()) {
            return None;
        }

        let candidates = self.candidates(primitive);
        let is_excluded =
            |index: usize| ExcludeBy::Bans.excludes(&self.placement_on_node_index(&on, index));
        let named = named_nodes.as_ref();
        // All nodes that no constraint names have the same score, so one represents them all.
        let mut others = candidates.indexes.iter().copied();
        let other = named.and_then(|named| others.find(|index| !named.contains(index)));
        let mut allowed = if other.is_some_and(is_excluded) {
            NodeSet::empty(nodes.len())
        } else {
            candidates.all.clone()
        };
        let told_apart = named.map_or_else(
            || candidates.indexes.clone(),
            |named| named.iter().copied().collect(),
        );

        for index in told_apart {
            if is_excluded(index) {
                allowed.remove(index);
            } else if candidates.all.contains(index) {
                allowed.insert(index);
            }
        }
        (allowed != candidates.all).then_some(allowed)
    }

    /// Returns whether a primitive has candidate nodes, and constraints exclude it from all of them.
    fn is_excluded_everywhere(
        &self,
        primitive: &ResolvedPrimitive<'c>,
        exclude_by: ExcludeBy,
    ) -> bool {
        let on = self.constraints_on(primitive);
        let named_nodes = self.node_indexes_named_by(&on);
        if self.allows_all_nodes(named_nodes.as_ref()) {
            return false;
        }

        let is_excluded =
            |index: &usize| exclude_by.excludes(&self.placement_on_node_index(&on, *index));
        let Candidates { indexes, all } = self.candidates(primitive);
        let is_closed = match &named_nodes {
            // All nodes that no constraint names have the same score, so one represents them all.
            Some(named) => {
                let other = indexes.iter().find(|index| !named.contains(index));
                let named = named.iter().filter(|index| all.contains(**index));
                other.into_iter().chain(named).all(is_excluded)
            }
            None => indexes.iter().all(is_excluded),
        };
        is_closed && !indexes.is_empty()
    }

    /// Returns whether every node is allowed, because the constraints name no node and the cluster is not opt-in.
    fn allows_all_nodes(&self, named_nodes: Option<&BTreeSet<usize>>) -> bool {
        named_nodes.is_some_and(BTreeSet::is_empty) && self.is_symmetric() != Some(false)
    }

    pub(in crate::cluster) fn placement_on_node_index(
        &self,
        on: &ResourceConstraints<'c>,
        index: usize,
    ) -> PlacementScore<'c> {
        match self.nodes.listed_or_named().unwrap_or_default().get(index) {
            Some(node) => self.placement_with_constraints(on, node),
            None => PlacementScore {
                score: None,
                reasons: Vec::new(),
            },
        }
    }

    /// Returns the indexes of the nodes that the constraints name, plus one other candidate that represents the rest.
    fn distinct_candidates(
        &self,
        primitive: &ResolvedPrimitive<'c>,
        on: &ResourceConstraints<'c>,
    ) -> Vec<usize> {
        let Some(named_nodes) = self.node_indexes_named_by(on) else {
            return self.candidates(primitive).indexes.clone();
        };
        let mut indexes = self.candidates(primitive).indexes.iter().copied();
        let other = indexes.find(|index| !named_nodes.contains(index));
        named_nodes.into_iter().chain(other).collect()
    }

    /// Returns the nodes that could run a primitive if there were no constraints.
    ///
    /// Bundle nodes are never candidates, because a bundled primitive is placed with its containers. Bundles cannot run
    /// on guest nodes, and remote connections run only on cluster nodes. Remote nodes without a connection resource run
    /// nothing.
    fn candidates(&self, primitive: &ResolvedPrimitive<'c>) -> &Candidates {
        let needs = if primitive.is_agent("ocf", Some("pacemaker"), "remote") {
            NodeRequirement::Member
        } else if matches!(primitive.container, Some(crate::cib::Resource::Bundle(_))) {
            NodeRequirement::NoGuest
        } else {
            NodeRequirement::Any
        };
        let all = self.candidates.get_or_init(|| {
            [
                NodeRequirement::Any,
                NodeRequirement::NoGuest,
                NodeRequirement::Member,
            ]
            .map(|it| self.find_candidates(it))
        });
        &all[needs as usize]
    }

    fn find_candidates(&self, needs: NodeRequirement) -> Candidates {
        let nodes = self.nodes().unwrap_or_default();
        let fits = |(index, node): &(usize, &crate::cluster::ClusterNode<'c>)| match node.kind {
            NodeKind::Member => true,
            NodeKind::Remote => needs != NodeRequirement::Member,
            NodeKind::Guest => needs == NodeRequirement::Any && !self.nodes.is_replica(*index),
            NodeKind::Leftover => false,
        };
        let indexes: Vec<_> = nodes
            .iter()
            .enumerate()
            .filter(fits)
            .map(|(index, _)| index)
            .collect();

        let mut all = NodeSet::empty(nodes.len());
        for index in &indexes {
            all.insert(*index);
        }
        Candidates { indexes, all }
    }

    /// Returns whether location constraints allow both resources on a common node. If not, the same name
    /// refers to different devices or services.
    pub fn share_allowed_node(
        &self,
        one: &ClusterResource<'c>,
        other: &ClusterResource<'c>,
    ) -> bool {
        let reach = |it| self.allowed_nodes(self.resolved(it)?);
        match (reach(one), reach(other)) {
            (Some(mut one), Some(other)) => {
                one.intersect_with(&other);
                !one.is_empty()
            }
            _ => true,
        }
    }
}

/// The kinds of node that a resource can run on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum NodeRequirement {
    Any,
    NoGuest,
    Member,
}

/// The nodes that could run a resource, as a list of indexes and as a set.
#[derive(Debug)]
pub(in crate::cluster) struct Candidates {
    indexes: Vec<usize>,
    all: NodeSet,
}

impl<'c> ClusterResource<'c> {
    /// Returns whether the resource is outside any group. Group members affect each other's placement.
    fn is_outside_group(&self, cluster: &Cluster<'c>) -> bool {
        cluster
            .container_of(self)
            .is_none_or(|container| !matches!(container.element, ResourceElement::Group(_)))
    }
}
