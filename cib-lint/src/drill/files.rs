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
