//! Reuses the assignments of resources that an event does not touch.
//!
//! Resources that no colocation links affect each other only through the number of resources on each node, which breaks
//! ties. So a set of linked resources that had no such tie gets the same nodes whenever its own inputs are the same. The
//! remote nodes that are connected are such an input, once all connections are assigned.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use super::{AssignState, Scheduler};
use crate::simulation::drill::index::{NodeId, PerUnit, UnitId, on_any_node};
use crate::simulation::drill::model::{Model, PlacementStrategy};
use crate::simulation::drill::outcome::InstanceRole;
use crate::simulation::drill::release::Behavior;
use crate::simulation::drill::state::{NodeState, Running};
use crate::value::Score;

/// The number of results kept for each component: enough for the what-if simulations of consecutive events.
const MAX_RESULTS: usize = 64;
/// The maximum number of units in a model that has a cache, which bounds its size to about 50 MB.
const MAX_UNITS: usize = 20_000;

/// The recent results of each component, a set of resources that colocations, groups and clones link.
#[derive(Debug, Default)]
pub(in crate::simulation::drill) struct AssignmentCache {
    /// The component of each unit. `None` for a lone primitive, which is quicker to assign than to look up.
    component_of: PerUnit<Option<usize>>,
    components: Vec<Component>,
    /// Whether the model is split into components that affect each other through nothing else, not even a remote node.
    is_separated: bool,
}

#[derive(Debug)]
struct Component {
    units: Vec<UnitId>,
    /// The resources whose node attributes the location rules of the units use.
    setters: Vec<UnitId>,
    /// The primitives under which the promotion scores are stored.
    promotable: Vec<UnitId>,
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
    /// The entries of the state's `failed`, `stopped` and `locks`. They differ most often, so they are compared first.
    bans: [Vec<(UnitId, NodeId)>; 3],
    behavior: Behavior,
    force_stickiness: bool,
    /// The state of each node, and whether it can run resources.
    nodes: Arc<[(NodeState, bool)]>,
    /// The state of the units, and then of the setters.
    running: Vec<Option<Running>>,
    promotion: Vec<((UnitId, NodeId), Score)>,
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
    /// The number of resources on the nodes decided a tie, or the component has a connection.
    Uncacheable,
}

impl AssignmentCache {
    /// Creates an empty cache. It stays unused if anything else can link resources, such as capacities or bundles.
    pub(in crate::simulation::drill) fn new(model: &Model<'_>) -> Self {
        let mut cache = Self {
            component_of: model.units.with_each(None),
            components: Vec::new(),
            is_separated: false,
        };
        let is_separable = model.strategy == PlacementStrategy::Default
            && model.bundles.is_empty()
            && model.dynamic_promotions.is_empty();
        if !is_separable || model.units.len() > MAX_UNITS {
            return cache;
        }

        cache.is_separated = model.nodes.iter().all(|it| it.connection.is_none());
        for &top in &model.top {
            let mut units = Vec::new();
            let mut pending = vec![top];
            while let Some(unit) = pending.pop() {
                if cache.component_of[unit].is_some() {
                    continue;
                }

                cache.component_of[unit] = Some(cache.components.len());
                units.push(unit);
                pending.extend(model.linked_units(unit));
            }

            match units[..] {
                [] => {}
                [lone] => cache.component_of[lone] = None,
                _ => cache.components.push(Component::new(model, units)),
            }
        }
        cache
    }

    /// Returns whether it is certain that no promotion score takes part in the assignment of a unit.
    pub(in crate::simulation::drill) fn ignores_promotion_scores(&self, unit: UnitId) -> bool {
        self.is_separated
            && self.component_of[unit].is_none_or(|it| self.components[it].promotable.is_empty())
    }
}

impl Component {
    fn new(model: &Model<'_>, units: Vec<UnitId>) -> Self {
        let rules = model.dynamic_locations.iter().filter(|rule| {
            rule.units
                .first()
                .is_some_and(|(unit, _)| units.contains(unit))
        });
        let promotable = units.iter().copied().filter(|candidate| {
            let unit = &model.units[*candidate];
            (unit.number == 0 || unit.is_unique)
                && model.role_of(*candidate, InstanceRole::Started) == InstanceRole::Unpromoted
        });
        Self {
            setters: rules
                .flat_map(|it| it.setters.iter().flatten())
                .copied()
                .collect(),
            promotable: promotable.collect(),
            units,
            results: Mutex::default(),
        }
    }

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
        let is_usable =
            !self.is_traced() && self.state.strays.is_empty() && self.has_assigned_connections();
        let components = cache.components.iter().filter(|_| is_usable);
        let nodes = self.state.nodes.indexed();
        let nodes = nodes.map(|(at, state)| (*state, self.is_up(at))).collect();

        let mut progress: Vec<_> = components
            .map(|component| {
                // A connection and its primaries are assigned before all other resources.
                let is_begun = |unit: &UnitId| self.assign_state[*unit] != AssignState::Unassigned;
                if component.units.iter().any(is_begun) {
                    return Progress::Uncacheable;
                }
                component.look_up(self.input_of(component, &nodes))
            })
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

    fn input_of(&self, component: &Component, nodes: &Arc<[(NodeState, bool)]>) -> Input {
        let state = self.state;
        let units = component.units.iter().chain(&component.setters);
        let promotion = component
            .promotable
            .iter()
            .flat_map(|it| state.promotion.range(on_any_node(*it)));
        let own = |bans: &Vec<(UnitId, NodeId)>| {
            bans.iter()
                .copied()
                .filter(|(unit, _)| component.units.contains(unit))
                .collect()
        };
        Input {
            behavior: self.behavior,
            force_stickiness: state.force_stickiness,
            nodes: Arc::clone(nodes),
            running: units.map(|it| state.running[*it]).collect(),
            promotion: promotion.map(|(key, score)| (*key, *score)).collect(),
            bans: [own(&state.failed), own(&state.stopped), own(&state.locks)],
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
