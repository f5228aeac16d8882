//! Actions of devices of the base after which a node runs as before: fencing would report success and do nothing.

use cib_model::Cluster;
use cib_model::facts::{FenceAction, leaves_node_running};

use crate::plan::device::Device;
use crate::plan::devices::parameter::Parameter;

/// Forbids the parameters that make a device do such a thing instead of fencing.
pub(in crate::plan) fn forbid_idle(devices: &mut [Device], cluster: &Cluster<'_>) {
    for device in devices {
        let Some(own) = device.in_base(cluster) else {
            continue;
        };
        let asked = [FenceAction::Reboot, FenceAction::Off].into_iter();
        let replaced = asked.filter_map(|asked| cluster.replaced_action(own, asked));
        let idle = replaced.filter(|setting| leaves_node_running(setting.value.as_str()));
        for setting in idle {
            if device.parameter(setting.name).is_none() {
                let forbidden = Parameter::none(setting.name);
                if !device.parameters.contains(&forbidden) {
                    device.parameters.push(forbidden);
                }
            }
        }
    }
}
