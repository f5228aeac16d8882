//! Compares the findings about corosync and libvirt files with the real daemons, and tests the harness that starts
//! them.

mod corosync;
mod harness;
mod libvirt_sockets;
mod libvirtd;
mod uris;
