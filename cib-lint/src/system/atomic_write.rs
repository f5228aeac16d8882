//! Writes files atomically: completely or not at all. No other code writes files in this crate or in the cib-gen
//! command.
//!
//! A replaced file is a new file under the old name, as with `sed -i` and most editors: other hard links keep the old
//! text.

mod keep;

use std::fmt;
use std::fs::{self, File};
use std::io::{self, Read as _, Write as _};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use cib_model::text::shell_word;
use tempfile::{Builder, NamedTempFile};

/// The longest wait for the lock of another program. Our own writes hold it for a moment only.
const LOCK_TIMEOUT: Duration = Duration::from_secs(5);

/// Whether other users may read a content.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Privacy {
    /// They may, if the mode of the file lets them.
    Public,
    /// They may not.
    Private,
}

/// A replaced file that other users could read, and now cannot. It is displayed as a note for the user.
#[derive(Debug)]
pub struct Narrowed(PathBuf);

impl fmt::Display for Narrowed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = self.0.to_string_lossy();
        let word = shell_word(&name);
        write!(
            f,
            "only its owner can read {name} now, because an input is private; \
             if everyone may read the output, publish it with `chmod a+r {word}`, and with `>{word}` instead of `-o`"
        )
    }
}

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
    /// Another program keeps a POSIX lock on the file.
    #[error("another program has locked it for more than {} seconds", LOCK_TIMEOUT.as_secs())]
    Locked,
    /// The file is a mount point, as when it is passed to a container on its own.
    #[error("it is a mount point, which cannot be replaced; mount its folder instead")]
    Mounted,
}

/// Atomically replaces a file that still contains `old` with `new`. Keeps its owner, permissions and extended
/// attributes, and follows symbolic links.
pub fn replace_bytes(path: &Path, old: &[u8], new: &[u8]) -> Result<(), WriteError> {
    replace_output(path, Some(old), new, Privacy::Public).map(drop)
}

/// Returns whether nothing has this name, not even a broken link.
pub(crate) fn is_absent(path: &Path) -> bool {
    fs::symlink_metadata(path).is_err_and(|error| error.kind() == io::ErrorKind::NotFound)
}

/// Returns the content of a file that is about to be replaced, or `None` if there is none.
pub fn read_existing(path: &Path) -> Result<Option<Vec<u8>>, WriteError> {
    if is_absent(path) {
        return Ok(None);
    }
    Ok(Some(fs::read(resolve(path)?)?))
}

/// Atomically creates a file that only its owner can read, since a configuration can contain passwords. Fails if it exists.
pub fn create_private(path: &Path, content: &[u8]) -> Result<(), WriteError> {
    create(path, content, &mut Builder::new())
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
    next.persist_noclobber(path)
        .map_err(|error| match error.error.kind() {
            io::ErrorKind::AlreadyExists => WriteError::Changed,
            _ => error.error.into(),
        })?;
    sync_folder(folder);
    Ok(())
}

/// Like [`replace_bytes`]. Without `old`, the file can have any content. If `new` is private and other users can read the
/// file, only its owner can afterwards.
pub fn replace_output(
    name: &Path,
    old: Option<&[u8]>,
    new: &[u8],
    privacy: Privacy,
) -> Result<Option<Narrowed>, WriteError> {
    let (path, present) = open_for_replacing(name)?;
    let folder = path.parent().unwrap_or(Path::new("/"));
    // Two writers must not both compare before either renames. A signal waits for the guard, so that comes second.
    wait_for_lock(&present)?;
    let _guard = lock_writes();
    let next = write_temporary(folder, new, &mut Builder::new())?;
    let is_narrowed = privacy == Privacy::Private && keep::can_others_read(&present)?;
    if is_narrowed {
        keep::copy_all_but_permissions(&present, next.as_file())?;
    } else {
        keep::copy_metadata(&present, next.as_file())?;
    }
    next.as_file().sync_all()?;

    // Closing any handle of the file releases the lock, so this one stays open until the rename.
    let mut current = old.map(|_| File::open(&path)).transpose()?;
    if let Some(current) = &mut current {
        let mut content = Vec::new();
        current.read_to_end(&mut content)?;
        // The file has the new content already if it is named twice, as through a link.
        if Some(&*content) != old && content != new {
            return Err(WriteError::Changed);
        }
    }

    next.persist(&path)
        .map_err(|error| match error.error.kind() {
            io::ErrorKind::ResourceBusy => WriteError::Mounted,
            _ => error.error.into(),
        })?;
    sync_folder(folder);
    Ok(is_narrowed.then(|| Narrowed(name.to_owned())))
}

/// Returns the real path of a file that may be replaced, and a handle for writing.
pub(super) fn open_for_replacing(name: &Path) -> Result<(PathBuf, File), WriteError> {
    let path = resolve(name)?;
    check_unsigned(name)?;
    check_unsigned(&path)?;
    // A rename needs only write access to the folder, so check write access to the file explicitly.
    let file = File::options().write(true).open(&path)?;
    Ok((path, file))
}

/// Returns the real path of a regular file.
fn resolve(name: &Path) -> Result<PathBuf, WriteError> {
    match (fs::metadata(name), fs::read_link(name)) {
        (Ok(metadata), _) if metadata.is_file() => Ok(name.canonicalize()?),
        (Ok(_), _) => Err(WriteError::Irregular),
        (Err(error), Ok(target)) if error.kind() == io::ErrorKind::NotFound => {
            let reason = format!(
                "it is a link to {}, which does not exist; create that file, or remove the link",
                target.display()
            );
            Err(io::Error::new(error.kind(), reason).into())
        }
        (Err(error), _) => Err(error.into()),
    }
}

/// Locks a file until it is closed. A file system without locks is still written.
#[cfg(unix)]
fn wait_for_lock(file: &File) -> Result<(), WriteError> {
    use rustix::fs::{FlockOperation, fcntl_lock};
    use rustix::io::Errno;

    let start = std::time::Instant::now();
    // A lock of `flock` would never be granted in `flock cib.xml cib-gen -o cib.xml`.
    while let Err(Errno::AGAIN | Errno::ACCESS) =
        fcntl_lock(file, FlockOperation::NonBlockingLockExclusive)
    {
        if start.elapsed() > LOCK_TIMEOUT {
            return Err(WriteError::Locked);
        }
        std::thread::sleep(Duration::from_millis(10));
    }
    Ok(())
}

#[cfg(not(unix))]
fn wait_for_lock(_: &File) -> Result<(), WriteError> {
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
