//! Finds the secrets in a text for crm or pcs, which may have XML in it.

use std::ops::Range;

use super::{joined, lines, statements};
use crate::input::Translation;
use crate::text::{SourceFile, Span};

/// Returns the bytes of the secrets: those of the translated configuration, those of commands that did not reach it, and those
/// that any line names.
pub(super) fn secrets_of(source: &SourceFile, translation: &Translation) -> Vec<Range<usize>> {
    let text = source.text();
    // Only the reader knows where a terminal has broken a line within a secret.
    let secrets = translation.source().secrets().iter();
    let places = secrets.filter_map(|it| translation.original(Span::from_range(it)));
    let mut found: Vec<_> = places.map(Span::range).collect();
    found.extend(statements::secrets(text, translation));
    let mut start = 0;
    while start < text.len() {
        let rest = &text[start..];
        let is_xml = has_tag(rest.split('\n').next().unwrap_or_default());
        let same = rest
            .split_inclusive('\n')
            .take_while(|line| has_tag(line) == is_xml);
        let end = start + same.map(str::len).sum::<usize>();
        let part = &text[start..end];
        let secrets = if is_xml {
            super::secrets(part)
        } else {
            lines::named_secrets(part)
        };
        let moved = secrets
            .into_iter()
            .map(|it| start + it.start..start + it.end);
        found.extend(moved);
        start = end;
    }
    joined(found)
}

fn has_tag(line: &str) -> bool {
    line.contains('<') || line.contains("/>") || line.contains("nvpair ")
}
