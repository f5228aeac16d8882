//! Builds fencing reports directly from source files.

use cib_model::input::{Companions, FileKind};
use cib_model::{Cluster, SourceFile, Version};

use super::FencingReport;
use crate::linter::load;

/// Returns the fencing report for each file of a cluster, in order. An entry is `None` if the file is not a CIB, cannot
/// be parsed, or lists no nodes.
///
/// If there are several CIBs, each is a separate cluster, and the related files are ignored.
pub fn of_files(sources: &[SourceFile], pacemaker: Option<Version>) -> Vec<Option<FencingReport>> {
    build_reports(sources, pacemaker, FencingReport::new)
}

/// Like [`of_files`], but with the shortened node lists that are enough for pictures.
#[cfg(feature = "cli")]
pub(crate) fn display_reports(
    sources: &[SourceFile],
    pacemaker: Option<Version>,
) -> Vec<Option<FencingReport>> {
    build_reports(sources, pacemaker, FencingReport::for_display)
}

fn build_reports(
    sources: &[SourceFile],
    pacemaker: Option<Version>,
    report: fn(&Cluster<'_>, &Companions<'_>) -> Option<FencingReport>,
) -> Vec<Option<FencingReport>> {
    let mut cibs = sources.iter().filter(|it| FileKind::is_read_as_cib(it));
    let companions = match (cibs.next(), cibs.next()) {
        (Some(_), None) => Companions::read(sources),
        _ => Companions::default(),
    };
    let reports = sources.iter().map(|source| {
        load::with_cluster(source, pacemaker, |cluster| report(cluster, &companions))
    });
    reports.collect()
}
