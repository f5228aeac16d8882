//! The names that different fence agents use for the same parameter.

use crate::facts::FENCE_SYNONYMS;

/// Returns all names with the meaning of this fence parameter, the preferred one first: `userid` also gives `username`.
pub fn parameter_synonyms(name: &str) -> &'static [&'static str] {
    let mut groups = FENCE_SYNONYMS.iter().copied();
    groups
        .find(|names| names.contains(&name))
        .unwrap_or_default()
}
