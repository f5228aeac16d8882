//! Parses the commands that define constraints.

mod extra_words;
pub(super) mod locations;
pub(super) mod relations;
mod resource_sets;
