//! Parses crmsh's messages about agents.

use std::collections::BTreeSet;

use crate::crmsh::issue::{Issue, Kind};

/// A crmsh message about an element, identified by its id, or about an agent.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Complaint {
    pub(crate) about: String,
    pub(crate) issue: Issue,
}

/// Each kind of message, with the text before and after the name that it reports (crmsh 4.4.1: `ra.py`,
/// `cibconfig.py`).
const MESSAGE_PATTERNS: [(Kind, &str, &str); 10] = [
    (
        Kind::ParameterMissing,
        ": required parameter \"",
        "\" not defined",
    ),
    (Kind::ParameterUnknown, ": parameter \"", "\" is not known"),
    (
        Kind::ValueShared,
        " violate uniqueness for parameter \"",
        "\": ",
    ),
    (
        Kind::ActionUnknown,
        ": action '",
        "' not found in Resource Agent meta-data",
    ),
    (
        Kind::IntervalZero,
        ": interval in ",
        " should be larger than 0",
    ),
    (Kind::IntervalRepeated, ": interval in ", " must be unique"),
    (
        Kind::IntervalGiven,
        ": Specified interval for ",
        ", it must be 0",
    ),
    (
        Kind::TimeoutLow,
        ": specified timeout ",
        " is smaller than the advised ",
    ),
    (
        Kind::DefaultTimeoutLow,
        ": default timeout ",
        " is smaller than the advised ",
    ),
    (Kind::AgentUnknown, "", ": no such resource agent"),
];

/// Messages to skip: duplicates, and those from `crm_verify`, which have their own test.
const IGNORED_MESSAGES: [&str; 3] = ["got no meta-data, does this RA exist?", "crm_verify: ", "("];

/// Parses crmsh's output into distinct complaints.
///
/// # Panics
///
/// If a message is not recognized.
pub(crate) fn parse_complaints(output: &str) -> BTreeSet<Complaint> {
    output.lines().flat_map(parse_line).collect()
}

fn parse_line(line: &str) -> Vec<Complaint> {
    let line = without_colours(line);
    let text = ["ERROR: ", "WARNING: "]
        .iter()
        .find_map(|level| line.strip_prefix(level))
        .unwrap_or(&line);
    if text.is_empty()
        || IGNORED_MESSAGES
            .iter()
            .any(|frame| text.starts_with(frame) || text.ends_with(frame))
    {
        return Vec::new();
    }
    let known = MESSAGE_PATTERNS.iter().find_map(|(kind, before, after)| {
        let (about, rest) = text.split_once(before)?;
        let (name, _) = rest.split_once(after)?;
        Some((*kind, about, name))
    });
    let (kind, about, name) = known
        .ok_or_else(|| format!("crmsh says what is not known: {text}"))
        .unwrap();
    let name = match kind {
        // `TIMEOUT for OPERATION`, `OPERATION is INTERVAL`
        Kind::TimeoutLow | Kind::DefaultTimeoutLow => name.rsplit_once(" for ").unwrap().1,
        Kind::IntervalGiven => name.split_once(" is ").unwrap().0,
        _ => name,
    };
    let about = match kind {
        Kind::AgentUnknown => name,
        Kind::ValueShared => about.strip_prefix("Resources ").unwrap(),
        _ => about,
    };
    let complaint = |about: &str| Complaint {
        about: about.to_owned(),
        issue: Issue::new(kind, name),
    };
    about.split(',').map(complaint).collect()
}

fn without_colours(line: &str) -> String {
    let mut parts = line.split('\u{1b}');
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |plain, part| {
        plain + part.split_once('m').map_or("", |(_, rest)| rest)
    })
}
