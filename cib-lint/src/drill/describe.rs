//! Turns the outcome of an event into sentences.

pub(super) mod agents;
mod change;
mod changes;
pub(super) mod label;
pub(super) mod members;
pub(super) mod node_event;
mod placement_index;
pub(super) mod possible;
pub(super) mod resource_event;
mod restart_nodes;
pub(super) mod start;
