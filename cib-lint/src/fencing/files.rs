//! How the nodes of a cluster are fenced, from its files.

use cib_model::input::{Companions, FileKind};
use cib_model::{Cluster, SourceFile, Version};

use super::FencingReport;
use crate::linter::load;

/// How the nodes of each CIB among the files of one cluster are fenced, in the order of the files. None for a file that is no
/// CIB, that cannot be read, or that lists no nodes.
///
/// Of several CIBs each is a cluster of its own, which the other files say nothing about.
pub fn of_files(sources: &[SourceFile], pacemaker: Option<Version>) -> Vec<Option<FencingReport>> {
    each(sources, pacemaker, FencingReport::new)
}

/// The same for pictures.
#[cfg(feature = "cli")]
pub(crate) fn of_files_to_be_shown(
    sources: &[SourceFile],
    pacemaker: Option<Version>,
) -> Vec<Option<FencingReport>> {
    each(sources, pacemaker, FencingReport::to_be_shown)
}

fn each(
    sources: &[SourceFile],
    pacemaker: Option<Version>,
    report: fn(&Cluster<'_>, &Companions<'_>) -> Option<FencingReport>,
) -> Vec<Option<FencingReport>> {
    let mut cibs = sources.iter().filter(|it| FileKind::is_read_as_cib(it));
    let beside = match (cibs.next(), cibs.next()) {
        (Some(_), None) => Companions::read(sources),
        _ => Companions::default(),
    };
    let reports = sources
        .iter()
        .map(|source| load::of_file(source, pacemaker, |cluster| report(cluster, &beside)));
    reports.collect()
}
