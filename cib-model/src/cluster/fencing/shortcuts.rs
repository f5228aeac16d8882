//! Answers two questions about the fencing of a node without its whole analysis, so that large clusters take linear time.

use super::attempt::StepDevice;
use super::coverage::{FencingVerdict, NodeFencing};
use super::weakness::required_bmc;
use super::{Endpoint, FenceDevice};
use crate::cluster::{Cluster, ClusterNode, NodeKind};
use crate::input::Companions;

/// # Fencing: shortcuts for large clusters
impl<'c> Cluster<'c> {
    /// Returns the nodes that cannot be fenced. This is faster than filtering [`Cluster::fencing`].
    pub fn unfenceable_nodes(
        &self,
        companions: &Companions<'_>,
    ) -> impl Iterator<Item = NodeFencing<'_, 'c>> {
        let nodes = self.nodes().unwrap_or_default().iter();
        nodes.filter_map(|node| self.unfenceable_unless(node, companions, |_| false))
    }

    /// Returns the fencing analysis of a node if it cannot be fenced and `skip` is false for all its devices.
    ///
    /// Without levels, every device with unknown targets is a candidate for every node. To keep the work linear, the
    /// search ends at the first device that works or for which `skip` is true.
    pub fn unfenceable_unless(
        &self,
        node: &ClusterNode<'c>,
        companions: &Companions<'_>,
        skip: impl Fn(&StepDevice<'_, 'c>) -> bool,
    ) -> Option<NodeFencing<'_, 'c>> {
        if self.has_direct_device(node, companions, &skip) {
            return None;
        }
        let fencing = self.fencing_with(node, companions);
        let mut devices = fencing.steps.iter().flat_map(|step| &step.devices);
        let is_unfenceable = fencing.verdict.can_be_fenced() == Some(false) && !devices.any(skip);
        is_unfenceable.then_some(fencing)
    }

    /// Returns whether a node has no levels, and a device that may work or for which `skip` is true.
    fn has_direct_device(
        &self,
        node: &ClusterNode<'c>,
        companions: &Companions<'_>,
        skip: impl Fn(&StepDevice<'_, 'c>) -> bool,
    ) -> bool {
        let ends_search = |device: &FenceDevice<'c>| {
            let device = self.direct_device(device, node);
            let works = device.is_usable() != Some(false)
                && !device.stops_nothing()
                && !device.connects_to(node, companions);
            works || skip(&device)
        };
        let levels = self.levels_for(node);
        self.fencing_enabled() != Some(false)
            && levels.is_some_and(|levels| levels.is_empty())
            && self.iter_possible_devices(&node.name).any(ends_search)
    }

    /// Returns the BMC of a node that is [`FencingVerdict::Covered`] but has [`OnlyOnboard`](super::Weakness::OnlyOnboard).
    /// This is faster than [`Cluster::fencing_of`].
    pub fn required_bmc_of(&self, node: &ClusterNode<'c>) -> Option<Endpoint<'c>> {
        let is_fenced = node.kind != NodeKind::Guest && self.fencing_enabled() != Some(false);
        // Without levels, every device with unknown targets is a candidate for every node, but none of them covers it.
        let has_device_or_level = self.devices_known_to_target(&node.name).next().is_some()
            || !self.levels_for(node)?.is_empty();
        if !is_fenced || !has_device_or_level {
            return None;
        }
        let steps = self.fencing_steps(node)?;
        let verdict = || self.verdict(Some(&steps), node, &Companions::default());
        required_bmc(&steps).filter(|_| verdict() == FencingVerdict::Covered)
    }
}
