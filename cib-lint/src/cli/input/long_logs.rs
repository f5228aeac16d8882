//! Recognizes a daemon's log cheaply. Searching its lines for commands would take half a second for each MB.

use std::fs::File;
use std::io::{self, BufRead as _, BufReader, Read, Seek as _, SeekFrom};
use std::path::Path;

use cib_model::text::Compression;

use super::found::FoundFile;
use crate::names;
use crate::status::logs::is_log_line;

/// The size up to which a log is searched like any other file.
const SHORT: u16 = 32 << 10;
/// The number of bytes that are read from the start of a log.
const START: u64 = 1 << 20;

/// How much of a log is known to have no configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum LongLog {
    Whole,
    /// Its start, and its end unless it is compressed.
    Part,
}

impl LongLog {
    /// Returns `None` unless the file is named like a log, and has many log lines and no configuration between them.
    pub(super) fn of(path: &Path) -> Option<Self> {
        if !names::may_be_log(path) || names::is_named_like_configuration(path) {
            return None;
        }
        // The caller reports a file that cannot be read.
        let (text, extent) = read(path).ok()?;
        (text.len() > SHORT.into() && has_only_log(path, &text)).then_some(extent)
    }
}

/// Returns the whole text of a file, or else its start and its end.
fn read(path: &Path) -> io::Result<(Vec<u8>, LongLog)> {
    let mut file = BufReader::new(File::open(path)?);
    let compression = Compression::of(file.fill_buf()?);
    let mut text = Vec::new();
    let size = match compression {
        Some(compression) => compression
            .reader(&mut file)
            .take(START)
            .read_to_end(&mut text)?,
        None => Read::by_ref(&mut file).take(START).read_to_end(&mut text)?,
    };
    if (size as u64) < START {
        return Ok((text, LongLog::Whole));
    }

    if compression.is_none() {
        file.seek(SeekFrom::End(-i64::from(SHORT)))?;
        text.push(b'\n');
        file.take(SHORT.into()).read_to_end(&mut text)?;
    }
    Ok((text, LongLog::Part))
}

/// Returns whether most lines are log lines, and the others have nothing that the search would pick up.
fn has_only_log(path: &Path, text: &[u8]) -> bool {
    let text = String::from_utf8_lossy(text);
    let (logged, others): (Vec<_>, Vec<_>) = text.lines().partition(|line| is_log_line(line));
    logged.len() > others.len()
        && matches!(
            FoundFile::new(path, others.join("\n").into_bytes()),
            Ok(FoundFile::Other)
        )
}
