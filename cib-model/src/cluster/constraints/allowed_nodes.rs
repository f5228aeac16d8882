//! The nodes that a resource may run on, as far as location constraints decide that for sure.

use std::collections::BTreeSet;

use super::placement::ConstraintsOn;
use crate::cib::Location;
use crate::cluster::resources::ResolvedPrimitive;
use crate::cluster::{Cluster, ClusterResource, NodeKind, PlacementScore, ResourceElement};
use crate::text::hash::HashSet;
use crate::value::Score;

/// How many constraints are named as reasons; more help nobody.
const MOST_REASONS: usize = 8;

/// Nodes, by their places among all nodes of the cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::cluster) struct NodeSet(Vec<u64>);

impl NodeSet {
    pub(in crate::cluster) fn none(nodes: usize) -> Self {
        Self(vec![0; nodes.div_ceil(64)])
    }

    pub(in crate::cluster) fn insert(&mut self, place: usize) {
        if let Some(word) = self.0.get_mut(place / 64) {
            *word |= 1 << (place % 64);
        }
    }

    fn remove(&mut self, place: usize) {
        if let Some(word) = self.0.get_mut(place / 64) {
            *word &= !(1 << (place % 64));
        }
    }

    pub(in crate::cluster) fn contains(&self, place: usize) -> bool {
        let word = self.0.get(place / 64);
        word.is_some_and(|word| word & (1 << (place % 64)) != 0)
    }

    pub(in crate::cluster) fn is_empty(&self) -> bool {
        self.0.iter().all(|word| *word == 0)
    }

    /// How many there are.
    pub(in crate::cluster) fn len(&self) -> u32 {
        self.0.iter().map(|word| word.count_ones()).sum()
    }

    /// Leaves only what is in the other, too.
    pub(in crate::cluster) fn keep(&mut self, other: &Self) {
        for (word, other) in self.0.iter_mut().zip(&other.0) {
            *word &= other;
        }
    }
}

/// A resource that no node may run.
#[derive(Debug, Clone)]
#[doc(alias = "WithoutNode")]
pub struct UnplaceableResource<'v, 'c> {
    /// The resource: a group, clone or bundle where that holds for all that is in it.
    pub resource: &'v ClusterResource<'c>,
    /// Constraints that keep it off nodes; not all where there are many.
    pub reasons: Vec<&'c Location<'c>>,
}

/// Which constraints count.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Counted {
    /// Bans alone: whatever else pulls the resource somewhere, it cannot go there.
    Bans,
    /// All: nothing but these constraints pulls it anywhere.
    All,
}

impl Counted {
    fn keeps_off(self, placement: &PlacementScore<'_>) -> bool {
        match self {
            Self::Bans => placement.score.is_some_and(Score::is_ban),
            Self::All => placement.is_allowed() == Some(false),
        }
    }
}

impl<'c> Cluster<'c> {
    /// Resources that no node may run: not because none is left, but because constraints leave none. Fence devices,
    /// which need not run, and resources that are to be stopped are not among them.
    pub fn resources_without_node(&self) -> Vec<UnplaceableResource<'_, 'c>> {
        if !self.knows_constraints() || self.nodes().is_none() {
            return Vec::new();
        }
        let mut drawn = None;
        let mut stranded = vec![false; self.resources().len()];
        for (at, resource) in self.resources().iter().enumerate() {
            let Some(primitive) = self.resolved(resource) else {
                continue;
            };
            if primitive.class() == "stonith" || self.is_stopped(primitive).is_some() {
                continue;
            }
            // Bans are among all constraints.
            stranded[at] = self.is_kept_off_all(primitive, Counted::All)
                && (self.is_kept_off_all(primitive, Counted::Bans)
                    || resource.container_is_none_or_clone(self)
                        && !drawn
                            .get_or_insert_with(|| self.drawn())
                            .contains(&self.outermost(resource).at));
        }
        self.outermost_of(&stranded)
    }

    /// The resources that positive colocations may draw to nodes which they do not like: a dependent by a preference, as
    /// a must only takes nodes away from it; and what others are placed by, by what these like (tried with
    /// `crm_simulate`).
    fn drawn(&self) -> HashSet<usize> {
        let mut drawn = HashSet::default();
        for pair in self.colocations() {
            if pair.score.is_some_and(|score| score <= Score::ZERO) {
                continue;
            }
            drawn.insert(self.outermost(pair.primary.resource).at);
            if !pair.is_together() {
                drawn.insert(self.outermost(pair.dependent.resource).at);
            }
        }
        drawn
    }

    /// Of primitives the outermost resources all of whose primitives are among them, else themselves.
    fn outermost_of(&self, chosen: &[bool]) -> Vec<UnplaceableResource<'_, 'c>> {
        let mut left = vec![0_usize; chosen.len()];
        for (at, resource) in self.resources().iter().enumerate() {
            if self.resolved(resource).is_some() && !chosen.get(at).is_some_and(|it| *it) {
                left[self.outermost(resource).at] += 1;
            }
        }
        let mut said = HashSet::default();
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
                said.insert(named),
                self.resources().get(named),
                self.resolved(resource),
            ) {
                found.push(UnplaceableResource {
                    resource: named,
                    reasons: self.reasons_against(primitive),
                });
            }
        }
        found
    }

    /// Constraints that keep a resource off nodes.
    fn reasons_against(&self, of: &ResolvedPrimitive<'c>) -> Vec<&'c Location<'c>> {
        let on = self.constraints_on(of);
        let mut reasons: Vec<&'c Location<'c>> = Vec::new();
        for place in self.telling_places(of, &on) {
            for reason in self.placement_at(&on, place).reasons {
                let is_new = !reasons.iter().any(|it| std::ptr::eq(*it, reason.location));
                if reason.score < Some(Score::ZERO) && reason.score.is_some() && is_new {
                    reasons.push(reason.location);
                }
            }
            if reasons.len() >= MOST_REASONS {
                break;
            }
        }
        reasons
    }

    /// The constraint that bans a resource from the node at that place.
    pub(in crate::cluster) fn ban_at(
        &self,
        of: &ResolvedPrimitive<'c>,
        place: usize,
    ) -> Option<&'c Location<'c>> {
        let placement = self.placement_at(&self.constraints_on(of), place);
        let mut reasons = placement.reasons.iter();
        let ban = reasons.find(|reason| reason.score.is_some_and(Score::is_ban));
        ban.map(|reason| reason.location)
    }

    /// The nodes that are not closed to a primitive for sure. None where all that could run it may.
    pub(in crate::cluster) fn reach(&self, of: &ResolvedPrimitive<'c>) -> Option<NodeSet> {
        let nodes = self.nodes()?;
        let on = self.constraints_on(of);
        let spoken_of = self.places_named_by(&on);
        if self.are_all_open(spoken_of.as_ref()) {
            return None;
        }
        let candidates = self.candidates(of);
        let is_kept_off = |place: usize| Counted::Bans.keeps_off(&self.placement_at(&on, place));
        let named = spoken_of.as_ref();
        // One of the others speaks for all of them.
        let mut others = candidates.places.iter().copied();
        let other = named.and_then(|named| others.find(|place| !named.contains(place)));
        let mut reach = if other.is_some_and(is_kept_off) {
            NodeSet::none(nodes.len())
        } else {
            candidates.all.clone()
        };
        let told_apart = named.map_or_else(
            || candidates.places.clone(),
            |named| named.iter().copied().collect(),
        );
        for place in told_apart {
            if is_kept_off(place) {
                reach.remove(place);
            } else if candidates.all.contains(place) {
                reach.insert(place);
            }
        }
        (reach != candidates.all).then_some(reach)
    }

    /// Whether there are nodes that could run a primitive, and constraints keep it off each of them.
    fn is_kept_off_all(&self, of: &ResolvedPrimitive<'c>, counted: Counted) -> bool {
        let on = self.constraints_on(of);
        let spoken_of = self.places_named_by(&on);
        if self.are_all_open(spoken_of.as_ref()) {
            return false;
        }
        let is_kept_off = |place: &usize| counted.keeps_off(&self.placement_at(&on, *place));
        let Candidates { places, all } = self.candidates(of);
        let is_closed = match &spoken_of {
            // One of the others speaks for all of them.
            Some(named) => {
                let other = places.iter().find(|place| !named.contains(place));
                let named = named.iter().filter(|place| all.contains(**place));
                other.into_iter().chain(named).all(is_kept_off)
            }
            None => places.iter().all(is_kept_off),
        };
        is_closed && !places.is_empty()
    }

    /// Whether constraints that speak of these nodes leave a resource every node.
    fn are_all_open(&self, spoken_of: Option<&BTreeSet<usize>>) -> bool {
        spoken_of.is_some_and(BTreeSet::is_empty) && self.is_symmetric() != Some(false)
    }

    pub(in crate::cluster) fn placement_at(
        &self,
        on: &ConstraintsOn<'c>,
        place: usize,
    ) -> PlacementScore<'c> {
        match self.nodes().unwrap_or_default().get(place) {
            Some(node) => self.placement_by(on, node),
            None => PlacementScore {
                score: None,
                reasons: Vec::new(),
            },
        }
    }

    /// The candidates that constraints speak of, and one of the others.
    fn telling_places(&self, of: &ResolvedPrimitive<'c>, on: &ConstraintsOn<'c>) -> Vec<usize> {
        let Some(spoken_of) = self.places_named_by(on) else {
            return self.candidates(of).places.clone();
        };
        let mut places = self.candidates(of).places.iter().copied();
        let other = places.find(|place| !spoken_of.contains(place));
        spoken_of.into_iter().chain(other).collect()
    }

    /// The nodes that could run a primitive if no constraint spoke against it: no container of a bundle (what is in the
    /// bundle is placed with its containers), for these and for connections no node that a resource makes, and nothing
    /// that no resource connects to.
    fn candidates(&self, of: &ResolvedPrimitive<'c>) -> &Candidates {
        let needs = if of.is_agent("ocf", Some("pacemaker"), "remote") {
            Needs::Member
        } else if matches!(of.container, Some(crate::cib::Resource::Bundle(_))) {
            Needs::NoGuest
        } else {
            Needs::Any
        };
        let all = self
            .candidates
            .get_or_init(|| [Needs::Any, Needs::NoGuest, Needs::Member].map(|it| self.fit(it)));
        &all[needs as usize]
    }

    fn fit(&self, needs: Needs) -> Candidates {
        let nodes = self.nodes().unwrap_or_default();
        let fits = |(place, node): &(usize, &crate::cluster::ClusterNode<'c>)| match node.kind {
            NodeKind::Member => true,
            NodeKind::Remote => needs != Needs::Member,
            NodeKind::Guest => needs == Needs::Any && !self.nodes.is_replica(*place),
            NodeKind::Leftover => false,
        };
        let places = nodes.iter().enumerate().filter(fits);
        let places: Vec<_> = places.map(|(place, _)| place).collect();
        let mut all = NodeSet::none(nodes.len());
        for place in &places {
            all.insert(*place);
        }
        Candidates { places, all }
    }
}

/// What a resource needs of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Needs {
    Any,
    NoGuest,
    Member,
}

/// Nodes that could run a resource.
#[derive(Debug)]
pub(in crate::cluster) struct Candidates {
    places: Vec<usize>,
    all: NodeSet,
}

impl<'c> ClusterResource<'c> {
    /// Whether nothing but its own constraints pulls the resource: members of a group are pulled by each other.
    fn container_is_none_or_clone(&self, cluster: &Cluster<'c>) -> bool {
        cluster
            .container_of(self)
            .is_none_or(|container| !matches!(container.element, ResourceElement::Group(_)))
    }
}
