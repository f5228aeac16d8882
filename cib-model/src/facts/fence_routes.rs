//! The parameters of a fence device that decide which machine it switches. `facts/fence_routes.toml` describes the lists.

use super::{
    ROUTE_ALIASES, ROUTE_DEFAULTS, ROUTE_HARMLESS, ROUTE_HARMLESS_IN_SSH, ROUTE_HARMLESS_IN_URI,
    ROUTE_SELECTING, ROUTE_TARGET_LISTS,
};

pub(crate) fn is_harmless(name: &str) -> bool {
    ROUTE_HARMLESS
        .iter()
        .any(|pattern| match pattern.strip_prefix('*') {
            Some(end) => name.ends_with(end),
            None => name == *pattern,
        })
}

pub(crate) fn is_selecting(name: &str) -> bool {
    ROUTE_SELECTING.contains(&name)
}

pub(crate) fn is_target_list(name: &str) -> bool {
    ROUTE_TARGET_LISTS.contains(&name)
}

/// Returns a default that the metadata of the agent lacks.
pub(crate) fn unlisted_default(name: &str) -> Option<&'static str> {
    look_up(ROUTE_DEFAULTS, name)
}

/// Returns another name of a parameter that the metadata of the agent does not link to it.
pub(crate) fn unlisted_alias(name: &str) -> Option<&'static str> {
    look_up(ROUTE_ALIASES, name)
}

fn look_up(pairs: &[&'static str], name: &str) -> Option<&'static str> {
    pairs
        .iter()
        .find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
}

pub(crate) fn is_harmless_in_uri(name: &str) -> bool {
    ROUTE_HARMLESS_IN_URI
        .iter()
        .any(|known| known.eq_ignore_ascii_case(name))
}

pub(crate) fn is_harmless_in_ssh(word: &str) -> bool {
    // The names of options ignore case, but flags do not.
    ROUTE_HARMLESS_IN_SSH
        .iter()
        .any(|known| *known == word || (!word.starts_with('-') && known.eq_ignore_ascii_case(word)))
}
