//! Recognizes the names of open streams, such as `/dev/stderr`. Their output is appended, and replaces no file.

use std::fs::{self, File};
use std::io::{self, Write as _};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};

/// The folder with a link for each open file of this process.
const DESCRIPTORS: &str = "/dev/fd";
const NULL: &str = "/dev/null";

/// The number of links that Linux follows in one path.
const MAX_LINKS: usize = 40;

/// An output that is not a file of its own.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OutputStream {
    /// An open file of this process, by its number.
    Descriptor(u32),
    /// `/dev/null`.
    Null,
}

impl OutputStream {
    /// Standard output.
    pub const STDOUT: Self = Self::Descriptor(1);
    const STDERR: Self = Self::Descriptor(2);

    /// Returns the stream that a path names, also through links. The shell's `>(...)` is such a path.
    pub fn named(path: &Path) -> Option<Self> {
        let descriptors = Path::new(DESCRIPTORS).canonicalize().ok();
        let mut path = std::path::absolute(path).ok()?;
        // `canonicalize` would also follow the last link, to the file behind the descriptor.
        for _ in 0..MAX_LINKS {
            let folder = path.parent()?.canonicalize().ok()?;
            let name = path.file_name()?;
            if descriptors.as_ref() == Some(&folder) {
                return Some(Self::Descriptor(name.to_str()?.parse().ok()?));
            }
            if folder.join(name) == Path::new(NULL) {
                return Some(Self::Null);
            }
            path = folder.join(fs::read_link(&path).ok()?);
        }
        None
    }

    /// Returns the name of the pipe that this stream is. Linux gives both ends the same one, such as `pipe:[4711]`.
    pub fn pipe(self) -> Option<PathBuf> {
        let name = fs::read_link(self.path()).ok()?;
        name.to_string_lossy().starts_with("pipe:").then_some(name)
    }

    /// Writes the bytes. A closed pipe, as with `head`, is not an error.
    pub fn write(self, bytes: &[u8]) -> io::Result<()> {
        let written = match self {
            // These two can be sockets, and a second handle would not share their position in a file.
            Self::STDOUT => io::stdout()
                .write_all(bytes)
                .and_then(|()| io::stdout().flush()),
            Self::STDERR => io::stderr().write_all(bytes),
            _ => self.open().and_then(|mut file| file.write_all(bytes)),
        };
        match written {
            Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(()),
            written => written,
        }
    }

    fn open(self) -> io::Result<File> {
        // The link has the permissions of the descriptor. Linux would also open the file behind `/dev/stdin` for writing.
        let link = fs::symlink_metadata(self.path());
        if !link.is_ok_and(|link| link.permissions().mode() & 0o200 != 0) {
            return Err(io::Error::other("it is not open for writing"));
        }
        File::options().append(true).open(self.path())
    }

    fn path(self) -> PathBuf {
        match self {
            Self::Descriptor(number) => format!("{DESCRIPTORS}/{number}").into(),
            Self::Null => NULL.into(),
        }
    }
}
