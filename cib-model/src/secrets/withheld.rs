//! Finds the parts of a script or guide that were not read as configuration.
//!
//! Those parts can pass a secret in any way (`echo hunter2 | passwd --stdin hacluster`), so they are never shown.

use std::ops::Range;

use super::merge_ranges;
use crate::input::Translation;
use crate::readers::is_introduction;

/// Returns the byte ranges to withhold, without surrounding whitespace. No range spans lines.
pub(super) fn ranges(text: &str, translation: &Translation) -> Vec<Range<usize>> {
    let statements = merge_ranges(
        translation
            .statements()
            .iter()
            .map(|it| it.range())
            .collect(),
    );

    let mut found = Vec::new();
    let mut start = 0;
    for next in statements
        .into_iter()
        .chain(std::iter::once(text.len()..text.len()))
    {
        let mut at = start;
        for piece in text
            .get(start..next.start)
            .unwrap_or_default()
            .split_inclusive('\n')
        {
            let is_before_statement = !piece.ends_with('\n') && !next.is_empty();
            let other = if is_before_statement {
                without_prompt(piece)
            } else {
                piece
            };
            if has_content(other) {
                let end = at + other.trim_end().len();
                found.push(end - other.trim().len()..end);
            }
            at += piece.len();
        }

        start = next.end;
        if translation.has_commands() {
            found.extend(inner_comments(text, &next));
        }
    }

    // In a plain configuration file, comments can be shown.
    let has_only_comments = found.iter().all(|it| text[it.clone()].starts_with('#'));
    if has_only_comments && !translation.has_commands() && !text.starts_with("#!") {
        return Vec::new();
    }
    found
}

/// Removes a prompt and the known words that introduce a command, such as `sudo` or `- shell:`, if there are no others.
fn without_prompt(before: &str) -> &str {
    let end = before.rfind([';', '&', '|']).map_or(0, |at| at + 1);
    // An assigned value can contain these signs.
    if !before[..end].contains('=') && is_introduction(&before[end..]) {
        &before[..end]
    } else {
        before
    }
}

/// Returns the comments on their own lines inside a statement, as between the items of a YAML list.
fn inner_comments(text: &str, statement: &Range<usize>) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut at = statement.start;
    let mut is_continued = true;
    for line in text[statement.clone()].split_inclusive('\n') {
        let content = line.trim();
        let start = if content.starts_with("# ") && !is_continued {
            Some(0)
        } else {
            content.find(" # ").map(|it| it + 1)
        };
        let end = at + line.trim_end().len();
        found.extend(
            start
                .filter(|_| line.ends_with('\n'))
                .map(|it| end - content.len() + it..end),
        );
        (at, is_continued) = (at + line.len(), content.ends_with('\\'));
    }
    found
}

/// Returns whether a text needs to be withheld. Punctuation does not, nor does a `# cib-lint:` directive, which
/// findings can point to.
fn has_content(text: &str) -> bool {
    let comment = text.trim_start().strip_prefix('#');
    let is_directive = comment.is_some_and(|it| it.trim_start().starts_with("cib-lint:"));
    !is_directive && text.contains(|c: char| !c.is_whitespace() && !"\"'`\\;)\u{feff}".contains(c))
}
