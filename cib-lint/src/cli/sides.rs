//! Finds the files of one side of a change, on disk or in git. `--baseline` and `cib-lint diff` both ask here.

use std::path::{Path, PathBuf};
use std::slice;

use cib_model::input::FileKind;
use cib_model::internal::{Play, StableSort as _};
use foldhash::HashMap;

use super::args::LintArgs;
use super::input::{self, Extent, Inputs, SearchSettings};
use super::output;
use crate::names;
use crate::system::git::{Checkout, GitError, Rest, Revision};
use crate::text::sanitize::plain;

/// The reason why a side cannot be read.
#[derive(Debug, thiserror::Error)]
pub(super) enum SideError {
    #[error("there is no such file, and {0}")]
    Git(#[from] GitError),
    #[error("there is no such file, and the revision has no such path")]
    NoPath,
    #[error(
        "it is both a git revision and a path of the checked files; write `{0}^0` for the revision, or `./{0}` for the path"
    )]
    Ambiguous(String),
    #[error("in that revision, `{0}` is a link into the working tree; make the link relative")]
    Link(String),
    #[error(
        "with `whole-cluster`, it is a part of the cluster that it is compared with; move it to another folder"
    )]
    SameCluster,
}

/// What an argument names.
#[derive(Clone, Copy)]
pub(super) enum Source<'a> {
    /// A file, a folder, or standard input.
    Path,
    /// `REVISION:PATH`.
    InRevision(&'a str, &'a Path),
    /// The paths of the other side, as this revision has them.
    Revision(&'a str),
}

impl<'a> Source<'a> {
    /// Interprets an argument. A file or folder wins over a revision, unless it is among the `checked` paths.
    pub(super) fn of(argument: &'a Path, checked: &[PathBuf]) -> Result<Self, SideError> {
        let Some(name) = argument.to_str().filter(|name| *name != "-") else {
            return Ok(Self::Path);
        };
        if argument.exists() {
            if overlaps(argument, checked) && Revision::find(name, checked).is_ok() {
                return Err(SideError::Ambiguous(plain(name).into_owned()));
            }
            return Ok(Self::Path);
        }

        let is_report = argument
            .extension()
            .is_some_and(|extension| extension == "json");
        Ok(match name.split_once(':') {
            Some((revision, path)) => Self::InRevision(revision, Path::new(path)),
            None if argument.is_absolute() || is_report => Self::Path,
            None => Self::Revision(name),
        })
    }
}

/// Refuses an old file that lies among the crm files that make up a new cluster, because both sides would be the same.
pub(super) fn ensure_apart<'p>(
    old: &Path,
    new: impl IntoIterator<Item = &'p Play>,
) -> Result<(), SideError> {
    let parts = new
        .into_iter()
        .filter(|play| play.is_crm)
        .flat_map(|play| &play.files);
    let parts: Vec<_> = parts.map(|(name, _)| PathBuf::from(name)).collect();
    if old.is_file() && overlaps(old, &parts) {
        return Err(SideError::SameCluster);
    }
    Ok(())
}

/// Returns whether a path is one of the others, or lies in or around one.
fn overlaps(path: &Path, others: &[PathBuf]) -> bool {
    let Ok(path) = path.canonicalize() else {
        return false;
    };
    let mut others = others.iter().filter_map(|other| other.canonicalize().ok());
    others.any(|other| other.starts_with(&path) || path.starts_with(&other))
}

/// Some paths of a git revision, copied to a temporary folder.
pub(super) struct RevisionFiles {
    pub(super) revision: Revision,
    checkout: Checkout,
    /// Each path in the copy, with the name that reports use for it.
    paths: Vec<(PathBuf, String)>,
    /// The folder of each of them, likewise. Both end with their separator.
    folders: Vec<(PathBuf, String)>,
    /// The deleted files that a new, named one may replace, such as `cib.xml` for `cluster.crm`.
    replaced: Vec<PathBuf>,
    /// The name in this revision of each file of the other side that has been renamed since.
    old_names: HashMap<String, String>,
}

/// The other side of a change, as far as it helps to find the files of this one.
#[derive(Default, Clone, Copy)]
pub(super) struct OtherSide<'o> {
    /// The paths of the files that were read for it.
    pub(super) files: &'o [String],
    /// `None` for the working tree.
    pub(super) revision: Option<&'o Revision>,
}

impl RevisionFiles {
    /// Copies the paths that the other side names, and the files that have been moved into them. `prefix` starts each name.
    pub(super) fn same_paths(
        name: &str,
        paths: &[PathBuf],
        other: OtherSide<'_>,
        prefix: &str,
        args: &LintArgs,
    ) -> Result<Self, SideError> {
        let revision = Revision::find(name, paths)?;
        let mut named = Vec::new();
        for path in paths {
            // `main:./corosync.conf` still ends with the name of the file.
            let is_bare = !prefix.is_empty()
                && path.parent() == Some(Path::new(""))
                && path != Path::new(".");
            let folder = if is_bare { "./" } else { "" };
            let shown = format!("{prefix}{folder}{}", path.display());
            named.extend(revision.path_of(path).map(|tracked| (tracked, shown)));
        }

        let settings = SearchSettings::new(args, None);
        let stands_alone = |path: &PathBuf| {
            path.is_file()
                && !path.is_symlink()
                && !input::is_playbook_or_yaml(path)
                && !settings.is_whole_cluster(path)
        };
        // A folder, a link, a playbook or a part of a cluster can lead to other files of the repository.
        let rest = if paths.iter().all(stands_alone) {
            Rest::Settings
        } else {
            Rest::Everything
        };
        Self::new(revision, named, other, prefix, rest)
    }

    /// Copies `REVISION:PATH`. The path is relative to the current folder or, as in git, to the root of the repository.
    pub(super) fn one_path(
        name: &str,
        path: &Path,
        other: OtherSide<'_>,
    ) -> Result<Self, SideError> {
        let revision = Revision::find(name, &[path.to_owned(), ".".into()])?;
        let from_root = format!("./{}", path.display());
        let mut candidates = revision.path_of(path).into_iter().chain([from_root]);
        let tracked = candidates
            .find(|tracked| revision.has(tracked))
            .ok_or(SideError::NoPath)?;

        let named = vec![(tracked, format!("{name}:{}", path.display()))];
        let rest = if path.is_file()
            && !input::is_playbook_or_yaml(path)
            && path.extension().is_none_or(|extension| extension != "crm")
        {
            Rest::Settings
        } else {
            Rest::Everything
        };
        let mut files = Self::new(revision, named, other, &format!("{name}:"), rest)?;
        // The user has named what belongs to this side.
        files.paths.truncate(1);
        files.replaced.clear();
        Ok(files)
    }

    /// `named` has each path from the root of the repository, with its name in reports.
    fn new(
        revision: Revision,
        mut named: Vec<(String, String)>,
        other: OtherSide<'_>,
        prefix: &str,
        rest: Rest,
    ) -> Result<Self, SideError> {
        let current: HashMap<_, _> = other
            .files
            .iter()
            .filter_map(|name| Some((revision.path_of(Path::new(name))?, name)))
            .collect();

        // The files beside a named one get names like its own.
        let folders: Vec<_> = named
            .iter()
            .filter_map(|(tracked, shown)| {
                let name = Path::new(tracked).file_name()?.to_str()?;
                Some((
                    tracked.strip_suffix(name)?.to_owned(),
                    shown.strip_suffix(name)?.to_owned(),
                ))
            })
            .collect();

        let mut old_names = HashMap::default();
        let renames = if current.is_empty() {
            Vec::new()
        } else {
            revision.renames(other.revision)
        };
        for [old, new] in renames {
            let Some(name) = current.get(&new) else {
                continue;
            };
            let known = named
                .iter()
                .find_map(|(tracked, shown)| replace_start(&old, tracked, shown));
            let shown = known.unwrap_or_else(|| {
                let beside = folders.iter().find_map(|(tracked, shown)| {
                    Some(format!("{shown}{}", old.strip_prefix(tracked)?))
                });
                let shown = beside.unwrap_or_else(|| format!("{prefix}{old}"));
                named.push((old, shown.clone()));
                shown
            });
            old_names.insert((*name).clone(), shown);
        }

        let named_files = named.iter().map(|(tracked, _)| tracked);
        let named_files: Vec<_> = named_files.filter(|it| current.contains_key(*it)).collect();
        let replaced = replaced_files(&revision, &named_files, other.revision);

        let tracked = named.iter().map(|(tracked, _)| tracked).chain(&replaced);
        let files: Vec<_> = tracked.cloned().chain(current.into_keys()).collect();
        let checkout = revision.check_out(&files, rest)?;
        let paths = named
            .into_iter()
            .map(|(tracked, shown)| (checkout.root.join(tracked), shown));
        let folders = folders
            .into_iter()
            .map(|(tracked, shown)| (checkout.root.join(tracked), shown));
        Ok(Self {
            revision,
            paths: paths.collect(),
            folders: folders.collect(),
            replaced: replaced
                .iter()
                .map(|file| checkout.root.join(file))
                .collect(),
            checkout,
            old_names,
        })
    }

    /// Returns the copy of the first path.
    pub(super) fn first_path(&self) -> Option<&Path> {
        Some(&self.paths.first()?.0)
    }

    /// Returns the path in the copy for one in the working tree. `None` if that is outside the repository.
    pub(super) fn copy_of(&self, path: &Path) -> Option<PathBuf> {
        Some(self.checkout.root.join(self.revision.path_of(path)?))
    }

    /// Returns whether a path is in the copy.
    pub(super) fn contains(&self, path: &Path) -> bool {
        path.starts_with(&self.checkout.root)
    }

    /// Returns the name that a file of the other side has here, if it has been renamed since.
    pub(super) fn old_name(&self, name: &str) -> Option<String> {
        self.old_names.get(name).cloned()
    }

    /// Reads the files. A path that the revision lacks has none.
    pub(super) fn read(&self, args: &LintArgs, extent: Extent) -> Result<Inputs, SideError> {
        let copies = self.paths.iter().map(|(copy, _)| copy.clone());
        let mut copies: Vec<_> = copies.filter(|copy| copy.exists()).collect();
        let settings = SearchSettings::new(args, Some(&self.checkout));
        let read_paths = |paths: &[PathBuf]| input::read_paths(paths, false, extent, &settings);
        let mut inputs = read_paths(&copies);

        // A deleted file counts if it is a configuration, and its folder has no other.
        let replaced = self.replaced.iter().filter(|&file| {
            !has_cib_beside(&inputs, file)
                && has_cib_beside(&read_paths(slice::from_ref(file)), file)
        });
        let replaced: Vec<_> = replaced.cloned().collect();
        if !replaced.is_empty() {
            copies.extend(replaced);
            inputs = read_paths(&copies);
        }

        let read = inputs.paths();
        if let Some(link) = read
            .iter()
            .find(|path| self.checkout.leads_into_working_tree(path))
        {
            return Err(SideError::Link(
                plain(&self.shown(&link.to_string_lossy())).into_owned(),
            ));
        }

        inputs.rename(|text| self.shown(text));
        // The settings are those of the working tree.
        for file in inputs.clusters.iter_mut().flatten() {
            let original = self.checkout.in_working_tree(&file.origin);
            file.origin = original
                .filter(|path| path.exists())
                .unwrap_or_else(|| ".".into());
        }
        Ok(inputs)
    }

    /// Replaces the paths of the copy in a name or a message.
    fn shown(&self, text: &str) -> String {
        let mut text = text.to_owned();
        // An inner path comes first: `cib.xml` starts with `cib`.
        let mut paths: Vec<_> = self.paths.iter().collect();
        paths.stable_sort_by_key(|(copy, _)| std::cmp::Reverse(copy.as_os_str().len()));
        for (copy, shown) in paths {
            let copy = copy.to_string_lossy();
            text = text.replace(copy.trim_end_matches('/'), shown.trim_end_matches('/'));
        }
        // A playbook, or a part of a cluster, leads to files beside the named ones.
        for (copy, shown) in &self.folders {
            text = text.replace(&*copy.to_string_lossy(), shown);
        }
        text.replace(&format!("{}/", self.checkout.root.display()), "")
    }

    /// Says so if the comparison with the working tree includes changes that this branch has not made.
    pub(super) fn note_later_commits(&self, name: &str) {
        if self.revision.is_ahead_of_head() {
            let name = plain(name);
            output::print_message(&format_args!(
                "{name} has commits that HEAD lacks, whose changes appear to be undone; to compare with the merge base, write `{name}...`"
            ));
        }
    }
}

/// Returns the files that are deleted since a revision, and lie beside one of the `named` files that it lacks. After a change of
/// syntax, git sees no rename.
fn replaced_files(revision: &Revision, named: &[&String], until: Option<&Revision>) -> Vec<String> {
    if named.is_empty() {
        return Vec::new();
    }
    let mut deleted = revision.deletions(until);
    deleted.retain(|old| {
        let old = Path::new(old);
        let is_successor =
            |new: &&String| Path::new(new).parent() == old.parent() && !revision.has(new);
        !names::is_backup(old) && named.iter().any(is_successor)
    });
    deleted
}

/// Returns whether a CIB was read from the folder of a file.
fn has_cib_beside(inputs: &Inputs, file: &Path) -> bool {
    inputs.clusters.iter().flatten().any(|read| {
        let source = &read.source;
        FileKind::is_read_as_cib(source) && Path::new(source.name()).parent() == file.parent()
    })
}

/// Replaces the start of a path, if that is a whole file or folder.
pub(super) fn replace_start(path: &str, start: &str, replacement: &str) -> Option<String> {
    let rest = path.strip_prefix(start.trim_end_matches('/'))?;
    // `!` follows the name of an archive.
    (rest.is_empty() || rest.starts_with(['/', '!']))
        .then(|| format!("{}{rest}", replacement.trim_end_matches('/')))
}
