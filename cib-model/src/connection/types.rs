//! Checks the values of resource agents against their types.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use super::number::check_port;
use crate::facts::ParameterType;
use crate::value::placeholder::is_unknown;

/// Returns whether a value has a type. `None` for a placeholder, and for an address that someone has redacted.
pub(crate) fn has_type(value: &str, kind: ParameterType) -> Option<bool> {
    let is_redacted = value
        .split(['.', ':'])
        .any(|part| !part.is_empty() && part.chars().all(|c| "xXyYzZ*".contains(c)));
    if is_unknown(value) || is_redacted {
        return None;
    }

    let is_decimal = value.bytes().all(|byte| byte.is_ascii_digit());
    let is_prefix = |max: u8| {
        is_decimal
            && value
                .parse()
                .is_ok_and(|length| (1..=max).contains(&length))
    };
    let is_netmask = |mask: Ipv4Addr| mask.to_bits().leading_ones() == mask.to_bits().count_ones();
    Some(match kind {
        ParameterType::Address => value.parse::<IpAddr>().is_ok(),
        ParameterType::Ipv4 => value.parse::<Ipv4Addr>().is_ok(),
        ParameterType::Ipv6 => value.parse::<Ipv6Addr>().is_ok(),
        ParameterType::Ipv4Prefix => is_prefix(32) || value.parse().is_ok_and(is_netmask),
        ParameterType::Ipv6Prefix => is_prefix(128),
        ParameterType::Port => is_decimal && check_port(value, None).is_none(),
        ParameterType::Decimal => is_decimal,
        ParameterType::Path => value.starts_with('/'),
    })
}
