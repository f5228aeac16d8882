//! Decides under which primitive and node the promotion score of an instance is stored.

use std::collections::BTreeMap;

use super::Model;
use crate::cluster::status::promotion_scores::{PromotionScores, ScoreOwner};
use crate::simulation::drill::index::{NodeId, UnitId};
use crate::value::Score;

impl Model<'_> {
    /// Returns the scores that belong to an instance, keyed by primitive and node.
    pub(in crate::simulation::drill) fn index_scores(
        &self,
        scores: &PromotionScores<'_>,
    ) -> BTreeMap<(UnitId, NodeId), Score> {
        scores
            .iter()
            .filter_map(|(owner, score)| Some((self.index_owner(owner)?, *score)))
            .collect()
    }

    fn index_owner(&self, owner: &ScoreOwner<'_>) -> Option<(UnitId, NodeId)> {
        let unit = self.instances_of(owner.resource).iter().find(|at| {
            let unit = &self.units[**at];
            unit.is_unique.then_some(unit.number) == owner.instance
        })?;
        Some((*unit, self.node_index(&owner.node)?))
    }

    /// Returns the primitives under which an instance's promotion scores are stored: its own in a unique clone,
    /// otherwise those of the first instance.
    pub(in crate::simulation::drill) fn promotion_score_keys(
        &self,
        instances: &[UnitId],
        instance: UnitId,
    ) -> &[UnitId] {
        let first = instances.first().copied().unwrap_or(instance);
        let is_unique = self.units[instance].is_unique;
        self.leaves(if is_unique { instance } else { first })
    }

    /// Returns whether a primitive runs in a bundle, and keeps its attributes on the host of its container.
    pub(in crate::simulation::drill) fn has_host_attributes(&self, unit: UnitId) -> bool {
        let unit = &self.units[unit];
        unit.is_replica
            && self
                .bundles
                .iter()
                .any(|bundle| bundle.has_host_attributes && bundle.inner == unit.parent)
    }
}
