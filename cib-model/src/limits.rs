//! How much is read at all: far more than any cluster has, so that nothing takes all the time or memory there is.

use std::io::{self, Read as _};

use crate::{SourceError, SourceFile};

/// The largest text, in bytes. 100,000 resources with their status take a fifth of it.
pub const TEXT: usize = 512 << 20;

/// The largest text that is unpacked, in bytes: a few packed ones can stand for as many as somebody likes.
pub const UNPACKED: usize = 128 << 20;

/// The most memory that an xz file may ask for, in KiB: `xz -9` needs half of it.
pub const XZ_MEMORY: u32 = 128 << 10;

/// The most XML namespaces that a text may declare. A configuration has none, and the time to parse elements within each
/// other grows with the cube of those that they declare.
pub const NAMESPACES: usize = 500;

/// The largest archive on standard input, in bytes. One in a file is read as it is unpacked.
const ARCHIVE: usize = u32::MAX as usize;

/// How much is looked at to see whether the rest is worth reading.
const START: u16 = 4096;

/// The bytes of a file or a stream, as many as [`SourceFile::from_bytes`] needs: of a device or an image of a disk only the
/// start, and no more of a text than tells that it is too large.
///
/// ```
/// use std::io;
///
/// use cib_model::{SourceError, SourceFile, limits};
///
/// let bytes = limits::read(io::repeat(0))?;
/// assert_eq!(SourceFile::from_bytes("/dev/zero", bytes).unwrap_err(), SourceError::Binary);
/// # Ok::<(), io::Error>(())
/// ```
///
/// # Errors
///
/// What the reader says.
pub fn read(mut reader: impl io::Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::with_capacity(START.into());
    reader.by_ref().take(START.into()).read_to_end(&mut bytes)?;
    let most = match SourceFile::from_bytes("", bytes.clone()) {
        Err(SourceError::Binary) => return Ok(bytes),
        Err(SourceError::Archive | SourceError::Damaged(_)) => ARCHIVE,
        _ => TEXT,
    };
    let rest = (most + 1).saturating_sub(bytes.len());
    reader.take(rest as u64).read_to_end(&mut bytes)?;
    Ok(bytes)
}
