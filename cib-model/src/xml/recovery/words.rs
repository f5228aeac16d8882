//! Helpers for scanning the names and whitespace in a start tag.

use crate::text::spaces::is_special_space;
use crate::xml::XML_WHITESPACE;

/// Returns whether `text` is what may follow an attribute value: the end of the tag, or another attribute.
pub(super) fn continues_tag(text: &str) -> bool {
    let trim = |text: &str| -> usize {
        let rest = text.trim_start_matches(|c| XML_WHITESPACE.contains(&c) || is_special_space(c));
        text.len() - rest.len()
    };
    let text = &text[trim(text)..];
    if text.starts_with('>') || text.starts_with("/>") || text.starts_with("?>") {
        return true;
    }
    let name = name_length(text);
    let after = &text[name..];
    name > 0 && after[trim(after)..].starts_with('=')
}

/// Returns the length of the XML name at the start of `text`.
pub(super) fn name_length(text: &str) -> usize {
    let is_part = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.' | ':');
    text.find(|c| !is_part(c)).unwrap_or(text.len())
}
