//! Advice for a node that needs several devices together: one for each hypervisor, or for each power supply.

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;
use cib_model::text::{prose_list, quote_value};

/// The start of the ids that cib-gen gives to the devices for migrating guests.
const GENERATED_PREFIX: &str = "fence-migrating-";

/// Returns the advice to fence a node as the targets of `model` are fenced, if they need further devices in the same
/// level. With `model` alone, fencing would succeed while the node runs.
pub(crate) fn joint_devices_advice<'c>(
    cluster: &Cluster<'c>,
    model: &FenceDevice<'c>,
    node: &str,
) -> Option<String> {
    let level = *cluster.levels_with(model).first()?;
    let devices: Vec<_> = level
        .device_names()
        .filter_map(|(name, _)| cluster.fence_device(name))
        .filter(|device| device.known.is_none_or(|agent| !agent.heuristic))
        .collect();
    if devices.len() < 2 {
        return None;
    }

    let name = quote_value(node);
    if model.id().starts_with(GENERATED_PREFIX) {
        return Some(format!(
            "add {name} to cib-gen's specification, under `migrating` for every hypervisor that may run it, and run cib-gen again"
        ));
    }
    let ids = prose_list(devices.iter().map(|device| quote_value(device.id())), "and");
    Some(format!(
        "make {name} a target of {ids}, and give it one fencing level with these devices, as the other nodes have"
    ))
}
