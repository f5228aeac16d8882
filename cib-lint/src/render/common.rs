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
pub(super) mod result_line;
#[cfg(feature = "html")]
pub(super) mod source_line;
pub(super) mod summary;

use std::path::Path;

/// Returns the path of a file in the repository, by which a code host finds it.
pub(super) fn repository_path<'a>(name: &'a str, root: Option<&Path>) -> &'a str {
    let relative = root.and_then(|root| Path::new(name).strip_prefix(root).ok()?.to_str());
    relative.unwrap_or(name).trim_start_matches("./")
}
