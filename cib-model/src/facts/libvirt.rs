//! Facts about the daemons and drivers of libvirt.

pub(super) mod daemons;
pub(super) mod drivers;
