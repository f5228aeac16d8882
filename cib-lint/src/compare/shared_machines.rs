//! Finds the machines and disks that a change lets a cluster share with another.

use cib_model::SourceFile;

use super::Consequence;
use super::consequences::findings::{Unmatched, only_in};
use crate::linter::analysis::free_xml_trees;
use crate::linter::review::Review;
use crate::linter::shared_machines::{self, Linted};
use crate::linter::{Config, LintOptions, Linter};
use crate::report::mistake::Renames;

/// A cluster of the new side.
pub(crate) struct Versions<'v> {
    /// Empty if the change adds the cluster.
    pub(crate) old: &'v [SourceFile],
    pub(crate) new: &'v [SourceFile],
    /// `None` if the cluster gets no report, and only shows which machines are taken.
    pub(crate) config: Option<&'v Config>,
}

/// Returns the new findings of each cluster.
pub(crate) fn new_findings(clusters: &[Versions<'_>]) -> Vec<Vec<Consequence>> {
    let nothing = || vec![Vec::new(); clusters.len()];
    if clusters.iter().all(|cluster| cluster.config.is_none()) {
        return nothing();
    }

    let mut linters = Vec::new();
    for cluster in clusters {
        let mut config = cluster.config.cloned().unwrap_or_default();
        let is_wanted = cluster.config.is_some();
        config
            .rules
            .retain(|rule| is_wanted && shared_machines::compares_clusters(rule));
        linters.push(Linter::new(config));
    }

    let new = lint(clusters.iter().map(|cluster| cluster.new), &linters);
    if new.iter().all(|review| review.report.worst().is_none()) {
        return nothing();
    }

    let old = lint(clusters.iter().map(|cluster| cluster.old), &linters);
    let mut all = Vec::new();
    for (new, old) in new.iter().zip(&old) {
        let appeared = only_in(new, old, &Renames::default(), None);
        all.push(appeared.iter().map(Unmatched::describe).collect());
    }
    all
}

fn lint<'s>(clusters: impl Iterator<Item = &'s [SourceFile]>, linters: &[Linter]) -> Vec<Review> {
    let mut jobs = Vec::new();
    for (sources, linter) in clusters.zip(linters) {
        let review = linter.lint(sources, None, LintOptions::FINDINGS);
        free_xml_trees(sources);
        jobs.push((review, sources, linter));
    }
    shared_machines::report(jobs.iter_mut().map(|(review, sources, linter)| Linted {
        review,
        sources,
        linter,
    }));
    jobs.into_iter().map(|(review, ..)| review).collect()
}
