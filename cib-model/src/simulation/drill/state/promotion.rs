//! The promotion scores that the agents set while their instances run.

use super::{ClusterState, Running};
use crate::simulation::drill::index::{NodeId, UnitId, on_any_node};
use crate::simulation::drill::model::Model;
use crate::simulation::drill::outcome::InstanceRole;
use crate::value::Score;

/// The promotion scores assumed for promoted and unpromoted instances when the real ones are unknown.
const DEFAULT_PROMOTED_SCORE: i64 = 10;
const DEFAULT_UNPROMOTED_SCORE: i64 = 5;

impl ClusterState {
    /// Returns the node that has the attributes of an instance on `node`.
    pub(in crate::simulation::drill) fn attribute_node(
        &self,
        model: &Model<'_>,
        unit: UnitId,
        node: NodeId,
    ) -> NodeId {
        if model.has_host_attributes(unit) {
            Self::machine(&self.running, model, node)
        } else {
            node
        }
    }

    /// Returns the running instance that uses the promotion score with this key.
    pub(in crate::simulation::drill) fn scored_instance(
        &self,
        model: &Model<'_>,
        (unit, node): (UnitId, NodeId),
    ) -> Option<Running> {
        model
            .instances_of(model.units[unit].id)
            .iter()
            .filter(|at| **at == unit || !model.units[unit].is_unique)
            .filter_map(|at| self.running[*at])
            .find(|running| self.attribute_node(model, unit, running.node) == node)
    }

    /// Returns whether the cluster has recorded promotion scores of a primitive, but none for its instance on `node`.
    pub(in crate::simulation::drill) fn lacks_recorded_score(
        &self,
        model: &Model<'_>,
        unit: UnitId,
        node: NodeId,
    ) -> bool {
        let node = self.attribute_node(model, unit, node);
        let keys = model.promotion_score_keys(model.instances_of(model.units[unit].id), unit);
        keys.iter().any(|key| {
            self.recorded_scores
                .range(on_any_node(*key))
                .next()
                .is_some()
                && !self.recorded_scores.contains_key(&(*key, node))
        })
    }

    /// Sets the scores that the agents of the running instances would set.
    pub(super) fn update_promotion_scores(&mut self, model: &Model<'_>, instances: &[UnitId]) {
        for instance in instances {
            let names = model.promotion_score_keys(instances, *instance);
            for (leaf, &name) in model.leaves(*instance).iter().copied().zip(names) {
                if let Some(running) = self.running[leaf] {
                    let node = self.attribute_node(model, leaf, running.node);
                    let score = self.agent_score((name, node), running);
                    if self.promotion.get(&(name, node)) != Some(&score) {
                        self.promotion_mut().insert((name, node), score);
                    }
                }
            }
        }
    }

    /// Returns the promotion score that the agent would set for an instance. Uses the recorded score if the role is
    /// unchanged, then the highest recorded score for that role on any node, then the assumed score.
    fn agent_score(&self, (name, node): (UnitId, NodeId), running: Running) -> Score {
        let is_promoted = running.role == InstanceRole::Promoted;
        let recorded_scores = self.recorded_scores.get(&(name, node));
        if let Some((score, _)) =
            recorded_scores.filter(|(_, was)| (*was == InstanceRole::Promoted) == is_promoted)
        {
            return *score;
        }

        let all = self.recorded_scores.range(on_any_node(name));
        let highest = |role: InstanceRole| {
            let alike = all.clone().filter(|(_, (_, was))| *was == role);
            alike.map(|(_, (score, _))| *score).max()
        };
        let default = if is_promoted {
            DEFAULT_PROMOTED_SCORE
        } else {
            DEFAULT_UNPROMOTED_SCORE
        };
        let tried = self
            .agent_scores
            .map(|it| it.score_for(running.node, is_promoted));
        // A negative score is about the data of one instance.
        let known = highest(running.role).filter(|score| *score >= Score::ZERO);
        let usual = known.or(tried).unwrap_or(Score::new(default));
        let best_replica = || highest(InstanceRole::Unpromoted).unwrap_or(usual);
        // Otherwise two instances would swap their scores with their roles, again and again.
        match recorded_scores {
            Some((own, _)) if is_promoted => usual.max(*own),
            Some((own, _)) => usual.min(*own),
            None if is_promoted => usual.max(best_replica()),
            // A new instance has no better data than those that were replicating.
            None => best_replica(),
        }
    }
}
