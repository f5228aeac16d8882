//! Code that several rules use, with one file for each subject.

pub(crate) mod agents;
pub(crate) mod capacity;
pub(crate) mod clone_support;
pub(crate) mod connection;
pub(crate) mod constraints;
pub(crate) mod corosync;
pub(crate) mod dependencies;
pub(crate) mod drill;
pub(crate) mod guests;
pub(crate) mod host;
pub(crate) mod hypervisor_uris;
pub(crate) mod infrastructure;
pub(crate) mod monitors;
pub(crate) mod move_meta;
pub(crate) mod nmi;
pub(crate) mod no_quorum;
pub(crate) mod node_modes;
pub(crate) mod parameters;
pub(crate) mod profiles;
mod retired;
pub(crate) mod schema;
pub(crate) mod selectors;
pub(crate) mod sibling_agents;
pub(crate) mod single_node;
pub(crate) mod storage;
pub(crate) mod suggestions;
pub(crate) mod timeouts;
