//! Streams the logs of an archive, which are too large to keep.

use std::io::{self, BufReader, Read, Seek};

use super::meter::{ByteCounter, CountingReader, LimitedReader};
use super::{Entry, Kind, MAX_DEPTH, ZIP, decompress, for_each_entry_in_stream, peek, zip_entries};
use crate::names;
use crate::status::logs::LogScanner;

/// Reads a log, which can be compressed, up to `limit` bytes.
pub(crate) fn scan_log(
    name: &str,
    file: impl Read,
    limit: u64,
    scanner: &mut LogScanner,
) -> io::Result<()> {
    let meter = &ByteCounter::new(limit);
    let inner = decompress(CountingReader { inner: file, meter }, limit)?;
    scanner.read(name, &mut LimitedReader { inner, meter })
}

/// Reads the logs in an archive and in nested ones.
pub(crate) fn scan_archive(
    mut file: impl Read + Seek,
    limit: u64,
    scanner: &mut LogScanner,
) -> io::Result<()> {
    let is_zip = peek(&mut file)?.0.starts_with(ZIP);
    file.rewind()?;
    let meter = &ByteCounter::new(limit);
    let mut file = CountingReader { inner: file, meter };
    let visit =
        &mut |entry, content: &mut dyn Read| scan_entry(&entry, content, (meter, 0), scanner);
    if is_zip {
        zip_entries::for_each_entry(BufReader::new(file), meter, visit)
    } else {
        for_each_entry_in_stream(&mut file, meter, visit)
    }
}

fn scan_entry(
    entry: &Entry,
    content: &mut dyn Read,
    (meter, depth): (&ByteCounter, usize),
    scanner: &mut LogScanner,
) -> io::Result<()> {
    let result = match entry.kind {
        Kind::File if names::is_log(entry.path.as_ref()) => scanner.read(
            &entry.path,
            &mut LimitedReader {
                inner: decompress(content, meter.limit())?,
                meter,
            },
        ),
        Kind::File if names::is_archive(entry.path.as_ref()) && depth < MAX_DEPTH => {
            for_each_entry_in_stream(content, meter, &mut |entry, content| {
                scan_entry(&entry, content, (meter, depth + 1), scanner)
            })
        }
        _ => Ok(()),
    };
    if let Err(error) = result {
        scanner.add_unreadable(&entry.path, &error);
    }
    Ok(())
}
