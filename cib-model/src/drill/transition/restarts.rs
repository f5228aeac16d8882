//! What runs and stays, and is restarted all the same.

use super::Actions;
use crate::cluster::OrderAction;
use crate::drill::model::Kind;
use crate::drill::outcome::InstanceRole;
use crate::drill::state::Situation;

/// Why an instance that stays on its node stops and starts again.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::drill) enum Again {
    /// It has failed.
    Failed,
    /// By an order, here by its number, another instance has to start or stop before it.
    After { order: usize, first: usize },
}

impl Actions<'_, '_> {
    /// What is restarted because it has failed, or because something starts or stops that has to do so before it.
    pub(super) fn restarts(&self, now: &Situation) -> Vec<Option<Again>> {
        let is_new = |leaf: usize| {
            let node = now.running[leaf].map(|it| it.node);
            let is_broken = now.broken == Some(leaf);
            let is_live = self.plan.units[leaf].migrates && node.is_some_and(|it| now.is_there(it));
            self.starts[leaf] && (node != self.nodes[leaf] && !is_live || is_broken)
        };
        let is_newly_promoted = |leaf: usize| {
            let role = now.running[leaf].map(|it| it.role);
            self.starts[leaf] && self.promotes[leaf] && role != Some(InstanceRole::Promoted)
        };
        // One that was promoted is demoted before it moves: nothing waits for its start.
        let is_demoted = |leaf: usize| {
            let old = now.running[leaf].filter(|it| now.is_there(it.node));
            old.is_some_and(|it| it.role == InstanceRole::Promoted) && !self.promotes[leaf]
        };
        let is_clone = |unit: usize| matches!(self.plan.units[unit].kind, Kind::Clone { .. });
        let mut restarts = vec![None; self.starts.len()];
        if let Some(broken) = now.broken.filter(|it| self.starts[*it]) {
            restarts[broken] = Some(Again::Failed);
        }
        // Members of groups that stop after something else: what waits for their group stays.
        let mut quiet = vec![false; self.starts.len()];
        let mut changed = true;
        while changed {
            changed = false;
            for (leaf, after) in self.stopped_after_others(now, &restarts) {
                changed = true;
                restarts[leaf].get_or_insert(after);
                quiet[leaf] = self.plan.is_member(leaf);
            }
            let orders = self.plan.orders.iter().enumerate();
            let orders =
                orders.filter(|(_, it)| it.then_action == OrderAction::Start && it.is_symmetrical);
            for (at, order) in orders {
                for &leaf in self.plan.leaves(order.then) {
                    let stays = self.starts[leaf] && now.running[leaf].is_some() && !is_new(leaf);
                    if !stays || restarts[leaf].is_some() {
                        continue;
                    }
                    let first = order.first.iter().find_map(|(unit, action)| {
                        let mut first = self.plan.leaves(*unit).iter().copied();
                        // To what is no clone, only the instance on its own node matters.
                        let is_near_only = is_clone(*unit) && !is_clone(order.then);
                        let is_new = |it: usize| match action {
                            OrderAction::Promote => is_newly_promoted(it),
                            _ => is_new(it),
                        };
                        let is_again = |it: usize| restarts[it].is_some() && !quiet[it];
                        first.find(|it| {
                            action.is_upward()
                                && (is_new(*it) || is_again(*it))
                                && (!is_near_only
                                    || self.nodes[*it] == self.nodes[leaf] && !is_demoted(*it))
                                && self.is_near(order, *unit, *it, leaf)
                        })
                    });
                    restarts[leaf] = first.map(|first| Again::After { order: at, first });
                    changed |= restarts[leaf].is_some();
                }
            }
        }
        restarts
    }

    /// What an order stops after something else, although it could stay: it starts again at once.
    fn stopped_after_others(
        &self,
        now: &Situation,
        restarts: &[Option<Again>],
    ) -> Vec<(usize, Again)> {
        let stays = |leaf: &usize| {
            let node = now.running[*leaf].map(|it| it.node);
            node.is_some() && self.starts[*leaf] && node == self.nodes[*leaf]
        };
        let stops = |leaf: &usize| {
            now.running[*leaf].is_some() && (!stays(leaf) || restarts[*leaf].is_some())
        };
        let mut found = Vec::new();
        for (at, order) in self.plan.orders.iter().enumerate() {
            if order.then_action != OrderAction::Stop || !order.is_symmetrical {
                continue;
            }
            let mut stopped = order.first.iter();
            let first = stopped.find_map(|(unit, action)| {
                let is_stop = *action == OrderAction::Stop;
                let mut leaves = self.plan.leaves(*unit).iter().copied().filter(|_| is_stop);
                leaves.find(stops)
            });
            if let Some(first) = first {
                let then = self.plan.leaves(order.then).iter().copied();
                let then = then.filter(|it| stays(it) && restarts[*it].is_none());
                found.extend(then.map(|it| (it, Again::After { order: at, first })));
            }
        }
        found
    }
}
