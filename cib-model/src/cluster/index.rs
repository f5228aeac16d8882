//! Lookup tables that are built once for a cluster.

pub(super) mod agents;
pub(super) mod layout;
pub(super) mod operations;
pub(super) mod references;
