//! Parses the syntax that several commands share.

pub(super) mod body;
pub(super) mod nvsets;
pub(super) mod rules;
pub(super) mod scores;
