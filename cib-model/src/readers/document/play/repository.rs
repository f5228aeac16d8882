//! The files of a repository, and Ansible's ways to look them up.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Component, Path, PathBuf};

use super::doubt::DoubtCause;
use crate::readers::ansible::is_role_name;
use crate::text::SourceFile;

/// The limit for the links in one path, which can form a cycle.
const MAX_LINKS: usize = 8;

/// The extensions that Ansible tries for a name in `group_vars` and `host_vars`, in order.
pub(super) const OF_INVENTORY: [&str; 4] = ["", ".yml", ".yaml", ".json"];
/// The extensions that Ansible tries for the files of a role, in order.
pub(super) const OF_ROLE: [&str; 4] = [".yml", ".yaml", ".json", ""];

/// What is at a path.
#[derive(Debug)]
#[non_exhaustive]
pub enum RepositoryEntry {
    /// A file that was read.
    Text(SourceFile),
    /// A link to this folder of the repository.
    Link(PathBuf),
    /// A file or a whole folder that was not read.
    Unread(DoubtCause),
}

/// The files in and below a folder.
#[derive(Debug)]
pub struct Repository {
    entries: BTreeMap<PathBuf, RepositoryEntry>,
    playbooks: BTreeSet<PathBuf>,
    used: RefCell<BTreeSet<PathBuf>>,
}

impl Repository {
    /// Creates a repository. The name of each source is its path.
    pub fn new(entries: BTreeMap<PathBuf, RepositoryEntry>) -> Self {
        let playbooks = entries.iter().filter_map(|(path, entry)| match entry {
            RepositoryEntry::Text(source) if may_be_playbook(source) => Some(path.clone()),
            _ => None,
        });
        Self {
            playbooks: playbooks.collect(),
            entries,
            used: RefCell::default(),
        }
    }

    /// Returns the files that were used as a part of a playbook or role, even if they could not be read.
    pub fn into_used_paths(self) -> BTreeSet<PathBuf> {
        self.used.into_inner()
    }

    pub(super) fn paths(&self) -> impl Iterator<Item = &Path> {
        self.entries.keys().map(PathBuf::as_path)
    }

    pub(super) fn playbooks(&self) -> &BTreeSet<PathBuf> {
        &self.playbooks
    }

    pub(super) fn source(&self, path: &Path) -> Result<&SourceFile, DoubtCause> {
        let entry = self.entries.get(path).ok_or(DoubtCause::Missing)?;
        self.used.borrow_mut().insert(path.to_owned());
        match entry {
            RepositoryEntry::Text(source) => Ok(source),
            RepositoryEntry::Link(_) => Err(DoubtCause::Unreadable),
            RepositoryEntry::Unread(cause) => Err(*cause),
        }
    }

    /// Returns the files in and below a folder, or the file with this path.
    pub(super) fn below(&self, path: &Path) -> impl Iterator<Item = &Path> + use<'_> {
        let path = self.resolve(path);
        self.entries
            .range(path.clone()..)
            .map(|(file, _)| file.as_path())
            .take_while(move |file| file.starts_with(&path))
    }

    /// Returns the file with exactly this path.
    pub(super) fn file(&self, path: &Path) -> Option<&Path> {
        let (file, _) = self.entries.get_key_value(&self.resolve(path))?;
        Some(file)
    }

    /// Returns the files for a name such as `group_vars/all`. Only the first file or folder that exists counts.
    pub(super) fn named(&self, path: &Path, extensions: [&str; 4]) -> Vec<&Path> {
        // A folder that was not read can have any file.
        let folder = self.resolve(path.parent().unwrap_or(path));
        if let Some(unread) = folder.ancestors().find_map(|folder| self.file(folder)) {
            return vec![unread];
        }
        for extension in extensions {
            let path = PathBuf::from(format!("{}{extension}", path.display()));
            if self.below(&path).next().is_some() {
                return self.variable_files(&path, MAX_LINKS);
            }
        }
        Vec::new()
    }

    /// Returns the files that Ansible loads from a folder of variables, in order.
    fn variable_files(&self, folder: &Path, links: usize) -> Vec<&Path> {
        let folder = self.resolve(folder);
        let mut files = Vec::new();
        for path in self.below(&folder) {
            if !is_loaded(path.strip_prefix(&folder).unwrap_or(path)) {
                continue;
            }
            match self.entries.get(path) {
                Some(RepositoryEntry::Link(target)) if links > 0 => {
                    // Fewer links at each level keep a cycle of several links small.
                    files.extend(self.variable_files(target, links / 4));
                }
                _ => files.push(path),
            }
        }
        files
    }

    /// Returns whether a file lies with a playbook that is neither in `folder` nor above it.
    pub(super) fn is_of_other_playbook(&self, path: &Path, folder: &Path) -> bool {
        let mut homes = self
            .playbooks
            .iter()
            .filter_map(|playbook| playbook.parent());
        homes.any(|home| path.starts_with(home) && !folder.starts_with(home))
    }

    /// Returns whether a folder has the system role `ha_cluster`. Teams give that name to their own roles too.
    pub(super) fn is_copy_of_system_role(&self, role: &Path) -> bool {
        let has_its_defaults =
            |file: &SourceFile| file.text().contains("ha_cluster_cluster_present");
        is_role_name(&role.to_string_lossy())
            && self
                .source(&role.join("defaults/main.yml"))
                .is_ok_and(has_its_defaults)
    }

    /// Replaces the links in a path.
    pub(super) fn resolve(&self, path: &Path) -> PathBuf {
        let mut path = without_parents(path);
        for _ in 0..MAX_LINKS {
            let target = path
                .ancestors()
                .find_map(|link| match self.entries.get(link)? {
                    RepositoryEntry::Link(target) => {
                        Some(target.join(path.strip_prefix(link).ok()?))
                    }
                    _ => None,
                });
            match target {
                Some(target) => path = target,
                None => break,
            }
        }
        path
    }
}

/// Returns whether Ansible loads the file at this path within a folder of variables. It skips hidden files, backups,
/// other extensions than those of YAML and JSON, and folders with any extension.
pub(super) fn is_loaded(inner: &Path) -> bool {
    let mut names = inner.iter().map(|name| name.to_string_lossy());
    let is_visible = |name: &str| !name.starts_with('.') && !name.ends_with('~');
    let has_known_extension = |name: &str| {
        name.rfind('.')
            .is_none_or(|dot| OF_ROLE.contains(&&name[dot..]))
    };
    let file = names.next_back();
    file.is_none_or(|name| is_visible(&name) && has_known_extension(&name))
        && names.all(|name| is_visible(&name) && !name.contains('.'))
}

/// Returns whether a file looks like a playbook. An inventory has the key `hosts` too, but is no list.
pub fn may_be_playbook(source: &SourceFile) -> bool {
    let text = source.content();
    let first = text
        .lines()
        .map(str::trim)
        .find(|line| !line.is_empty() && !line.starts_with('#') && !line.starts_with("---"));
    first.is_some_and(|line| line.starts_with('-'))
        && (text.contains(" hosts:") || text.contains("import_playbook:"))
}

/// Turns `a/b/../c` into `a/c`.
fn without_parents(path: &Path) -> PathBuf {
    let mut plain = PathBuf::new();
    for component in path.components() {
        if component == Component::ParentDir && plain.file_name().is_some() {
            plain.pop();
        } else {
            plain.push(component);
        }
    }
    plain
}
