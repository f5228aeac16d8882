//! Fence devices for libvirt: their daemons, domains and hosts.

pub(crate) mod daemons;
pub(crate) mod domains;
mod guests;
