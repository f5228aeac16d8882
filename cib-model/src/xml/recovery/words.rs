//! The words of a start tag, and what stands between them.

use crate::xml::BLANKS;

/// Characters that look like a blank, or like nothing, and are neither in XML.
pub(super) fn is_odd_blank(c: char) -> bool {
    matches!(
        c,
        '\u{b}' | '\u{c}' | '\u{85}' | '\u{a0}' | '\u{1680}' | '\u{2000}'..='\u{200f}' | '\u{2028}'..='\u{202f}'
        | '\u{205f}' | '\u{2060}' | '\u{3000}' | '\u{feff}'
    )
}

/// Whether a text goes on as it does behind a value: with the end of the tag, or with another attribute.
pub(super) fn goes_on(text: &str) -> bool {
    let trim = |text: &str| -> usize {
        let rest = text.trim_start_matches(|c| BLANKS.contains(&c) || is_odd_blank(c));
        text.len() - rest.len()
    };
    let text = &text[trim(text)..];
    if text.starts_with('>') || text.starts_with("/>") || text.starts_with("?>") {
        return true;
    }
    let name = word(text);
    let behind = &text[name..];
    name > 0 && behind[trim(behind)..].starts_with('=')
}

/// The length of a name at the start of a text.
pub(super) fn word(text: &str) -> usize {
    let is_part = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.' | ':');
    text.find(|c| !is_part(c)).unwrap_or(text.len())
}
