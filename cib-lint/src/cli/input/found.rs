//! What a file of a folder is, which nobody has named.

use std::path::Path;

use cib_model::SourceFile;
use cib_model::input::{FileKind, SourceError};
use cib_model::text::Compression;

use super::InputError;
use crate::input::{self, Unfit, content, names, reports};

/// What a file turns out to be.
pub(super) enum Found {
    /// It can be one of the files of a cluster.
    Ours(SourceFile),
    /// A text of another kind.
    Other(SourceFile),
    /// A report of cib-lint, or another one for a build server.
    Report,
    /// It is no text.
    Unknown,
}

impl Found {
    pub(super) fn new(path: &Path, bytes: Vec<u8>) -> Result<Self, InputError> {
        let may_be_skipped = !names::promises_configuration(path) && !names::is_archive(path);
        let start = may_be_skipped.then(|| legible(&bytes));
        let source = match input::text(&path.to_string_lossy(), bytes) {
            Ok(source) => source,
            Err(Unfit::NoText { reason, .. })
                if start.is_some_and(|start| !is_of_cluster(path, start, reason)) =>
            {
                return Ok(Self::Unknown);
            }
            Err(error) => return Err(error.into()),
        };
        if reports::is_report(&source) {
            return Ok(Self::Report);
        }
        if may_be_skipped && !input::is_ours(&source) {
            return Ok(Self::Other(source));
        }
        Ok(Self::Ours(input::fit(source)?))
    }
}

/// The start of a file as far as it is ASCII, whatever its encoding is. Of compressed data it is what unpacks.
fn legible(bytes: &[u8]) -> String {
    const START: usize = 1 << 16;
    let unpacked = Compression::of(bytes).map(|it| it.unpack_start(START, bytes));
    let bytes = unpacked.as_deref().unwrap_or(bytes);
    let start = bytes.iter().take(START).filter(|byte| **byte != 0);
    let start: Vec<u8> = start.copied().collect();
    String::from_utf8_lossy(&start).into_owned()
}

/// Whether it is only the encoding of a text that is wrong.
fn is_text(reason: SourceError) -> bool {
    matches!(
        reason,
        SourceError::Misencoded { .. }
            | SourceError::Misdeclared { .. }
            | SourceError::UnknownEncoding { .. }
            | SourceError::Unmarked { .. }
    )
}

/// Whether a file that cannot be read is one of the files of a cluster: one that is skipped for an accent in a comment, or for
/// a missing end, would leave the others to be judged without it.
fn is_of_cluster(path: &Path, start: String, reason: SourceError) -> bool {
    let is_damaged = matches!(reason, SourceError::Damaged(_));
    let is_unread = matches!(reason, SourceError::UnreadCompression { .. });
    if is_unread || is_damaged && start.is_empty() {
        return names::may_be_configuration(path);
    }
    (is_damaged || is_text(reason))
        && (content::holds_configuration(path, &start)
            || FileKind::of(&SourceFile::new("", start)).is_some())
}
