//! What is said of the files of corosync and libvirt, against their daemons; and the harness that starts daemons.

mod corosync;
mod harness;
mod libvirtd;
mod uris;
