//! The calls with which a program lints the sources that it has in memory.

use cib_model::SourceFile;

use super::workers::InTurn;
use super::{Finished, Job, ReportOptions, Run, Scope};
use crate::change::Predictions;
use crate::compare::DiffReport;
use crate::linter::review::Review;
use crate::linter::suppress::baseline::{Baseline, InvalidBaseline};
use crate::linter::{Detail, Linter, whole};
use crate::report::gate::Gate;

impl Linter {
    /// Lints the files of one cluster: its CIB and related files, in any order. They are identified by content
    /// ([`FileKind`](cib_model::input::FileKind)). Never fails: a text that cannot be parsed produces a finding.
    ///
    /// If there are several CIBs, each is a separate cluster. The other files cannot be assigned to one of them, and
    /// are checked without a CIB. With `whole-cluster = true` in the settings, the crm sources whose names have the same folder
    /// are one CIB. The report always has one file for each source, in their order.
    ///
    /// With [`Config::standard`](crate::Config::standard), this is the lint of the command. [`Review::outcome`] tells whether it
    /// has passed.
    ///
    /// The fixes are tried on a copy. One that [`fix_in_cluster`](Self::fix_in_cluster) would reject with any safety is
    /// [`Safety::Manual`](crate::Safety::Manual). That work is limited unless [`Config::drill`](crate::Config::drill) is set; see
    /// [`ReportedFinding::is_fix_unverified`](crate::ReportedFinding::is_fix_unverified).
    pub fn review(&self, sources: &[SourceFile]) -> Review {
        self.review_with_detail(sources, Detail::All)
    }

    /// Like [`review`](Self::review), but skips the trials whose results the caller does not show. This exists for cib-gen.
    #[doc(hidden)]
    pub fn review_with_detail(&self, sources: &[SourceFile], detail: Detail) -> Review {
        run(sources, None, self, detail).review
    }
}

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
/// assert!(summary.starts_with(b"### cib-lint failed: `cib.crm`: `b` "));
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
        Ok(run(new, Some(baseline), linter, Detail::All))
    }

    /// Returns what applying the change does. Unlike `cib-lint diff`, it corrects the outages with the status of the new
    /// export, if that is newer. `None` if the files are the same, or if there is no old configuration.
    pub fn prediction(&self) -> Option<&DiffReport> {
        self.predictions.values().next()
    }
}

fn run(
    sources: &[SourceFile],
    baseline: Option<Baseline>,
    linter: &Linter,
    detail: Detail,
) -> ReviewedChange {
    let scopes = [Scope {
        linter,
        detail,
        settings: None,
        gate: Gate::default(),
    }];
    let linted = whole::joined(sources, linter.config());
    let jobs = [Job {
        scope: 0,
        files: linted.to_vec(),
    }];

    let mut run = Run::lint(&scopes, &jobs, Vec::new(), InTurn);
    if let Some(baseline) = baseline {
        run.apply_baseline(baseline, &|_, name| vec![name.to_owned()]);
    }
    let Finished {
        mut review,
        predictions,
        ..
    } = run.finish(ReportOptions::default());
    if linted.len() < sources.len() {
        review.order_like(sources, &linted);
    }
    ReviewedChange {
        review,
        predictions: predictions.unwrap_or_default(),
    }
}
