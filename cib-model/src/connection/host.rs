//! Checks of host names and IP addresses.

use std::net::{IpAddr, Ipv6Addr};

use super::{Defect, DefectKind};
use crate::libvirt::uri::short_ipv4;
use crate::text::quote_value;

/// The context in which a host is written, which decides the valid syntax.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum HostSyntax {
    /// An agent parameter. An IPv6 address may have brackets.
    Plain,
    /// An agent parameter that becomes part of a URL. An IPv6 address needs brackets.
    InUrl,
    /// An agent parameter that is passed to ssh or ipmitool, which accept no brackets.
    Bare,
    /// The host of a URI, without its brackets.
    Uri,
}

pub(super) fn check(text: &str, syntax: HostSyntax) -> Option<Defect> {
    let bracketed = text.strip_prefix('[').and_then(|it| it.strip_suffix(']'));
    match (bracketed, syntax) {
        (Some(address), HostSyntax::Bare) => {
            let help = format!("set <parameter> to {}", quote_value(address));
            Some(
                invalid_host_defect(text, "has brackets around the address", help)
                    .with_replacement(address),
            )
        }
        (Some(address), _) => check_bare_host(address).map(|defect| defect.shifted(1)),
        (None, HostSyntax::Uri) => check_bare_host(text),
        (None, _) => check_extra_parts(text, syntax)
            .or_else(|| check_bare_host(text))
            .or_else(|| check_brackets(text, syntax)),
    }
}

fn check_brackets(text: &str, syntax: HostSyntax) -> Option<Defect> {
    let correct = in_syntax(text, syntax);
    (correct != text).then(|| {
        let help = format!("set <parameter> to {}", quote_value(&correct));
        invalid_host_defect(text, "has an IPv6 address without brackets", help)
            .with_replacement(correct)
    })
}

/// Adds brackets to a bare host if it needs them.
fn in_syntax(host: &str, syntax: HostSyntax) -> String {
    if syntax == HostSyntax::InUrl && host.contains(':') {
        return format!("[{host}]");
    }
    host.to_owned()
}

/// Returns whether a resolver can take a text for a host name or an IP address.
pub(crate) fn is_host(text: &str) -> bool {
    let without_zone = text.split_once('%').map_or(text, |(address, _)| address);
    without_zone.parse::<IpAddr>().is_ok()
        || check_bare_host(text).is_none_or(|defect| !defect.is_fatal)
}

/// Removes the port from `host:8443`. Agents split a value only if it has exactly one colon.
pub(super) fn without_port(text: &str) -> &str {
    match text.split_once(':') {
        Some((host, port)) if port.parse::<u16>().is_ok() => host,
        _ => text,
    }
}

/// Removes the options from `192.0.2.1 -p 6230`.
pub(super) fn without_options(text: &str) -> &str {
    text.split_once(" -")
        .map_or(text, |(host, _)| host.trim_end())
}

/// Returns whether a host starts with a net-snmp transport prefix, such as `udp6:`.
pub(super) fn has_snmp_prefix(text: &str) -> bool {
    let prefix = text.split_once(':').map(|(prefix, _)| prefix);
    prefix.is_some_and(|it| ["udp", "tcp", "udp6", "tcp6"].contains(&&*it.to_ascii_lowercase()))
}

fn invalid_host_defect(text: &str, problem: &str, help: impl Into<String>) -> Defect {
    let problem = format!("{problem}, so the agent cannot connect");
    Defect::fatal(DefectKind::Host, 0..text.len(), problem, help)
}

/// Reports a scheme, user, port, prefix length or second host in a value that should be only a host.
fn check_extra_parts(text: &str, syntax: HostSyntax) -> Option<Defect> {
    let after_scheme = text.split_once("://").map_or(text, |(_, rest)| rest);
    let after_user = after_scheme.rsplit('@').next().unwrap_or_default();
    let authority = after_user.split('/').next().unwrap_or_default();
    let (host, port) = split_port(authority);
    let problem = if text.contains([',', ';', ' ']) {
        let help = "keep one host in <parameter>, and create a fence device for each of the others";
        return Some(invalid_host_defect(text, "lists more than one host", help));
    } else if after_scheme != text {
        "is a URL instead of a host"
    } else if after_user != text {
        "includes a user name"
    } else if authority != text {
        "includes a prefix length or path"
    } else if port.is_some() {
        "includes a port"
    } else {
        return None;
    };
    if host.is_empty() || check_bare_host(host).is_some() {
        return Some(invalid_host_defect(
            text,
            problem,
            "set <parameter> to just a host name or IP address",
        ));
    }

    let host = in_syntax(host, syntax);
    let set_host = format!("set <parameter> to {}", quote_value(&host));
    Some(match port {
        Some(port) => invalid_host_defect(
            text,
            problem,
            format!("{set_host}, and set `ipport` to `{port}`"),
        ),
        None if after_user != after_scheme => invalid_host_defect(
            text,
            problem,
            format!("{set_host}, and move the user name to `username`"),
        ),
        None if may_hide_host(&after_user[authority.len()..], after_scheme != text) => {
            invalid_host_defect(
                text,
                problem,
                "set <parameter> to a single host name or IP address",
            )
        }
        None => invalid_host_defect(text, problem, set_host).with_replacement(host),
    })
}

/// Returns whether the text after a host may be a second host, rather than a prefix length or the path of a URL.
fn may_hide_host(suffix: &str, is_url: bool) -> bool {
    suffix.contains('.') || (!is_url && suffix.contains(char::is_alphabetic))
}

/// Splits `host:22` and `[2001:db8::1]:22`. The end of a bare IPv6 address is not a port.
fn split_port(authority: &str) -> (&str, Option<u16>) {
    let split = authority.rsplit_once(':').and_then(|(host, port)| {
        let bracketed = host.strip_prefix('[').and_then(|it| it.strip_suffix(']'));
        let host = bracketed.or((!host.contains(':')).then_some(host))?;
        Some((host, Some(port.parse().ok()?)))
    });
    split.unwrap_or((authority, None))
}

fn check_bare_host(text: &str) -> Option<Defect> {
    const HELP: &str = "use a valid host name or IP address in <parameter>";
    if text.contains(':') {
        return check_ipv6(text);
    }
    if let Ok(address) = text.parse() {
        return check_unicast(text, address);
    }
    if text.contains('.') && text.chars().all(|c| c.is_ascii_digit() || c == '.') {
        return Some(check_nonstandard_ipv4(text));
    }
    if text.contains(['$', '{', '<']) {
        let help = "replace the placeholder in <parameter> with the host name or IP address";
        return Some(invalid_host_defect(
            text,
            "has a placeholder instead of a host",
            help,
        ));
    }

    let labels = text.strip_suffix('.').unwrap_or(text);
    let is_valid = |c: char| c.is_alphanumeric() || matches!(c, '-' | '_' | '.');
    let is_name = text.chars().all(is_valid)
        && !text.starts_with('-')
        && labels.split('.').all(|label| !label.is_empty());
    (!is_name).then(|| invalid_host_defect(text, "has an invalid host name", HELP))
}

/// Checks digits and dots that are not a standard dotted quad. The resolver accepts some of these (`inet_aton(3)`).
fn check_nonstandard_ipv4(text: &str) -> Defect {
    const HELP: &str =
        "give the address in <parameter> as four numbers from 0 to 255, without leading zeros";
    match short_ipv4(text) {
        Some(address) => {
            let problem =
                format!("has a non-standard IPv4 address: the agent will connect to {address}");
            Defect::fatal(DefectKind::Host, 0..text.len(), problem, HELP).not_fatal()
        }
        None => invalid_host_defect(text, "has an invalid IPv4 address", HELP),
    }
}

fn check_ipv6(text: &str) -> Option<Defect> {
    let (address, zone) = text.split_once('%').unwrap_or((text, ""));
    let Ok(address) = address.parse::<Ipv6Addr>() else {
        let help = "use a valid host name or IP address in <parameter>";
        return Some(invalid_host_defect(
            text,
            "has an invalid IPv6 address",
            help,
        ));
    };
    if address.is_unicast_link_local() && zone.is_empty() {
        let problem = "has a link-local address without an interface";
        return Some(invalid_host_defect(
            text,
            problem,
            "use one of the host's global addresses in <parameter>",
        ));
    }
    check_unicast(text, address.into())
}

fn check_unicast(text: &str, address: IpAddr) -> Option<Defect> {
    let is_broadcast = matches!(address, IpAddr::V4(address) if address.is_broadcast());
    (address.is_multicast() || is_broadcast).then(|| {
        let problem = "has a multicast or broadcast address";
        invalid_host_defect(
            text,
            problem,
            "use the address of a single host in <parameter>",
        )
    })
}
