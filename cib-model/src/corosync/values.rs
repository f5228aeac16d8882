//! Checks single values of `corosync.conf`. A placeholder is never invalid.

use super::Entry;
use crate::connection::host::is_host;
use crate::facts::CorosyncKey;

/// The keys whose words are compared without regard to case.
const CASELESS_KEYS: [&str; 5] = [
    "keep_active_partition_tie_breaker",
    "logfile_priority",
    "mode",
    "syslog_priority",
    "tls",
];

/// Returns whether a value is not among those that its key allows.
pub fn has_invalid_value(entry: &Entry<'_>, key: &CorosyncKey) -> bool {
    let is_allowed = if CASELESS_KEYS.contains(&entry.key) {
        key.kind.allows(&entry.value.to_ascii_lowercase())
    } else {
        key.kind.allows(entry.value)
    };
    !is_allowed && !entry.is_hidden()
}

/// Returns whether a value can be neither an address nor a host name, such as `10.5.0.256`.
pub fn has_invalid_host(entry: &Entry<'_>) -> bool {
    // `address of node1` is a placeholder, but `node1 # first` is not.
    let is_description = entry.value.starts_with(char::is_alphabetic)
        && entry.value.contains(' ')
        && !entry.value.contains('#');
    !entry.value.is_empty() && !entry.is_hidden() && !is_description && !is_host(entry.value)
}
