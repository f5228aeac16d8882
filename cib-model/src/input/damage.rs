//! Locates the bytes of a file that are invalid in its encoding. Its text has U+FFFD in their place.

use std::char::REPLACEMENT_CHARACTER;

use super::{DecodeError, FileKind, SourceError};
#[cfg(feature = "readers")]
use crate::readers::{document::play::Play, translation::Translation};
use crate::text::{Encoding, SourceFile, Span};

/// Returns a value that tells apart two files with invalid bytes, which can have the same text. `None` for a valid file.
pub fn damaged_hash(source: &SourceFile) -> Option<u64> {
    source.damaged_hash
}

impl SourceFile {
    /// Returns an error for the first invalid byte of the file, if it has one.
    pub fn invalid_bytes(&self) -> Option<DecodeError> {
        Some(self.invalid_byte_at(self.invalid_offsets().next()?))
    }

    /// Like [`invalid_bytes`](Self::invalid_bytes), but ignores comments. Values from such a file can be wrong.
    pub fn invalid_bytes_outside_comments(&self) -> Option<DecodeError> {
        let is_comment = |at: u32| {
            let before = self.slice(Span::new(self.line_span(at).start(), at));
            let before = before.trim_start_matches('\u{feff}').trim_start();
            // For corosync, a `#` after a value is part of it.
            before.starts_with('#')
                || (ends_in_comment(before) && FileKind::of(self) != Some(FileKind::Corosync))
        };
        if let Some(at) = self.invalid_offsets().find(|at| !is_comment(*at)) {
            return Some(self.invalid_byte_at(at));
        }

        // In a guide, `#` can also be the prompt of a command.
        #[cfg(feature = "readers")]
        if self.damaged_hash.is_some()
            && let Some(translation) = Translation::of(self)
            && translation.source().text().contains(REPLACEMENT_CHARACTER)
        {
            return self.invalid_bytes();
        }
        None
    }

    pub(crate) fn invalid_offsets(&self) -> impl Iterator<Item = u32> {
        // A valid file can have U+FFFD as an ordinary character.
        let text = if self.damaged_hash.is_some() {
            self.text()
        } else {
            ""
        };
        let offsets = text.match_indices(REPLACEMENT_CHARACTER);
        offsets.filter_map(|(at, _)| u32::try_from(at).ok())
    }

    fn invalid_byte_at(&self, offset: u32) -> DecodeError {
        let (name, start) = self.file_at(offset);
        let mut position = self.position(offset);
        position.line -= self.position(start).line - 1;
        let encoding = self.encoding().unwrap_or(Encoding::UTF_8).name();
        DecodeError {
            name: name.to_owned(),
            reason: SourceError::Misencoded { encoding, position },
        }
    }

    /// Returns the name and the start of the file at an offset. The text can be joined from several.
    #[cfg_attr(
        not(feature = "readers"),
        expect(unused_variables, reason = "only that feature joins files")
    )]
    fn file_at(&self, offset: u32) -> (&str, u32) {
        #[cfg(feature = "readers")]
        if let Some(play) = Play::of(self) {
            let (name, span) = play.file_at(offset);
            return (name, span.start());
        }
        (self.name(), 0)
    }
}

/// Returns whether a line has a comment after its command: `a=1 # note`, but not `a="1 # 2"` or `rule #uname eq a`.
fn ends_in_comment(line: &str) -> bool {
    let Some((command, _)) = line.split_once(" # ") else {
        return false;
    };
    let is_closed = |quote| command.matches(quote).count() % 2 == 0;
    is_closed('"') && is_closed('\'')
}
