//! Heuristics that detect secrets in plain text and malformed tags.

use super::keywords;
use crate::facts;

/// Returns whether a text looks like an nvpair with a value, or a fragment of one.
pub(super) fn looks_like_nvpair(text: &str) -> bool {
    let has = |part: &str| {
        let mut parts = text.as_bytes().windows(part.len());
        parts.any(|own| own.eq_ignore_ascii_case(part.as_bytes()))
    };
    has("val") && (has("nvp") || has("pair"))
}

pub(super) fn has_secret_word(text: &str) -> bool {
    // Secret names have at least two characters.
    text.split(|c| !keywords::is_word_char(c))
        .any(|word| word.len() > 1 && facts::is_secret(word))
}

/// Returns whether a secret name appears as a value, as in `name="passwd"`. The secret itself can then be anywhere
/// nearby.
pub(super) fn has_secret_as_value(text: &str) -> bool {
    let is_quote = |c: char| matches!(c, '"' | '\'' | '“' | '”' | '‘' | '’');
    let mut at = 0;
    text.split_inclusive(|c| !keywords::is_word_char(c))
        .any(|piece| {
            let word = piece.trim_end_matches(|c| !keywords::is_word_char(c));
            let start = at;
            at += piece.len();
            if word.len() < 2 {
                return false;
            }
            let before = text[..start].trim_end_matches(|c: char| c.is_whitespace() || is_quote(c));
            let after = &text[start + word.len()..];
            let is_value = before.ends_with('=') || after.starts_with(|c| c == '&' || is_quote(c));
            is_value && facts::is_secret(word)
        })
}

/// Returns whether a text has only whitespace, a line break and a line prefix, such as a line number or the `>` of
/// quoted mail.
pub(super) fn is_between_lines(text: &str) -> bool {
    let (line, next) = text.split_once('\n').unwrap_or((text, ""));
    let is_mark = |c: char| c.is_whitespace() || c.is_ascii_digit() || matches!(c, '>' | ':' | '|');
    line.trim().is_empty() && next.chars().all(is_mark)
}
