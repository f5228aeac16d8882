//! What follows each failure, from the files of a cluster.

use cib_model::{SourceFile, Version};

use super::DrillReport;
use crate::linter::load;

/// What follows each event, for every CIB among the files, in their order. None for a file that is no CIB, that cannot be read,
/// or that does not have all nodes, resources and constraints.
pub fn of_files(sources: &[SourceFile], pacemaker: Option<Version>) -> Vec<Option<DrillReport>> {
    let sources = sources.iter();
    let reports = sources.map(|source| load::of_file(source, pacemaker, DrillReport::new));
    reports.collect()
}
