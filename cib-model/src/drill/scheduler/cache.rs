//! Reuses the assignments of resources that an event does not touch.
//!
//! Resources that no colocation links affect each other only through the number of resources on each node, which breaks
//! ties. So a set of linked resources that had no such tie gets the same nodes whenever its own inputs are the same.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use super::{AssignState, Scheduler};
use crate::drill::index::{NodeId, PerUnit, UnitId, on_any_node};
use crate::drill::model::{Model, PlacementStrategy};
use crate::drill::outcome::InstanceRole;
use crate::drill::release::Behavior;
use crate::drill::state::Running;
use crate::value::Score;

/// The number of results kept for each component: enough for the what-if simulations of consecutive events.
const MAX_RESULTS: usize = 16;
/// The maximum number of node scores in a model that has a cache, which bounds its size to about 50 MB.
const MAX_SCORES: usize = 400_000;

/// The recent results of each component, a set of resources that colocations, groups and clones link.
#[derive(Debug, Default)]
pub(in crate::drill) struct AssignmentCache {
    /// The component of each unit. `None` for a lone primitive, which is quicker to assign than to look up.
    component_of: PerUnit<Option<usize>>,
    components: Vec<Component>,
}

#[derive(Debug)]
struct Component {
    units: Vec<UnitId>,
    /// The most recently used result comes first.
    results: Mutex<VecDeque<Arc<CachedResult>>>,
}

#[derive(Debug)]
struct CachedResult {
    input: Input,
    /// The assignments of each top-level resource of the component, in their order.
    turns: Vec<Turn>,
}

/// Everything that the assignment of a component reads, apart from the model.
#[derive(Debug, PartialEq, Eq)]
struct Input {
    behavior: Behavior,
    is_up: Vec<bool>,
    running: Vec<Option<Running>>,
    promotion: Vec<((UnitId, NodeId), Score)>,
    /// The initial node scores, unit after unit.
    scores: Vec<Option<Score>>,
}

/// The effect of assigning one top-level resource, which includes its unassigned primaries.
#[derive(Debug, Default)]
struct Turn {
    assignments: Vec<(UnitId, Option<NodeId>, InstanceRole)>,
    steps: usize,
}

/// The progress of one scheduler run with a component.
enum Progress {
    /// A cached result, and the number of its turns that were applied.
    Replaying(Arc<CachedResult>, usize),
    Recording(CachedResult),
    /// The number of resources on the nodes decided a tie.
    Uncacheable,
}

impl AssignmentCache {
    /// Creates an empty cache. It stays unused if anything else can link resources, such as capacities or remote nodes.
    pub(in crate::drill) fn new(model: &Model<'_>) -> Self {
        let mut cache = Self {
            component_of: model.units.with_each(None),
            components: Vec::new(),
        };
        let is_separable = model.strategy == PlacementStrategy::Default
            && model.bundles.is_empty()
            && model.dynamic_promotions.is_empty()
            && model.nodes.iter().all(|it| it.connection.is_none());
        if !is_separable || model.units.len() * model.nodes.len() > MAX_SCORES {
            return cache;
        }
        for &top in &model.top {
            let (mut units, mut pending) = (Vec::new(), vec![top]);
            while let Some(unit) = pending.pop() {
                if cache.component_of[unit].is_some() {
                    continue;
                }
                cache.component_of[unit] = Some(cache.components.len());
                units.push(unit);
                let resource = &model.units[unit];
                pending.extend(model.children(unit).iter().copied().chain(resource.parent));
                pending.extend(
                    resource
                        .as_dependent
                        .iter()
                        .map(|it| model.colocations[*it].primary),
                );
                pending.extend(
                    resource
                        .as_primary
                        .iter()
                        .map(|it| model.colocations[*it].dependent),
                );
            }
            match units[..] {
                [] => {}
                [lone] => cache.component_of[lone] = None,
                _ => cache.components.push(Component {
                    units,
                    results: Mutex::default(),
                }),
            }
        }
        cache
    }
}

impl Component {
    fn results(&self) -> MutexGuard<'_, VecDeque<Arc<CachedResult>>> {
        self.results.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn look_up(&self, input: Input) -> Progress {
        let mut results = self.results();
        let position = results.iter().position(|it| it.input == input);
        match position.and_then(|it| results.remove(it)) {
            Some(result) => {
                results.push_front(Arc::clone(&result));
                Progress::Replaying(result, 0)
            }
            None => Progress::Recording(CachedResult {
                input,
                turns: Vec::new(),
            }),
        }
    }
}

impl Scheduler<'_, '_> {
    /// Assigns the top-level resources in the given order. Those that come from the cache keep their initial scores, so a
    /// traced run does not use it.
    pub(super) fn assign_in_order(&mut self, cache: &AssignmentCache, order: &[UnitId]) {
        let components = cache
            .components
            .iter()
            .filter(|_| self.traced.queried.is_empty());
        let mut progress: Vec<_> = components
            .map(|it| it.look_up(self.input_of(&it.units)))
            .collect();
        for &unit in order {
            let Some(progress) = cache.component_of[unit].and_then(|it| progress.get_mut(it))
            else {
                self.assign(unit, None);
                continue;
            };
            match progress {
                Progress::Replaying(result, done) => {
                    self.replay(&result.turns[*done]);
                    *done += 1;
                }
                Progress::Recording(result) => match self.record(unit) {
                    Some(turn) => result.turns.push(turn),
                    None => *progress = Progress::Uncacheable,
                },
                Progress::Uncacheable => {
                    self.assign(unit, None);
                }
            }
        }
        for (component, progress) in cache.components.iter().zip(progress) {
            if let (Progress::Recording(result), 1..) = (progress, self.steps) {
                let mut results = component.results();
                results.truncate(MAX_RESULTS - 1);
                results.push_front(Arc::new(result));
            }
        }
    }

    fn input_of(&self, units: &[UnitId]) -> Input {
        let promotion = |unit: &UnitId| self.state.promotion.range(on_any_node(*unit));
        let promotable = units
            .iter()
            .filter(|it| self.model.units[**it].number == 0 || self.model.units[**it].is_unique);
        let mut scores = Vec::with_capacity(units.len() * self.model.nodes.len());
        for unit in units {
            scores.extend_from_slice(self.scores[*unit].as_slice());
        }
        Input {
            behavior: self.behavior,
            is_up: self.model.nodes.ids().map(|it| self.is_up(it)).collect(),
            running: units.iter().map(|it| self.state.running[*it]).collect(),
            promotion: promotable
                .flat_map(promotion)
                .map(|(key, score)| (*key, *score))
                .collect(),
            scores,
        }
    }

    /// Assigns a top-level resource. Returns the effect, unless it depended on the number of resources on the nodes.
    fn record(&mut self, unit: UnitId) -> Option<Turn> {
        let steps = self.steps;
        self.visited.clear();
        self.has_compared_load.set(false);
        self.assign(unit, None);
        self.visited.sort_unstable();
        self.visited.dedup();
        let assignments = self
            .visited
            .iter()
            .map(|it| (*it, self.nodes[*it], self.roles[*it]));
        let turn = Turn {
            assignments: assignments.collect(),
            steps: steps - self.steps,
        };
        (!self.has_compared_load.get()).then_some(turn)
    }

    fn replay(&mut self, turn: &Turn) {
        self.steps = self.steps.saturating_sub(turn.steps);
        for &(unit, node, role) in &turn.assignments {
            self.assign_state[unit] = AssignState::Assigned;
            (self.nodes[unit], self.roles[unit]) = (node, role);
            if let Some(node) = node.filter(|_| self.model.children(unit).is_empty()) {
                self.load[node] += 1;
            }
        }
    }
}
