//! The objects of a finding that stands for several.

use cib_model::text::{prose_list, quote_value, truncated_list};
use cib_rules::Subject;
use foldhash::HashSet;

use super::ReportedFinding;
use super::record::Record;

const MAX_NAMES: usize = 6;

/// Returns all objects that a finding affects, each with its degree. One about the whole cluster or file has none.
pub(crate) fn affected<'f>(
    finding: &'f ReportedFinding,
    record: Option<&'f Record>,
) -> Vec<(&'f Subject, u64)> {
    match record {
        Some(record) if !record.affected.is_empty() => record
            .affected
            .iter()
            .map(|affected| (&affected.object, affected.degree))
            .collect(),
        _ if finding.subject.id.is_empty() => Vec::new(),
        _ => vec![(&finding.subject, 0)],
    }
}

/// Appends the objects to a message, as in "... (new for `b` and `c`)".
pub(crate) fn with_open_objects(message: &str, label: &str, ids: &[String]) -> String {
    format!("{message} ({label} {})", quoted_names(ids))
}

/// Lists the first few names, in backticks.
pub(crate) fn quoted_names(ids: &[String]) -> String {
    let names = ids.iter().map(|id| quote_value(id));
    if ids.len() <= MAX_NAMES {
        return prose_list(names, "and");
    }
    truncated_list(names, MAX_NAMES)
}

/// Where the fencing did not work before a change.
#[derive(Debug, Clone, Default)]
pub(crate) struct FencingGaps {
    /// Whether any node lacked a working device.
    pub(crate) exist: bool,
    /// Whether all did.
    pub(crate) are_everywhere: bool,
    /// The names of these nodes, and the ids of their devices.
    pub(crate) objects: HashSet<String>,
    /// The nodes for which the files did not show it.
    pub(crate) unknown_nodes: HashSet<String>,
}
