//! Splits a crm text into lines and commands.

pub(super) mod commands;
pub(super) mod cursor;
mod lines;
mod mixed;
pub(super) mod prompts;
pub(super) mod skipped;
pub(super) mod unfold;
