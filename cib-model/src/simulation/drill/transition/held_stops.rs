//! Finds the resources that cannot stop, because a blocked resource would have to stop before them.

use super::{Actions, RestartReason};
use crate::cluster::OrderAction;
use crate::simulation::drill::index::{PerUnit, UnitId};
use crate::simulation::drill::state::Condition;

impl Actions<'_, '_> {
    /// Holds back the stops that wait for an impossible one. Returns whether there were any.
    pub(super) fn hold_stops(&mut self, restarts: &PerUnit<Option<RestartReason>>) -> bool {
        let model = self.model;
        let state = self.state;
        let reachable =
            |leaf: UnitId| state.running[leaf].filter(|it| !self.fenced.contains_key(&it.node));
        let is_stuck = |leaf: UnitId| {
            self.held.contains(&leaf)
                || reachable(leaf).is_some_and(|it| it.condition == Condition::Blocked)
        };
        if !model.units.ids().any(is_stuck) {
            return false;
        }

        let stops = |leaf: &UnitId| {
            let leaves_node = |node| {
                !self.starts[*leaf] || self.nodes[*leaf] != Some(node) || restarts[*leaf].is_some()
            };
            state.is_managed(model, *leaf)
                && !self.held.contains(leaf)
                && reachable(*leaf).is_some_and(|it| leaves_node(it.node))
        };
        let pairs = model
            .group_neighbors()
            .chain(model.containment.iter().copied());
        let mut waiting: Vec<_> = pairs
            .filter(|(_, then)| is_stuck(*then))
            .map(|(first, _)| first)
            .collect();

        for order in &model.orderings {
            let first = order.first.iter();
            if order.is_symmetrical
                && order.then_action == OrderAction::Start
                && model.leaves(order.then).iter().any(|it| is_stuck(*it))
            {
                let started = first.filter(|(_, action)| *action == OrderAction::Start);
                waiting.extend(started.flat_map(|(unit, _)| model.leaves(*unit)));
            } else if order.then_action == OrderAction::Stop {
                let stopped = first.filter(|(_, action)| *action == OrderAction::Stop);
                if stopped
                    .flat_map(|(unit, _)| model.leaves(*unit))
                    .any(|it| is_stuck(*it))
                {
                    waiting.extend(model.leaves(order.then));
                }
            }
        }

        waiting.retain(stops);
        for leaf in &waiting {
            self.starts[*leaf] = false;
            self.held.insert(*leaf);
        }
        !waiting.is_empty()
    }
}
