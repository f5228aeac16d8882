//! Builds drill reports directly from source files.

use cib_model::{SourceFile, Version};

use super::DrillReport;
use crate::linter::load;

/// Returns the drill report for each file, in order. An entry is `None` if the file is not a CIB, cannot be parsed, or
/// lacks nodes, resources or constraints.
pub fn of_files(sources: &[SourceFile], pacemaker: Option<Version>) -> Vec<Option<DrillReport>> {
    let sources = sources.iter();
    let reports = sources.map(|source| load::with_cluster(source, pacemaker, DrillReport::new));
    reports.collect()
}

/// Like [`of_files`], but an entry is also `None` if its simulation would slow down the lint of `clusters` clusters.
#[cfg(feature = "cli")]
pub(crate) fn quick_reports(
    sources: &[SourceFile],
    pacemaker: Option<Version>,
    clusters: usize,
) -> Vec<Option<DrillReport>> {
    let cibs = sources
        .iter()
        .filter(|it| cib_model::input::FileKind::is_read_as_cib(it));
    let clusters = clusters * cibs.count();
    let reports = sources
        .iter()
        .map(|source| load::with_cluster(source, pacemaker, |it| DrillReport::quick(it, clusters)));
    reports.collect()
}
