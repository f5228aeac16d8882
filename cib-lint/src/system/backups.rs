//! Keeps the old content of the files that `cib-gen -o` replaces, in a private folder beside them.

use std::fs::{self, DirBuilder};
use std::io;
use std::os::unix::fs::{DirBuilderExt as _, MetadataExt as _, lchown};
use std::path::{Path, PathBuf};

use cib_model::internal::StableSort as _;

use super::atomic_write::{self, Narrowed, Privacy, WriteError};

/// The name of the folder.
pub(crate) const FOLDER: &str = ".cib-gen-backups";

/// The number of backups that are kept of each file.
const MAX_BACKUPS: usize = 20;

/// Like [`atomic_write::replace_output`], but first saves `old`, such as in `.cib-gen-backups/cib.xml.~1~`. Also returns
/// the path of that backup. `input` is not deleted, even if it is the oldest backup.
pub fn replace(
    path: &Path,
    old: &[u8],
    new: &[u8],
    privacy: Privacy,
    input: Option<&Path>,
) -> Result<(PathBuf, Option<Narrowed>), WriteError> {
    // The folder of a link can be less private than that of the file.
    let file = if path.is_symlink() {
        path.canonicalize()?
    } else {
        path.to_owned()
    };
    atomic_write::open_for_replacing(path)?;
    let folder = file.with_file_name(FOLDER);
    let backup = save(&file, old, &folder).map_err(|error| backup_error(&folder, &error))?;

    let replaced = atomic_write::replace_output(path, Some(old), new, privacy);
    // A backup that cannot be deleted does no harm.
    if replaced.is_err() {
        let _ = fs::remove_file(&backup);
    } else if let Ok(all) = backups_of(&file, &folder) {
        let input = input.and_then(|input| input.canonicalize().ok());
        for (_, outdated) in all.iter().rev().skip(MAX_BACKUPS) {
            if outdated.canonicalize().ok() != input {
                let _ = fs::remove_file(outdated);
            }
        }
    }
    Ok((backup, replaced?))
}

/// In a shared folder such as `/tmp`, the backups belong to the first user who needed one.
fn backup_error(folder: &Path, error: &WriteError) -> io::Error {
    let name = folder.display();
    let user = fs::metadata("/proc/self").map(|process| process.uid());
    io::Error::other(match (fs::metadata(folder), user) {
        (Ok(metadata), Ok(user)) if user != 0 && metadata.uid() != user => format!(
            "cannot keep a backup in {name}, which belongs to the user with id {}; write to a folder of your own",
            metadata.uid()
        ),
        _ => format!("cannot keep a backup in {name}: {error}"),
    })
}

fn save(file: &Path, content: &[u8], folder: &Path) -> Result<PathBuf, WriteError> {
    // After a run with sudo, the owner of the file must still be able to use the folder. Only root can give files away.
    let owner = fs::metadata(file)?.uid();
    let give_to_owner = |path: &Path| drop(lchown(path, Some(owner), None));

    match DirBuilder::new().mode(0o700).create(folder) {
        Ok(()) => give_to_owner(folder),
        // A link could lead to any other folder.
        Err(_) if fs::symlink_metadata(folder).is_ok_and(|it| it.is_dir()) => {}
        Err(error) => return Err(error.into()),
    }
    let ignore_file = folder.join(".gitignore");
    if !ignore_file.exists() {
        atomic_write::create_private(&ignore_file, b"*\n")?;
        give_to_owner(&ignore_file);
    }

    let last = backups_of(file, folder)?.pop();
    let number = last.map_or(1, |(number, _)| u64::from(number) + 1);
    let mut name = file.file_name().unwrap_or_default().to_owned();
    name.push(format!(".~{number}~"));
    let backup = folder.join(name);
    atomic_write::create_private(&backup, content)?;
    give_to_owner(&backup);
    Ok(backup)
}

/// Returns the number and path of each backup of a file, the oldest first.
fn backups_of(file: &Path, folder: &Path) -> io::Result<Vec<(u32, PathBuf)>> {
    let prefix = format!("{}.~", file.file_name().unwrap_or_default().display());
    let number_of = |name: &str| name.strip_prefix(&prefix)?.strip_suffix('~')?.parse().ok();
    let mut backups = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if let Some(number) = number_of(&entry.file_name().to_string_lossy()) {
            backups.push((number, entry.path()));
        }
    }
    backups.stable_sort();
    Ok(backups)
}
