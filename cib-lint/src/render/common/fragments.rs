//! Sums up what was not checked in the fragments of a folder, such as scripts and guides, which all lack the same.

use std::collections::BTreeSet;

use cib_model::text::truncated_list;

use crate::linter::core_checks::CoreResult;
use crate::linter::review::Review;
use crate::report::core_reason::{DECLARE, QUERY};
use crate::report::ids::ClusterId;
use crate::report::not_checked::{Cause, NotChecked, Topic};

/// The maximum number of files that the summary names.
const MAX_FILES: usize = 2;

/// The clusters whose files define only a part of them. Empty unless there are several.
#[derive(Default)]
pub(crate) struct Fragments(BTreeSet<ClusterId>);

impl Fragments {
    pub(crate) fn of(review: &Review) -> Self {
        let entries = review
            .not_checked
            .iter()
            .filter(|entry| is_about_missing_part(entry));
        let mut clusters: BTreeSet<_> = entries.filter_map(|entry| entry.cluster).collect();

        let results = review.core_checks().into_iter();
        clusters.extend(
            results
                .filter(|result| result.outcome.is_excerpt())
                .map(|result| result.cluster),
        );

        if clusters.len() < 2 {
            return Self::default();
        }
        Self(clusters)
    }

    /// Returns whether the summary replaces an entry.
    pub(crate) fn cover_entry(&self, entry: &NotChecked) -> bool {
        is_about_missing_part(entry) && entry.cluster.is_some_and(|id| self.0.contains(&id))
    }

    /// Returns whether the summary replaces the result of a core check.
    pub(crate) fn cover_result(&self, result: &CoreResult) -> bool {
        self.0.contains(&result.cluster) && result.outcome.is_undecided()
    }

    /// Returns the one entry for all fragments, located in the first.
    pub(crate) fn summary(&self, review: &Review) -> Option<NotChecked> {
        let files = self.0.iter().map(|id| review.main_file(*id));
        let names: Vec<_> = files.map(|file| file.name.as_str()).collect();
        let first = *names.first()?;
        let message = format!(
            "the fencing, quorum and other settings that {} partial configurations leave out ({})",
            names.len(),
            truncated_list(names.iter().copied(), MAX_FILES)
        );
        let is_crm_file = |result: &CoreResult| result.outcome.basis.needs_whole_cluster;
        let help = if review.core_checks().iter().any(is_crm_file) {
            DECLARE
        } else {
            QUERY
        };
        Some(NotChecked {
            help: Some(help.to_owned()),
            ..NotChecked::new(Cause::Excerpt, first, message)
        })
    }
}

/// Returns the entries of [`Review::skipped`], with one for all fragments.
pub(crate) fn skipped(review: &Review) -> Vec<NotChecked> {
    let fragments = Fragments::of(review);
    let mut entries: Vec<_> = review.unreported().into_iter().cloned().collect();
    entries.retain(|entry| !fragments.cover_entry(entry));

    let mut results = review.core_checks();
    results.retain(|result| !fragments.cover_result(result));
    entries.extend(review.undecided_among(results));
    entries.extend(fragments.summary(review));
    entries
}

fn is_about_missing_part(entry: &NotChecked) -> bool {
    matches!(
        (entry.cause, entry.topic),
        (Cause::Excerpt, Topic::Remainder | Topic::Fencing) | (Cause::Nodes, Topic::General)
    )
}
