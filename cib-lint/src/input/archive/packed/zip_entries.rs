//! Reads the entries of a zip archive.

use std::io::{self, Read, Seek};

use zip::{DateTime, ZipArchive};

use super::meter::{Meter, Metered};
use super::{Entry, Kind, Visit};
use crate::input::archive::Role;

/// The first bytes of a zip archive.
pub(in crate::input::archive) const MAGIC: &[u8] = b"PK\x03\x04";
const LONGEST_LINK: u64 = 4096;

/// Visits every entry. Only those that can describe a cluster are unpacked.
pub(super) fn each(file: impl Read + Seek, meter: &Meter, visit: Visit<'_>) -> io::Result<()> {
    let mut archive = ZipArchive::new(file)?;
    // In a truncated archive, the library can find the directory of an archive inside it.
    if archive.offset() != 0 {
        return Err(io::ErrorKind::UnexpectedEof.into());
    }
    for index in 0..archive.len() {
        let raw = archive.by_index_raw(index)?;
        let mut entry = Entry {
            // Some tools for Windows write backslashes.
            path: String::from_utf8_lossy(raw.name_raw()).replace('\\', "/"),
            kind: if raw.is_dir() {
                Kind::Folder
            } else {
                Kind::Other
            },
            size: raw.size(),
            changed: raw.last_modified().map_or(0, sortable),
        };
        let is_link = raw.is_symlink();
        drop(raw);
        if matches!(entry.kind, Kind::Folder) || Role::of(&entry.path).is_none() {
            visit(entry, &mut io::empty())?;
            continue;
        }
        // The entry is encrypted, or compressed with another method than deflate.
        let Ok(inner) = archive.by_index(index) else {
            entry.kind = Kind::Unsupported;
            visit(entry, &mut io::empty())?;
            continue;
        };
        let mut content = Metered { inner, meter };
        entry.kind = if is_link {
            let mut target = String::new();
            content
                .by_ref()
                .take(LONGEST_LINK)
                .read_to_string(&mut target)?;
            Kind::SymbolicLink(target)
        } else {
            Kind::File
        };
        visit(entry, &mut content)?;
    }
    Ok(())
}

/// Returns a number that grows with the time.
fn sortable(time: DateTime) -> u64 {
    u64::from(time.datepart()) << 16 | u64::from(time.timepart())
}
