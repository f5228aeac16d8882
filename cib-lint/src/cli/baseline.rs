//! `--baseline`: an earlier JSON report, an earlier configuration in any form that cib-lint checks, or a git revision.

mod copies;
mod old_settings;

use std::io;
use std::path::{Path, PathBuf};

use cib_model::SourceFile;
use cib_model::input::{FileKind, SourceError};
use foldhash::HashMap;

use super::args::LintArgs;
use super::input::{self, Extent, Inputs, SkippedCopy};
use super::output;
use super::parallel::Parallel;
use super::settings::scope::SettingsScope;
use super::sides::{OtherSide, RevisionFiles, SideError, Source, ensure_apart, replace_start};
use crate::linter::analysis::free_xml_trees;
use crate::linter::pairing::OldSide;
use crate::linter::review::Review;
use crate::linter::shared_machines::{self, Linted};
use crate::linter::suppress::baseline::{Baseline, InvalidBaseline};
use crate::run::{Run, RunFiles};
use crate::text::sanitize::plain;

/// The reason why a baseline cannot be used.
#[derive(Debug, thiserror::Error)]
pub(super) enum UnusableBaseline {
    #[error("cannot read the baseline {name}: {reason}")]
    Unreadable { name: String, reason: io::Error },
    #[error("the baseline {name} {reason}")]
    NotText { name: String, reason: SourceError },
    #[error(transparent)]
    Invalid(#[from] InvalidBaseline),
    #[error("cannot read the baseline {name}: {reason}")]
    Revision { name: String, reason: SideError },
    #[error("cannot use the baseline: {0}")]
    Incomplete(String),
}

/// Reads each baseline, and gives it to the run. A baseline that several scopes share is applied to all their clusters at
/// once, so that each of its findings matches in one cluster only.
pub(super) fn apply_all(
    scopes: &[SettingsScope],
    skipped: &[SkippedCopy],
    run: &mut Run<'_, Parallel>,
) -> Result<(), UnusableBaseline> {
    let mut done = Vec::new();
    for scope in scopes {
        let Some(path) = scope.args.baseline.as_deref() else {
            continue;
        };
        if !done.contains(&canonical_path(path)) {
            done.push(canonical_path(path));
            apply(path, scope, scopes, skipped, run)?;
        }
    }
    Ok(())
}

fn canonical_path(path: &Path) -> PathBuf {
    path.canonicalize().unwrap_or_else(|_| path.to_owned())
}

fn apply(
    path: &Path,
    scope: &SettingsScope,
    scopes: &[SettingsScope],
    skipped: &[SkippedCopy],
    run: &mut Run<'_, Parallel>,
) -> Result<(), UnusableBaseline> {
    let own = Some(canonical_path(path));
    let uses: Vec<_> = scopes
        .iter()
        .map(|it| it.args.baseline.as_deref().map(canonical_path) == own)
        .collect();
    let files = run.files().list();
    let wanted: Vec<_> = files.iter().map(|file| uses[file.scope]).collect();
    let is_wanted = |file: usize| wanted[file];
    let current = files
        .iter()
        .filter(|file| uses[file.scope] && file.cluster.is_some())
        .map(|file| &*file.source)
        .collect();

    let name = plain(&path.to_string_lossy()).into_owned();
    let reader = Reader {
        name: &name,
        scope,
        scopes,
        files: run.files(),
        current,
    };
    let (mut old, in_git) = reader.read(path)?;

    let name_has_path = name.contains(':');
    let old_names = |name: &str| {
        let renamed = in_git.as_ref().and_then(|files| files.old_name(name));
        let moved = match &in_git {
            Some(_) if !name_has_path => None,
            Some(_) => scope
                .args
                .paths
                .iter()
                .find_map(|input| replace_start(name, input.to_str()?, path.to_str()?)),
            None => name_in_baseline(name, path, scope),
        };
        [renamed, moved, Some(name.to_owned())]
            .into_iter()
            .flatten()
    };

    // The files of a revision have their plain paths as names.
    let prefix = match old {
        Old::Revision(_) => format!("{name}:"),
        _ => String::new(),
    };
    let mut changed = Vec::new();
    if let Old::Folder(inputs) | Old::Revision(inputs) = &mut old {
        for copy in copies::changed(skipped, &reader.current, inputs) {
            let original = copies::find_old(inputs, old_names(&copy.original.name));
            changed.push((copy, original.map(|file| format!("{prefix}{file}"))));
        }
        if !inputs.copies.is_empty() {
            let checked = reader
                .current
                .iter()
                .flat_map(|file| old_names(file.name()));
            copies::restore(inputs, checked);
        }
    }
    let mut settings = Vec::new();
    for file in files
        .iter()
        .filter(|file| uses[file.scope] && file.cluster.is_some())
    {
        let (name, own) = (file.source.name(), &scopes[file.scope]);
        settings.extend(match (&in_git, &old) {
            _ if own.args.settings.no_config || !FileKind::is_read_as_cib(&file.source) => None,
            (Some(in_git), _) => old_settings::in_revision(in_git, Path::new(name), own),
            (None, Old::Folder(_)) => name_in_baseline(name, path, scope)
                .and_then(|old| old_settings::in_folder(Path::new(&old), own)),
            (None, _) => None,
        });
    }
    let baseline = reader.lint(old, in_git.as_ref())?;
    run.not_checked_mut()
        .extend(old_settings::cautions(settings));
    for (copy, original) in changed {
        copies::record(copy, original.as_deref(), skipped, run.not_checked_mut());
    }
    run.apply_baseline(baseline, &|file, name| {
        old_names(name).filter(|_| is_wanted(file)).collect()
    });

    let review = run.review();
    for (id, cluster) in review.clusters_with_ids() {
        let file = review.main_file(id);
        let is_new = cluster.past.as_ref().is_some_and(|past| !past.is_paired);
        if is_new && is_wanted(cluster.main_file) && file.has_findings() {
            output::print_message(&format_args!(
                "the baseline {name} does not have the cluster of {}: all its findings are new",
                plain(&file.name)
            ));
        }
    }
    Ok(())
}

/// Returns the name that a checked file has in a baseline that was recorded in another working directory.
fn name_in_baseline(name: &str, baseline: &Path, scope: &SettingsScope) -> Option<String> {
    let path = if baseline.is_dir() {
        let mut inputs = scope.args.paths.iter();
        let path = Path::new(name);
        let below = inputs.find_map(|input| path.strip_prefix(input).ok());
        // A file that was named itself lies directly in the folder.
        let below = below.filter(|rest| !rest.as_os_str().is_empty());
        baseline.join(below.or(path.file_name().map(Path::new))?)
    } else {
        let (file, member) = name.split_at(name.find('!').unwrap_or(name.len()));
        let file = Path::new(file).canonicalize().ok()?;
        let baseline = baseline.canonicalize().ok()?;
        let relative = file.strip_prefix(baseline.parent()?).ok()?;
        return Some(format!("{}{member}", relative.to_string_lossy()));
    };
    Some(path.to_string_lossy().into_owned())
}

/// What a baseline names.
enum Old {
    Report(Baseline),
    /// A file or an archive.
    File(Inputs),
    Folder(Inputs),
    /// The checked paths, as a revision has them.
    Revision(Inputs),
}

/// Reads one baseline.
struct Reader<'r> {
    /// The argument, for messages.
    name: &'r str,
    /// The first scope that has this baseline.
    scope: &'r SettingsScope,
    scopes: &'r [SettingsScope],
    files: &'r RunFiles<'r>,
    /// The files that it is compared with.
    current: Vec<&'r SourceFile>,
}

impl Reader<'_> {
    /// Reads the baseline. Also returns its files if they are from git.
    fn read(&self, path: &Path) -> Result<(Old, Option<RevisionFiles>), UnusableBaseline> {
        let args = &self.scope.args;
        let names: Vec<_> = self
            .current
            .iter()
            .map(|file| file.name().to_owned())
            .collect();
        let other = OtherSide {
            files: &names,
            revision: None,
        };

        match Source::of(path, &args.paths).map_err(|reason| self.failed(reason))? {
            Source::Path => {
                ensure_apart(path, self.files.plays()).map_err(|reason| self.failed(reason))?;
                Ok((self.read_path(path, None)?, None))
            }
            Source::InRevision(revision, path) => {
                let files = RevisionFiles::one_path(revision, path, other)
                    .map_err(|reason| self.failed(reason))?;
                files.note_later_commits(revision);
                let old = self.read_path(files.first_path().unwrap_or(path), Some(&files))?;
                Ok((old, Some(files)))
            }
            Source::Revision(revision) => {
                if args.live || args.paths.iter().any(|path| path == Path::new("-")) {
                    return Err(UnusableBaseline::Incomplete(format!(
                        "there is no file {}, and for --live or standard input, a git revision needs its file: write REVISION:PATH",
                        self.name
                    )));
                }
                let read = || {
                    let files = RevisionFiles::same_paths(revision, &args.paths, other, "", args)?;
                    self.note_wrong_revision(&files)?;
                    Ok((Old::Revision(files.read(args, Extent::All)?), Some(files)))
                };
                read().map_err(|reason| self.failed(reason))
            }
        }
    }

    fn failed(&self, reason: SideError) -> UnusableBaseline {
        let name = self.name.to_owned();
        UnusableBaseline::Revision { name, reason }
    }

    /// Says so if the revision cannot be the one that the user means.
    fn note_wrong_revision(&self, files: &RevisionFiles) -> Result<(), SideError> {
        // A playbook leads to files that were not named.
        let parts = self
            .files
            .plays()
            .flat_map(|play| &play.files)
            .map(|(name, _)| Path::new(name));
        let named = &self.scope.args.paths;
        let others = parts.filter(|part| !named.iter().any(|path| part.starts_with(path)));
        let paths = named.iter().map(PathBuf::as_path).chain(others);
        let tracked: Vec<_> = paths
            .filter_map(|path| files.revision.path_of(path))
            .collect();
        if files.revision.is_checked_out(&tracked)? {
            output::print_message(&format_args!(
                "the baseline {} is the checked-out commit, and no file differs, so there is no change to review; \
                 to review a committed change, name the branch that it is for",
                self.name
            ));
        }
        files.note_later_commits(self.name);
        Ok(())
    }

    /// Reads a saved report, or a configuration. With `in_git`, the path is their copy.
    fn read_path(
        &self,
        path: &Path,
        in_git: Option<&RevisionFiles>,
    ) -> Result<Old, UnusableBaseline> {
        let name = self.name.to_owned();
        let mut args = LintArgs::with_settings(&self.scope.args.settings);
        args.paths = vec![path.to_owned()];
        let read_all = || match in_git {
            Some(files) => files
                .read(&args, Extent::All)
                .map_err(|reason| self.failed(reason)),
            None => Ok(input::read_all(&args)),
        };
        if path.is_dir() {
            return Ok(Old::Folder(read_all()?));
        }
        if input::is_folder_or_archive(path) {
            return Ok(Old::File(read_all()?));
        }

        let bytes = match input::bytes(path) {
            Ok(bytes) => bytes,
            Err(reason) => return Err(UnusableBaseline::Unreadable { name, reason }),
        };
        let text = SourceFile::from_bytes(&*name, bytes.clone());
        if let Some(saved) = text.as_ref().ok().and_then(Baseline::if_saved) {
            return Ok(Old::Report(saved?));
        }

        // A pipe can be read only once.
        let inputs = if path.is_file() {
            read_all()?
        } else {
            input::read_bytes(path, bytes, args.settings.archive.unpack_limit)
        };
        match text {
            Ok(_) if inputs.clusters.is_empty() => Err(InvalidBaseline::OtherFile(name).into()),
            Err(reason) if inputs.clusters.is_empty() => {
                Err(UnusableBaseline::NotText { name, reason })
            }
            _ => Ok(Old::File(inputs)),
        }
    }

    /// Lints the baseline, unless it is a report.
    fn lint(&self, old: Old, in_git: Option<&RevisionFiles>) -> Result<Baseline, UnusableBaseline> {
        match old {
            Old::Report(baseline) => Ok(baseline),
            Old::File(inputs) | Old::Folder(inputs) => self.lint_files(inputs),
            // A file that is new, or that was unreadable then, has no known findings.
            Old::Revision(inputs) => Ok(self.lint_revision(inputs, in_git)),
        }
    }

    fn lint_files(&self, inputs: Inputs) -> Result<Baseline, UnusableBaseline> {
        if let Some(note) = inputs.notes.iter().find(|it| it.is_unread()) {
            return Err(UnusableBaseline::Incomplete(note.to_string()));
        }
        if inputs.clusters.is_empty() {
            return Err(InvalidBaseline::OtherFile(self.name.to_owned()).into());
        }

        let current = if inputs.clusters.len() == 1 {
            &self.current[..]
        } else {
            &[]
        };
        Ok(lint(inputs, current, OldSide::Files, |_| self.scope))
    }

    /// Lints each old cluster with the settings that it has now.
    fn lint_revision(&self, inputs: Inputs, in_git: Option<&RevisionFiles>) -> Baseline {
        let mut scope_by_name = HashMap::default();
        for file in self.files.list() {
            let name = file.source.name();
            let old_name = in_git.and_then(|files| files.old_name(name));
            let name = old_name.unwrap_or_else(|| name.to_owned());
            scope_by_name.insert(name, &self.scopes[file.scope]);
        }
        lint(inputs, &[], OldSide::Revision, |sources| {
            let scope = sources
                .iter()
                .find_map(|source| scope_by_name.get(source.name()));
            scope.copied().unwrap_or(self.scope)
        })
    }
}

/// Lints the old clusters. A lone CIB takes its related files from the `current` ones.
fn lint<'s>(
    inputs: Inputs,
    current: &[&SourceFile],
    side: OldSide,
    scope_of: impl Fn(&[SourceFile]) -> &'s SettingsScope,
) -> Baseline {
    let has_several = inputs.clusters.len() > 1;
    let mut jobs = Vec::new();
    for files in inputs.clusters {
        let sources: Vec<_> = files.into_iter().map(|file| file.source).collect();
        let linter = &scope_of(&sources).linter;
        let review = Baseline::review_old(&sources, current, linter);
        if has_several {
            free_xml_trees(&sources);
        }
        jobs.push((review, sources, linter));
    }
    shared_machines::report(jobs.iter_mut().map(|(review, sources, linter)| Linted {
        review,
        sources,
        linter,
    }));

    let mut all = Review::default();
    let mut all_sources = Vec::new();
    for (review, mut sources, _) in jobs {
        all.append(review);
        all_sources.append(&mut sources);
    }
    Baseline::from_sources(&all, all_sources, side)
}
