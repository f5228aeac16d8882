//! What is over before a resource starts or stops: what orders, groups and clones say, through any chain.

use std::collections::{BTreeSet, VecDeque};

use super::MOST_STEPS;
use crate::cluster::constraints::ordering::is_ordered;
use crate::cluster::{Cluster, ClusterResource, OrderAction, OrderKind, OrderedAction, Ordering};
use crate::text::hash::{HashMap, HashSet};

/// An action of a resource.
pub(super) type Step = (usize, OrderAction);

/// The orders of every action.
pub(super) struct Earlier<'v, 'c> {
    cluster: &'v Cluster<'c>,
    orderings: Vec<Ordering<'v, 'c>>,
    /// The orderings that put something before an action.
    before: HashMap<Step, Vec<usize>>,
    /// Of members of ordered groups, the member before them and the one behind them.
    beside: HashMap<usize, [Option<usize>; 2]>,
}

/// What is looked at on the way from an action to those before it.
#[derive(Default)]
struct Search {
    /// What is over.
    over: HashSet<Step>,
    /// What is to be looked at, or was: also what only begins.
    seen: HashSet<Step>,
    queue: VecDeque<Step>,
}

impl Search {
    fn look_at(&mut self, step: Step) {
        if self.seen.insert(step) {
            self.queue.push_back(step);
        }
    }
}

impl<'v, 'c> Earlier<'v, 'c> {
    pub(super) fn new(cluster: &'v Cluster<'c>) -> Self {
        let orderings = cluster.orderings().into_iter();
        let orderings: Vec<_> = orderings
            .filter(|it| it.kind != OrderKind::Serialize)
            .collect();
        let mut before: HashMap<Step, Vec<usize>> = HashMap::default();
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
            beside: neighbours_in_groups(cluster),
        }
    }

    /// Whether an action is over before another one begins, if both are to be done; with `always`, only by orders that are
    /// mandatory. None where that is very far to see.
    pub(super) fn is_before(&self, first: Step, then: Step, always: bool) -> Option<bool> {
        let over = self.over_before(then, Some(first), always)?;
        Some(over.contains(&first))
    }

    /// The places of the resources of which some action is over before this one starts. None where that is very far to see.
    pub(super) fn resources_before(&self, then: &ClusterResource<'c>) -> Option<BTreeSet<usize>> {
        let over = self.over_before((then.at, OrderAction::Start), None, false)?;
        Some(over.into_iter().map(|(at, _)| at).collect())
    }

    /// The actions that are over before one begins; only as far as one that is searched.
    fn over_before(
        &self,
        then: Step,
        searched: Option<Step>,
        always: bool,
    ) -> Option<HashSet<Step>> {
        let mut search = Search::default();
        search.look_at(then);
        while let Some((at, action)) = search.queue.pop_front() {
            let Some(resource) = self.cluster.resources().get(at) else {
                continue;
            };
            // What is before the action of a group or clone is before that of each member.
            if let Some(container) = self.cluster.container_of(resource) {
                search.look_at((container.at, action));
            }
            let beside = self.beside.get(&at).copied().unwrap_or_default();
            let member = beside[usize::from(!action.is_upward())];
            self.add(member.map(|it| (it, action)), &mut search);
            if action == OrderAction::Promote {
                self.add([(at, OrderAction::Start)], &mut search);
            }
            let orderings = self.before.get(&(at, action)).into_iter().flatten();
            let orderings = orderings.filter_map(|number| self.orderings.get(*number));
            for ordering in orderings.filter(|it| !always || it.kind == OrderKind::Mandatory) {
                let first = ordering.first.iter();
                let first = first.map(|it| (it.resource.at, it.action));
                self.add(first, &mut search);
            }
            if searched.is_some_and(|it| search.over.contains(&it)) {
                break;
            }
            if search.seen.len() > MOST_STEPS {
                return None;
            }
        }
        Some(search.over)
    }

    /// Keeps actions that are over, with those of all that is in their resources.
    fn add(&self, steps: impl IntoIterator<Item = Step>, search: &mut Search) {
        let mut steps: Vec<_> = steps.into_iter().collect();
        while let Some((at, action)) = steps.pop() {
            if !search.over.insert((at, action)) {
                continue;
            }
            search.look_at((at, action));
            if let Some(resource) = self.cluster.resources().get(at) {
                let members = self.cluster.members_of(resource);
                steps.extend(members.map(|it| (it.at, action)));
            }
        }
    }

    /// What an order that starts one resource before another says first, if there is one of the two themselves, or of what
    /// they are in.
    pub(super) fn start_of(
        &self,
        first: &ClusterResource<'c>,
        then: &ClusterResource<'c>,
    ) -> Option<OrderedAction<'v, 'c>> {
        let (first, then) = (self.with_containers(first), self.with_containers(then));
        let starts = |it: &&OrderedAction<'v, 'c>, of: &[usize]| {
            it.action == OrderAction::Start && of.contains(&it.resource.at)
        };
        let steps = then.iter().map(|at| (*at, OrderAction::Start));
        let orderings = steps.filter_map(|step| self.before.get(&step)).flatten();
        let mut orderings = orderings.filter_map(|number| self.orderings.get(*number));
        orderings.find_map(|it| it.first.iter().find(|it| starts(it, &first)).copied())
    }

    fn with_containers(&self, of: &ClusterResource<'c>) -> Vec<usize> {
        let next = |it: &ClusterResource<'c>| self.cluster.container_of(it).copied();
        let all = std::iter::successors(Some(*of), next);
        all.map(|it| it.at).collect()
    }
}

/// Of members of ordered groups, the member before them and the one behind them.
fn neighbours_in_groups(cluster: &Cluster<'_>) -> HashMap<usize, [Option<usize>; 2]> {
    let mut beside: HashMap<usize, [Option<usize>; 2]> = HashMap::default();
    let groups = cluster.resources().iter().filter(|it| it.is_group());
    for group in groups.filter(|group| is_ordered(cluster, group)) {
        let members: Vec<_> = cluster.members_of(group).map(|it| it.at).collect();
        for pair in members.windows(2) {
            if let [one, other] = *pair {
                beside.entry(other).or_default()[0] = Some(one);
                beside.entry(one).or_default()[1] = Some(other);
            }
        }
    }
    beside
}
