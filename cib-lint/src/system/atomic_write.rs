//! Writes files atomically: completely or not at all. No other code writes files in this crate or in the cib-gen
//! command.
//!
//! A replaced file is a new file under the old name, as with `sed -i` and most editors: other hard links keep the old
//! text.

mod keep;

use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

use tempfile::{Builder, NamedTempFile};

/// The reason why a file was not written.
#[derive(Debug, thiserror::Error)]
pub enum WriteError {
    /// An error of the operating system.
    #[error(transparent)]
    Io(#[from] io::Error),
    /// The path is a directory, a device or another special file.
    #[error("it is not a regular file")]
    Irregular,
    /// The file has changed since it was read.
    #[error("it was changed in the meantime")]
    Changed,
}

/// Atomically replaces a file that still contains `old` with `new`. Keeps its owner, permissions and extended
/// attributes, and follows symbolic links.
pub fn replace(path: &Path, old: &str, new: &str) -> Result<(), WriteError> {
    replace_bytes(path, old.as_bytes(), new.as_bytes())
}

/// Like [`replace`], for a file in any encoding.
pub fn replace_bytes(path: &Path, old: &[u8], new: &[u8]) -> Result<(), WriteError> {
    replace_existing(path, Some(old), new)
}

/// Atomically writes a text to a file. An existing file is replaced as by [`replace`]. A new file is readable only by
/// its owner, since a configuration may contain passwords.
pub fn put(path: &Path, text: &str) -> Result<(), WriteError> {
    put_bytes(path, text.as_bytes())
}

/// Like [`put`], for a text in any encoding.
pub fn put_bytes(path: &Path, content: &[u8]) -> Result<(), WriteError> {
    match fs::symlink_metadata(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            create(path, content, &mut Builder::new())
        }
        _ => replace_existing(path, None, content),
    }
}

/// Like [`put_bytes`] for an existing file, which is first copied to a new numbered backup, such as `cib.xml.~1~`, with
/// the same owner and permissions. Returns the path of the backup.
pub fn replace_with_backup(path: &Path, content: &[u8]) -> Result<PathBuf, WriteError> {
    let old = fs::read(path)?;
    let backup = next_backup(path)?;
    create(&backup, &old, &mut Builder::new())?;
    let replace = || {
        keep::copy_metadata(&File::open(path)?, &File::open(&backup)?)?;
        replace_bytes(path, &old, content)
    };
    if let Err(error) = replace() {
        // The file is unchanged, so it needs no backup.
        let _ = fs::remove_file(&backup);
        return Err(error);
    }
    Ok(backup)
}

/// Returns the name of a backup whose number is higher than those of the existing ones.
fn next_backup(path: &Path) -> io::Result<PathBuf> {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let prefix = format!("{name}.~");
    let number_of = |name: &str| name.strip_prefix(&prefix)?.strip_suffix('~')?.parse().ok();
    let mut highest: u32 = 0;
    for entry in fs::read_dir(folder_of(path))? {
        let number = number_of(&entry?.file_name().to_string_lossy());
        highest = highest.max(number.unwrap_or(0));
    }

    let mut backup = path.as_os_str().to_owned();
    backup.push(format!(".~{}~", u64::from(highest) + 1));
    Ok(backup.into())
}

fn folder_of(path: &Path) -> &Path {
    let folder = path.parent().filter(|folder| *folder != Path::new(""));
    folder.unwrap_or(Path::new("."))
}

/// Atomically creates a file with the default permissions. Fails if it exists.
#[cfg(feature = "cli")]
pub(crate) fn create_shared(path: &Path, text: &str) -> Result<(), WriteError> {
    let mut builder = Builder::new();
    // The umask applies.
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o666));
    create(path, text.as_bytes(), &mut builder)
}

/// Held while a temporary file exists that has not been renamed yet.
static WRITE_LOCK: Mutex<()> = Mutex::new(());

/// Waits for any write in progress, and blocks further writes while the guard lives.
pub(crate) fn lock_writes() -> MutexGuard<'static, ()> {
    WRITE_LOCK.lock().unwrap_or_else(PoisonError::into_inner)
}

fn create(path: &Path, content: &[u8], builder: &mut Builder<'_, '_>) -> Result<(), WriteError> {
    let folder = folder_of(path);
    let _guard = lock_writes();
    let next = write_temporary(folder, content, builder)?;
    next.as_file().sync_all()?;
    // Do not overwrite a file that another process has created in the meantime.
    next.persist_noclobber(path).map_err(|error| error.error)?;
    sync_folder(folder);
    Ok(())
}

fn replace_existing(name: &Path, old: Option<&[u8]>, new: &[u8]) -> Result<(), WriteError> {
    // A pipe behind `/dev/stdout` has no path, so this comes first.
    if !fs::metadata(name)?.is_file() {
        return Err(WriteError::Irregular);
    }

    let path = name.canonicalize()?;
    check_unsigned(name)?;
    check_unsigned(&path)?;
    // A rename needs only write access to the folder, so check write access to the file explicitly.
    let present = File::options().write(true).open(&path)?;
    let folder = path.parent().unwrap_or(Path::new("/"));
    let _guard = lock_writes();
    let next = write_temporary(folder, new, &mut Builder::new())?;
    keep::copy_metadata(&present, next.as_file())?;
    next.as_file().sync_all()?;
    if let Some(old) = old
        && fs::read(&path)? != old
    {
        return Err(WriteError::Changed);
    }

    next.persist(&path).map_err(|error| error.error)?;
    sync_folder(folder);
    Ok(())
}

/// Fails for Pacemaker's own copy of the CIB, which has its digest beside it: `cib.xml` and `cib.xml.sig`.
fn check_unsigned(path: &Path) -> io::Result<()> {
    let mut signature = path.as_os_str().to_owned();
    signature.push(".sig");
    if !Path::new(&signature).exists() {
        return Ok(());
    }
    Err(io::Error::other(
        "it has a `.sig` file, so Pacemaker would reject the change and load an older configuration; \
         change a copy, and apply it to the running cluster with the script from `cib-lint diff --live --format pcs COPY`",
    ))
}

/// Writes the content to a temporary file in `folder`, by default readable only by its owner.
fn write_temporary(
    folder: &Path,
    content: &[u8],
    builder: &mut Builder<'_, '_>,
) -> io::Result<NamedTempFile> {
    let mut file = builder.prefix(".cib-").tempfile_in(folder)?;
    file.write_all(content)?;
    Ok(file)
}

/// Syncs the folder, so that the rename survives a power failure. Errors are ignored, because the new text is already
/// in place.
fn sync_folder(folder: &Path) {
    let _ = File::open(folder).and_then(|folder| folder.sync_all());
}
