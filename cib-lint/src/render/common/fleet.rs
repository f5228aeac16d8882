//! One row for each cluster of a report that has several.

use std::cmp::Reverse;

use cib_model::internal::StableSort as _;
use foldhash::HashMap;

use super::problems::{Problem, by_urgency, problems};
use super::summary::Totals;
use crate::linter::review::Review;
use crate::report::ids::ClusterId;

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
    rows_with_ids(review)
        .into_iter()
        .map(|(_, row)| row)
        .collect()
}

/// Like [`rows`], with the cluster of each.
pub(crate) fn rows_with_ids(review: &Review) -> Vec<(ClusterId, [String; 6])> {
    let mut clusters: Vec<_> = review.clusters_with_ids().collect();
    clusters.retain(|(_, cluster)| cluster.identity.label().is_some());
    if clusters.len() < 2 {
        return Vec::new();
    }

    let mut by_cluster: HashMap<_, Vec<Problem<'_>>> = HashMap::default();
    for problem in problems(&review.report) {
        for id in problem.first.clusters() {
            by_cluster.entry(*id).or_default().push(problem.clone());
        }
    }

    let mut rows = Vec::new();
    for (id, cluster) in clusters {
        let problems = by_urgency(by_cluster.remove(&id).unwrap_or_default());
        let totals = Totals::of(&problems);
        let [release, fencing] = cluster
            .release_and_fencing
            .clone()
            .unwrap_or_else(|| ["not known"; 2].map(str::to_owned));
        let first = problems
            .first()
            .map_or_default(|problem| problem.by_consequence().0);
        let row = [
            cluster.identity.label().unwrap_or_default().to_owned(),
            review.cluster_title(id),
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
            id,
        ));
    }

    rows.stable_sort();
    rows.into_iter().map(|(_, row, id)| (id, row)).collect()
}
