//! Computes and caches the byte ranges of a source file that must not be shown.

use std::borrow::Cow;
use std::ops::Range;

use super::{exit_reasons, host, merge_ranges, secrets_in_file};
use crate::host::HostFileKind;
use crate::text::SourceFile;
use crate::text::source::HiddenRanges;
#[cfg(feature = "readers")]
use crate::{input::Translation, readers::parts::CrmContext};

/// Returns whether the line at `offset` is part of a script, guide or host file, and was not read as configuration.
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
    let withheld = &source.hidden_or_init(find_hidden).withheld;
    let first = withheld.get(withheld.partition_point(|it| it.start < line.range().start));
    first
        .is_some_and(|it| it.end <= line.range().end && it.len() == source.slice(line).trim().len())
}

impl SourceFile {
    /// Returns the byte ranges of the file's secrets, in order.
    pub(super) fn secrets(&self) -> &[Range<usize>] {
        &self.hidden_or_init(find_hidden).secrets
    }

    /// Returns all byte ranges that must not be shown, in order.
    pub(super) fn masked(&self) -> Cow<'_, [Range<usize>]> {
        let HiddenRanges { secrets, withheld } = self.hidden_or_init(find_hidden);
        if withheld.is_empty() {
            Cow::Borrowed(secrets)
        } else {
            Cow::Owned(merge_ranges([&secrets[..], withheld].concat()))
        }
    }
}

fn find_hidden(source: &SourceFile) -> HiddenRanges {
    #[cfg(feature = "readers")]
    if let Some(translation) = Translation::of(source) {
        return super::translated::hidden_ranges(source, &translation);
    }
    HiddenRanges {
        secrets: secrets_in_file(source),
        withheld: match HostFileKind::of(source) {
            Some(kind) => host::withheld(kind, source),
            None => exit_reasons::withheld(source.text()),
        },
    }
}

/// Like [`Translation::of`], with what is known about a crm file besides its text. The result also serves to find the
/// secrets of the file, which would otherwise translate it again.
#[cfg(feature = "readers")]
pub fn translate_in_context(source: &SourceFile, context: &CrmContext) -> Option<Translation> {
    let translation = Translation::in_context(source, context)?;
    // What is hidden must depend only on the text.
    if *context == CrmContext::default() {
        source.hidden_or_init(|source| super::translated::hidden_ranges(source, &translation));
    }
    Some(translation)
}

/// Returns a part of a source as a file of its own, in which the same text is hidden.
pub fn part_of(source: &SourceFile, name: &str, span: crate::text::Span) -> SourceFile {
    let Range { start, end } = span.range();
    let inside = |ranges: &[Range<usize>]| {
        ranges
            .iter()
            .filter(|range| range.start < end && start < range.end)
            .map(|range| range.start.max(start) - start..range.end.min(end) - start)
            .collect()
    };
    let HiddenRanges { secrets, withheld } = source.hidden_or_init(find_hidden);
    let part = SourceFile::new(name, source.slice(span));
    part.hidden_or_init(|_| HiddenRanges {
        secrets: inside(secrets),
        withheld: inside(withheld),
    });
    part
}

/// Returns a value with `****` in the place that an excerpt of its file masks.
pub fn without_password(value: &str) -> String {
    let mut shown = value.to_owned();
    if let Some(password) = super::password_in_value(value, true) {
        shown.replace_range(password, crate::value::placeholder::HIDDEN);
    }
    shown
}
