//! Creates a baseline from a saved report, or from the review of an earlier configuration.

use cib_model::SourceFile;
use cib_model::input::{FileKind, Translation};
use cib_model::internal::Play;
use foldhash::{HashMap, HashSet};

use super::{Baseline, BaselineError, InvalidBaseline, SavedCluster, saved};
use crate::linter::known::{Form, KnownFindings};
use crate::linter::pairing::OldSide;
use crate::linter::review::{FileInfo, Review};
use crate::linter::{Linter, whole};
use crate::report::Report;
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
        let review = Self::review_old(&sources, &Vec::from_iter(&*current), linter);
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
        let linter = linter.without_previews();
        let (cibs, related): (Vec<&SourceFile>, Vec<_>) = current
            .iter()
            .partition(|file| FileKind::is_read_as_cib(file));
        let ([cib], [_], None) = (old, &cibs[..], old.iter().find_map(Play::of)) else {
            return linter.open_review(old);
        };

        let all = [cib].into_iter().chain(related);
        let sources: Vec<_> = all.map(|file| file.with_text(file.text())).collect();
        let mut review = linter.open_review(&sources);
        // The findings in the related files still decide the core checks.
        for mut file in review.report.files.split_off(1) {
            for finding in file.findings_mut() {
                finding.state = State::Unlisted;
            }
            review.report.files[0]
                .all_findings
                .extend(file.all_findings);
        }
        review.file_infos.truncate(1);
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
        let mut baseline = Self::from_files(&review.report, &review.file_infos);
        let main_files = review
            .file_infos
            .iter()
            .map(|file_info| file_info.main_file);
        let mut seen = HashSet::default();
        let main_files = main_files.filter(|file| seen.insert(*file));

        let results = review.core_checks();
        let statuses: HashMap<_, _> = results
            .chunk_by(|one, next| one.file == next.file)
            .map(|own| {
                (
                    own[0].file,
                    own.iter()
                        .map(|result| result.outcome.status)
                        .collect::<Vec<_>>(),
                )
            })
            .collect();
        for (cluster, main_file) in baseline.clusters.iter_mut().zip(main_files) {
            cluster.checks = statuses
                .get(&main_file)
                .and_then(|own| own[..].try_into().ok());
            cluster.verdicts = Some(review.verdicts(main_file).to_vec());
        }
        baseline
    }

    /// Like [`from_review`](Self::from_review), with the files of the review in its order. They show what a change renames.
    pub(crate) fn from_sources(review: &Review, sources: Vec<SourceFile>, side: OldSide) -> Self {
        let mut baseline = Self {
            side,
            ..Self::from_review(review)
        };
        let mut indexes = HashMap::default();
        for (source, file_info) in sources.into_iter().zip(&review.file_infos) {
            let next = indexes.len();
            let index = *indexes.entry(file_info.main_file).or_insert(next);
            baseline.clusters[index].sources.push(source);
        }
        baseline
    }

    fn from_files(report: &Report, file_infos: &[FileInfo]) -> Self {
        let mut baseline = Self {
            side: OldSide::Files,
            ..Self::default()
        };

        let mut by_main_file = HashMap::default();
        for (at, file) in report.files.iter().enumerate() {
            let file_info = file_infos.get(at);
            let main_file = file_info.map_or(0, |it| it.main_file);
            let cluster = *by_main_file.entry(main_file).or_insert_with(|| {
                let identity = file_infos.get(main_file).map(|it| it.identity.clone());
                baseline.clusters.push(SavedCluster {
                    identity: identity.unwrap_or_default(),
                    findings: KnownFindings::new(Form::Values),
                    ..SavedCluster::default()
                });
                baseline.clusters.len() - 1
            });
            baseline.clusters[cluster].files.push(file.name.clone());

            if let Some(known) = baseline.findings_for(file, Some(cluster)) {
                known.add_file(file, file_info);
            }
        }
        baseline
    }
}
