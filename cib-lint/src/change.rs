//! The review of a change: what it adds to the findings, and what applying it does.

pub(crate) mod harms;

use std::collections::BTreeMap;

use cib_model::SourceFile;
use cib_model::input::FileKind;

use crate::compare::DiffReport;
use crate::linter::Linter;
use crate::linter::project::have_same_texts;
use crate::linter::review::Review;
use crate::linter::suppress::baseline::{Baseline, InvalidBaseline, NewFiles};

/// The comparison of each cluster whose files have changed, by the index of its main file.
pub(crate) type Predictions = BTreeMap<usize, DiffReport>;

/// The review of a change to one cluster, as `cib-lint --baseline` makes it.
///
/// ```
/// use cib_lint::{Config, Gate, Linter, Outcome, ReviewedChange, SourceFile, render};
///
/// let old = "node 1: a\nnode 2: b\nprimitive st stonith:fence_xvm params pcmk_host_list=\"a b\"\n";
/// let new = old.replace("a b", "a");
/// let (old, new) = (SourceFile::new("cib.crm", old), SourceFile::new("cib.crm", new));
/// let change = ReviewedChange::new(&[old], &[new], &Linter::new(Config::standard()))?;
/// assert_eq!(change.review.outcome(Gate::default()), Outcome::Failed);
///
/// let mut summary = Vec::new();
/// render::markdown_change(&change, Gate::default(), &mut summary)?;
/// assert!(summary.starts_with(b"### cib-lint failed: `b` "));
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Debug)]
#[non_exhaustive]
pub struct ReviewedChange {
    /// The lint of the new files, without the findings that the old ones have too, and with the predicted outages.
    pub review: Review,
    pub(crate) predictions: Predictions,
}

impl ReviewedChange {
    /// Reviews the change from the `old` files of a cluster to the `new` ones.
    ///
    /// `old` can also be a saved JSON report, for which nothing is predicted. If it is a CIB alone, it is checked with the
    /// related files of `new`.
    pub fn new(
        old: &[SourceFile],
        new: &[SourceFile],
        linter: &Linter,
    ) -> Result<Self, InvalidBaseline> {
        let baseline = Baseline::read_for(old, new, linter)?;
        let mut review = linter.open_review(new);
        let main_files: Vec<_> = review
            .file_infos
            .iter()
            .map(|file_info| file_info.main_file)
            .collect();
        let sources = |main_file: usize| -> Vec<_> {
            let own = new
                .iter()
                .zip(&main_files)
                .filter(|(_, main)| **main == main_file);
            own.map(|(source, _)| source.with_text(source.text()))
                .collect()
        };
        let run = NewFiles {
            names: &|_, name| vec![name.to_owned()],
            sources: &sources,
        };
        let old_files = baseline.apply_to(&mut review, &run);
        review.add_previews(linter.previews(&review, 0, new));

        let mut predictions = Predictions::new();
        for (main_file, old) in old_files {
            let new = &sources(main_file);
            if let Some(prediction) = predict(&old, new, linter) {
                review.add_harms(main_file, harms::review(&prediction, new, linter));
                predictions.insert(main_file, prediction);
            }
        }
        Ok(Self {
            review,
            predictions,
        })
    }

    /// Returns what applying the change does, as `cib-lint diff` reports it. `None` if the files are the same, or if there
    /// is no old configuration.
    pub fn prediction(&self) -> Option<&DiffReport> {
        self.predictions.values().next()
    }
}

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
    let sources: Vec<_> = files
        .into_iter()
        .map(|file| file.with_text(file.text()))
        .collect();
    if old.is_empty() || have_same_texts(&sources, new) {
        return None;
    }

    Some(DiffReport::within_budget(&sources, new, linter))
}
