//! One decision of the scheduler: a node and a role for every resource.

mod capacity;
mod clone;
mod colocation;
mod primitive;
mod promotion;
mod propagate;
pub(super) mod scores;
mod ties;
pub(super) mod trace;

use scores::Scores;
pub(super) use trace::path::Wish;
use trace::watched::Watched;
pub(super) use trace::{Advantage, Cause, Note, Notes};

use super::model::{Kind, Most, Moving, Plan};
use super::outcome::InstanceRole;
use super::state::Situation;
use crate::value::Score;

/// Whatever the constraints, a decision is reached within so many steps, each over all nodes.
const MOST_STEPS: usize = 4_000_000;

/// What the scheduler wants.
#[derive(Debug)]
pub(super) struct Decision<'v> {
    /// The node of each primitive.
    pub(super) nodes: Vec<Option<usize>>,
    /// The role of each primitive.
    pub(super) roles: Vec<InstanceRole>,
    /// The scores that each resource was placed by.
    pub(super) scores: Vec<Scores>,
    /// What moved the scores of the resources that are watched.
    pub(super) notes: Notes<'v>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Progress {
    Open,
    Busy,
    Done,
}

/// A decision in the making.
struct Scheduler<'p, 'v> {
    plan: &'p Plan<'v>,
    now: &'p Situation,
    watched: &'p Watched,
    notes: Notes<'v>,
    scores: Vec<Scores>,
    progress: Vec<Progress>,
    nodes: Vec<Option<usize>>,
    roles: Vec<InstanceRole>,
    /// Whether the scores of a resource are being passed on: they are passed only once.
    passing: Vec<bool>,
    /// Nodes that a clone would like, were it not for another resource: they keep the least score that there is.
    shut: Vec<usize>,
    /// What each node has left.
    free: Vec<Vec<i64>>,
    /// How many resources each node was given.
    load: Vec<usize>,
    /// The instances of a clone in the order in which they got their nodes.
    sorted: Vec<Vec<usize>>,
    /// How often an instance was placed and had to give way: each time it gets the ties of its clone again.
    attempts: Vec<usize>,
    /// Of instances: whether the clone has fewer instances than there are nodes.
    is_scarce: Vec<bool>,
    steps: usize,
}

/// Decides. None where that takes too long.
pub(super) fn decide<'v>(
    plan: &Plan<'v>,
    now: &Situation,
    watched: &Watched,
) -> Option<Decision<'v>> {
    let units = plan.units.len();
    let mut scheduler = Scheduler {
        plan,
        now,
        watched,
        notes: Notes::default(),
        scores: plan.units.iter().map(|unit| unit.base.clone()).collect(),
        progress: vec![Progress::Open; units],
        nodes: vec![None; units],
        roles: vec![InstanceRole::Stopped; units],
        passing: vec![false; units],
        shut: Vec::new(),
        free: plan.nodes.iter().map(|it| it.capacity.clone()).collect(),
        load: vec![0; plan.nodes.len()],
        sorted: vec![Vec::new(); units],
        attempts: vec![0; units],
        is_scarce: vec![false; units],
        steps: MOST_STEPS / plan.nodes.len().max(1),
    };
    scheduler.add_history();
    // The connections to remote nodes come first: other resources may run there.
    for unit in &plan.top {
        if plan.nodes.iter().any(|node| node.connection == Some(*unit)) {
            scheduler.place(*unit, None);
        }
    }
    for unit in scheduler.top() {
        scheduler.place(unit, None);
    }
    (scheduler.steps > 0).then_some(Decision {
        nodes: scheduler.nodes,
        roles: scheduler.roles,
        scores: scheduler.scores,
        notes: scheduler.notes,
    })
}

impl<'v> Scheduler<'_, 'v> {
    /// What runs stays if it can, and what has failed leaves.
    fn add_history(&mut self) {
        let plan = self.plan;
        for (at, unit) in plan.units.iter().enumerate() {
            let running = self.now.running[at].filter(|_| unit.is_managed);
            if let Some(running) = running {
                let before = self.before(at);
                // `crm_simulate` 2.1.5 ignores a negative stickiness.
                let least = Score::new(i64::from(self.now.is_sticky));
                self.scores[at].add(running.node, unit.stickiness.max(least));
                self.note(at, before, Cause::Stickiness);
                if unit.stickiness == Score::ZERO {
                    self.remark(at, running.node, Cause::Loose);
                }
                if self.now.broken == Some(at) && !unit.gives_up {
                    self.remark(at, running.node, Cause::Again);
                }
                if running.role == InstanceRole::Promoted {
                    self.roles[at] = InstanceRole::Promoted;
                }
            }
            if let Some(exclusive) = &unit.exclusive {
                let before = self.before(at);
                for node in (0..plan.nodes.len()).filter(|node| !exclusive.nodes.contains(node)) {
                    self.scores[at].ban(node);
                }
                self.note(at, before, Cause::Exclusive);
            }
        }
        for moving in &plan.moving {
            self.add_moving(moving);
        }
        for (unit, node) in &self.now.failed {
            let clone = plan
                .clone_of(*unit)
                .filter(|_| !plan.units[*unit].is_unique);
            self.ban_within(clone.unwrap_or(*unit), *node, Cause::Failed);
        }
        for (unit, ticket, only_promotion) in &plan.tickets {
            for node in (0..plan.nodes.len()).filter(|_| !only_promotion) {
                self.ban_within(*unit, node, Cause::Ticket(ticket));
            }
        }
    }

    /// What a location constraint says while resources that set attributes run where they do.
    fn add_moving(&mut self, moving: &Moving<'v>) {
        for node in 0..self.plan.nodes.len() {
            let runs = |unit: &usize| self.now.running[*unit].is_some_and(|it| it.node == node);
            let setters = moving.setters.iter().enumerate();
            let active = setters.filter(|(_, units)| units.iter().any(runs));
            let idle = moving.setters.iter().filter(|it| !it.iter().any(runs));
            let idle = idle.filter_map(|units| units.first());
            // One that may run there tells more than one that never does.
            let is_free = |unit: &&usize| self.plan.units[**unit].base.allows(node);
            let idle = idle.clone().find(is_free).or_else(|| idle.clone().next());
            let blamed = match idle {
                Some(setter) => Cause::Attribute(moving.location, *setter),
                None => Cause::Location(moving.location),
            };
            let case = active.fold(0, |case, (bit, _)| case | 1 << bit);
            let scores = moving.cases.get(case).into_iter().flatten();
            for (_, score) in scores.filter(|(at, _)| *at == node) {
                for (unit, counts) in &moving.units {
                    let before = self.before(*unit);
                    let score = if *counts { *score } else { Score::ZERO };
                    self.scores[*unit].allow(node, score);
                    self.note(*unit, before, blamed);
                }
            }
        }
    }

    /// Forbids a node for a resource and all that is in it.
    fn ban_within(&mut self, unit: usize, node: usize, cause: Cause<'v>) {
        let before = self.before(unit);
        self.scores[unit].ban(node);
        self.note(unit, before, cause);
        for child in self.plan.children(unit) {
            self.ban_within(*child, node, cause);
        }
    }

    /// Counts a step. False where there were too many.
    fn step(&mut self) -> bool {
        self.steps = self.steps.saturating_sub(1);
        self.steps > 0
    }

    /// Finds a node for a resource; `wished` is the one that it should get if none is better.
    fn place(&mut self, unit: usize, wished: Option<usize>) -> Option<usize> {
        if !self.step() {
            return None;
        }
        let parent = self.plan.units[unit].parent;
        if let Some(parent) = parent.filter(|it| self.progress[*it] == Progress::Open) {
            self.place(parent, None);
        }
        match self.progress[unit] {
            Progress::Done => return self.nodes[unit],
            Progress::Busy => return None,
            Progress::Open => {}
        }
        match &self.plan.units[unit].kind {
            Kind::Primitive => self.place_primitive(unit, wished),
            Kind::Group { members } => {
                self.progress[unit] = Progress::Busy;
                let mut node = None;
                for member in members {
                    let placed = self.place(*member, wished);
                    node = node.or(placed);
                }
                self.progress[unit] = Progress::Done;
                self.nodes[unit] = node;
                self.roles[unit] = members
                    .first()
                    .map_or(InstanceRole::Stopped, |it| self.roles[*it]);
                node
            }
            Kind::Clone { .. } => {
                self.place_clone(unit);
                None
            }
        }
    }

    /// Whether a node can run something: for a remote node its connection must run.
    #[inline]
    fn is_up(&self, node: usize) -> bool {
        let is_connected = |connection: usize| match self.progress[connection] {
            Progress::Done => self.nodes[connection].is_some(),
            Progress::Open | Progress::Busy => !self.is_stopped(connection),
        };
        self.now.is_up(node) && self.plan.nodes[node].connection.is_none_or(is_connected)
    }

    /// Whether a resource could run anywhere.
    fn is_possible(&self, scores: &Scores) -> bool {
        self.is_possible_but_for(scores, &[])
    }

    /// Whether a resource could run anywhere but on these nodes.
    fn is_possible_but_for(&self, scores: &Scores, shut: &[usize]) -> bool {
        let mut nodes = 0..self.plan.nodes.len();
        nodes.any(|node| scores.allows(node) && self.is_up(node) && !shut.contains(&node))
    }

    fn is_stopped(&self, unit: usize) -> bool {
        self.plan.units[unit].most == Most::Stopped || self.now.stopped.contains(&unit)
    }
}
