//! Tells apart the BMCs, switches and accounts that fence devices use.

use crate::cluster::fencing::FenceDevice;

/// Parameters that select one of several machines, or sets of plugs, behind the same address.
pub const SELECTORS: [&str; 8] = [
    "ipport",
    "target",
    "systems_uri",
    "systems-uri",
    "switch",
    "managed",
    "namespace",
    "suborg",
];

/// Returns whether agents use this port by default.
pub(crate) fn is_default_port(port: &str) -> bool {
    ["22", "23", "161", "443", "623", "8006"].contains(&port)
}

/// Returns the values that distinguish a device from others with the same host.
pub fn selectors<'c>(device: &FenceDevice<'c>) -> Vec<&'c str> {
    let mut values = Vec::new();
    for name in SELECTORS {
        let Some(setting) = device.parameter(name) else {
            continue;
        };
        let value = setting.value.as_str();
        if setting.conditional || setting.is_hidden() {
            // An unknown value may differ from any other.
            values.push(device.id());
        } else if name != "ipport" || !is_default_port(value) {
            values.push(value.trim_end_matches('/'));
        }
    }
    values
}
