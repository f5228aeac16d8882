//! Checks of ports, times and other numbers.

use super::{Defect, DefectKind};
use crate::facts;
use crate::value::{Scalar as _, Timeout};

/// Reports a port that is out of range, or that is the well-known port of a different service than `default`.
pub(super) fn check_port(text: &str, default: Option<u16>) -> Option<Defect> {
    let range = 0..text.len();
    let port = parse(text).and_then(|number| u16::try_from(number).ok());
    let Some(port) = port.filter(|port| *port > 0) else {
        return Some(Defect::fatal(
            DefectKind::Port,
            range,
            "specifies an invalid port, so the agent cannot connect",
            "use a port from 1 to 65535 in <parameter>",
        ));
    };

    let default = default.filter(|default| *default != port)?;
    let found = facts::service_on(port)?;
    let expected = facts::service_on(default)?;
    let defect = Defect::fatal(
        DefectKind::Port,
        range,
        format!("specifies port {port}, which is for {found}, but the agent uses {expected}"),
        format!("use port `{default}` in <parameter>"),
    );
    Some(defect.not_fatal().with_replacement(default.to_string()))
}

/// Finds a time that is not a whole number of seconds, or is below `minimum`.
pub(super) fn check_seconds(text: &str, minimum: i64) -> Option<Defect> {
    if parse(text).is_some_and(|seconds| seconds >= minimum) {
        return None;
    }
    let seconds = Timeout::read(text).ok().map(|it| it.milliseconds() / 1000);
    Some(match seconds.filter(|seconds| *seconds > 0) {
        Some(seconds) => rejected_value_defect(
            text,
            "is not a plain number of seconds",
            format!("set <parameter> to `{seconds}`"),
        )
        .with_replacement(seconds.to_string()),
        None => rejected_value_defect(
            text,
            "is not a valid number of seconds",
            format!("set <parameter> to a whole number ({minimum} or more), without a unit"),
        ),
    })
}

pub(super) fn check_count(text: &str) -> Option<Defect> {
    let is_valid = parse(text).is_some_and(|count| count > 0);
    let help = "set <parameter> to a whole number (1 or more)";
    (!is_valid).then(|| rejected_value_defect(text, "is not a positive number", help.to_owned()))
}

/// Reports a numeric ID used instead of a domain name.
pub(super) fn check_domain(text: &str) -> Option<Defect> {
    if !text.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let help = "set <parameter> to the domain's name or UUID; a TCP port belongs in `ipport`";
    let problem = "refers to the domain by number, but a domain's ID changes every time it starts";
    Some(Defect::fatal(DefectKind::Domain, 0..text.len(), problem, help).not_fatal())
}

fn rejected_value_defect(text: &str, problem: &str, help: String) -> Defect {
    let problem = format!("{problem}, so the agent refuses every action");
    Defect::fatal(DefectKind::Value, 0..text.len(), problem, help)
}

/// Parses a decimal number, or a hexadecimal one, which the agents of fence-virt also accept.
fn parse(text: &str) -> Option<i64> {
    match text.strip_prefix("0x") {
        Some(digits) => i64::from_str_radix(digits, 16).ok(),
        None => text.parse().ok(),
    }
}
