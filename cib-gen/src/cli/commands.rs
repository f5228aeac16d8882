//! One file for each subcommand.

pub(super) mod checklist;
pub(super) mod generate;
pub(super) mod packaged;
pub(super) mod probe;
pub(super) mod spec;
