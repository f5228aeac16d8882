//! The properties of one fence device: targets, action, delay and connection.

pub(super) mod action;
mod argument_order;
pub(crate) mod arguments;
pub(crate) mod bans;
pub(super) mod condition;
pub(super) mod connection;
pub(super) mod delay;
pub(super) mod endpoint;
pub(crate) mod host_list;
pub(crate) mod machines;
pub(super) mod own_target;
mod parameters;
pub(crate) mod plug_conflict;
pub(crate) mod plug_defect;
pub(super) mod plugs;
pub(crate) mod route_changes;
pub(crate) mod selectors;
pub(crate) mod shipping;
pub(super) mod targets;
