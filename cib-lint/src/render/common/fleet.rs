//! One row for each cluster of a report that has several.

use std::cmp::Reverse;

use super::problems::{Problem, by_urgency, problems};
use super::summary::Totals;
use crate::linter::review::Review;

pub(crate) const HEADINGS: [&str; 6] = [
    "cluster",
    "file",
    "release",
    "fencing",
    "findings",
    "first problem",
];

/// The index of the file name in a row.
#[cfg(feature = "html")]
pub(crate) const FILE_COLUMN: usize = 1;

/// Returns the rows, worst first, or none for a single cluster.
pub(crate) fn rows(review: &Review) -> Vec<[String; 6]> {
    let is_cluster = |at: &usize| review.file_infos[*at].identity.label().is_some();
    let clusters: Vec<_> = (0..review.file_infos.len()).filter(is_cluster).collect();
    if clusters.len() < 2 {
        return Vec::new();
    }

    let mut by_cluster: Vec<Vec<Problem<'_>>> =
        review.file_infos.iter().map(|_| Vec::new()).collect();
    for problem in problems(&review.report) {
        for main_file in problem.first.clusters(&review.file_infos) {
            by_cluster[main_file].push(problem.clone());
        }
    }

    let mut rows = Vec::new();
    for at in clusters {
        let file_info = &review.file_infos[at];
        let problems = by_urgency(std::mem::take(&mut by_cluster[at]));
        let totals = Totals::of(&problems);
        let [release, fencing] = file_info
            .release_and_fencing
            .clone()
            .unwrap_or_else(|| ["not known"; 2].map(str::to_owned));
        let first = problems
            .first()
            .map(|problem| problem.by_consequence().0)
            .unwrap_or_default();
        let row = [
            file_info.identity.label().unwrap_or_default().to_owned(),
            review.cluster_title(at),
            release,
            fencing,
            totals.describe(),
            first,
        ];
        rows.push((
            (
                problems.is_empty(),
                problems.iter().map(Problem::urgency).min(),
                Reverse(totals.counts),
            ),
            row,
        ));
    }

    rows.sort();
    rows.into_iter().map(|(_, row)| row).collect()
}
