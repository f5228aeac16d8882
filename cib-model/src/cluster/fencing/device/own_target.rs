//! Checks whether a fence device may run on the node that it fences.

use crate::cib::Location;
use crate::cluster::constraints::placement::ResourceConstraints;
use crate::cluster::fencing::named_nodes::fencing_nodes;
use crate::cluster::fencing::{FenceDevice, Target};
use crate::cluster::{Cluster, ClusterNode, NodeKind, PlacementScore};
use crate::value::Score;

/// The placement of a single-target fence device relative to its own target.
#[derive(Debug, Clone, Copy)]
pub enum OnOwnTarget<'c> {
    /// The device may not run on its target.
    Forbidden,
    /// The device may run on its target, but does not prefer it.
    Free,
    /// This constraint makes the device prefer its target.
    Preferred(&'c Location<'c>),
    /// This constraint leaves the target as the only node that may run the device.
    Confined(&'c Location<'c>),
    /// The placement depends on the state of the running cluster.
    Undecided,
}

/// # Fence devices: running on their own target
impl<'c> Cluster<'c> {
    /// Returns the only target of a device, and the device's placement relative to it.
    ///
    /// Returns `None` if the device has several targets, the target is not a cluster node or is the only one, or the
    /// device must run on its target.
    pub fn on_own_target(&self, device: &FenceDevice<'c>) -> Option<(Target<'c>, OnOwnTarget<'c>)> {
        // A storage fence device must unfence a node from that node itself.
        if device.known.is_some_and(|agent| agent.storage) {
            return None;
        }
        let target = *device.only_target()?;
        let node = self
            .target_node(&target)
            .filter(|node| node.kind == NodeKind::Member)?;
        let on = self.constraints_on(&device.resource);
        let own = self.placement_with_constraints(&on, &node);
        let relation = match own.score {
            None => OnOwnTarget::Undecided,
            Some(score) if score < Score::ZERO => OnOwnTarget::Forbidden,
            Some(score) => self.compare_with_other_nodes(&on, &node, &own, score)?,
        };
        Some((target, relation))
    }

    /// Compares a device's `score` on its target with its scores on the other cluster nodes. `on` has the device's
    /// constraints.
    fn compare_with_other_nodes(
        &self,
        on: &ResourceConstraints<'c>,
        node: &ClusterNode<'_>,
        own: &PlacementScore<'c>,
        score: Score,
    ) -> Option<OnOwnTarget<'c>> {
        let draws = own
            .reasons
            .iter()
            .find(|reason| reason.score > Some(Score::ZERO));
        let preferred = draws.map_or(OnOwnTarget::Free, |reason| {
            OnOwnTarget::Preferred(reason.location)
        });
        if fencing_nodes(self).is_none() {
            // If the other nodes are unknown, only `INFINITY` is certain to win.
            return Some(match score {
                Score::ZERO => OnOwnTarget::Free,
                Score::INFINITY => preferred,
                _ => OnOwnTarget::Undecided,
            });
        }
        let mut best = None;
        let mut bans = Vec::new();
        let others = self.representative_members(on).into_iter();
        for other in others.filter(|other| !other.is_named(&node.name)) {
            let placement = self.placement_with_constraints(on, other);
            let Some(score) = placement.score else {
                return Some(OnOwnTarget::Undecided);
            };
            best = best.max(Some(score));
            let ban = placement
                .reasons
                .iter()
                .find(|reason| reason.score < Some(Score::ZERO));
            bans.extend(ban.map(|reason| reason.location));
        }
        let confining = bans
            .first()
            .copied()
            .or(own.reasons.first().map(|reason| reason.location));
        Some(match (best?, confining) {
            (best, Some(location)) if best < Score::ZERO && score == Score::ZERO => {
                OnOwnTarget::Confined(location)
            }
            (best, _) if score > best => preferred,
            _ => OnOwnTarget::Free,
        })
    }
}
