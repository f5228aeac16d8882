//! Checks whether a fence device may run on the node that it fences.

use crate::cib::{Attr, Location};
use crate::cluster::constraints::placement::ResourceConstraints;
use crate::cluster::fencing::named_nodes::fencing_node;
use crate::cluster::fencing::{FenceDevice, Target, Targets};
use crate::cluster::{Cluster, ClusterNode, NodeKind};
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
    /// This constraint leaves the target as the only node that may run the device, without a preference for it.
    Confined(&'c Location<'c>),
    /// The placement depends on the state of the running cluster.
    Undecided,
}

/// # Fence devices: running on their own target
impl<'c> Cluster<'c> {
    /// Returns the only target of a device, and the device's placement relative to it. Without a host list, a fixed plug
    /// with the name of a node, or the levels of one node, show the target.
    ///
    /// Returns `None` if the device has several targets, the target is not a cluster node or is the only one, or the
    /// device must run on its target.
    pub fn on_own_target(&self, device: &FenceDevice<'c>) -> Option<(Target<'c>, OnOwnTarget<'c>)> {
        // A storage fence device must unfence a node from that node itself.
        if device.known.is_some_and(|agent| agent.storage) {
            return None;
        }

        let target = match device.only_target() {
            Some(target) => *target,
            None => self.implied_target(device)?,
        };
        let node = self.target_node(&target)?;
        if node.kind != NodeKind::Member {
            return None;
        }

        Some((target, self.relation_to_target(device, &node)?))
    }

    /// Returns the only target of a device without a host list: the node that its fixed plug names, as in `port=node1`, or
    /// else the only node whose fencing levels use it.
    fn implied_target(&self, device: &FenceDevice<'c>) -> Option<Target<'c>> {
        if matches!(device.targets, Targets::Known(_)) {
            return None;
        }

        let target = |name, span, parameter| Target {
            name,
            plug: None,
            span,
            parameter,
        };
        if let Some(plug) = self.fixed_plug(device)
            && fencing_node(self, plug.value.as_str()).is_some()
        {
            return Some(target(plug.value.as_str(), plug.value.span(), plug.name));
        }

        let node = self.only_level_target(device)?;
        Some(target(node.as_str(), node.span(), "target"))
    }

    /// Returns the node that all levels with a device name. A level for a pattern or an attribute can have several.
    pub(in crate::cluster::fencing) fn only_level_target(
        &self,
        device: &FenceDevice<'c>,
    ) -> Option<&'c Attr<'c>> {
        let levels = self.levels_with(device);
        let mut nodes = levels.iter().map(|level| level.target.as_ref());
        let first = nodes.next()??;
        nodes
            .all(|node| node.is_some_and(|node| node.as_str() == first.as_str()))
            .then_some(first)
    }

    fn relation_to_target(
        &self,
        device: &FenceDevice<'c>,
        target: &ClusterNode<'_>,
    ) -> Option<OnOwnTarget<'c>> {
        let constraints = self.constraints_on(&device.resource);
        let on_target = self.placement_with_constraints(&constraints, target);
        let Some(score) = on_target.score else {
            return Some(OnOwnTarget::Undecided);
        };

        // `location ban fence-a -inf: a`, as it should be.
        if score < Score::ZERO {
            return Some(OnOwnTarget::Forbidden);
        }

        let preference = on_target
            .reasons
            .iter()
            .find(|reason| reason.score.is_some_and(|score| score > Score::ZERO));
        let if_target_wins = preference.map_or(OnOwnTarget::Free, |reason| {
            OnOwnTarget::Preferred(reason.location)
        });

        // If the other nodes are unknown, only `INFINITY` is certain to win.
        if self.fencing_nodes().is_none() {
            return Some(match score {
                Score::ZERO => OnOwnTarget::Free,
                Score::INFINITY => if_target_wins,
                _ => OnOwnTarget::Undecided,
            });
        }

        let Some(elsewhere) = self.placement_elsewhere(&constraints, target) else {
            return Some(OnOwnTarget::Undecided);
        };

        // A single node has no choice.
        let best_other_score = elsewhere.best_score?;

        // `location ban fence-a -inf: b` in a pair. An opt-in cluster has no ban, but only `location l fence-a 0: a`.
        let opt_in = on_target.reasons.first().map(|reason| reason.location);
        if score == Score::ZERO
            && best_other_score < Score::ZERO
            && let Some(location) = elsewhere.first_ban.or(opt_in)
        {
            return Some(OnOwnTarget::Confined(location));
        }

        // `location l fence-a 100: a`, unless another node has as much.
        Some(if score > best_other_score {
            if_target_wins
        } else {
            OnOwnTarget::Free
        })
    }

    /// Returns `None` if the score on one of the other nodes is unknown.
    fn placement_elsewhere(
        &self,
        constraints: &ResourceConstraints<'c>,
        target: &ClusterNode<'_>,
    ) -> Option<Elsewhere<'c>> {
        let mut elsewhere = Elsewhere::default();
        for node in self.representative_members(constraints) {
            if node.is_named(&target.name) {
                continue;
            }

            let placement = self.placement_with_constraints(constraints, node);
            let ban = placement
                .reasons
                .iter()
                .find(|reason| reason.score.is_some_and(|score| score < Score::ZERO));
            elsewhere.best_score = elsewhere.best_score.max(Some(placement.score?));
            elsewhere.first_ban = elsewhere.first_ban.or(ban.map(|reason| reason.location));
        }
        Some(elsewhere)
    }
}

/// The placement of a device on the cluster nodes other than its target.
#[derive(Default)]
struct Elsewhere<'c> {
    /// `None` if there is no other node.
    best_score: Option<Score>,
    first_ban: Option<&'c Location<'c>>,
}
