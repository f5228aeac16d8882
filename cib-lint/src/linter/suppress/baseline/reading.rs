//! Creates a baseline from a saved report, or from the review of an earlier configuration.

use cib_model::SourceFile;
use cib_model::input::{FileKind, Translation};
use cib_model::internal::Play;

use super::{Baseline, BaselineError, InvalidBaseline, SavedCluster, saved};
use crate::linter::known::{Form, KnownFindings};
use crate::linter::pairing::OldSide;
use crate::linter::review::Review;
use crate::linter::shared_machines::{self, Linted};
use crate::linter::{LintOptions, Linter, whole};
use crate::report::not_checked::Cause;
use crate::report::state::State;
use crate::text::sanitize::plain;

impl Baseline {
    /// Reads either kind of baseline, like `--baseline`: a saved JSON report, or the earlier files of one cluster.
    ///
    /// ```
    /// use cib_lint::{Baseline, Config, Linter, SourceFile};
    ///
    /// let old = "node 1: a\nnode 2: b\nproperty stonith-enabled=false\n";
    /// let linter = Linter::new(Config::standard());
    /// let mut review = linter.review(&[SourceFile::new("cib.crm", format!("# moved down\n{old}"))]);
    /// Baseline::read(&[SourceFile::new("cib.crm", old)], &linter)?.apply(&mut review);
    /// assert_eq!((review.report.worst(), review.known()), (None, 1));
    /// # Ok::<(), cib_lint::InvalidBaseline>(())
    /// ```
    pub fn read(files: &[SourceFile], linter: &Linter) -> Result<Self, InvalidBaseline> {
        Self::read_for(files, &[], linter)
    }

    /// Like [`read`](Self::read), for a run on the `current` files.
    pub(crate) fn read_for(
        files: &[SourceFile],
        current: &[SourceFile],
        linter: &Linter,
    ) -> Result<Self, InvalidBaseline> {
        if let [file] = files
            && let Some(saved) = Self::if_saved(file)
        {
            return saved;
        }

        let sources = whole::joined(files, linter.config()).into_owned();
        let current = whole::joined(current, linter.config());
        let mut review = Self::review_old(&sources, &Vec::from_iter(&*current), linter);
        shared_machines::report([Linted {
            review: &mut review,
            sources: &sources,
            linter,
        }]);
        let mut entries = review.not_checked.iter();
        match entries.find(|entry| entry.cause == Cause::Input) {
            Some(entry) => Err(InvalidBaseline::OtherFile(plain(&entry.file).into_owned())),
            None => Ok(Self::from_sources(&review, sources, OldSide::Files)),
        }
    }

    /// Lints the old files of a cluster. A lone CIB is linted with the related files among the `current` ones. Findings in
    /// those files may be new, so they are left out.
    pub(crate) fn review_old(
        old: &[SourceFile],
        current: &[&SourceFile],
        linter: &Linter,
    ) -> Review {
        let (cibs, related): (Vec<&SourceFile>, Vec<_>) = current
            .iter()
            .partition(|file| FileKind::is_read_as_cib(file));
        let ([cib], [_], None) = (old, &cibs[..], old.iter().find_map(Play::of)) else {
            return linter.lint(old, None, LintOptions::VERDICTS);
        };

        let all = [cib].into_iter().chain(related);
        let sources: Vec<_> = all.cloned().collect();
        let mut review = linter.lint(&sources, None, LintOptions::VERDICTS);
        // The findings in the related files still decide the core checks.
        for mut file in review.report.files.split_off(1) {
            for finding in file.findings_mut() {
                finding.state = State::Unlisted;
            }
            review.report.files[0]
                .all_findings
                .extend(file.all_findings);
        }
        review
    }

    /// Reads a saved report. Returns `None` if the file may be a configuration, which pcs prints as JSON too.
    pub(crate) fn if_saved(file: &SourceFile) -> Option<Result<Self, InvalidBaseline>> {
        let text = file.content();
        if !text.starts_with('{') {
            return None;
        }
        match Self::from_json(text) {
            Ok(baseline) => Some(Ok(baseline)),
            // A damaged report can quote crm and pcs commands.
            Err(_) if !text.contains("\"schema\"") && Translation::reads(file) => None,
            Err(reason) => Some(Err(InvalidBaseline::Report(
                plain(file.name()).into_owned(),
                reason,
            ))),
        }
    }

    /// Reads a saved JSON report.
    pub fn from_json(text: &str) -> Result<Self, BaselineError> {
        saved::read(text)
    }

    /// Creates a baseline from the review of an earlier configuration of one or several clusters.
    pub fn from_review(review: &Review) -> Self {
        let mut baseline = Self {
            side: OldSide::Files,
            ..Self::default()
        };
        for cluster in &review.clusters {
            baseline.clusters.push(SavedCluster {
                identity: cluster.identity.clone(),
                findings: KnownFindings::new(Form::Values),
                verdicts: Some(cluster.verdicts.clone()),
                ..SavedCluster::default()
            });
        }

        for results in review
            .core_checks()
            .chunk_by(|one, next| one.cluster == next.cluster)
        {
            let statuses: Vec<_> = results.iter().map(|result| result.outcome.status).collect();
            baseline.clusters[results[0].cluster.0].checks = statuses.try_into().ok();
        }

        for file in &review.report.files {
            let index = file.cluster.map(|id| id.0);
            if let Some(index) = index {
                baseline.clusters[index].files.push(file.name.clone());
            }
            if let Some(known) = baseline.findings_for(file, index) {
                known.add_file(file);
            }
        }
        baseline
    }

    /// Like [`from_review`](Self::from_review), with the files of the review in its order. They show what a change renames.
    pub(crate) fn from_sources(review: &Review, sources: Vec<SourceFile>, side: OldSide) -> Self {
        let mut baseline = Self {
            side,
            ..Self::from_review(review)
        };
        for (source, file) in sources.into_iter().zip(&review.report.files) {
            if let Some(id) = file.cluster {
                baseline.clusters[id.0].sources.push(source);
            }
        }
        baseline
    }
}
