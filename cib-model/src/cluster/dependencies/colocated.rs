//! Who runs on the node of a resource for sure: what constraints, groups and clones say, through any chain.

use std::collections::VecDeque;

use super::{MOST_STEPS, NeedPlace, is_collective, is_promoted};
use crate::cib::Colocation;
use crate::cluster::{Cluster, ClusterResource, ColocatedPair, ResourceElement};
use crate::text::hash::HashMap;
use crate::value::{Role, Score};

/// A resource with an instance on the node, and whether that is promoted.
type Instance = (usize, bool);

/// The colocations of every resource.
pub(super) struct Neighbours<'v, 'c> {
    cluster: &'v Cluster<'c>,
    pairs: Vec<ColocatedPair<'v, 'c>>,
    /// The pairs that a resource is in, on either side.
    of: HashMap<usize, Vec<usize>>,
}

impl<'v, 'c> Neighbours<'v, 'c> {
    /// A preference counts like a must: whoever wrote it knows of the need.
    pub(super) fn new(cluster: &'v Cluster<'c>) -> Self {
        let pairs = cluster.colocations().into_iter();
        let pairs: Vec<_> = pairs.filter(|it| it.score > Some(Score::ZERO)).collect();
        let mut of: HashMap<usize, Vec<usize>> = HashMap::default();
        for (number, pair) in pairs.iter().enumerate() {
            for end in [pair.dependent.resource.at, pair.primary.resource.at] {
                of.entry(end).or_default().push(number);
            }
        }
        Self { cluster, pairs, of }
    }

    /// Whether one primitive runs only where another does, or where that is promoted.
    pub(super) fn place(
        &self,
        taker: &ClusterResource<'c>,
        giver: &ClusterResource<'c>,
        as_promoted: bool,
    ) -> NeedPlace<'c> {
        let (cluster, searched) = (self.cluster, (giver.at, as_promoted));
        // In one instance of a clone all have the same role.
        if cluster.outermost(taker).is(&cluster.outermost(giver)) {
            return NeedPlace::Ensured;
        }
        let Some(there) = self.there_with(taker, searched) else {
            return NeedPlace::Ensured;
        };
        if there.contains_key(&searched) || cluster.have_one_common_node(taker, giver) {
            return NeedPlace::Ensured;
        }
        match there.get(&(giver.at, !as_promoted)) {
            Some(_) if !as_promoted => NeedPlace::Ensured,
            Some(Some(colocation)) => NeedPlace::AnyRole(colocation),
            Some(None) | None => NeedPlace::Missing,
        }
    }

    /// Whether one resource is meant to run with another that is not promoted.
    pub(super) fn follows_unpromoted(
        &self,
        one: &ClusterResource<'c>,
        other: &ClusterResource<'c>,
    ) -> bool {
        let pairs = self.of.get(&one.at).into_iter().flatten();
        let mut pairs = pairs.filter_map(|number| self.pairs.get(*number));
        pairs.any(|pair| {
            let (dependent, primary) = (&pair.dependent, &pair.primary);
            let is_pair = dependent.resource.is(one) && primary.resource.is(other);
            is_pair && primary.role == Some(Role::Unpromoted)
        })
    }

    /// All that has an instance on the node of a resource, each with the last colocation on the way there; only as far as
    /// one that is searched. None where that is very far away.
    fn there_with(
        &self,
        taker: &ClusterResource<'c>,
        searched: Instance,
    ) -> Option<HashMap<Instance, Option<&'c Colocation<'c>>>> {
        let mut there = HashMap::from_iter([((taker.at, false), None)]);
        let mut queue = VecDeque::from([(taker.at, false)]);
        while let Some((at, promoted)) = queue.pop_front() {
            let Some(resource) = self.cluster.resources().get(at) else {
                continue;
            };
            let by = there.get(&(at, promoted)).copied().flatten();
            let mut add = |instance: Instance, by| {
                there.entry(instance).or_insert_with(|| {
                    queue.push_back(instance);
                    by
                });
            };
            if let Some(container) = self.cluster.container_of(resource) {
                add((container.at, promoted), by);
            }
            if !matches!(resource.element, ResourceElement::Bundle(_)) {
                for member in self.cluster.members_of(resource) {
                    add((member.at, promoted), by);
                }
            }
            let pairs = self.of.get(&at).into_iter().flatten();
            for pair in pairs.filter_map(|number| self.pairs.get(*number)) {
                for instance in other_ends(pair, resource, promoted) {
                    add(instance, Some(pair.colocation));
                }
            }
            if there.contains_key(&searched) {
                break;
            }
            if there.len() > MOST_STEPS {
                return None;
            }
        }
        Some(there)
    }
}

/// What a colocation puts on the node of an instance.
fn other_ends<'c>(
    pair: &ColocatedPair<'_, 'c>,
    resource: &ClusterResource<'c>,
    promoted: bool,
) -> impl Iterator<Item = Instance> {
    let (dependent, primary) = (&pair.dependent, &pair.primary);
    let plays = |role: Option<Role>| match role {
        None => true,
        Some(Role::Promoted) => promoted,
        Some(_) => !promoted,
    };
    let follows = dependent.resource.is(resource) && plays(dependent.role);
    // One of several instances is enough for who is placed by them, except for another clone.
    let is_one = !is_collective(resource) || promoted || is_collective(dependent.resource);
    let leads = primary.resource.is(resource) && plays(primary.role) && is_one;
    let of = |end: &crate::cluster::Colocated<'_, 'c>| (end.resource.at, is_promoted(end.role));
    let primary = follows.then(|| of(primary));
    let dependent = leads.then(|| of(dependent));
    primary.into_iter().chain(dependent)
}

impl<'c> Cluster<'c> {
    /// Whether location constraints leave one node for two resources, and the same for both.
    fn have_one_common_node(&self, one: &ClusterResource<'c>, other: &ClusterResource<'c>) -> bool {
        let reach = |it| self.reach(self.resolved(it)?);
        match (reach(one), reach(other)) {
            (Some(one), Some(other)) => one.len() == 1 && one == other,
            _ => self.has_one_node(),
        }
    }
}
