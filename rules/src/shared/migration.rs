//! Recognizes the fencing of guests that migrate: one level with a device for each hypervisor.

use cib_model::Cluster;
use cib_model::cib::FencingLevel;
use cib_model::cluster::FenceDevice;
use cib_model::facts::Through;

/// Returns whether the device is used only in levels that span several hypervisors.
pub(crate) fn covers_migration<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> bool {
    let levels = cluster.levels_with(device);
    !levels.is_empty()
        && levels
            .iter()
            .all(|level| has_other_hypervisor(cluster, level, device))
}

/// Returns whether any level of the device spans several hypervisors.
pub(crate) fn is_beside_other_hypervisor<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
) -> bool {
    let levels = cluster.levels_with(device);
    levels
        .iter()
        .any(|level| has_other_hypervisor(cluster, level, device))
}

fn has_other_hypervisor<'c>(
    cluster: &Cluster<'c>,
    level: &FencingLevel<'_>,
    device: &FenceDevice<'c>,
) -> bool {
    let hypervisor = |device: &FenceDevice<'c>| {
        let endpoint = cluster.endpoint(device)?;
        (endpoint.through == Through::Hypervisor).then_some(endpoint.host)
    };
    let Some(own) = hypervisor(device) else {
        return false;
    };
    let others = level
        .device_names()
        .filter_map(|(name, _)| cluster.fence_device(name));
    others.filter_map(hypervisor).any(|host| host != own)
}
