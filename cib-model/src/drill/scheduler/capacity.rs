//! Which nodes have room for a resource, where the cluster places resources by what they need.

use std::cmp::{Ordering, Reverse};

use super::propagate::Passing;
use super::{Cause, Progress, Scheduler};
use crate::drill::model::{Kind, Strategy};
use crate::value::Score;

impl Scheduler<'_, '_> {
    /// Forbids the nodes without room for a resource and all that must run with it; where no node has that much, those
    /// without room for itself.
    pub(super) fn ban_full_nodes(&mut self, unit: usize) {
        if self.plan.strategy == Strategy::Default {
            return;
        }
        let own = self.plan.units[unit].needs.clone();
        let mut all = own.clone();
        for other in self.company(unit) {
            let needs = &self.plan.units[other].needs;
            all.iter_mut().zip(needs).for_each(|(sum, it)| *sum += it);
        }
        let has_room = |node: usize, needs: &[i64]| {
            let mut pairs = self.free[node].iter().zip(needs);
            pairs.all(|(free, needed)| free >= needed)
        };
        let nodes = 0..self.plan.nodes.len();
        let fits = nodes
            .clone()
            .any(|node| self.is_up(node) && self.scores[unit].allows(node) && has_room(node, &all));
        let needs = if fits { all } else { own };
        let full: Vec<_> = nodes.filter(|node| !has_room(*node, &needs)).collect();
        let before = self.before(unit);
        for node in full {
            self.scores[unit].ban(node);
        }
        self.note(unit, before, Cause::Capacity);
    }

    /// What has no node yet and must run where another does, through any chain of colocations.
    fn company(&self, unit: usize) -> Vec<usize> {
        let mut found = vec![unit];
        let mut at = 0;
        while let Some(one) = found.get(at).copied() {
            at += 1;
            let placing = self.ties_placing(one);
            let placing = placing.map(|tie| (tie, self.plan.ties[tie].primary));
            let placed = self.ties_placed(one);
            let placed = placed.map(|tie| (tie, self.plan.ties[tie].dependent));
            for (tie, other) in placing.chain(placed) {
                let is_clone = matches!(self.plan.units[other].kind, Kind::Clone { .. });
                if is_clone || self.plan.ties[tie].score != Score::INFINITY {
                    continue;
                }
                // A group needs nothing itself, but has colocations of its own.
                for one in self.plan.leaves(other).iter().copied().chain([other]) {
                    if self.progress[one] == Progress::Open && !found.contains(&one) {
                        found.push(one);
                    }
                }
            }
        }
        found.split_off(1)
    }

    /// A resource takes what it needs from its node, or with `-1` gives it back.
    pub(super) fn take(&mut self, unit: usize, node: usize, sign: i64) {
        let needs = &self.plan.units[unit].needs;
        let free = self.free[node].iter_mut();
        free.zip(needs)
            .for_each(|(free, needed)| *free -= sign * needed);
    }

    /// Which of two nodes has more room, where the cluster spreads resources by that: the one that has more of most.
    pub(super) fn by_room(&self, one: usize, other: usize) -> Ordering {
        if self.plan.strategy != Strategy::Balanced {
            return Ordering::Equal;
        }
        let pairs = self.free[one].iter().zip(&self.free[other]);
        let sum: i64 = pairs.map(|(one, other)| (other - one).signum()).sum();
        sum.cmp(&0)
    }

    /// The resources in the order in which they choose their nodes: after their priorities those that like a node more.
    pub(super) fn top(&mut self) -> Vec<usize> {
        let mut top = self.plan.top.clone();
        if self.plan.strategy == Strategy::Default {
            return top;
        }
        let mut nodes: Vec<usize> = Vec::new();
        for node in 0..self.plan.nodes.len() {
            let rank = |it: usize| self.plan.nodes[it].rank;
            let comes_after = |it: &usize| {
                self.by_room(node, *it)
                    .then(rank(node).cmp(&rank(*it)))
                    .is_lt()
            };
            let at = nodes.iter().position(comes_after).unwrap_or(nodes.len());
            nodes.insert(at, node);
        }
        let mut keys = vec![None; self.plan.units.len()];
        for unit in &top {
            let mut scores = self.scores[*unit].clone();
            // A group likes no node on which one of its members has failed.
            let failed = self.now.failed.iter();
            for (_, node) in failed.filter(|it| self.plan.units[it.0].parent == Some(*unit)) {
                scores.ban(*node);
            }
            let passing = Passing {
                factor: 1.0,
                attribute: None,
                only_up: false,
                at_any_price: true,
                upwards: true,
            };
            for tie in self.ties_placing(*unit) {
                let primary = self.plan.ties[tie].primary;
                let factor = crate::drill::scheduler::scores::factor(self.plan.ties[tie].score);
                self.pass(primary, &mut scores, Passing { factor, ..passing });
            }
            let current = self
                .now
                .node_of(self.plan, *unit)
                .and_then(|node| scores[node]);
            let all: Vec<_> = nodes.iter().map(|node| Reverse(scores[*node])).collect();
            keys[*unit] = Some((
                Reverse(self.plan.units[*unit].priority),
                Reverse(current),
                all,
            ));
        }
        top.sort_by(|one, other| keys[*one].cmp(&keys[*other]));
        top
    }
}
