//! Plans the fence devices, with their parameters and bans.

pub(crate) mod ban;
pub(super) mod connection;
pub(super) mod first_level;
pub(crate) mod on_fail;
pub(crate) mod opt_in;
pub(super) mod parameter;
mod parameters;
pub(super) mod second_level;
pub(super) mod shared;
pub(crate) mod startup;
pub(super) mod virsh;
pub(crate) mod watchdog;
