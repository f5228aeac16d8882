//! Reads the entries of a tar archive in one pass.

use std::cell::Cell;
use std::io::{self, Read};

use tar::{Archive, EntryType};

use super::{Entry, Kind, Visit};

/// The maximum number of bytes between two files. They contain the next file's name, which the library keeps in memory.
const MAX_HEADER_BYTES: u64 = 1 << 20;
/// The maximum number of zero bytes exempt from that limit: tar pads an archive to its record size.
const PADDING: u64 = 32 << 20;
const BLOCK: u64 = 512;

/// Visits every entry. Fails if the archive is damaged or lacks its end marker.
pub(super) fn for_each_entry(unpacked: &mut dyn Read, visit: Visit<'_>) -> io::Result<()> {
    let position = Cell::new(0);
    let limit = Cell::new(MAX_HEADER_BYTES);
    let mut archive = Archive::new(HeaderLimitReader {
        inner: unpacked,
        position: &position,
        limit: &limit,
        padding: PADDING,
    });
    // Reading past the end marker reaches the checksum of the compression, and archives that were appended with `cat`.
    archive.set_ignore_zeros(true);

    let mut end = 0;
    for entry in archive.entries()? {
        let mut entry = entry?;
        end = position.get().saturating_add(stored_size(&entry));
        limit.set(end.saturating_add(MAX_HEADER_BYTES));
        visit(convert_entry(&entry), &mut entry)?;
    }

    // The library reports no error for an archive that was cut between two files.
    if position.get() < end.saturating_add(BLOCK) {
        return Err(io::ErrorKind::UnexpectedEof.into());
    }
    Ok(())
}

fn convert_entry(entry: &tar::Entry<'_, impl Read>) -> Entry {
    let target =
        || String::from_utf8_lossy(&entry.link_name_bytes().unwrap_or_default()).into_owned();
    Entry {
        path: String::from_utf8_lossy(&entry.path_bytes()).into_owned(),
        kind: match entry.header().entry_type() {
            EntryType::Directory => Kind::Folder,
            EntryType::Link => Kind::HardLink(target()),
            EntryType::Symlink => Kind::SymbolicLink(target()),
            kind if kind.is_file() || kind.is_gnu_sparse() => Kind::File,
            _ => Kind::Other,
        },
        size: entry.size(),
        changed: entry.header().mtime().unwrap_or_default(),
    }
}

/// Returns the size of an entry in the archive. A sparse file is larger when it is unpacked, and a large file has its size in an
/// extended header.
fn stored_size(entry: &tar::Entry<'_, impl Read>) -> u64 {
    let header = entry.header();
    let size = header.entry_size().unwrap_or_default();
    if header.entry_type().is_gnu_sparse() {
        size
    } else {
        size.max(entry.size())
    }
}

/// A reader that fails at the position where the next file must have begun.
struct HeaderLimitReader<'r> {
    inner: &'r mut dyn Read,
    position: &'r Cell<u64>,
    limit: &'r Cell<u64>,
    padding: u64,
}

impl Read for HeaderLimitReader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let left = self.limit.get().saturating_sub(self.position.get());
        if left == 0 {
            return Err(io::Error::other("a header is too long"));
        }
        let read = (&mut self.inner).take(left).read(buffer)?;
        self.position.set(self.position.get() + read as u64);
        // Check only near the limit, so that file contents are not scanned.
        if left <= MAX_HEADER_BYTES && buffer[..read].iter().all(|byte| *byte == 0) {
            let zeros = self.padding.min(read as u64);
            self.padding -= zeros;
            self.limit.set(self.limit.get().saturating_add(zeros));
        }
        Ok(read)
    }
}
