//! The input of a run, and the files of its report.
//!
//! They differ where a source joins several files, as for an Ansible play: the rules see the joined text, and the report has
//! its files.

use std::borrow::Cow;

use cib_model::SourceFile;
use cib_model::internal::Play;

use crate::linter::review::Review;
use crate::linter::{Detail, Linter};
use crate::report::gate::Gate;
use crate::report::ids::ClusterId;

/// The settings that some of the clusters share.
pub(crate) struct Scope<'r> {
    pub(crate) linter: &'r Linter,
    pub(crate) detail: Detail,
    /// The settings file, in which unused allows are reported. Without it, they are left in [`Review::unused_allows`].
    pub(crate) settings: Option<&'r SourceFile>,
    pub(crate) gate: Gate,
}

/// Files that are linted together. They are usually those of one cluster.
pub(crate) struct Job<F = SourceFile> {
    /// The index of its [`Scope`].
    pub(crate) scope: usize,
    pub(crate) files: Vec<F>,
}

/// A job, and where the report has it.
pub(super) struct PlacedJob<'r> {
    pub(super) linter: &'r Linter,
    pub(super) detail: Detail,
    pub(super) sources: &'r [SourceFile],
    /// The index of the first source among the files of the report.
    pub(super) first_file: usize,
}

/// A file of the report.
pub(crate) struct RunFile<'r> {
    /// The text that its findings point into.
    #[cfg_attr(
        not(feature = "cli"),
        allow(dead_code, reason = "a library call has its sources")
    )]
    pub(crate) source: Cow<'r, SourceFile>,
    /// The index of its scope.
    pub(crate) scope: usize,
    /// `None` for a settings file.
    pub(crate) cluster: Option<ClusterId>,
    /// The source that the rules saw at this index. `None` for a file that was added to the report later.
    linted: Option<&'r SourceFile>,
}

/// The files of a report, in its order: one for each source of the jobs, then the further files of joined sources, then the
/// settings files.
pub(crate) struct RunFiles<'r> {
    scopes: &'r [Scope<'r>],
    jobs: &'r [Job],
    list: Vec<RunFile<'r>>,
}

impl<'r> RunFiles<'r> {
    /// Lists the files for the review of these jobs, and moves the findings of each joined source to its files.
    pub(super) fn split(scopes: &'r [Scope<'r>], jobs: &'r [Job], review: &mut Review) -> Self {
        let (linted, scope_of_linted): (Vec<_>, Vec<_>) = jobs
            .iter()
            .flat_map(|job| job.files.iter().map(|source| (source, job.scope)))
            .unzip();
        let mut list = Vec::new();
        for (index, source) in review.split_plays(&linted).into_iter().enumerate() {
            let cluster = review.report.files[index].cluster;
            let main_file = cluster.map_or(index, |id| review.cluster(id).main_file);
            list.push(RunFile {
                source,
                scope: scope_of_linted[main_file],
                cluster,
                linted: linted.get(index).copied(),
            });
        }
        Self { scopes, jobs, list }
    }

    pub(crate) fn list(&self) -> &[RunFile<'r>] {
        &self.list
    }

    /// Returns the source of each file, as the renderers need them.
    #[cfg(feature = "cli")]
    pub(crate) fn into_sources(self) -> Vec<SourceFile> {
        let files = self.list.into_iter();
        files.map(|file| file.source.into_owned()).collect()
    }

    pub(super) fn linter_of(&self, file: usize) -> &'r Linter {
        self.scopes[self.list[file].scope].linter
    }

    pub(super) fn has_several_jobs(&self) -> bool {
        self.jobs.len() > 1
    }

    pub(super) fn jobs(&self) -> Vec<PlacedJob<'r>> {
        let mut jobs = Vec::new();
        let mut first_file = 0;
        for job in self.jobs {
            jobs.push(PlacedJob {
                linter: self.scopes[job.scope].linter,
                detail: self.scopes[job.scope].detail,
                sources: &job.files,
                first_file,
            });
            first_file += job.files.len();
        }
        jobs
    }

    /// Returns the sources that were linted as one cluster.
    pub(super) fn sources_of(&self, cluster: ClusterId) -> Vec<SourceFile> {
        let files = self.list.iter();
        files
            .filter(|file| file.cluster == Some(cluster))
            .filter_map(|file| file.linted)
            .cloned()
            .collect()
    }

    /// Returns what is known about each joined source.
    pub(crate) fn plays(&self) -> impl Iterator<Item = &'r Play> {
        self.list.iter().filter_map(|file| Play::of(file.linted?))
    }

    pub(super) fn push_settings(&mut self, settings: &'r SourceFile, scope: usize) {
        self.list.push(RunFile {
            source: Cow::Borrowed(settings),
            scope,
            cluster: None,
            linted: None,
        });
    }

    /// Adds a file of a joined source that has got its first finding.
    pub(super) fn insert_part(&mut self, index: usize, source: SourceFile, main_file: usize) {
        let file = RunFile {
            source: Cow::Owned(source),
            scope: self.list[main_file].scope,
            cluster: self.list[main_file].cluster,
            linted: None,
        };
        self.list.insert(index, file);
    }
}
