//! Predicts what applying a change does, for a lint with a baseline.

pub(crate) mod harms;
pub(crate) mod omission;

use std::collections::BTreeMap;

use cib_model::SourceFile;
use cib_model::input::FileKind;

use crate::compare::DiffReport;
use crate::linter::Linter;
use crate::linter::project::have_same_texts;
use crate::report::ids::ClusterId;

/// The comparison of each cluster whose files have changed.
pub(crate) type Predictions = BTreeMap<ClusterId, DiffReport>;

/// Compares the files of a cluster with its old ones. `None` if there are no old ones, or if they are the same.
pub(crate) fn predict(
    old: &[SourceFile],
    new: &[SourceFile],
    linter: &Linter,
) -> Option<DiffReport> {
    // A lone CIB was linted with the new related files.
    let mut files: Vec<_> = old.iter().collect();
    if matches!(old, [cib] if FileKind::is_read_as_cib(cib)) {
        files.extend(new.iter().filter(|file| !FileKind::is_read_as_cib(file)));
    }
    let sources: Vec<_> = files.into_iter().cloned().collect();
    if old.is_empty() || have_same_texts(&sources, new) {
        return None;
    }

    Some(DiffReport::within_budget(&sources, new, linter))
}
