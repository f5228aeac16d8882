//! Compares the findings about corosync and libvirt files with the real daemons, and tests the harness that starts
//! them.

#![allow(
    deprecated,
    reason = "the older calls must keep working, and skip work that is not needed here"
)]

mod corosync;
mod harness;
mod libvirtd;
mod uris;
