//! The properties of one fence device: targets, action, delay and connection.

pub(super) mod action;
pub(super) mod condition;
pub(super) mod connection;
pub(super) mod delay;
pub(super) mod endpoint;
pub(crate) mod host_list;
pub(super) mod own_target;
mod parameters;
pub(super) mod plugs;
pub(super) mod targets;
