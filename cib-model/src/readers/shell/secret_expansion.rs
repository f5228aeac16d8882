//! Recognizes a password of which the shell replaces a part: `password="Pa$$w0rd"`.

use std::ops::Range;

use super::expansion::name_length;
use crate::facts;
use crate::readers::draft::SpannedText;
use crate::text::SyntaxError;

/// The special parameters of the shell, such as `$$`, its process id.
const SPECIAL_PARAMETERS: [char; 6] = ['$', '!', '#', '?', '@', '*'];

/// Returns an error if `word` assigns a secret, and the shell expands a `$` that is meant literally.
///
/// The error points at the name, because the position of the `$` is a part of the secret.
pub(super) fn check(script: &SpannedText, word: Range<usize>) -> Option<SyntaxError> {
    let written = &script.text()[word.clone()];
    if !written.contains('$') {
        return None;
    }
    let (name, value) = written.split_once('=')?;
    if name_length(name) != name.len() || !facts::is_secret(name) || !expands_literal(value) {
        return None;
    }
    Some(SyntaxError::new(
        script.slice(word.start..word.start + name.len()).span(),
        format!("the shell expands a dollar sign in `{name}`: the cluster gets another value"),
        format!("put the value of `{name}` in single quotes"),
    ))
}

/// Returns whether the first `$` that the shell expands follows literal text, and does not look like a variable.
/// `$PASSWORD`, `${prefix}1` and `bmc$NODE` are meant as variables.
fn expands_literal(value: &str) -> bool {
    let mut quote = None;
    let mut is_escaped = false;
    let mut previous = ' ';
    for (at, c) in value.char_indices() {
        match c {
            _ if is_escaped => is_escaped = false,
            '"' | '\'' if quote.is_none_or(|open| open == c) => quote = quote.xor(Some(c)),
            _ if quote == Some('\'') => {}
            '\\' => is_escaped = true,
            '{' | '`' => return false,
            '$' => return previous.is_ascii_alphanumeric() && is_accidental(&value[at + 1..]),
            _ => {}
        }
        previous = c;
    }
    false
}

/// Returns whether the text after a `$` is a special parameter, or mixes letters and digits as a password does.
fn is_accidental(after: &str) -> bool {
    let name = &after[..after.len()
        - after
            .trim_start_matches(|c: char| c.is_ascii_alphanumeric())
            .len()];
    // `$1` and `$node1` are usual, `$2024` and `$w0rd` are not.
    let has_inner_digit = name.chars().rev().skip(1).any(|c| c.is_ascii_digit());
    after.starts_with(SPECIAL_PARAMETERS) || has_inner_digit
}

#[cfg(test)]
mod tests {
    use super::expands_literal;

    #[test]
    fn finds_only_accidental_expansions() {
        for value in [
            "\"Pa$$w0rd\"",
            "Pa$$word",
            "\"pa$w0rd\"",
            "Winter$2026",
            "a$!",
        ] {
            assert!(expands_literal(value), "{value}");
        }

        for value in [
            "'Pa$$w0rd'",
            "\"Pa\\$\\$w0rd\"",
            "\"$PASSWORD\"",
            "$$PASSWORD",
            "\"bmc$NODE\"",
            "bmc$1",
            "\"$(cat a$$)\"",
            "\"{{ a$$ }}\"",
            "secret$",
        ] {
            assert!(!expands_literal(value), "{value}");
        }
    }
}
