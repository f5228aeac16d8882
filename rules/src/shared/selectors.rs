//! Tells apart the BMCs, switches and accounts that fence devices use.

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;

/// Parameters that select one of several machines, or sets of plugs, behind the same address.
pub(crate) const SELECTORS: [&str; 8] = [
    "ipport",
    "target",
    "systems_uri",
    "systems-uri",
    "switch",
    "managed",
    "namespace",
    "suborg",
];

/// The ports that agents use by default.
const DEFAULT_PORTS: [&str; 6] = ["22", "23", "161", "443", "623", "8006"];

/// Returns the values that distinguish a device from others with the same host.
pub(crate) fn selectors<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Vec<&'c str> {
    let mut values = Vec::new();
    for name in SELECTORS {
        let Some(setting) = cluster.device_parameter(device, name) else {
            continue;
        };
        let value = setting.value.as_str();
        if setting.conditional || setting.is_hidden() {
            // An unknown value may differ from any other.
            values.push(device.id());
        } else if name != "ipport" || !DEFAULT_PORTS.contains(&value) {
            values.push(value.trim_end_matches('/'));
        }
    }
    values
}
