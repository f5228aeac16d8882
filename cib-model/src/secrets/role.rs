//! Finds what must not be shown of a file with variables of the Ansible role `ha_cluster`.
//!
//! Any other variable, task or comment can contain a password, so only the keys and values that were read are shown.

use std::ops::Range;

use super::{has_secret, merge_ranges};
use crate::input::{RoleVariables, Translation};
use crate::text::Span;
use crate::text::source::HiddenRanges;

pub(super) fn hidden_ranges(
    text: &str,
    translation: &Translation,
    role: &RoleVariables,
) -> HiddenRanges {
    let values = role.values.iter().filter(|value| {
        let written = text.get(value.span.range()).unwrap_or_default();
        has_secret(&value.name, &value.text) || has_secret(&value.name, written)
    });
    // The translation also has the exact range of a password in a URI.
    let parts = translation
        .source()
        .secrets()
        .iter()
        .filter_map(|it| translation.original(Span::from_range(it)));
    let secrets = values.map(|it| it.span).chain(parts).map(Span::range);
    let shown = merge_ranges(role.shown.iter().map(|it| it.range()).collect());
    HiddenRanges {
        secrets: merge_ranges(secrets.collect()),
        withheld: withheld(text, shown),
    }
}

/// Returns the text between the shown ranges, line by line and without surrounding whitespace.
fn withheld(text: &str, shown: Vec<Range<usize>>) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut at = 0;
    for next in shown
        .into_iter()
        .chain(std::iter::once(text.len()..text.len()))
    {
        for piece in text
            .get(at..next.start)
            .unwrap_or_default()
            .split_inclusive('\n')
        {
            // Keep the colon of a key that is shown.
            let content = piece.strip_prefix(':').unwrap_or(piece).trim();
            if has_content(content) {
                let end = at + piece.trim_end().len();
                found.push(end - content.len()..end);
            }
            at += piece.len();
        }
        at = next.end;
    }
    found
}

/// Returns whether a text is more than YAML punctuation or a `# cib-lint:` directive.
fn has_content(text: &str) -> bool {
    let comment = text.strip_prefix('#').unwrap_or_default();
    !comment.trim_start().starts_with("cib-lint:")
        && text.contains(|c: char| !c.is_whitespace() && !"-:,[]{}\"'|>\u{feff}".contains(c))
}
