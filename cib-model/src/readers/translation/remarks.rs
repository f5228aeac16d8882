//! Separates the remarks in the code blocks of a guide from the commands that crm or pcs rejects.

use crate::readers::calls::is_sentence;
use crate::readers::draft::Draft;
use crate::text::{SourceFile, Span};

/// The signs that put a remark after a command.
const ARROWS: [&str; 7] = ["->", "-->", "=>", "<-", "<--", "←", "→"];

/// Records the unreadable lines that may be prose as not checked, instead of as mistakes.
pub(super) fn excuse(source: &SourceFile, draft: &mut Draft) {
    for mut error in draft
        .unread
        .extract_if(.., |error| may_be_remark(source, error.span))
    {
        error.message.push_str(" (if the text is not a remark)");
        draft.ignored.push(error);
    }
}

/// Returns whether the rest of a line may be meant for the reader.
fn may_be_remark(source: &SourceFile, rejected: Span) -> bool {
    let Some((before, after)) = source.text().split_at_checked(rejected.range().start) else {
        return false;
    };

    // `pcs property set batch-limit=3 --> limits the actions`
    let before = before.rsplit('\n').next().unwrap_or_default();
    let rest = after.split(['\n', '#']).next().unwrap_or_default();
    let is_arrow = |word: &str| ARROWS.contains(&word);
    // An arrow at the start of a line is a prompt.
    if before
        .split_whitespace()
        .skip(1)
        .chain(rest.split_whitespace().take(1))
        .any(is_arrow)
    {
        return true;
    }

    // `ip 192.0.2.1 description="the address"` has arguments.
    if rest.contains(['=', '"', '\\']) {
        return false;
    }

    // `(one node only)`, `创建资源` and `this adds the address`, but not `inf:`.
    rest.starts_with('(')
        || rest.starts_with(|c: char| c.is_alphabetic() && !c.is_ascii())
        || (rest.trim().contains(' ') && is_sentence(rest.trim_end().trim_end_matches(':')))
}
