//! Finds the actions that complete before a resource starts or stops, through any chain of orders, groups and clones.

use std::cell::Cell;
use std::collections::{BTreeSet, VecDeque};

use super::MAX_STEPS;
use crate::cluster::is_ordered;
use crate::cluster::{Cluster, ClusterResource, OrderAction, OrderKind, OrderedAction, Ordering};
use crate::text::hash::{HashMap, HashSet};

/// An action with the index of its resource.
pub(super) type ResourceAction = (usize, OrderAction);

/// The orderings, indexed by the action that waits.
pub(super) struct OrderGraph<'v, 'c> {
    cluster: &'v Cluster<'c>,
    orderings: Vec<Ordering<'v, 'c>>,
    /// For each action, the indexes of the orderings that make it wait.
    before: HashMap<ResourceAction, Vec<usize>>,
    /// For each member of an ordered group, the previous and the next member.
    group_neighbours: HashMap<usize, [Option<usize>; 2]>,
    /// Whether a search has reached its limit.
    pub(super) has_given_up: Cell<bool>,
}

/// The state of a breadth-first search from an action to its predecessors.
#[derive(Default)]
struct Search {
    /// The actions that are known to complete earlier.
    completed: HashSet<ResourceAction>,
    /// The actions that are queued or visited, including those that only begin earlier.
    seen: HashSet<ResourceAction>,
    queue: VecDeque<ResourceAction>,
}

impl Search {
    fn enqueue(&mut self, step: ResourceAction) {
        if self.seen.insert(step) {
            self.queue.push_back(step);
        }
    }
}

impl<'v, 'c> OrderGraph<'v, 'c> {
    pub(super) fn new(cluster: &'v Cluster<'c>) -> Self {
        let orderings: Vec<_> = cluster
            .orderings()
            .into_iter()
            .filter(|it| it.kind != OrderKind::Serialize)
            .collect();

        let mut before: HashMap<ResourceAction, Vec<usize>> = HashMap::default();
        for (number, ordering) in orderings.iter().enumerate() {
            for then in &ordering.then {
                let step = (then.resource.at, then.action);
                before.entry(step).or_default().push(number);
            }
        }

        Self {
            cluster,
            orderings,
            before,
            group_neighbours: neighbours_in_groups(cluster),
            has_given_up: Cell::new(false),
        }
    }

    /// Returns whether `first` completes before `then` begins if both are scheduled, or `None` if the search reaches
    /// its limit.
    ///
    /// With `mandatory_only`, optional orders are ignored.
    pub(super) fn is_before(
        &self,
        first: ResourceAction,
        then: ResourceAction,
        mandatory_only: bool,
    ) -> Option<bool> {
        let completed = self.completed_before(then, Some(first), mandatory_only)?;
        Some(completed.contains(&first))
    }

    /// Returns the indexes of the resources with an action that completes before `then` starts, or `None` if the search
    /// reaches its limit.
    pub(super) fn resources_before(&self, then: &ClusterResource<'c>) -> Option<BTreeSet<usize>> {
        let completed = self.completed_before((then.at, OrderAction::Start), None, false)?;
        Some(completed.into_iter().map(|(at, _)| at).collect())
    }

    /// Returns the actions that complete before `then` begins. Stops early once `searched` is found.
    fn completed_before(
        &self,
        then: ResourceAction,
        searched: Option<ResourceAction>,
        mandatory_only: bool,
    ) -> Option<HashSet<ResourceAction>> {
        let mut search = Search::default();
        search.enqueue(then);
        while let Some((at, action)) = search.queue.pop_front() {
            let Some(resource) = self.cluster.resources().get(at) else {
                continue;
            };

            // The members of a group or clone wait for everything that their parent waits for.
            if let Some(container) = self.cluster.container_of(resource) {
                search.enqueue((container.at, action));
            }
            let group_neighbours = self.group_neighbours.get(&at).copied().unwrap_or_default();
            let member = group_neighbours[usize::from(!action.is_upward())];
            self.mark_completed(member.map(|it| (it, action)), &mut search);
            if action == OrderAction::Promote {
                self.mark_completed([(at, OrderAction::Start)], &mut search);
            }

            let orderings = self.before.get(&(at, action)).into_iter().flatten();
            let orderings = orderings.filter_map(|number| self.orderings.get(*number));
            for ordering in
                orderings.filter(|it| !mandatory_only || it.kind == OrderKind::Mandatory)
            {
                let first = ordering.first.iter().map(|it| (it.resource.at, it.action));
                self.mark_completed(first, &mut search);
            }

            if searched.is_some_and(|it| search.completed.contains(&it)) {
                break;
            }
            if search.seen.len() > MAX_STEPS {
                self.has_given_up.set(true);
                log::debug!("limit: orders are followed through {MAX_STEPS} actions");
                return None;
            }
        }
        Some(search.completed)
    }

    /// Marks actions as completed, along with the same actions of all nested resources.
    fn mark_completed(&self, steps: impl IntoIterator<Item = ResourceAction>, search: &mut Search) {
        let mut steps: Vec<_> = steps.into_iter().collect();
        while let Some((at, action)) = steps.pop() {
            if !search.completed.insert((at, action)) {
                continue;
            }
            search.enqueue((at, action));
            if let Some(resource) = self.cluster.resources().get(at) {
                let members = self.cluster.members_of(resource);
                steps.extend(members.map(|it| (it.at, action)));
            }
        }
    }

    /// Finds an order that starts `first` before `then`, directly or through their parents, and returns its first
    /// action.
    pub(super) fn find_start_order(
        &self,
        first: &ClusterResource<'c>,
        then: &ClusterResource<'c>,
    ) -> Option<OrderedAction<'v, 'c>> {
        let first = self.ancestor_indexes(first);
        let then = self.ancestor_indexes(then);
        let starts = |ordered: &&OrderedAction<'v, 'c>, of: &[usize]| {
            ordered.action == OrderAction::Start && of.contains(&ordered.resource.at)
        };
        let steps = then.iter().map(|at| (*at, OrderAction::Start));
        let orderings = steps.filter_map(|step| self.before.get(&step)).flatten();
        let mut orderings = orderings.filter_map(|number| self.orderings.get(*number));
        orderings.find_map(|it| it.first.iter().find(|it| starts(it, &first)).copied())
    }

    fn ancestor_indexes(&self, of: &ClusterResource<'c>) -> Vec<usize> {
        let next = |it: &ClusterResource<'c>| self.cluster.container_of(it).copied();
        let all = std::iter::successors(Some(*of), next);
        all.map(|it| it.at).collect()
    }
}

/// Returns the previous and the next member for each member of an ordered group.
fn neighbours_in_groups(cluster: &Cluster<'_>) -> HashMap<usize, [Option<usize>; 2]> {
    let mut group_neighbours: HashMap<usize, [Option<usize>; 2]> = HashMap::default();
    let groups = cluster.resources().iter().filter(|it| it.is_group());
    for group in groups.filter(|group| is_ordered(cluster, group)) {
        let members: Vec<_> = cluster.members_of(group).map(|it| it.at).collect();
        for pair in members.windows(2) {
            if let [one, other] = *pair {
                group_neighbours.entry(other).or_default()[0] = Some(one);
                group_neighbours.entry(one).or_default()[1] = Some(other);
            }
        }
    }
    group_neighbours
}
