//! The steps of a lint of any number of clusters, in their order. The command, the library and the web page all go through [`Run`].
//!
//! 1. [`Run::lint`] has the [linter](crate::linter) run the rules, judge the nodes, and apply the allows. It then compares the
//!    clusters, for machines that two of them fence, and disks that two of them mount.
//! 2. [`Run::apply_baseline`] sets the known findings aside. Without a baseline, the caller skips this step.
//! 3. [`Run::finish`] tries the suggested commands and the fixes on a copy, within a budget. A help then gets its command and
//!    effect, and a fix that `--fix` would reject becomes manual. If a baseline has the old files, the outages that `diff`
//!    predicts are added. The result is final: the caller only writes it.

mod cluster_table;
mod files;
mod library;
mod workers;

use cib_model::SourceFile;
pub(crate) use files::{Job, RunFiles, Scope};
pub use library::ReviewedChange;
pub(crate) use workers::{Step, Workers};

use crate::change::{Predictions, harms, omission, predict};
use crate::linter::LintOptions;
use crate::linter::analysis::{LoadedFile, free_xml_trees};
use crate::linter::review::Review;
use crate::linter::review::plays::locate_in_parts;
use crate::linter::shared_machines::{self, Linted};
use crate::linter::suppress::baseline::{Baseline, ComparedFiles, NewFiles, OldFiles};
use crate::report::not_checked::NotChecked;

/// A lint of any number of clusters that has its findings, and can still get baselines.
pub(crate) struct Run<'r, W> {
    review: Review,
    files: RunFiles<'r>,
    /// `None` until a baseline is applied.
    old_files: Option<OldFiles>,
    /// The CIB of a run with one job. With more, each step reads its CIB again, so that the memory does not grow with them.
    loaded: Option<LoadedFile>,
    workers: W,
}

/// What the command knows about a run as a whole. A library call uses the default.
#[derive(Debug, Clone, Default)]
pub(crate) struct ReportOptions {
    /// The phrase for the CIB of `--live`, if that is among the files.
    pub(crate) live_name: Option<String>,
    /// Whether no finding fails the run, as with `--exit-zero`.
    pub(crate) is_tolerated: bool,
    pub(crate) hides_infos: bool,
    /// Whether a format shows the release and the fencing of each cluster in a table.
    pub(crate) has_cluster_table: bool,
}

/// The result of a [`Run`].
pub(crate) struct Finished<'r> {
    pub(crate) review: Review,
    #[cfg_attr(
        not(feature = "cli"),
        allow(dead_code, reason = "a library call has its sources")
    )]
    pub(crate) files: RunFiles<'r>,
    /// `None` without a baseline.
    pub(crate) predictions: Option<Predictions>,
}

impl<'r, W: Workers> Run<'r, W> {
    /// Lints all jobs. `not_checked` has the input that the caller could not read, which the review lists first.
    pub(crate) fn lint(
        scopes: &'r [Scope<'r>],
        jobs: &'r [Job],
        not_checked: Vec<NotChecked>,
        workers: W,
    ) -> Self {
        let results = workers.map(Step::Lint, jobs, |job| {
            let Scope { linter, detail, .. } = scopes[job.scope];
            let options = LintOptions::VERDICTS.with_detail(detail);
            workers.with_files(&job.files, || {
                let loaded = linter.load(&job.files);
                let review = linter.lint(&job.files, loaded.as_ref(), options);
                if jobs.len() == 1 {
                    return (review, loaded);
                }
                free_xml_trees(&job.files);
                (review, None)
            })
        });
        let (mut reviews, mut loaded): (Vec<_>, Vec<_>) = results.into_iter().unzip();
        let linted = jobs.iter().zip(&mut reviews).map(|(job, review)| Linted {
            review,
            sources: &job.files,
            linter: scopes[job.scope].linter,
        });
        shared_machines::report(linted);

        let mut review = Review {
            not_checked,
            ..Review::default()
        };
        // An `[[allow]]` entry is unused if it matches nothing in any cluster of its scope.
        let mut unused: Vec<Option<Vec<usize>>> = vec![None; scopes.len()];
        for (job, mut own) in jobs.iter().zip(reviews) {
            let unused_here = std::mem::take(&mut own.unused_allows);
            match &mut unused[job.scope] {
                Some(unused) => unused.retain(|at| unused_here.binary_search(at).is_ok()),
                first => *first = Some(unused_here),
            }
            for source in &job.files {
                locate_in_parts(&mut own.not_checked, source);
            }
            for file in &mut own.report.files {
                file.gate = scopes[job.scope].gate;
            }
            review.append(own);
        }

        let mut files = RunFiles::split(scopes, jobs, &mut review);
        for (index, (scope, unused)) in scopes.iter().zip(unused).enumerate() {
            review.unused_allows = unused.unwrap_or_default();
            if let Some(settings) = scope.settings {
                review.report_unused(scope.linter, settings);
                if let Some(file) = review.report.files.get_mut(files.list().len()) {
                    file.gate = scope.gate;
                    files.push_settings(settings, index);
                }
            }
        }
        Self {
            review,
            files,
            old_files: None,
            loaded: loaded.pop().flatten(),
            workers,
        }
    }

    #[cfg(feature = "cli")]
    pub(crate) fn review(&self) -> &Review {
        &self.review
    }

    /// Returns the record of what was not checked, for what only the caller knows about its input.
    #[cfg(feature = "cli")]
    pub(crate) fn not_checked_mut(&mut self) -> &mut Vec<NotChecked> {
        &mut self.review.not_checked
    }

    #[cfg(feature = "cli")]
    pub(crate) fn files(&self) -> &RunFiles<'r> {
        &self.files
    }

    /// Sets the findings aside that a baseline has. `names` is described at [`NewFiles::names`].
    pub(crate) fn apply_baseline(
        &mut self,
        baseline: Baseline,
        names: &dyn Fn(usize, &str) -> Vec<String>,
    ) {
        let new_files = NewFiles {
            names,
            sources: &|cluster| self.files.sources_of(cluster),
            linter: &|file| Some(self.files.linter_of(file)),
        };
        let mut old_files = baseline.apply_to(&mut self.review, &new_files);
        self.old_files
            .get_or_insert_default()
            .append(&mut old_files);
    }

    /// Runs the steps that are only worth their cost for the findings that are still open.
    pub(crate) fn finish(mut self, options: ReportOptions) -> Finished<'r> {
        self.add_previews();
        self.verify_fixes();
        self.loaded = None;
        let predictions = self.old_files.take().map(|old| self.predict(old));

        if options.has_cluster_table {
            self.describe_clusters();
        }

        let review = &mut self.review;
        review.live_name = options.live_name;
        review.is_tolerated = options.is_tolerated;
        review.merge_repeated_findings(self.files.plays());
        review.report.update_effective_severities();
        if options.hides_infos {
            review.hide_infos();
        }
        Finished {
            review: self.review,
            files: self.files,
            predictions,
        }
    }

    /// Adds the command and the effect of each suggestion to its help.
    fn add_previews(&mut self) {
        let jobs = self.files.jobs();
        let previews = self.workers.map(Step::Preview, &jobs, |job| {
            let loaded = self.loaded.as_ref();
            let previews = job.linter.previews(
                &self.review,
                job.first_file,
                job.sources,
                loaded,
                job.detail,
            );
            self.end_step(job.sources);
            previews
        });
        self.review
            .add_previews(previews.into_iter().flatten().collect());
    }

    /// Tries the fixes that the report offers, and calls those manual that `--fix` would reject.
    fn verify_fixes(&mut self) {
        let jobs = self.files.jobs();
        let refusals = self.workers.map(Step::Verify, &jobs, |job| {
            let mut refusals = Vec::new();
            for (file, source) in (job.first_file..).zip(job.sources) {
                let refused = job.linter.refused_fixes(
                    &self.review,
                    file,
                    source,
                    job.sources,
                    self.loaded.as_ref(),
                    job.detail,
                );
                refusals.extend(refused.map(|refused| (file, refused)));
            }
            self.end_step(job.sources);
            refusals
        });
        for (file, refusals) in refusals.into_iter().flatten() {
            refusals.mark(&mut self.review.report.files[file]);
        }
    }

    /// Frees what a step has parsed for one of several jobs.
    fn end_step(&self, sources: &[SourceFile]) {
        if self.files.has_several_jobs() {
            free_xml_trees(sources);
        }
    }

    fn describe_clusters(&mut self) {
        let mut by_file = Vec::new();
        for job in self.files.jobs() {
            by_file.extend(cluster_table::releases_and_fencing(
                job.sources,
                job.linter.config(),
            ));
        }
        for cluster in &mut self.review.clusters {
            cluster.release_and_fencing = by_file[cluster.main_file].take();
        }
    }

    /// Predicts what the change does to each cluster whose files differ, and adds its harms to the review.
    fn predict(&mut self, old_files: OldFiles) -> Predictions {
        let old_files = Vec::from_iter(old_files);
        let reports = self.workers.map(
            Step::Predict,
            &old_files,
            |(id, ComparedFiles { old, joined })| {
                let new = joined.clone().unwrap_or_else(|| self.files.sources_of(*id));
                let linter = self.files.linter_of(self.review.cluster(*id).main_file);
                let prediction = predict(old, &new, linter);
                free_xml_trees(old.iter().chain(&new));
                Some((*id, prediction?))
            },
        );
        let predictions: Predictions = reports.into_iter().flatten().collect();

        let unpredicted = omission::without_old_files(&self.review);
        self.review.not_checked.extend(unpredicted);
        for (&id, prediction) in &predictions {
            let omitted = omission::entries(prediction, &self.review, id);
            self.review.not_checked.extend(omitted);

            let main_file = self.review.cluster(id).main_file;
            let sources = self.files.sources_of(id);
            let mut harms = harms::review(prediction, &sources, self.files.linter_of(main_file));
            let parts = harms.split_plays(&Vec::from_iter(&sources));
            for (part, index) in self.review.add_harms(id, harms) {
                let source = SourceFile::clone(&parts[part]);
                self.files.insert_part(index, source, main_file);
            }
        }
        predictions
    }
}
