//! The vocabulary of Pacemaker: options, meta-attributes, operations, node attributes and status codes.

pub(super) mod meta;
pub(super) mod nodes;
pub(super) mod operations;
pub(super) mod options;
pub(super) mod retired;
pub(super) mod rules;
pub(super) mod status;
