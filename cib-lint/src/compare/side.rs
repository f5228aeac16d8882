//! One of the two configurations that are compared, with its related files.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use cib_model::SourceFile;
use cib_model::diff::{Diff, DiffOptions, Fragment};
use cib_model::host::HostFileKind;
use cib_model::input::FileKind;
use cib_model::internal::Quorum;

use crate::linter::analysis::LoadedFile;
use crate::linter::project::Project;
use crate::linter::review::Review;
use crate::linter::{LintOptions, Linter};

/// What the new side is to the old one.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ComparisonMode {
    /// A script is applied to the old side, and a side without related files keeps those of the other.
    Change,
    /// Each side has all files of its version of the cluster, and a script defines its configuration.
    #[cfg(feature = "cli")]
    Version,
    /// Like `Version`, in the review of a change. The status of a newer export then corrects the outages.
    Reviewed,
}

/// One of the two configurations.
pub(crate) struct Side<'s, 'p> {
    pub(crate) project: &'s Project<'p>,
    pub(super) related: Vec<&'s SourceFile>,
    /// Whether the related files are those of this side. Otherwise it keeps those of the other.
    pub(super) has_own_files: bool,
    /// The file to lint. For a script, this is the configuration that results from it.
    cib: &'s SourceFile,
    /// Whether `cib` is crm or pcs text, in which the rules see less than in XML.
    pub(super) is_translated: bool,
    /// Whether `cib` comes before the related files, as in [`sources`](Self::sources).
    is_cib_first: bool,
    loaded: OnceCell<Option<LoadedFile>>,
}

impl<'s, 'p> Side<'s, 'p> {
    pub(super) fn new(
        project: &'s Project<'p>,
        sources: &'s [SourceFile],
        is_script: bool,
        kind: ComparisonMode,
    ) -> Self {
        let related: Vec<_> = sources
            .iter()
            .filter(|it| !FileKind::is_read_as_cib(it))
            .collect();
        // `pcs cluster setup` implies a `corosync.conf`.
        let has_files = !related.is_empty() || generated_corosync(project, &related).is_some();
        let result = project.cluster.parsed().source;
        Self {
            project,
            related,
            has_own_files: has_files || kind != ComparisonMode::Change,
            cib: if is_script { result } else { project.source },
            is_translated: project.translation.is_some() && !is_script,
            is_cib_first: sources.first().is_some_and(FileKind::is_read_as_cib),
            loaded: OnceCell::new(),
        }
    }

    /// Returns each related file, by its path from the folder of the CIB.
    pub(super) fn related_files(&self) -> BTreeMap<&'s str, &'s SourceFile> {
        // `!` follows the name of an archive.
        let name = self.project.source.name();
        let folder = name.trim_end_matches(|c| c != '!' && !std::path::is_separator(c));
        // The running votes are a state, and no part of a configuration.
        let is_state =
            |file: &SourceFile| HostFileKind::of(file) == Some(HostFileKind::RunningVotes);
        let files = self
            .related
            .iter()
            .filter(|file| !is_state(file))
            .map(|file| {
                let path = file.name().strip_prefix(folder).unwrap_or(file.name());
                (path, *file)
            });
        let generated = generated_corosync(self.project, &self.related);
        files
            .chain(generated.map(|file| (file.name(), file)))
            .collect()
    }

    /// Returns whether the side has a file only because a command writes it, so that its lines mean nothing to the user.
    pub(super) fn has_generated_file(&self) -> bool {
        generated_corosync(self.project, &self.related).is_some()
    }

    /// Passes on what the related files add to this side and the `new` one.
    pub(crate) fn with_files(&self, new: &Side<'_, '_>, mut options: DiffOptions) -> DiffOptions {
        let before = self.project.cluster;
        let after = new.project.cluster;
        match (self.has_own_files, new.has_own_files) {
            (false, _) => options.use_files_of(after, after),
            (_, false) => options.use_files_of(before, before),
            _ => options.use_files_of(before, after),
        }
        options
    }

    /// Compares this side with the `new` one, and simulates the steps if that is a script.
    pub(crate) fn compare(
        &self,
        new: &Side<'_, '_>,
        options: &DiffOptions,
    ) -> Result<Diff, Fragment> {
        Diff::of_clusters(
            [self.project.cluster, new.project.cluster],
            new.project.translation,
            options,
        )
    }

    /// Returns the votes. A side without related files has those of the other.
    pub(super) fn quorum(&self, other: &Side<'s, '_>) -> Quorum<'s, 'p> {
        let Project {
            cluster,
            companions,
            ..
        } = self.project;
        if self.has_own_files {
            return Quorum::new(cluster, companions);
        }
        Quorum::with_files_of(cluster, other.project.cluster, other.project.companions)
    }

    /// Returns the files to lint. A side without related files keeps those of the other.
    fn sources(&self, other: &Side<'_, '_>) -> Vec<SourceFile> {
        let related = if self.has_own_files {
            &self.related
        } else {
            &other.related
        };
        let files = [&self.cib].into_iter().chain(related);
        files.copied().cloned().collect()
    }

    /// Returns the CIB as the lint reads it.
    pub(super) fn loaded(&self, other: &Side<'_, '_>, linter: &Linter) -> Option<&LoadedFile> {
        // Findings refer to related files by their position.
        let has_same_files = self.is_cib_first && (self.has_own_files || other.related.is_empty());
        if let Some(file) = self.project.loaded.filter(|_| has_same_files) {
            return Some(file);
        }
        let load = || linter.load(&self.sources(other));
        self.loaded.get_or_init(load).as_ref()
    }

    /// Returns the findings of this side, without causes and verdicts.
    pub(super) fn findings(&self, other: &Side<'_, '_>, linter: &Linter) -> Review {
        linter.lint(
            &self.sources(other),
            self.loaded(other, linter),
            LintOptions::FINDINGS,
        )
    }

    /// Like [`findings`](Self::findings), with the causes and verdicts.
    pub(super) fn review(&self, other: &Side<'_, '_>, linter: &Linter) -> Review {
        linter.lint(
            &self.sources(other),
            self.loaded(other, linter),
            LintOptions::VERDICTS,
        )
    }

    /// Returns whether both sides have the same files to lint, apart from the name of the CIB.
    pub(super) fn has_same_texts(&self, other: &Side<'_, '_>) -> bool {
        let [own_files, other_files] = [self.related_files(), other.related_files()].map(|files| {
            let texts = files.into_iter().map(|(path, file)| (path, file.text()));
            texts.collect::<Vec<_>>()
        });
        let shares_files = !self.has_own_files || !other.has_own_files;
        self.cib.text() == other.cib.text() && (shares_files || own_files == other_files)
    }
}

/// Returns the `corosync.conf` that the commands of a script write, unless a file replaces it.
fn generated_corosync<'p>(
    project: &Project<'p>,
    related: &[&SourceFile],
) -> Option<&'p SourceFile> {
    let source = project.companions.corosync.first()?.source;
    let mut given = related.iter().chain([&project.source]);
    // The project has clones of the given files, which share their text.
    (!given.any(|file| std::ptr::eq(file.text(), source.text()))).then_some(source)
}
