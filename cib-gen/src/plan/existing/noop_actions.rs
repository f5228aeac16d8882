//! Removes action overrides with which fencing would report success but leave the node running.

use cib_model::Cluster;
use cib_model::facts::{FenceAction, leaves_node_running};

use crate::plan::device::Device;
use crate::plan::devices::parameter::Parameter;

/// Plans the removal of parameters that replace `reboot` or `off` with an action that leaves the node running.
pub(in crate::plan) fn remove_noop_actions(devices: &mut [Device], cluster: &Cluster<'_>) {
    for device in devices {
        let Some(own) = device.existing_device(cluster) else {
            continue;
        };
        let asked = [FenceAction::Reboot, FenceAction::Off].into_iter();
        let replaced = asked.filter_map(|asked| cluster.replaced_action(own, asked));
        let idle = replaced.filter(|setting| leaves_node_running(setting.value.as_str()));
        for setting in idle {
            if device.parameter(setting.name).is_none() {
                let forbidden = Parameter::absent(setting.name);
                if !device.parameters.contains(&forbidden) {
                    device.parameters.push(forbidden);
                }
            }
        }
    }
}
