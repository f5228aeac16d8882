//! What happens on the way until a cluster comes to rest, and what of that remains to be told.

use std::collections::{BTreeMap, BTreeSet};

use super::Again;
use super::restart_cause::Trigger;
use crate::drill::model::{Kind, Plan};
use crate::drill::outcome::InstanceRole;
use crate::drill::state::{Running, Situation};

/// An instance on a node: the number counts only where instances differ.
type Place<'v> = (&'v str, Option<u32>, usize);

/// What is kept of each transition.
#[derive(Debug, Default)]
pub(in crate::drill) struct Log<'v> {
    /// What ran before the first transition.
    first: Vec<Option<Running>>,
    /// What was stopped, and what made it restart, if anything else did.
    stopped: BTreeMap<Place<'v>, Option<Trigger>>,
    promoted: BTreeSet<Place<'v>>,
    /// The nodes on which resources that are not cloned were stopped.
    left: BTreeSet<(&'v str, usize)>,
}

fn place<'v>(plan: &Plan<'v>, unit: usize, node: usize) -> Place<'v> {
    let unit = &plan.units[unit];
    (unit.id, unit.is_unique.then_some(unit.number), node)
}

/// Whether an instance runs at a place.
fn runs_at<'v>(plan: &Plan<'v>, running: &[Option<Running>], at: Place<'v>) -> bool {
    let mut units = plan.named(at.0).iter();
    units.any(|unit| {
        running[*unit].is_some_and(|it| it.node == at.2 && place(plan, *unit, it.node) == at)
    })
}

impl<'v> Log<'v> {
    /// Keeps a transition. Instances that are restarted stay on their nodes.
    pub(in crate::drill) fn add(
        &mut self,
        plan: &Plan<'v>,
        (now, next): (&Situation, &Situation),
        restarts: &[Option<Again>],
    ) {
        if self.first.is_empty() {
            self.first.clone_from(&now.running);
        }
        for (unit, running) in now.running.iter().enumerate() {
            let Some(node) = running.map(|it| it.node) else {
                continue;
            };
            let stays = next.running[unit].is_some_and(|it| it.node == node);
            if stays && restarts[unit].is_none() {
                continue;
            }
            if plan.clone_of(unit).is_none() {
                self.left.insert((plan.units[unit].id, node));
            }
            // Another instance may start there at once: that is a restart too.
            let trigger = || Trigger::new(plan, (now, next), restarts, unit);
            let place = place(plan, unit, node);
            self.stopped.entry(place).or_insert_with(trigger);
        }
        for (unit, running) in next.running.iter().enumerate() {
            let promoted = running.filter(|it| it.role == InstanceRole::Promoted);
            if let Some(there) = promoted.filter(|_| now.running[unit] != *running) {
                self.promoted.insert(place(plan, unit, there.node));
            }
        }
    }

    /// Whether an instance ran on a node before the first transition.
    pub(in crate::drill) fn ran(&self, plan: &Plan<'v>, unit: usize, node: usize) -> bool {
        runs_at(plan, &self.first, place(plan, unit, node))
    }

    /// Where a resource that is not cloned ran before the first transition.
    pub(in crate::drill) fn node_before(&self, unit: usize) -> Option<usize> {
        Some(self.first[unit]?.node)
    }

    /// The primitives that run where they ran and were stopped in between, with their nodes and what made them restart.
    pub(in crate::drill) fn restarted(
        &self,
        plan: &Plan<'v>,
        now: &Situation,
    ) -> Vec<(&'v str, usize, Option<&Trigger>)> {
        let again = self.stopped.iter().filter(|(at, _)| {
            runs_at(plan, &self.first, **at) && runs_at(plan, &now.running, **at)
        });
        let again = again.map(|((id, _, node), trigger)| (*id, *node, trigger.as_ref()));
        again.collect()
    }

    /// Another node than this one on which a resource that is not cloned ran on the way.
    pub(in crate::drill) fn detour(&self, id: &'v str, node: usize) -> Option<usize> {
        let left = self.left.range((id, 0)..=(id, usize::MAX));
        left.map(|(_, other)| *other).find(|other| *other != node)
    }

    /// The promoted primitives with their nodes that may be promoted elsewhere if their agents say so: those that were promoted on
    /// the way. All of them, if something runs nowhere that ran before: it could run beside another instance.
    pub(in crate::drill) fn promoted(
        &self,
        plan: &Plan<'v>,
        now: &Situation,
    ) -> Vec<(&'v str, usize)> {
        let is_any_lost = self.has_lost(plan, now);
        let running = now.running.iter().enumerate();
        let promoted = running.filter_map(|(unit, running)| {
            let there = running.filter(|it| it.role == InstanceRole::Promoted)?;
            let is_primitive = matches!(plan.units[unit].kind, Kind::Primitive);
            let is_open = is_any_lost || self.promoted.contains(&place(plan, unit, there.node));
            (is_primitive && is_open).then_some((plan.units[unit].id, there.node))
        });
        promoted.collect()
    }

    /// Whether a primitive ran before the first transition, and runs nowhere now.
    fn has_lost(&self, plan: &Plan<'v>, now: &Situation) -> bool {
        self.stopped.keys().any(|(id, ..)| {
            let runs = |all: &[Option<Running>]| plan.named(id).iter().any(|it| all[*it].is_some());
            runs(&self.first) && !runs(&now.running)
        })
    }
}
