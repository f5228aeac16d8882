//! Writes files, completely or not at all. Nothing else writes files in this crate and in the command cib-gen.
//!
//! What is replaced is a new file under the old name, as with `sed -i` and most editors: other hard links to the old file
//! keep the old text.

mod keep;

use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::Path;
use std::sync::{Mutex, MutexGuard, PoisonError};

use tempfile::{Builder, NamedTempFile};

/// Why a file was not written.
#[derive(Debug, thiserror::Error)]
pub enum WriteError {
    /// An error of the operating system.
    #[error(transparent)]
    Io(#[from] io::Error),
    /// It is a directory, a device or another special file.
    #[error("it is not a regular file")]
    Irregular,
    /// It has changed since it was read.
    #[error("it was changed in the meantime")]
    Changed,
}

/// Puts a file with the new text in the place of the one with the old text: same owner, same permissions, same extended
/// attributes. What is a link stays one.
pub fn replace(path: &Path, old: &str, new: &str) -> Result<(), WriteError> {
    replace_bytes(path, old.as_bytes(), new.as_bytes())
}

/// The same for a file in any encoding.
pub fn replace_bytes(path: &Path, old: &[u8], new: &[u8]) -> Result<(), WriteError> {
    exchange(path, Some(old), new)
}

/// Puts a text into a file: into a new one that only its owner may read, since a configuration may hold passwords, or,
/// like [`replace`], in the place of what is there.
pub fn put(path: &Path, text: &str) -> Result<(), WriteError> {
    put_bytes(path, text.as_bytes())
}

/// The same for a text in any encoding.
pub fn put_bytes(path: &Path, content: &[u8]) -> Result<(), WriteError> {
    match fs::symlink_metadata(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            create(path, content, &mut Builder::new())
        }
        _ => exchange(path, None, content),
    }
}

/// Creates a file with the usual permissions, completely or not at all. Fails if it exists.
#[cfg(feature = "cli")]
pub(crate) fn create_shared(path: &Path, text: &str) -> Result<(), WriteError> {
    let mut builder = Builder::new();
    // The umask applies.
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o666));
    create(path, text.as_bytes(), &mut builder)
}

/// Held while there is a file that is not in its place yet.
static UNFINISHED: Mutex<()> = Mutex::new(());

/// Waits until every file is in its place, and lets nobody begin another one.
pub(crate) fn finished() -> MutexGuard<'static, ()> {
    UNFINISHED.lock().unwrap_or_else(PoisonError::into_inner)
}

fn create(path: &Path, content: &[u8], builder: &mut Builder<'_, '_>) -> Result<(), WriteError> {
    let folder = path.parent().filter(|folder| *folder != Path::new(""));
    let folder = folder.unwrap_or(Path::new("."));
    let _unfinished = finished();
    let next = written(folder, content, builder)?;
    next.as_file().sync_all()?;
    // Whoever made the file meanwhile may need it.
    next.persist_noclobber(path).map_err(|error| error.error)?;
    keep_name(folder);
    Ok(())
}

fn exchange(path: &Path, old: Option<&[u8]>, new: &[u8]) -> Result<(), WriteError> {
    let path = path.canonicalize()?;
    if !fs::metadata(&path)?.is_file() {
        return Err(WriteError::Irregular);
    }
    // Whoever may write to the folder may replace a file; but only who may write to the file should.
    let present = File::options().write(true).open(&path)?;
    let folder = path.parent().unwrap_or(Path::new("/"));
    let _unfinished = finished();
    let next = written(folder, new, &mut Builder::new())?;
    keep::keep(&present, next.as_file())?;
    next.as_file().sync_all()?;
    if let Some(old) = old
        && fs::read(&path)? != old
    {
        return Err(WriteError::Changed);
    }
    next.persist(&path).map_err(|error| error.error)?;
    keep_name(folder);
    Ok(())
}

/// A file beside the one to be, which by default nobody else can read.
fn written(
    folder: &Path,
    content: &[u8],
    builder: &mut Builder<'_, '_>,
) -> io::Result<NamedTempFile> {
    let mut file = builder.prefix(".cib-").tempfile_in(folder)?;
    file.write_all(content)?;
    Ok(file)
}

/// The new text is in place; that its name may be lost in a power failure is no reason to say that it is not.
fn keep_name(folder: &Path) {
    let _ = File::open(folder).and_then(|folder| folder.sync_all());
}
