//! Code that several output formats use.

mod consequence;
pub(super) mod core_rows;
pub(super) mod fingerprint;
#[cfg(feature = "html")]
pub(super) mod fix_line;
pub(super) mod fleet;
pub(super) mod fragments;
pub(super) mod group;
mod line_hash;
pub(super) mod problems;
#[cfg(feature = "html")]
pub(super) mod source_line;
pub(super) mod summary;
