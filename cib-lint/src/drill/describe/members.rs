//! The legend that maps members to their groups. Failure rows name members, but the start row names only groups.

use foldhash::HashSet;

use super::node_event::MAX_NAMES;
use crate::drill::DrillReport;
use crate::drill::table::rows::Rows;
use crate::text::phrases::{name, short_list};

/// The maximum number of groups in the legend.
const MAX_GROUPS: usize = 10;

/// Returns a sentence for each group whose members appear in the rows.
pub(in crate::drill) fn legend(report: &DrillReport, rows: &Rows) -> Vec<String> {
    let rows = rows.cluster_rows.iter().chain(&rows.service_rows);
    let texts = rows.flat_map(|row| row.outcome.iter().map(|(it, _)| it).chain([&row.label]));
    let words: HashSet<_> = texts.flat_map(|it| it.split([' ', ',', ';'])).collect();
    let sentences = report.services.iter().filter_map(|service| {
        let members = service.resources.iter().filter(|it| **it != service.name);
        let named: Vec<_> = members
            .filter(|it| words.contains(it.as_str()))
            .cloned()
            .collect();
        let is = match named.len() {
            0 => return None,
            1 => "is",
            _ => "are",
        };
        let cloned = if service.is_clone { "cloned " } else { "" };
        let (named, group) = (short_list(&named, MAX_NAMES), name(&service.name));
        Some(format!("{named} {is} in the {cloned}group {group}."))
    });
    sentences.take(MAX_GROUPS).collect()
}
