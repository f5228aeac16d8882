//! Restores the missing backslashes of crm or pcs text, to tell which findings only follow from them.

use cib_model::input::Translation;
use cib_model::internal::lacks_backslash;
use cib_model::text::{Edit, SyntaxError, apply_edits};
use cib_model::{SourceFile, Span};

/// A reader reports only the first missing backslash of a command, so each further one takes another pass.
const MAX_PASSES: usize = 8;

/// Returns the text with the missing backslashes added, and its translation. `None` if no backslash is missing.
///
/// Only the ends of lines change, so everything keeps its line and column.
pub(super) fn restore_backslashes(
    source: &SourceFile,
    translation: &Translation,
) -> Option<(SourceFile, Translation)> {
    let mut restored = add_backslashes(source, translation)?;
    for _ in 1..MAX_PASSES {
        match add_backslashes(&restored.0, &restored.1) {
            Some(next) => restored = next,
            None => break,
        }
    }
    Some(restored)
}

fn add_backslashes(
    source: &SourceFile,
    translation: &Translation,
) -> Option<(SourceFile, Translation)> {
    let edit = |error: &SyntaxError| {
        let before = source.text().get(..error.span.range().start)?;
        let end = before[..before.rfind('\n')?].trim_end_matches('\r').len();
        let end = u32::try_from(end).ok()?;
        Some(Edit {
            span: Span::new(end, end),
            text: " \\".to_owned(),
        })
    };
    let errors = translation.unread().iter().filter(|it| lacks_backslash(it));
    let mut edits: Vec<_> = errors.filter_map(edit).collect();
    edits.dedup_by_key(|edit| edit.span);
    if edits.is_empty() {
        return None;
    }

    let restored = source.with_text(apply_edits(source.text(), &edits));
    let translation = Translation::of(&restored)?;
    Some((restored, translation))
}
