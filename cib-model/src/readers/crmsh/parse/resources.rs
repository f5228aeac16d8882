//! Parses the commands that define resources.

pub(super) mod bundles;
pub(super) mod containers;
pub(crate) mod operations;
pub(super) mod primitives;
