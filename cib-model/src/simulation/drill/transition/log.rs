//! Records stops and promotions across transitions, in order to report restarts once the cluster has settled.

use std::collections::{BTreeMap, BTreeSet};

use super::Transition;
use super::restart_cause::RestartCause;
use crate::simulation::drill::index::{NodeId, PerUnit, UnitId, on_any_node};
use crate::simulation::drill::model::{Model, UnitKind};
use crate::simulation::drill::outcome::InstanceRole;
use crate::simulation::drill::state::{ClusterState, FencingCause, Running};
use crate::text::hash::HashSet;

/// Identifies an instance on a node: the resource id, the instance number (unique clones only) and the node.
type InstanceKey<'v> = (&'v str, Option<u32>, NodeId);

/// The stops and promotions in all transitions of one simulation.
#[derive(Debug, Default)]
pub(in crate::simulation::drill) struct TransitionLog<'v> {
    /// The running instances before the first transition.
    pub(in crate::simulation::drill) first: PerUnit<Option<Running>>,
    /// The stopped instances, each with the outside cause of its restart, if any.
    stopped: BTreeMap<InstanceKey<'v>, Option<RestartCause>>,
    pub(in crate::simulation::drill) fenced: BTreeMap<NodeId, FencingCause>,
    promoted: HashSet<InstanceKey<'v>>,
    /// The nodes on which each non-cloned resource was stopped.
    left: BTreeSet<(&'v str, NodeId)>,
    /// For each primitive that left a node without having failed, whether it always did so by live migration.
    is_live: BTreeMap<&'v str, bool>,
}

fn instance_key<'v>(model: &Model<'v>, unit: UnitId, node: NodeId) -> InstanceKey<'v> {
    let unit = &model.units[unit];
    (unit.id, unit.is_unique.then_some(unit.number), node)
}

/// Returns whether the instance identified by a key is running on the key's node.
fn runs_at<'v>(model: &Model<'v>, running: &PerUnit<Option<Running>>, at: InstanceKey<'v>) -> bool {
    let mut units = model.instances_of(at.0).iter();
    units.any(|unit| {
        running[*unit]
            .is_some_and(|it| it.node == at.2 && instance_key(model, *unit, it.node) == at)
    })
}

impl<'v> TransitionLog<'v> {
    /// Records one transition.
    pub(in crate::simulation::drill) fn add(
        &mut self,
        model: &Model<'v>,
        state: &ClusterState,
        transition: &Transition,
    ) {
        let Transition {
            next,
            restarts,
            fenced,
            ..
        } = transition;
        self.fenced.extend(fenced);
        if self.first.is_empty() {
            self.first.clone_from(&state.running);
        }

        for (unit, running) in state.running.indexed() {
            let Some(old) = *running else {
                continue;
            };
            let node = old.node;

            let stays = next.running[unit].is_some_and(|it| it.node == node);
            if stays && restarts[unit].is_none() {
                continue;
            }

            if !old.condition.is_failed() {
                *self.is_live.entry(model.units[unit].id).or_insert(true) &=
                    transition.migrates(model, unit, old);
            }
            if model.clone_of(unit).is_none() {
                self.left.insert((model.units[unit].id, node));
            }
            // If another instance starts on this node right away, that also counts as a restart.
            let cause = || RestartCause::new(model, (state, next), restarts, unit);
            let instance_key = instance_key(model, unit, node);
            self.stopped.entry(instance_key).or_insert_with(cause);
        }

        for (unit, running) in next.running.indexed() {
            let promoted = running.filter(|it| it.role == InstanceRole::Promoted);
            if let Some(there) = promoted.filter(|_| state.running[unit] != *running) {
                self.promoted.insert(instance_key(model, unit, there.node));
            }
        }
    }

    /// Returns whether an instance ran on a node before the first transition.
    pub(in crate::simulation::drill) fn ran_initially(
        &self,
        model: &Model<'v>,
        unit: UnitId,
        node: NodeId,
    ) -> bool {
        runs_at(model, &self.first, instance_key(model, unit, node))
    }

    /// Returns the node of a non-cloned resource before the first transition.
    pub(in crate::simulation::drill) fn node_before(&self, unit: UnitId) -> Option<NodeId> {
        Some(self.first[unit]?.node)
    }

    /// Returns the primitives that were stopped but run on their original node again, each with its node and the cause.
    pub(in crate::simulation::drill) fn restarted(
        &self,
        model: &Model<'v>,
        state: &ClusterState,
    ) -> Vec<(&'v str, NodeId, Option<&RestartCause>)> {
        let again = self
            .stopped
            .iter()
            .filter(|(at, _)| {
                runs_at(model, &self.first, **at) && runs_at(model, &state.running, **at)
            })
            .map(|((id, _, node), cause)| (*id, *node, cause.as_ref()));
        again.collect()
    }

    /// Returns the primitives that moved only by live migration, apart from their own failure.
    pub(in crate::simulation::drill) fn migrated(&self) -> impl Iterator<Item = &'v str> {
        let live = self.is_live.iter().filter(|(_, is_live)| **is_live);
        live.map(|(id, _)| *id)
    }

    /// Returns a node other than `node` on which a non-cloned resource ran temporarily.
    pub(in crate::simulation::drill) fn intermediate_node(
        &self,
        id: &'v str,
        node: NodeId,
    ) -> Option<NodeId> {
        let left = self.left.range(on_any_node(id));
        left.map(|(_, other)| *other).find(|other| *other != node)
    }

    /// Returns the promoted primitives, with their nodes, that other promotion scores could move. These are the ones
    /// promoted during the simulation, or all of them if a resource ended up stopped, since it might run with another
    /// instance.
    pub(in crate::simulation::drill) fn promoted(
        &self,
        model: &Model<'v>,
        state: &ClusterState,
    ) -> Vec<(&'v str, NodeId)> {
        let is_any_lost = self.any_resource_lost(model, state);
        let running = state.running.indexed();
        let promoted = running.filter_map(|(unit, running)| {
            let there = running.filter(|it| it.role == InstanceRole::Promoted)?;
            let is_primitive = matches!(model.units[unit].kind, UnitKind::Primitive);
            let is_open = is_any_lost
                || self
                    .promoted
                    .contains(&instance_key(model, unit, there.node));
            (is_primitive && is_open).then_some((model.units[unit].id, there.node))
        });
        promoted.collect()
    }

    /// Returns whether any primitive that ran before the first transition is now stopped on all nodes.
    fn any_resource_lost(&self, model: &Model<'v>, state: &ClusterState) -> bool {
        self.stopped.keys().any(|(id, ..)| {
            let runs = |all: &PerUnit<Option<Running>>| {
                model.instances_of(id).iter().any(|it| all[*it].is_some())
            };
            runs(&self.first) && !runs(&state.running)
        })
    }
}
