//! Interprets the arguments of `cib-lint diff` as an old and a new side, and reads them.

use std::path::{Path, PathBuf};

use cib_model::SourceFile;
use cib_model::input::Translation;
use cib_model::internal::may_be_playbook;

use super::clusters::Clusters;
use crate::cli::args::LintArgs;
use crate::cli::args::diff::DiffArgs;
use crate::cli::input::{self, Extent, Input, InputFile, Inputs, SearchSettings};
use crate::cli::sides::{OtherSide, RevisionFiles, SideError, Source, ensure_apart, replace_start};
use crate::compare::side::ComparisonMode;
use crate::system::git::Revision;
use crate::text::sanitize::plain;

const USAGE: &str = "name two configurations, OLD and NEW; or a git revision and the paths to compare with it; or --live and NEW";

/// The old and the new side, as the arguments name them.
pub(super) struct Sides<'a> {
    old: Option<(&'a Path, Source<'a>)>,
    /// The paths of the new side, from the current folder.
    paths: Vec<PathBuf>,
    /// The new side, if it is in git, and its argument.
    in_git: Option<(&'a Path, RevisionFiles)>,
}

impl<'a> Sides<'a> {
    pub(super) fn find(args: &'a DiffArgs) -> Result<Self, String> {
        let (old, new) = match (&args.paths[..], args.live) {
            ([old, new], false) if [old, new] == [Path::new("-"); 2] => {
                return Err("only one of OLD and NEW can be standard input".to_owned());
            }
            ([old, new @ ..], false) if !new.is_empty() => {
                let source = Source::of(old, new).map_err(failed(old))?;
                (Some((old.as_path(), source)), new)
            }
            (new @ [_], true) => (None, new),
            _ => return Err(USAGE.to_owned()),
        };
        let is_revision = matches!(old, Some((_, Source::Revision(_))));
        let mut sides = Self {
            old,
            paths: new.to_vec(),
            in_git: None,
        };
        let [new] = new else {
            return if is_revision {
                Ok(sides)
            } else {
                Err(USAGE.to_owned())
            };
        };

        let (revision, path) = match Source::of(new, &[]).map_err(failed(new))? {
            Source::InRevision(revision, path) => (revision, path),
            // `diff main release` compares all clusters. A path that only the old revision has is not a revision.
            Source::Revision(name)
                if is_revision && Revision::find(name, &[".".into()]).is_ok() =>
            {
                (name, Path::new("."))
            }
            Source::Revision(_) | Source::Path => return Ok(sides),
        };
        let files =
            RevisionFiles::one_path(revision, path, OtherSide::default()).map_err(failed(new))?;
        (sides.paths, sides.in_git) = (vec![path.to_owned()], Some((new.as_path(), files)));
        Ok(sides)
    }

    /// Reads both sides as one cluster each.
    pub(super) fn read_one(&self, args: &DiffArgs) -> Result<[Inputs; 2], String> {
        let new = self.read_new(args, Extent::One)?;
        let (old, in_git) = self.read_old(args, Extent::One, &new)?;
        self.note_later_commits(in_git.as_ref());
        Ok([old, new])
    }

    /// Returns `Version` if the sides are the same paths in two revisions, so that a missing file was deleted.
    pub(super) fn kind(&self) -> ComparisonMode {
        match self.old {
            Some((_, Source::Revision(_))) => ComparisonMode::Version,
            Some((_, Source::InRevision(_, path))) if self.paths == [path] => {
                ComparisonMode::Version
            }
            _ => ComparisonMode::Change,
        }
    }

    /// Returns whether the arguments are folders or a revision.
    pub(super) fn can_have_several_clusters(&self) -> bool {
        let is_folder = match &self.in_git {
            Some((_, files)) => files.first_path().is_some_and(Path::is_dir),
            None => self.paths.iter().all(|path| path.is_dir()),
        };
        match self.old {
            Some((_, Source::Revision(_))) => true,
            Some((_, Source::InRevision(_, path))) => is_folder && !path.is_file(),
            Some((path, Source::Path)) => is_folder && path.is_dir(),
            None => false,
        }
    }

    /// Reads all clusters, if the arguments are folders or a revision.
    pub(super) fn read_clusters(&self, args: &DiffArgs) -> Result<Option<Clusters>, String> {
        if !self.can_have_several_clusters() {
            return Ok(None);
        }

        let new = self.read_new(args, Extent::All)?;
        let (old, in_git) = self.read_old(args, Extent::All, &new)?;
        self.note_later_commits(in_git.as_ref());
        let files = new.clusters.iter().flatten();
        let old_names = files
            .map(|file| self.old_names(file.source.name(), in_git.as_ref()))
            .collect();
        Ok(Some(Clusters {
            old,
            new,
            old_names,
            is_history: in_git.is_some(),
        }))
    }

    fn read_new(&self, args: &DiffArgs, extent: Extent) -> Result<Inputs, String> {
        let lint_args = LintArgs::with_settings(&args.settings);
        if let Some((argument, files)) = &self.in_git {
            let script = files
                .first_path()
                .and_then(|copy| read_script(copy, argument));
            return script.map_or_else(
                || files.read(&lint_args, extent).map_err(failed(argument)),
                Ok,
            );
        }
        if let [path] = &self.paths[..]
            && extent == Extent::One
        {
            if input::is_pipe(path) {
                let limit_gib = args.settings.archive.unpack_limit;
                return Ok(input::read_piped_change(path, limit_gib));
            }
            if let Some(script) = read_script(path, path) {
                return Ok(script);
            }
        }

        // A path that the change deletes has no files.
        let mut paths = self.paths.clone();
        if extent == Extent::All {
            paths.retain(|path| path.exists());
        }
        Ok(input::read_paths(
            &paths,
            false,
            extent,
            &SearchSettings::new(&lint_args, None),
        ))
    }

    fn read_old(
        &self,
        args: &DiffArgs,
        extent: Extent,
        new: &Inputs,
    ) -> Result<(Inputs, Option<RevisionFiles>), String> {
        let lint_args = LintArgs::with_settings(&args.settings);
        let read = |paths: &[PathBuf]| {
            input::read_paths(
                paths,
                args.live,
                extent,
                &SearchSettings::new(&lint_args, None),
            )
        };
        let Some((argument, source)) = self.old else {
            return Ok((read(&[]), None));
        };

        let names: Vec<_> = new
            .clusters
            .iter()
            .flatten()
            .map(|file| self.path_of(file.source.name()))
            .collect();
        let other = OtherSide {
            files: &names,
            revision: self.in_git.as_ref().map(|(_, files)| &files.revision),
        };
        let files = match source {
            Source::Path => {
                let plays = new.clusters.iter().flatten().filter_map(InputFile::play);
                ensure_apart(argument, plays).map_err(failed(argument))?;
                return Ok((read(&[argument.to_owned()]), None));
            }
            Source::InRevision(revision, path) => RevisionFiles::one_path(revision, path, other),
            Source::Revision(name) => {
                RevisionFiles::same_paths(name, &self.paths, other, &format!("{name}:"), &lint_args)
            }
        };
        let files = files.map_err(failed(argument))?;
        let mut inputs = files.read(&lint_args, extent).map_err(failed(argument))?;
        // A mistyped name is on neither side.
        let missing = self.paths.iter().find(|path| {
            let is_old = files
                .revision
                .path_of(path)
                .is_some_and(|path| files.revision.has(&path));
            self.in_git.is_none() && extent == Extent::All && !path.exists() && !is_old
        });
        if let Some(path) = missing {
            inputs = read(std::slice::from_ref(path));
        }
        Ok((inputs, Some(files)))
    }

    /// Returns the path of a new file, without the revision in its name.
    fn path_of(&self, name: &str) -> String {
        let in_revision = name.split_once(':').filter(|_| self.in_git.is_some());
        in_revision.map_or(name, |(_, path)| path).to_owned()
    }

    /// Returns the names that the old side may have for a new file.
    fn old_names(&self, name: &str, in_git: Option<&RevisionFiles>) -> Vec<String> {
        let path = self.path_of(name);
        let same_place = match self.old {
            Some((_, Source::Revision(revision))) => Some(format!("{revision}:./{path}")),
            Some((argument, _)) => replace_start(
                &path,
                &self.paths[0].to_string_lossy(),
                &argument.to_string_lossy(),
            ),
            None => None,
        };
        let renamed = in_git.and_then(|files| files.old_name(&path));
        [renamed, same_place, Some(path)]
            .into_iter()
            .flatten()
            .collect()
    }

    fn note_later_commits(&self, old: Option<&RevisionFiles>) {
        if let (
            Some((_, Source::Revision(name) | Source::InRevision(name, _))),
            Some(files),
            None,
        ) = (self.old, old, &self.in_git)
        {
            files.note_later_commits(name);
        }
    }
}

fn failed(argument: &Path) -> impl Fn(SideError) -> String {
    move |error| {
        format!(
            "cannot read {}: {error}",
            plain(&argument.to_string_lossy())
        )
    }
}

/// Reads a shell script. Unlike the lint, this accepts one that only changes objects, such as `pcs node standby a`.
fn read_script(path: &Path, name: &Path) -> Option<Inputs> {
    let is_plain_file = path.is_file() && !input::is_folder_or_archive(path);
    let bytes = is_plain_file.then(|| input::bytes(path).ok())??;
    let source = SourceFile::from_bytes(name.to_string_lossy(), bytes).ok();
    let source =
        source.filter(|source| !may_be_playbook(source) && Translation::is_shell_script(source))?;

    log::debug!("{}: read as a script of changes", source.name());
    let file = InputFile {
        input: Input::File(name.to_owned()),
        source,
        origin: name.to_owned(),
    };
    Some(Inputs {
        clusters: vec![vec![file]],
        ..Inputs::default()
    })
}
