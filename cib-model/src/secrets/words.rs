//! What a text that is no tag, or a broken one, looks like.

use super::keywords;
use crate::facts;

/// Whether a text has a value with a name, or what is left of them.
pub(super) fn is_pair(text: &str) -> bool {
    let has = |part: &str| {
        let mut parts = text.as_bytes().windows(part.len());
        parts.any(|own| own.eq_ignore_ascii_case(part.as_bytes()))
    };
    has("val") && (has("nvp") || has("pair"))
}

pub(super) fn has_secret_word(text: &str) -> bool {
    // No name of a secret is shorter.
    text.split(|c| !keywords::is_word(c))
        .any(|word| word.len() > 1 && facts::is_secret(word))
}

/// Whether the name of a secret is itself a value, as in `name="passwd"`: then the secret is anywhere around it.
pub(super) fn has_secret_as_value(text: &str) -> bool {
    let is_quote = |c: char| matches!(c, '"' | '\'' | '“' | '”' | '‘' | '’');
    let mut at = 0;
    text.split_inclusive(|c| !keywords::is_word(c))
        .any(|piece| {
            let word = piece.trim_end_matches(|c| !keywords::is_word(c));
            let start = at;
            at += piece.len();
            if word.len() < 2 {
                return false;
            }
            let before = text[..start].trim_end_matches(|c: char| c.is_whitespace() || is_quote(c));
            let behind = &text[start + word.len()..];
            let is_value = before.ends_with('=') || behind.starts_with(|c| c == '&' || is_quote(c));
            is_value && facts::is_secret(word)
        })
}

/// Whether a text is only the end of a line and what stands before the next one: blanks, its number, or the `>` of
/// quoted mail.
pub(super) fn is_between_lines(text: &str) -> bool {
    let (line, next) = text.split_once('\n').unwrap_or((text, ""));
    let is_mark = |c: char| c.is_whitespace() || c.is_ascii_digit() || matches!(c, '>' | ':' | '|');
    line.trim().is_empty() && next.chars().all(is_mark)
}
