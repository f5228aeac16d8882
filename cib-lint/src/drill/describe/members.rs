//! The groups of the resources that the table names one by one: the row of the start has only the groups.

use foldhash::HashSet;

use super::node_event::MOST_NAMES;
use crate::drill::DrillReport;
use crate::drill::table::rows::Rows;
use crate::text::phrases::{name, short_list};

/// Of more groups, the rest is not told.
const MOST_GROUPS: usize = 10;

/// A sentence for each group of which the rows name members.
pub(in crate::drill) fn legend(report: &DrillReport, rows: &Rows) -> Vec<String> {
    let rows = rows.of_cluster.iter().chain(&rows.of_services);
    let texts = rows.flat_map(|row| row.follows.iter().map(|(it, _)| it).chain([&row.what]));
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
        let (named, group) = (short_list(&named, MOST_NAMES), name(&service.name));
        Some(format!("{named} {is} in the {cloned}group {group}."))
    });
    sentences.take(MOST_GROUPS).collect()
}
