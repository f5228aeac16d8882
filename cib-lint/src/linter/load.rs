//! Loads the cluster from a file in XML, crm or pcs syntax.

use cib_model::input::{FileKind, Translation};
use cib_model::{Cluster, SourceFile, Version, parse};

/// Parses a file and calls `compute` on its cluster. Returns `None` if the file is not a CIB, or cannot be parsed.
pub(crate) fn with_cluster<T>(
    source: &SourceFile,
    pacemaker: Option<Version>,
    compute: impl FnOnce(&Cluster<'_>) -> Option<T>,
) -> Option<T> {
    if !FileKind::is_read_as_cib(source) {
        return None;
    }
    let translation = Translation::of(source);
    let parsed = match &translation {
        Some(translation) => translation.parse(),
        None => parse(source),
    };
    compute(&Cluster::new(&parsed.ok()?, pacemaker))
}
