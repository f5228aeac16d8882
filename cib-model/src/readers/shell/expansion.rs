//! Expands the variables that have one literal value, and turns all other expansions into placeholders.
//!
//! A value gets the span of the `$NAME` that it replaces, because reports do not show assignments.

use std::ops::Range;

use super::quoting;
use super::variables::Variables;
use crate::facts;
use crate::readers::draft::{SpannedText, values};

/// The number of bytes in which the end of a substitution is searched after an unclosed one, which keeps the search linear.
const MAX_SUBSTITUTION_LENGTH: usize = 2000;

/// The kind of text that is expanded.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Context {
    Word,
    /// A here-document, in which quotes are ordinary characters.
    Document,
}

impl Variables {
    /// Expands a range of a script, and joins its continuation lines. Quotes remain. Adds the commands in `$(...)` and
    /// backticks to `substitutions`.
    pub(super) fn expand(
        &self,
        script: &SpannedText,
        range: Range<usize>,
        context: Context,
        substitutions: &mut Vec<SpannedText>,
    ) -> SpannedText {
        let text = &script.text()[..range.end];
        let mut expanded = SpannedText::default();
        let mut at = range.start;
        let mut copied = range.start;
        let mut quote = None;
        let mut lookahead = usize::MAX;
        while let Some(c) = text[at..].chars().next() {
            let rest = &text[at..];
            let (length, replacement) = match c {
                '{' | '<' if values::placeholder_length(rest).is_some() => {
                    (values::placeholder_length(rest).unwrap_or(1), None)
                }
                '"' | '\'' if context == Context::Word && quote.is_none_or(|it| it == c) => {
                    quote = quote.xor(Some(c));
                    (1, None)
                }
                _ if quote == Some('\'') => (c.len_utf8(), None),
                '\\' => unescape(rest, context),
                '<' if context == Context::Word => match values::description_length(rest) {
                    Some(length) => (length, Some(one_word(&rest[..length]))),
                    None => (1, None),
                },
                '$' | '`' => {
                    let length = expansion_length(rest, &mut lookahead);
                    if length > "$()".len()
                        && !rest.starts_with("${")
                        && rest[..length].ends_with([')', '`'])
                    {
                        let start = at + if c == '$' { "$(".len() } else { 1 };
                        substitutions.push(script.slice(start..at + length - 1));
                    }
                    // A default value can run a command too: `${NODE:-$(hostname)}`.
                    if rest.starts_with("${")
                        && let Some(inner) = rest[..length].find("$(")
                    {
                        substitutions.push(script.slice(at + inner + "$(".len()..at + length - 1));
                    }
                    (length, self.replacement(&text[..at], &rest[..length]))
                }
                _ => (c.len_utf8(), None),
            };
            if let Some(replacement) = replacement {
                expanded.push(&script.slice(copied..at));
                let span = script.slice(at..at + length).span();
                expanded.push(&SpannedText::replaced(replacement, span));
                copied = at + length;
            }
            at += length;
        }

        expanded.push(&script.slice(copied..range.end));
        expanded
    }

    fn replacement(&self, before: &str, expansion: &str) -> Option<String> {
        let name = expansion
            .trim_start_matches(['$', '{'])
            .trim_end_matches('}');
        match self.value(name) {
            Some(value) if !may_be_secret(last_words(before)) => Some(value),
            _ => Some(one_word(expansion)).filter(|it| it != expansion),
        }
    }
}

/// Returns whether a text may contain or introduce a secret. Such values are not expanded, because only secrets at
/// their original location can be masked.
pub(in crate::readers) fn may_be_secret(text: &str) -> bool {
    let mut words = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
    (text.contains("://") && !is_plain_libvirt_uri(text))
        || text.contains("-p ")
        || words.any(|word| word.len() > 1 && facts::is_secret(word))
}

/// Returns whether a word, or the value that it assigns, is a complete libvirt URI without a password or parameters.
fn is_plain_libvirt_uri(word: &str) -> bool {
    let uri = word.split_once('=').map_or(word, |(_, value)| value);
    let (scheme, rest) = uri.split_once("://").unwrap_or_default();
    let user = rest.rsplit_once('@').map_or("", |(user, _)| user);
    matches!(scheme.split('+').next(), Some("qemu" | "lxc" | "xen"))
        && rest.contains('/')
        && !rest.contains(['?', ' '])
        && !user.contains(':')
}

/// Returns the text that can name the value after it: `password=`, `password = "` or `--password `.
fn last_words(before: &str) -> &str {
    const MAX_CHARACTERS: usize = 200;
    let name = before.trim_end_matches([' ', '=', '"', '\'']);
    let characters = name.char_indices().rev().take(MAX_CHARACTERS);
    let start = characters.take_while(|(_, c)| !c.is_whitespace()).last();
    &before[start.map_or(name.len(), |(at, _)| at)..]
}

/// Returns the length of an escape sequence, and its replacement if the word splitter would not handle it.
fn unescape(text: &str, context: Context) -> (usize, Option<String>) {
    match text[1..].chars().next() {
        Some('\n') => (2, Some(String::new())),
        Some(c @ ('$' | '`')) => (2, Some(c.to_string())),
        Some('\\') if context == Context::Document => (2, Some("\\".to_owned())),
        next => (1 + next.map_or(0, char::len_utf8), None),
    }
}

/// Returns the length of the expansion that starts with `$` or a backtick. Reduces `lookahead` if it is not closed.
fn expansion_length(text: &str, lookahead: &mut usize) -> usize {
    if text.starts_with('$') && !text[1..].starts_with(['(', '{']) {
        let is_argument = text[1..].starts_with(|c: char| c.is_ascii_digit() || "@*".contains(c));
        return 1 + name_length(&text[1..]).max(usize::from(is_argument));
    }
    let end = (0..=text.len().min(*lookahead)).rfind(|at| text.is_char_boundary(*at));
    let length = quoting::enclosed_length(&text[..end.unwrap_or_default()]);
    if length.is_none() {
        *lookahead = MAX_SUBSTITUTION_LENGTH;
    }
    length.unwrap_or(1)
}

/// Replaces the characters of a placeholder that would split it into several words, or into a name and a value.
fn one_word(placeholder: &str) -> String {
    placeholder.replace(|c: char| c.is_whitespace() || "\"'\\=".contains(c), "_")
}

/// Returns the length of the variable name at the start of a text.
pub(super) fn name_length(text: &str) -> usize {
    if text.starts_with(|c: char| c.is_ascii_digit()) {
        return 0;
    }
    text.find(|c: char| !c.is_ascii_alphanumeric() && c != '_')
        .unwrap_or(text.len())
}
