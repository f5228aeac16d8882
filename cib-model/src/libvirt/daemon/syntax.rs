//! Checks the values of daemon settings that have a syntax of their own. Tested with libvirtd 9.0.

use std::net::Ipv6Addr;

use super::WrittenSetting;
use crate::facts::{self, SettingSyntax};
use crate::libvirt::domain::is_readable_uuid;

/// Describes the values that a setting accepts, if the daemon rejects the written one although its type is correct.
pub fn expected_syntax(setting: &WrittenSetting<'_>) -> Option<String> {
    let value = setting.value.text().or(setting.value.number())?;
    let number = value.parse::<u64>();
    let mut words = value.split_whitespace();
    let (is_valid, expected) = match facts::daemon_setting_syntax(setting.name)? {
        SettingSyntax::Host => (is_host(value), "one host name or IP address".to_owned()),
        SettingSyntax::Mode => (
            u32::from_str_radix(value.trim_start(), 8).is_ok(),
            "an octal mode, such as `0770`".to_owned(),
        ),
        SettingSyntax::Uuid => (is_host_uuid(value), "a UUID from `uuidgen`".to_owned()),
        SettingSyntax::LogOutputs => (
            words.all(is_log_output),
            "a list of outputs, such as `3:journald 1:file:/var/log/libvirtd.log`".to_owned(),
        ),
        SettingSyntax::LogFilters => (
            words.all(|filter| after_log_level(filter).is_some_and(|name| !name.is_empty())),
            "a list of filters, such as `1:qemu 3:event`".to_owned(),
        ),
        SettingSyntax::AtLeast(min) => (number.ok()? >= min, format!("a number of {min} or more")),
        SettingSyntax::AtMost(max) => (number.ok()? <= max, format!("a number from 0 to {max}")),
    };
    (!is_valid).then_some(expected)
}

fn is_host(text: &str) -> bool {
    let without_zone = text.split('%').next().unwrap_or_default();
    let is_name = !text.is_empty()
        && text
            .chars()
            .all(|c| c.is_alphanumeric() || "-_.".contains(c));
    // The resolver takes `*` for all addresses.
    is_name || text == "*" || without_zone.parse::<Ipv6Addr>().is_ok()
}

/// Returns whether a text is a UUID other than a dummy, such as the zeros in the file that libvirt ships.
fn is_host_uuid(text: &str) -> bool {
    let digits: Vec<_> = text.chars().filter(char::is_ascii_hexdigit).collect();
    is_readable_uuid(text) && digits.iter().any(|digit| *digit != digits[0])
}

/// Returns whether a word is an output, such as `3:stderr` or `3:syslog:libvirtd`.
fn is_log_output(word: &str) -> bool {
    let Some(output) = after_log_level(word) else {
        return false;
    };
    let fields: Vec<_> = output.split(':').collect();
    matches!(fields[..], ["stderr" | "journald"] | ["syslog" | "file", _])
}

/// Returns the rest of a word that starts with a level from 1 to 4 and a colon.
fn after_log_level(word: &str) -> Option<&str> {
    let (level, rest) = word.split_once(':')?;
    matches!(level.parse::<u8>(), Ok(1..=4)).then_some(rest)
}
