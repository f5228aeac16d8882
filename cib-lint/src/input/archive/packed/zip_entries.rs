//! Reads the entries of a zip archive.

use std::io::{self, Read, Seek};

use flate2::read::DeflateDecoder;
use rawzip::{CompressionMethod, RECOMMENDED_BUFFER_SIZE, ZipArchive, ZipFileHeaderRecord};

use super::meter::{ByteCounter, LimitedReader};
use super::{Entry, Kind, Visit};
use crate::input::archive::Role;
use crate::names::is_log;

/// The first bytes of a zip archive.
pub(in crate::input::archive) const MAGIC: &[u8] = b"PK\x03\x04";
const LONGEST_LINK: u64 = 4096;

/// Visits every entry. Only those that can describe a cluster are unpacked.
pub(super) fn for_each_entry(
    file: impl Read + Seek,
    meter: &ByteCounter,
    visit: Visit<'_>,
) -> io::Result<()> {
    let mut buffer = vec![0; RECOMMENDED_BUFFER_SIZE];
    let archive = ZipArchive::from_seekable(file, &mut buffer).map_err(io::Error::other)?;
    let mut records = archive.entries(&mut buffer);
    let mut count = 0;
    let mut has_first = false;
    while let Some(record) = records.next_entry().map_err(io::Error::other)? {
        count += 1;
        has_first |= record.local_header_offset() == 0;
        let mut entry = convert_entry(&record);
        if !matches!(entry.kind, Kind::File) {
            visit(entry, &mut io::empty())?;
            continue;
        }

        let stored = archive
            .get_entry(record.wayfinder())
            .map_err(io::Error::other)?;
        let unpacked: Box<dyn Read> = match record.compression_method() {
            CompressionMethod::STORE => Box::new(stored.reader()),
            _ => Box::new(DeflateDecoder::new(stored.reader())),
        };
        let inner = stored.verifying_reader(unpacked);
        let mut content = LimitedReader { inner, meter };
        if record.mode().is_symlink() {
            let mut target = String::new();
            content
                .by_ref()
                .take(LONGEST_LINK)
                .read_to_string(&mut target)?;
            entry.kind = Kind::SymbolicLink(target);
        }
        visit(entry, &mut content)?;
    }

    // In a truncated archive, the library can find the directory of an archive inside it.
    if !has_first || count < archive.entries_hint() {
        return Err(io::ErrorKind::UnexpectedEof.into());
    }
    Ok(())
}

fn convert_entry(record: &ZipFileHeaderRecord<'_>) -> Entry {
    // Some tools for Windows write backslashes.
    let path = String::from_utf8_lossy(record.file_path().as_bytes()).replace('\\', "/");
    let methods = [CompressionMethod::STORE, CompressionMethod::DEFLATE];
    let kind = if path.ends_with('/') {
        Kind::Folder
    } else if Role::from_path(&path).is_none() && !is_log(path.as_ref()) {
        Kind::Other
    } else if methods.contains(&record.compression_method()) && !record.flags().is_encrypted() {
        Kind::File
    } else {
        Kind::Unsupported
    };
    let time = record.last_modified();
    let parts = [
        time.month(),
        time.day(),
        time.hour(),
        time.minute(),
        time.second(),
    ];
    Entry {
        path,
        kind,
        size: record.uncompressed_size_hint(),
        changed: parts.into_iter().fold(time.year().into(), |changed, part| {
            changed << 8 | u64::from(part)
        }),
    }
}
