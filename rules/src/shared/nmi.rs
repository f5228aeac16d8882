//! Recognizes fence devices that crash their target on purpose, so that it writes a dump.

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::FenceDevice;
use cib_model::facts::FenceAction;

/// Returns the parameter that replaces an action with `diag`, which sends a non-maskable interrupt.
///
/// Source: `reboot_diag` of `fence_ipmilan` (4.0.22 and later), and `set_power_status` of `fence_redfish` (4.8.0).
pub(crate) fn nmi_instead_of<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    action: FenceAction,
) -> Option<Setting<'c>> {
    let setting = cluster.replaced_action(device, action)?;
    setting
        .value
        .as_str()
        .eq_ignore_ascii_case("diag")
        .then_some(setting)
}
