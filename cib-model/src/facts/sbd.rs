//! The steps that load a changed setting of sbd.

use super::{SBD_ONLY_FOR_START, SBD_SAME_ON_ALL_NODES};

/// Returns whether a running sbd must restart after a change of a setting such as `SBD_PACEMAKER`.
pub fn sbd_needs_restart(setting: &str) -> bool {
    !SBD_ONLY_FOR_START.contains(&setting)
}

/// Returns whether fencing is unsafe while nodes differ in a setting such as `SBD_DEVICE`.
pub fn sbd_needs_same_value(setting: &str) -> bool {
    SBD_SAME_ON_ALL_NODES.contains(&setting)
}
