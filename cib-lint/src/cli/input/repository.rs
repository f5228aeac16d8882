//! Reads the files that playbooks can use, and lists those that Ansible would see although the search leaves them out.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::Read as _;
use std::path::{Path, PathBuf};

use cib_model::SourceFile;
use cib_model::input::SourceError;
use cib_model::internal::{DoubtCause, Repository, RepositoryEntry, may_be_playbook};

use crate::input::content;

const MAX_FILE_BYTES: u64 = 1 << 20;

/// Returns whether a file has the extension of YAML, or starts like a playbook whatever its name is.
pub(in crate::cli) fn is_playbook_or_yaml(path: &Path) -> bool {
    let mut start = Vec::new();
    is_yaml(path)
        || (path.is_file()
            && File::open(path)
                .and_then(|file| file.take(content::START).read_to_end(&mut start))
                .is_ok()
            && may_be_playbook(&SourceFile::new("", String::from_utf8_lossy(&start))))
}

fn is_yaml(path: &Path) -> bool {
    let extension = path.extension().unwrap_or_default();
    ["yml", "yaml"]
        .iter()
        .any(|known| extension.eq_ignore_ascii_case(known))
}

/// Reads these files below `top`. Links out of `top` are not followed. Returns `None` if there is no YAML.
pub(super) fn read(top: &Path, paths: &[PathBuf]) -> Option<Repository> {
    paths.iter().find(|path| is_playbook_or_yaml(path))?;
    let whole = Path::new(".").join(top).canonicalize().ok()?;
    let mut entries = BTreeMap::new();
    let mut folders = BTreeSet::new();
    for path in paths {
        let entry =
            read_file(path, &whole).map_or_else(RepositoryEntry::Unread, RepositoryEntry::Text);
        entries.insert(path.clone(), entry);
        folders.extend(
            path.ancestors()
                .skip(1)
                .take_while(|folder| folder.starts_with(top)),
        );
    }

    let mut pending: Vec<_> = folders.iter().map(|folder| folder.to_path_buf()).collect();
    while let Some(folder) = pending.pop() {
        for item in fs::read_dir(Path::new(".").join(&folder))
            .into_iter()
            .flatten()
            .flatten()
        {
            let path = folder.join(item.file_name());
            if entries.contains_key(&path) || folders.contains(&*path) {
                continue;
            }

            if path.is_symlink() {
                entries.insert(path.clone(), link(&path, top, &whole));
            } else if path.is_dir()
                && has_variables(path.strip_prefix(top).unwrap_or(&path))
                && fs::read_dir(&path).is_ok()
            {
                // Its files may be such that Ansible skips them too.
                pending.push(path);
            } else {
                entries.insert(path, RepositoryEntry::Unread(DoubtCause::Excluded));
            }
        }
    }
    Some(Repository::new(entries))
}

/// Returns whether a path is in a folder such as `group_vars`.
fn has_variables(path: &Path) -> bool {
    let mut names = path.iter().map(|name| name.to_string_lossy());
    names.any(|name| name.ends_with("vars") || name == "defaults")
}

/// Describes a link that the search has left out.
fn link(path: &Path, top: &Path, whole: &Path) -> RepositoryEntry {
    let Ok(target) = path.canonicalize() else {
        return RepositoryEntry::Unread(DoubtCause::Missing);
    };
    match target.strip_prefix(whole) {
        Ok(inner) if target.is_dir() => RepositoryEntry::Link(top.join(inner)),
        Ok(_) => RepositoryEntry::Unread(DoubtCause::Excluded),
        Err(_) => RepositoryEntry::Unread(DoubtCause::Outside),
    }
}

fn read_file(path: &Path, whole: &Path) -> Result<SourceFile, DoubtCause> {
    let may_be_used = path.extension().is_none_or(|extension| extension == "ini")
        || path.ends_with("ansible.cfg")
        || path.parent().is_some_and(has_variables)
        || is_playbook_or_yaml(path);
    if !may_be_used {
        return Err(DoubtCause::Unreadable);
    }

    let file = path.canonicalize().map_err(|_| DoubtCause::Missing)?;
    if !file.starts_with(whole) {
        return Err(DoubtCause::Outside);
    }
    if file
        .metadata()
        .is_ok_and(|file| file.len() > MAX_FILE_BYTES)
    {
        log::debug!("limit: a file of a play has more than {MAX_FILE_BYTES} bytes");
        return Err(DoubtCause::TooLarge);
    }

    let name = path.to_string_lossy();
    let bytes = super::bytes(&file).map_err(|_| DoubtCause::Unreadable)?;
    match SourceFile::from_bytes(&*name, bytes) {
        Ok(source) if source.text().starts_with("#!") && !is_yaml(path) => Err(DoubtCause::Dynamic),
        Ok(source) => Ok(source),
        Err(SourceError::Empty) => Ok(SourceFile::new(name, "")),
        Err(_) => Err(DoubtCause::Unreadable),
    }
}
