//! Compares the planned devices with those of the base.

pub(crate) mod delays;
pub(crate) mod doubts;
pub(super) mod foreign;
pub(crate) mod matching;
pub(super) mod noop_actions;
pub(crate) mod ownership;
pub(super) mod settings;
pub(crate) mod stale;
pub(crate) mod targets;
