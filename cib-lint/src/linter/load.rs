//! The cluster that a file configures, in whatever words.

use cib_model::input::{FileKind, Translation};
use cib_model::{Cluster, SourceFile, Version, parse};

/// Works something out from the cluster. None for a file that is no CIB, and for one that cannot be read.
pub(crate) fn of_file<T>(
    source: &SourceFile,
    pacemaker: Option<Version>,
    ask: impl FnOnce(&Cluster<'_>) -> Option<T>,
) -> Option<T> {
    if !FileKind::is_read_as_cib(source) {
        return None;
    }
    let translation = Translation::of(source);
    let parsed = match &translation {
        Some(translation) => translation.parse(),
        None => parse(source),
    };
    ask(&Cluster::new(&parsed.ok()?, pacemaker))
}
