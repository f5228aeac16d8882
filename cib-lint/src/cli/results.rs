//! Lints all clusters of a run, and joins their reviews.

use std::ops::Range;

use cib_model::SourceFile;
use cib_model::internal::Play;

use crate::cli::parallel;
use crate::cli::settings::scope::{ClusterJob, SettingsScope};
use crate::linter::review::{Review, SplitPlay};
use crate::system::crash;

/// The findings of all clusters.
#[derive(Default)]
pub(super) struct LintResults {
    pub(super) review: Review,
    /// The source of each file of the report.
    pub(super) sources: Vec<SourceFile>,
    /// The index of the scope of each file of the report.
    pub(super) scope_of_file: Vec<usize>,
    /// The files that were linted together.
    jobs: Vec<Range<usize>>,
    /// The main file of the cluster of each of these files.
    main_files: Vec<usize>,
    plays: Vec<SplitPlay>,
}

impl LintResults {
    /// Previews the suggestions of the findings that are still open.
    pub(super) fn add_previews(&mut self, scopes: &[SettingsScope]) {
        // The proposals of a play refer to its joined text.
        self.swap_plays();
        let preview = |files: &Range<usize>| {
            let linter = &scopes[self.scope_of_file[files.start]].linter;
            let sources = &self.sources[files.clone()];
            linter.previews(&self.review, files.start, sources)
        };
        let previews = match &self.jobs[..] {
            [job] => vec![parallel::with_progress("previewing", || preview(job))],
            jobs => parallel::map(jobs, "clusters previewed", preview),
        };
        self.review
            .add_previews(previews.into_iter().flatten().collect());
        self.swap_plays();
    }

    /// Tries the fixes that the report offers, and calls those manual that `--fix` would reject.
    pub(super) fn verify_fixes(&mut self, scopes: &[SettingsScope]) {
        self.swap_plays();
        let refusals = parallel::map(&self.jobs, "clusters verified", |job| {
            let linter = &scopes[self.scope_of_file[job.start]].linter;
            let cluster = &self.sources[job.clone()];
            let refusals = job.clone().filter_map(|file| {
                Some((
                    file,
                    linter.refused_fixes(&self.review, file, &self.sources[file], cluster)?,
                ))
            });
            refusals.collect::<Vec<_>>()
        });
        for (file, refusals) in refusals.into_iter().flatten() {
            refusals.mark(&mut self.review, file);
        }
        self.swap_plays();
    }

    /// Returns the files that were linted as the cluster with this main file.
    pub(super) fn cluster(&self, main_file: usize) -> Vec<SourceFile> {
        let job = self.jobs.iter().find(|job| job.contains(&main_file));
        let files = job.cloned().unwrap_or_default();
        files
            .filter(|file| self.main_files[*file] == main_file)
            .map(|file| {
                let split = self.plays.iter().find(|split| split.owner == file);
                let source = split.map_or(&self.sources[file], |split| &split.joined);
                source.with_text(source.text())
            })
            .collect()
    }

    /// Reports a finding once that several plays have in the same file.
    pub(super) fn merge_repeated_findings(&mut self) {
        let plays = self
            .plays
            .iter()
            .filter_map(|split| Play::of(&split.joined));
        self.review.merge_repeated_findings(plays);
    }

    pub(super) fn plays(&self) -> impl Iterator<Item = &Play> {
        self.plays
            .iter()
            .filter_map(|split| Play::of(&split.joined))
    }

    fn swap_plays(&mut self) {
        for play in &mut self.plays {
            std::mem::swap(&mut self.sources[play.owner], &mut play.joined);
        }
    }
}

/// Lints all clusters. An `[[allow]]` entry that matches nothing in any of its clusters becomes a finding.
pub(super) fn lint_all(
    scopes: &[SettingsScope],
    mut jobs: Vec<ClusterJob<SourceFile>>,
) -> LintResults {
    if jobs.is_empty() {
        jobs.push(ClusterJob {
            scope: 0,
            files: Vec::new(),
        });
    }
    let review = |job: &ClusterJob<SourceFile>| {
        let linter = &scopes[job.scope].linter;
        crash::with_files(job.files.iter().map(SourceFile::name), || {
            linter.review_before_previews(&job.files)
        })
    };
    let reviews = match &jobs[..] {
        [job] => vec![parallel::with_progress("checking", || review(job))],
        jobs => parallel::map(jobs, "clusters checked", review),
    };

    let mut checked = LintResults::default();
    let mut unused: Vec<Option<Vec<usize>>> = vec![None; scopes.len()];
    for (job, mut review) in jobs.into_iter().zip(reviews) {
        let own = std::mem::take(&mut review.unused);
        match &mut unused[job.scope] {
            Some(unused) => unused.retain(|at| own.binary_search(at).is_ok()),
            first => *first = Some(own),
        }
        for source in &job.files {
            review.locate_unchecked_tasks(source);
        }
        checked.review.append(review);
        let first = checked.sources.len();
        if !job.files.is_empty() {
            checked.jobs.push(first..first + job.files.len());
        }
        checked
            .scope_of_file
            .extend(job.files.iter().map(|_| job.scope));
        checked.sources.extend(job.files);
    }

    checked.main_files = checked
        .review
        .file_infos
        .iter()
        .map(|file_info| file_info.main_file)
        .collect();
    checked.plays = checked.review.split_plays(&mut checked.sources);
    for play in &checked.plays {
        let scope = checked.scope_of_file[play.owner];
        checked
            .scope_of_file
            .extend(std::iter::repeat_n(scope, play.added_files));
    }

    for (at, (scope, unused)) in scopes.iter().zip(unused).enumerate() {
        let (Some(settings), Some(unused)) = (&scope.settings, unused) else {
            continue;
        };
        checked.review.unused = unused;
        checked.review.report_unused(&scope.linter, settings);
        if checked.review.report.files.len() > checked.sources.len() {
            checked.sources.push(settings.with_text(settings.text()));
            checked.scope_of_file.push(at);
        }
    }
    checked
}
