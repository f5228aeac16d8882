//! What comes of a decision: which actions can be taken, and how the cluster is afterwards.

mod log;
pub(super) mod restart_cause;
mod restarts;

use std::collections::BTreeMap;

use log::Log;
pub(super) use restarts::Again;

use super::model::{Kind, Plan, PlanOrder};
use super::outcome::InstanceRole;
use super::scheduler::trace::watched::Watched;
use super::scheduler::{Decision, decide};
use super::state::{Running, Situation};
use crate::cluster::OrderAction;
use crate::value::{Role, Score};

/// How many transitions a cluster may need until nothing is left to do.
const MOST_TRANSITIONS: usize = 25;

/// Why a cluster does not come to rest, or nobody can tell.
#[derive(Debug, Clone, Copy)]
pub(super) enum Unsettled {
    TooLarge,
    /// Has an instance that changed in the last transition that was tried.
    Endless(Option<usize>),
}

/// What keeps an instance from starting on the node that it got, or from being promoted there.
#[derive(Debug, Clone, Copy)]
pub(super) enum Held {
    /// An order, by its number.
    Order(usize),
    /// A colocation with something that does not start, by its number.
    Tie(usize),
    /// The connection to its node does not start.
    Connection,
}

/// What follows a decision.
struct Step {
    next: Situation,
    /// Which instances are restarted, and why.
    restarts: Vec<Option<Again>>,
    held: BTreeMap<usize, Held>,
}

/// A cluster that has come to rest.
#[derive(Debug)]
pub(super) struct Settled<'v> {
    pub(super) now: Situation,
    /// The decision that moved the watched resources for the last time; the last one, if none did or something holds them back.
    pub(super) decision: Decision<'v>,
    /// What kept instances from what it wanted.
    pub(super) held: BTreeMap<usize, Held>,
    pub(super) log: Log<'v>,
}

/// Lets the scheduler decide until it has nothing more to do.
pub(super) fn settle<'v>(
    plan: &Plan<'v>,
    from: &Situation,
    watched: &Watched,
) -> Result<Settled<'v>, Unsettled> {
    let mut now = from.clone();
    let (mut moving, mut restless) = (None, None);
    let mut log = Log::default();
    for _ in 0..MOST_TRANSITIONS {
        let decision = decide(plan, &now, watched).ok_or(Unsettled::TooLarge)?;
        let Step {
            mut next,
            restarts,
            held,
        } = follow(plan, &now, &decision);
        log.add(plan, (&now, &next), &restarts);
        next.settle_names(plan);
        if next == now {
            // What is held back still waits, whatever moved before.
            let waits = watched.asked.iter().any(|it| held.contains_key(it));
            let (decision, held) = moving.filter(|_| !waits).unwrap_or((decision, held));
            return Ok(Settled {
                now,
                decision,
                held,
                log,
            });
        }
        let has_changed =
            |it: &usize| now.running[*it] != next.running[*it] || restarts[*it].is_some();
        // A restart of what they depend on tells more than the rest that follows.
        let is_again = now
            .broken
            .is_some_and(|it| watched.has(it) && restarts[it].is_some());
        if is_again || watched.asked.iter().any(has_changed) {
            moving = Some((decision, held));
        }
        restless = (0..plan.units.len()).find(has_changed);
        now = next;
    }
    Err(Unsettled::Endless(restless))
}

/// The cluster after the actions that a decision leads to.
fn follow(plan: &Plan<'_>, now: &Situation, decision: &Decision<'_>) -> Step {
    let mut actions = Actions {
        plan,
        now,
        nodes: &decision.nodes,
        roles: &decision.roles,
        starts: decision.nodes.iter().map(Option::is_some).collect(),
        promotes: decision
            .roles
            .iter()
            .map(|role| *role == InstanceRole::Promoted)
            .collect(),
        held: BTreeMap::new(),
    };
    while actions.drop_impossible() {}
    let restarts = actions.restarts(now);
    let mut next = now.clone();
    next.broken = None;
    for (at, unit) in plan.units.iter().enumerate() {
        // What is not managed stays as it is, while its node is there.
        let is_left_alone =
            !unit.is_managed && now.running[at].is_some_and(|it| now.is_there(it.node));
        if matches!(unit.kind, Kind::Primitive) && !is_left_alone {
            // Where nothing starts, what runs goes on.
            let may_run = |node: &usize| {
                !plan.starts_nothing || now.running[at].is_some_and(|it| it.node == *node)
            };
            let node = decision.nodes[at].filter(|it| actions.starts[at] && may_run(it));
            let role = match decision.roles[at] {
                // A promoted instance that is restarted is promoted again only by the next decision.
                InstanceRole::Promoted if !actions.promotes[at] || restarts[at].is_some() => {
                    InstanceRole::Unpromoted
                }
                role => role,
            };
            next.running[at] = node.map(|node| Running { node, role });
        }
    }
    Step {
        next,
        restarts,
        held: actions.held,
    }
}

/// The actions that a decision leads to, as far as each is possible.
struct Actions<'p, 'v> {
    plan: &'p Plan<'v>,
    now: &'p Situation,
    nodes: &'p [Option<usize>],
    roles: &'p [InstanceRole],
    starts: Vec<bool>,
    promotes: Vec<bool>,
    held: BTreeMap<usize, Held>,
}

impl Actions<'_, '_> {
    /// Drops actions that wait for what does not happen. Whether there were any.
    fn drop_impossible(&mut self) -> bool {
        let mut changed = false;
        for (at, order) in self.plan.orders.iter().enumerate() {
            for &leaf in self.plan.leaves(order.then) {
                // Without the opposite order, what runs already stays.
                if !order.is_symmetrical && self.is_done(order.then_action, leaf) {
                    continue;
                }
                if self.happens(order.then_action, leaf) && !self.is_done_before(order, leaf) {
                    changed = true;
                    self.held.entry(leaf).or_insert(Held::Order(at));
                    self.promotes[leaf] = false;
                    if order.then_action == OrderAction::Start {
                        self.starts[leaf] = false;
                    }
                }
            }
        }
        for leaf in 0..self.starts.len() {
            let node = self.nodes[leaf].filter(|_| self.starts[leaf]);
            let connection = node.and_then(|node| self.plan.nodes[node].connection);
            if connection.is_some_and(|it| !self.starts[it]) {
                self.starts[leaf] = false;
                self.held.entry(leaf).or_insert(Held::Connection);
                changed = true;
            }
        }
        for (at, tie) in self.plan.ties.iter().enumerate() {
            let is_for_all = tie.dependent_role.is_none();
            let is_promoted =
                tie.primary_role == Some(Role::Promoted) && tie.dependent_role.is_none();
            let blocked = is_for_all
                && (self.is_blocked(tie.primary) || self.is_clone_without_node(tie.primary))
                || is_promoted && self.is_kept_down(tie.primary);
            if tie.score != Score::INFINITY || !tie.waits {
                continue;
            }
            if tie.dependent_role == Some(Role::Promoted) && self.is_blocked(tie.primary) {
                for &leaf in self.plan.leaves(tie.dependent) {
                    if std::mem::take(&mut self.promotes[leaf]) {
                        self.held.entry(leaf).or_insert(Held::Tie(at));
                        changed = true;
                    }
                }
            }
            if blocked {
                for &leaf in self.plan.leaves(tie.dependent) {
                    if std::mem::take(&mut self.starts[leaf]) {
                        self.held.entry(leaf).or_insert(Held::Tie(at));
                        changed = true;
                    }
                }
            }
        }
        changed
    }

    /// Whether an instance of the first resource of an order matters to one of the other: to one of an interleaved clone
    /// only that on its own node does.
    fn is_near(&self, order: &PlanOrder<'_>, unit: usize, first: usize, then: usize) -> bool {
        let is_interleaved = matches!(
            self.plan.units[order.then].kind,
            Kind::Clone {
                interleave: true,
                ..
            }
        );
        let is_free = match self.plan.units[unit].kind {
            Kind::Clone { least, .. } => least > 0 || order.is_lenient,
            _ => true,
        };
        is_free || !is_interleaved || self.nodes[first] == self.nodes[then]
    }

    /// Whether nothing has to be done for an action: the instance runs there, and in that role.
    fn is_done(&self, action: OrderAction, leaf: usize) -> bool {
        let running = self.now.running[leaf];
        running.is_some_and(|it| {
            Some(it.node) == self.nodes[leaf]
                && self.now.broken != Some(leaf)
                && (action != OrderAction::Promote || it.role == InstanceRole::Promoted)
        })
    }

    fn happens(&self, action: OrderAction, leaf: usize) -> bool {
        match action {
            OrderAction::Start => self.starts[leaf],
            OrderAction::Promote => self.starts[leaf] && self.promotes[leaf],
            OrderAction::Stop | OrderAction::Demote => false,
        }
    }

    /// Whether a resource has a node, and an order keeps it from starting there. A group that is kept from it does not keep
    /// others.
    fn is_blocked(&self, unit: usize) -> bool {
        if matches!(self.plan.units[unit].kind, Kind::Group { .. }) {
            return false;
        }
        let leaves = self.plan.leaves(unit);
        let mut placed = leaves
            .iter()
            .filter(|leaf| self.nodes[**leaf].is_some())
            .peekable();
        if placed.peek().is_none() {
            // What has no node is to start all the same where something waits for that.
            let waits = |order: &PlanOrder<'_>| order.first.contains(&(unit, OrderAction::Start));
            return self.plan.orders.iter().any(waits);
        }
        placed.all(|leaf| !self.starts[*leaf])
    }

    /// Whether it is a clone that runs nowhere. Its start is planned all the same, so that others wait for it: those that got
    /// their nodes before it, as in a loop of colocations.
    fn is_clone_without_node(&self, unit: usize) -> bool {
        let is_clone = matches!(self.plan.units[unit].kind, Kind::Clone { .. });
        let leaves = self.plan.leaves(unit);
        is_clone && leaves.iter().all(|leaf| self.nodes[*leaf].is_none())
    }

    /// Whether instances were to be promoted, and an order keeps all from it.
    fn is_kept_down(&self, unit: usize) -> bool {
        let leaves = self.plan.leaves(unit);
        let promoted = leaves
            .iter()
            .filter(|leaf| self.roles[**leaf] == InstanceRole::Promoted);
        let mut promoted = promoted.peekable();
        promoted.peek().is_some()
            && promoted.all(|leaf| !self.promotes[*leaf] || !self.starts[*leaf])
    }

    /// Whether what an order puts first is done, or will be, before the action of an instance.
    fn is_done_before(&self, order: &PlanOrder<'_>, then: usize) -> bool {
        let mut first = order
            .first
            .iter()
            .filter(|(_, action)| action.is_upward())
            .peekable();
        if first.peek().is_none() {
            return true;
        }
        let mut is_done = |(unit, action): &(usize, OrderAction)| {
            let Kind::Clone {
                instances, least, ..
            } = &self.plan.units[*unit].kind
            else {
                let leaves = self.plan.leaves(*unit);
                return leaves.iter().all(|leaf| self.happens(*action, *leaf));
            };
            let instances = instances.iter().filter(|instance| {
                let leaves = self.plan.leaves(**instance);
                let mut leaves = leaves.iter();
                leaves.all(|leaf| {
                    self.is_near(order, *unit, *leaf, then) && self.happens(*action, *leaf)
                })
            });
            instances.count() >= (*least).max(1)
        };
        if order.needs_all {
            first.all(&mut is_done)
        } else {
            first.any(&mut is_done)
        }
    }
}
