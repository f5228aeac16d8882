//! Code that several output formats use.

pub(super) mod fingerprint;
mod line_hash;
#[cfg(feature = "cli")]
pub(super) mod priorities;
#[cfg(feature = "html")]
pub(super) mod source_line;
pub(super) mod summary;
#[cfg(feature = "html")]
pub(super) mod urgency;
