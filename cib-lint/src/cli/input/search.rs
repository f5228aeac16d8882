//! Searches the subfolders of a folder that has no cluster itself, such as the root of a repository.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use ignore::{DirEntry, WalkBuilder};

use super::archive::Archive;
use super::folder;
use crate::input::archive::Role;
use crate::input::{Note, content};
use crate::system::backups;
use crate::text::sanitize::plain;

/// The folders of version control and of backups.
const SKIPPED_FOLDERS: [&str; 5] = [".git", ".hg", ".jj", ".svn", backups::FOLDER];

/// The limit for a search that the user has not asked for, which may be in a home folder.
pub(super) const MAX_ENTRIES: usize = 10_000;

/// The subfolders and errors found by a search.
#[derive(Default)]
pub(super) struct SearchResult {
    /// The files of each folder. `None` for an unpacked archive.
    pub(super) folders: BTreeMap<PathBuf, Option<Vec<PathBuf>>>,
    pub(super) errors: Vec<Note>,
}

/// Lists the folders below `top`, except for paths that `.gitignore` excludes. Links to folders are not followed.
pub(super) fn subfolders(top: &Path) -> SearchResult {
    let mut found = SearchResult::default();
    let mut archive: Option<PathBuf> = None;
    for entry in walker(top).build() {
        let entry = match entry {
            Ok(entry) => entry,
            Err(error) => {
                let name = top.to_string_lossy();
                let message = format!("cannot search all of {name}: {error}");
                found.errors.push(Note::unreadable(&name, plain(&message)));
                continue;
            }
        };
        let path = entry.path();
        if entry.depth() == 0 || archive.as_ref().is_some_and(|it| path.starts_with(it)) {
            continue;
        }

        if is_folder(&entry) {
            if Archive::from_folder(path)
                .or_else(|| Archive::from_node_folders(path))
                .is_some()
            {
                found.folders.insert(path.to_owned(), None);
                archive = Some(path.to_owned());
            }
        } else if let Some(parent) = path
            .parent()
            .filter(|_| entry.depth() > 1 && folder::is_file(path))
        {
            let files = found.folders.entry(parent.to_owned()).or_default();
            files.get_or_insert_default().push(path.to_owned());
        }
    }
    found
}

/// Returns a note for each subfolder with a configuration or an archive, in a folder that is not searched because it has a CIB.
pub(super) fn notes_for_unsearched(top: &Path) -> Vec<Note> {
    let mut walk = walker(top).build();
    let entries = walk.by_ref().take(MAX_ENTRIES).flatten();
    let cibs = entries.filter(|entry| entry.depth() > 1 && may_have_cib(entry.path()));
    let mut folders: Vec<_> = cibs
        .filter_map(|entry| {
            entry
                .path()
                .ancestors()
                .nth(entry.depth() - 1)
                .map(Path::to_owned)
        })
        .collect();
    folders.dedup();
    let notes = folders.iter().map(|folder| {
        let name = folder.to_string_lossy();
        let message = format!(
            "not checked: the folder `{}` may have another cluster; name the folder to check it",
            plain(&name)
        );
        Note::skipped(&name, message)
    });
    let mut notes: Vec<_> = notes.collect();
    if walk.next().is_some() {
        let name = top.to_string_lossy();
        let message = format!(
            "not checked: `{}` has more than {MAX_ENTRIES} files, so a subfolder may have another cluster; name that folder to check it",
            plain(&name)
        );
        notes.push(Note::skipped(&name, message));
    }
    notes
}

/// Lists the files of the project of a named file, and returns whether these are all. Beyond the limit, only the file's
/// folder and the usual folders of Ansible are searched.
pub(super) fn nearby_files(top: &Path, named: &Path) -> (Vec<PathBuf>, bool) {
    const USUAL: [&str; 7] = [
        "group_vars",
        "host_vars",
        "inventories",
        "inventory",
        "roles",
        "tasks",
        "vars",
    ];
    let list = |folder: &Path, depth| -> Vec<_> {
        let start = Path::new(".").join(folder);
        let entries = walker(&start)
            .max_depth(depth)
            .build()
            .take(MAX_ENTRIES)
            .flatten();
        entries
            .filter_map(|entry| Some(folder.join(entry.path().strip_prefix(&start).ok()?)))
            .collect()
    };

    let mut paths = list(top, None);
    let is_whole = paths.len() < MAX_ENTRIES;
    if !is_whole {
        paths = vec![named.to_owned()];
        for folder in named
            .ancestors()
            .skip(1)
            .take_while(|folder| folder.starts_with(top))
        {
            paths.extend(list(folder, Some(1)));
            paths.extend(USUAL.iter().flat_map(|name| list(&folder.join(name), None)));
        }
    }
    paths.retain(|path| path.is_file());
    (paths, is_whole)
}

fn may_have_cib(path: &Path) -> bool {
    let starts_as_cib = || {
        let mut start = Vec::new();
        let read =
            File::open(path).and_then(|file| file.take(content::START).read_to_end(&mut start));
        read.is_ok() && content::starts_as_cib(&start)
    };
    match Role::from_path(&path.to_string_lossy()) {
        None
        | Some(
            Role::Corosync
            | Role::Host
            | Role::Running
            | Role::Stopped
            | Role::Controller
            | Role::Monitor
            | Role::Packages,
        ) => false,
        Some(Role::Supportconfig) => path.ends_with("ha.txt") && path.is_file(),
        Some(role) => path.is_file() && (role != Role::Xml || starts_as_cib()),
    }
}

fn walker(top: &Path) -> WalkBuilder {
    // Outside of a repository, the `.gitignore` of a home folder must not hide everything.
    let is_in_repository = top.canonicalize().is_ok_and(|top| {
        let mut folders = top.ancestors();
        folders.any(|folder| folder.join(".git").exists())
    });
    let mut walker = WalkBuilder::new(top);
    walker
        .standard_filters(false)
        .git_ignore(true)
        .parents(is_in_repository)
        .require_git(is_in_repository)
        .sort_by_file_name(Ord::cmp)
        .filter_entry(|entry| !SKIPPED_FOLDERS.iter().any(|it| entry.file_name() == *it));
    walker
}

fn is_folder(entry: &DirEntry) -> bool {
    entry.file_type().is_some_and(|kind| kind.is_dir())
}
