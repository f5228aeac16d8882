//! Recognizes a daemon's log without reading all of it. Searching one for commands takes half a second for each MB.

use std::fs::File;
use std::io::{self, Read as _, Seek as _, SeekFrom};
use std::path::Path;

use cib_model::text::Compression;

use super::found::FoundFile;
use crate::names;
use crate::status::logs::is_log_line;

/// The number of bytes that are read at each end. A shorter log is searched like any other file.
const SAMPLE: u16 = 32 << 10;

/// Returns whether a file is named like a log, and begins and ends with many log lines and no configuration.
pub(super) fn is_long_log(path: &Path) -> bool {
    let is_log = |sample: &Vec<u8>| has_only_log(path, sample);
    // The caller reports a file that cannot be read.
    names::may_be_log(path)
        && !names::is_named_like_configuration(path)
        && samples(path).is_ok_and(|samples| samples.iter().all(is_log))
}

/// Returns the start and the end of a file. Of a compressed one, it returns only the start.
fn samples(path: &Path) -> io::Result<Vec<Vec<u8>>> {
    let mut file = File::open(path)?;
    let mut start = Vec::new();
    file.by_ref().take(SAMPLE.into()).read_to_end(&mut start)?;

    let mut other = vec![0; SAMPLE.into()];
    if let Some(compression) = Compression::of(&start) {
        file.rewind()?;
        compression.reader(file).read_exact(&mut other)?;
        return Ok(vec![other]);
    }
    file.seek(SeekFrom::End(-i64::from(SAMPLE)))?;
    file.read_exact(&mut other)?;
    Ok(vec![start, other])
}

/// Returns whether most lines are log lines, and the others have nothing that the search would pick up.
fn has_only_log(path: &Path, sample: &[u8]) -> bool {
    let text = String::from_utf8_lossy(sample);
    let (logged, others): (Vec<_>, Vec<_>) = text.lines().partition(|line| is_log_line(line));
    logged.len() > others.len()
        && matches!(
            FoundFile::new(path, others.join("\n").into_bytes()),
            Ok(FoundFile::Other)
        )
}
