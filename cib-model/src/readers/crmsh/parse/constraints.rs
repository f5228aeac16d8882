//! Parses the commands that define constraints.

pub(super) mod locations;
pub(super) mod relations;
mod resource_sets;
