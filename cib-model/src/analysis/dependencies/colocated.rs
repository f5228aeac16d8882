//! Finds the resources that run on the same node as a given resource, through any chain of colocations, groups and
//! clones.

use std::cell::Cell;
use std::collections::VecDeque;

use super::{MAX_STEPS, NeedPlace, is_collective, is_promoted};
use crate::cib::Colocation;
use crate::cluster::{Cluster, ClusterResource, ColocatedPair, ResourceElement};
use crate::text::hash::HashMap;
use crate::value::{Role, Score};

/// An instance on a node: the index of its resource, and whether it is promoted.
type Instance = (usize, bool);

/// The positive colocations, indexed by resource.
pub(super) struct ColocationGraph<'v, 'c> {
    cluster: &'v Cluster<'c>,
    pairs: Vec<ColocatedPair<'v, 'c>>,
    /// For each resource, the indexes of the pairs that it is part of, on either side.
    by_resource: HashMap<usize, Vec<usize>>,
    /// Whether a search has reached its limit.
    pub(super) has_given_up: Cell<bool>,
}

impl<'v, 'c> ColocationGraph<'v, 'c> {
    /// Indexes all positive colocations. An optional one counts like a mandatory one, because it shows that the author
    /// knows of the dependency.
    pub(super) fn new(cluster: &'v Cluster<'c>) -> Self {
        let pairs: Vec<_> = cluster
            .colocated_pairs()
            .into_iter()
            .filter(|it| it.score > Some(Score::ZERO))
            .collect();
        let mut by_resource: HashMap<usize, Vec<usize>> = HashMap::default();
        for (number, pair) in pairs.iter().enumerate() {
            for end in [pair.dependent.resource.at, pair.primary.resource.at] {
                by_resource.entry(end).or_default().push(number);
            }
        }
        Self {
            cluster,
            pairs,
            by_resource,
            has_given_up: Cell::new(false),
        }
    }

    /// Checks whether `dependent` runs only on a node with `provider`, or with its promoted instance if `as_promoted` is set.
    pub(super) fn check_colocation(
        &self,
        dependent: &ClusterResource<'c>,
        provider: &ClusterResource<'c>,
        as_promoted: bool,
    ) -> NeedPlace<'c> {
        let cluster = self.cluster;
        let searched = (provider.at, as_promoted);
        // All resources in one clone instance have the same role.
        if cluster
            .outermost(dependent)
            .is(&cluster.outermost(provider))
        {
            return NeedPlace::Ensured;
        }
        let Some(there) = self.instances_on_same_node(dependent, searched) else {
            return NeedPlace::Ensured;
        };
        if there.contains_key(&searched) || are_pinned_to_same_node(cluster, dependent, provider) {
            return NeedPlace::Ensured;
        }

        match there.get(&(provider.at, !as_promoted)) {
            Some(_) if !as_promoted => NeedPlace::Ensured,
            Some(Some(colocation)) => NeedPlace::AnyRole(colocation),
            Some(None) | None => NeedPlace::Missing,
        }
    }

    /// Returns whether `one` is colocated with the unpromoted role of `other`.
    pub(super) fn follows_unpromoted(
        &self,
        one: &ClusterResource<'c>,
        other: &ClusterResource<'c>,
    ) -> bool {
        let pairs = self.by_resource.get(&one.at).into_iter().flatten();
        let mut pairs = pairs.filter_map(|number| self.pairs.get(*number));
        pairs.any(|pair| {
            let dependent = &pair.dependent;
            let primary = &pair.primary;
            let is_pair = dependent.resource.is(one) && primary.resource.is(other);
            is_pair && primary.role == Some(Role::Unpromoted)
        })
    }

    /// Returns the instances that run on the same node as `dependent`, each with the last colocation that leads to it.
    ///
    /// Stops early once `searched` is found. Returns `None` if the search reaches its limit.
    fn instances_on_same_node(
        &self,
        dependent: &ClusterResource<'c>,
        searched: Instance,
    ) -> Option<HashMap<Instance, Option<&'c Colocation<'c>>>> {
        let mut there = HashMap::from_iter([((dependent.at, false), None)]);
        let mut queue = VecDeque::from([(dependent.at, false)]);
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

            let pairs = self.by_resource.get(&at).into_iter().flatten();
            for pair in pairs.filter_map(|number| self.pairs.get(*number)) {
                for instance in colocated_instances(pair, resource, promoted) {
                    add(instance, Some(pair.colocation));
                }
            }

            if there.contains_key(&searched) {
                break;
            }
            if there.len() > MAX_STEPS {
                self.has_given_up.set(true);
                log::debug!("limit: colocations are followed through {MAX_STEPS} resources");
                return None;
            }
        }
        Some(there)
    }
}

/// Returns the instances that a colocation places on the same node as the given instance.
fn colocated_instances<'c>(
    pair: &ColocatedPair<'_, 'c>,
    resource: &ClusterResource<'c>,
    promoted: bool,
) -> impl Iterator<Item = Instance> {
    let dependent = &pair.dependent;
    let primary = &pair.primary;
    let plays = |role: Option<Role>| match role {
        None => true,
        Some(Role::Promoted) => promoted,
        Some(_) => !promoted,
    };
    let follows = dependent.resource.is(resource) && plays(dependent.role);
    // A dependent follows only one instance of a clone, unless it is a clone itself.
    let is_one = !is_collective(resource) || promoted || is_collective(dependent.resource);
    let leads = primary.resource.is(resource) && plays(primary.role) && is_one;
    let of = |end: &crate::cluster::Colocated<'_, 'c>| (end.resource.at, is_promoted(end.role));
    let primary = follows.then(|| of(primary));
    let dependent = leads.then(|| of(dependent));
    primary.into_iter().chain(dependent)
}

/// Returns whether location constraints restrict both resources to the same single node.
pub(super) fn are_pinned_to_same_node<'c>(
    cluster: &Cluster<'c>,
    one: &ClusterResource<'c>,
    other: &ClusterResource<'c>,
) -> bool {
    let reach = |it| cluster.allowed_nodes(cluster.resolved(it)?);
    match (reach(one), reach(other)) {
        (Some(one), Some(other)) => one.len() == 1 && one == other,
        _ => cluster.has_one_node(),
    }
}
