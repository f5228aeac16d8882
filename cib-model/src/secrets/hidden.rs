//! The bytes of a source that must not be shown, found once.

use std::borrow::Cow;
use std::ops::Range;

use super::{joined, secrets_of, translated, withheld};
use crate::input::Translation;
use crate::text::SourceFile;
use crate::text::source::Hidden;

/// Returns whether the line at `offset` is part of a script or guide and was not read as configuration.
///
/// [`masked_text`](super::masked_text) masks such a line completely, so an excerpt can leave it out.
///
/// ```
/// use cib_model::SourceFile;
/// use cib_model::secrets::is_line_withheld;
///
/// let source = SourceFile::new("setup.sh", "P=hunter2\npcs property set no-quorum-policy=stop\n");
/// assert!(is_line_withheld(&source, 0));
/// assert!(!is_line_withheld(&source, 10));
/// ```
pub fn is_line_withheld(source: &SourceFile, offset: u32) -> bool {
    let line = source.line_span(offset);
    let withheld = &source.hidden_found_by(hidden_in).withheld;
    let first = withheld.get(withheld.partition_point(|it| it.start < line.range().start));
    first
        .is_some_and(|it| it.end <= line.range().end && it.len() == source.slice(line).trim().len())
}

impl SourceFile {
    /// Returns the bytes of its secrets, in order.
    pub(super) fn secrets(&self) -> &[Range<usize>] {
        &self.hidden_found_by(hidden_in).secrets
    }

    /// Returns all bytes that must not be shown, in order.
    pub(super) fn masked(&self) -> Cow<'_, [Range<usize>]> {
        let Hidden { secrets, withheld } = self.hidden_found_by(hidden_in);
        if withheld.is_empty() {
            Cow::Borrowed(secrets)
        } else {
            Cow::Owned(joined([&secrets[..], withheld].concat()))
        }
    }
}

fn hidden_in(source: &SourceFile) -> Hidden {
    match Translation::of(source) {
        Some(translation) => Hidden {
            secrets: translated::secrets_of(source, &translation),
            withheld: withheld::of(source.text(), &translation),
        },
        None => Hidden {
            secrets: secrets_of(source),
            withheld: Vec::new(),
        },
    }
}
