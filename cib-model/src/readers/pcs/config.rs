//! Parses the sections of `pcs config` output, with one file for each kind of object.

pub(super) mod alerts;
mod bundles;
pub(super) mod defaults;
pub(super) mod levels;
pub(super) mod locations;
pub(super) mod nodes;
pub(super) mod operand;
pub(super) mod operations;
pub(super) mod quorum;
pub(super) mod relations;
mod resource_sets;
pub(super) mod resources;
pub(super) mod rules;
