//! Pieces of a host file with their spans, and the lines that count.

use crate::text::{SourceFile, Span, SyntaxError};
use crate::value::placeholder;

/// A piece of a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Word<'c> {
    /// The text, without quotes.
    pub text: &'c str,
    /// The span of the text.
    pub span: Span,
}

/// A `KEY=value` line.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub(crate) struct Assignment<'c> {
    /// The key.
    pub key: Word<'c>,
    /// The value, which may be empty.
    pub value: Word<'c>,
}

impl<'c> Word<'c> {
    /// Returns the text of a file, without its byte order mark and leading whitespace.
    pub(super) fn whole(source: &'c SourceFile) -> Self {
        let text = source.text();
        let span = Span::from_range(&(0..text.len()));
        Self { text, span }.part(source.content())
    }

    /// Returns the word for `part`, which must be a slice of this word's text.
    pub(super) fn part(self, part: &'c str) -> Self {
        let start = part
            .as_ptr()
            .addr()
            .saturating_sub(self.text.as_ptr().addr());
        Self {
            text: part,
            span: self.span.part(&(start..start + part.len())),
        }
    }

    /// Removes one pair of surrounding quotes.
    pub(super) fn unquoted(self) -> Self {
        let inside = |quote| self.text.strip_prefix(quote)?.strip_suffix(quote);
        self.part(inside('"').or_else(|| inside('\'')).unwrap_or(self.text))
    }

    /// Splits the word at each separator. The pieces are trimmed, and empty ones are left out.
    pub fn split(self, is_separator: fn(char) -> bool) -> impl Iterator<Item = Self> + Clone {
        let pieces = self.text.split(is_separator).map(trim);
        pieces
            .filter(|it| !it.is_empty())
            .map(move |it| self.part(it))
    }

    /// Returns whether the word is masked or has a placeholder, such as `{{ disk }}`, or continues on another line.
    pub fn is_unknown(self) -> bool {
        placeholder::is_unknown(self.text) || self.text.contains('\n')
    }

    /// Creates an error at this word.
    pub(super) fn error(self, message: impl Into<String>, help: impl Into<String>) -> SyntaxError {
        SyntaxError::new(self.span, message, help)
    }
}

impl<'c> Assignment<'c> {
    /// Parses a line. Returns `None` unless it starts with a name and `=`.
    pub(super) fn parse(line: Word<'c>) -> Option<Self> {
        let (key, value) = line.text.split_once('=')?;
        let key = key.trim_end();
        let is_name = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-');
        (!key.is_empty() && key.chars().all(is_name)).then(|| Self {
            key: line.part(key),
            value: line.part(trim(value)),
        })
    }
}

/// Removes surrounding whitespace, and the backslash with which a line continues.
fn trim(text: &str) -> &str {
    let text = text.trim().trim_end_matches('\\');
    let rest = text
        .strip_prefix('\\')
        .filter(|it| it.starts_with(['\r', '\n']));
    rest.unwrap_or(text).trim()
}

/// Iterates over the lines that are neither blank nor the comments of a template, without surrounding whitespace. A backslash continues a line, except next to
/// a comment.
pub(super) fn lines(source: &SourceFile) -> impl Iterator<Item = Word<'_>> + Clone {
    let whole = Word::whole(source);
    let mut rest = whole.text;
    let is_comment = |text: &str| text.trim_start_matches([' ', '\t']).starts_with('#');
    std::iter::from_fn(move || {
        rest = rest.trim_start();
        let continues = |at: usize| {
            let is_open = rest[..at].trim_end_matches('\r').ends_with('\\');
            is_open && !is_comment(rest) && !is_comment(&rest[at + 1..])
        };
        let mut ends = rest.match_indices('\n').map(|(at, _)| at);
        let (line, after) = rest.split_at(ends.find(|at| !continues(*at)).unwrap_or(rest.len()));
        rest = after;
        (!line.is_empty()).then(|| whole.part(line.trim_end()))
    })
    .filter(|line| !(line.text.starts_with("{#") || line.text.starts_with("{{ ansible_managed")))
}

/// Iterates over the lines that are neither blank, comments nor shell prompts.
pub(super) fn content_lines(source: &SourceFile) -> impl Iterator<Item = Word<'_>> + Clone {
    lines(source).filter(|line| !line.text.starts_with(['#', ';']) && command(line.text).is_none())
}

/// Returns the command after a shell prompt: `[root@a ~]# `, `a:/etc # `, `root@a:~# `, `# ` or `$ `.
pub(super) fn command(line: &str) -> Option<&str> {
    let end = line.find(['#', '$'])?;
    let prompt = line[..end].trim_end();
    let rest = &line[end + 1..];
    let is_bracketed = prompt.starts_with('[') && prompt.ends_with(']') && prompt.contains('@');
    let has_folder = prompt.contains(":~") || prompt.contains(":/");
    let is_prompt =
        prompt.is_empty() || is_bracketed || (has_folder && !prompt.contains([' ', '\t', '=']));
    (is_prompt && (rest.is_empty() || rest.starts_with(' '))).then(|| rest.trim())
}

/// Splits a file with braces into words, strings with their quotes, and single characters of `punctuation`. Comments and shell
/// prompts are left out. Each token comes with whether it is the first of its line.
pub(super) fn tokens<'c>(
    source: &'c SourceFile,
    punctuation: &'static [char],
) -> impl Iterator<Item = (Word<'c>, bool)> {
    let lines = lines(source).filter(|line| command(line.text).is_none());
    lines.flat_map(move |line| {
        let mut rest = line.text;
        std::iter::from_fn(move || {
            let is_first = rest.len() == line.text.len();
            rest = rest.trim_start();
            let length = match rest.chars().next().filter(|c| *c != '#')? {
                quote @ ('"' | '\'') => string_length(rest, quote),
                c if punctuation.contains(&c) && !rest.starts_with("{{") => 1,
                _ => word_length(rest, punctuation),
            };
            let (token, after) = rest.split_at(length);
            rest = after;
            Some((line.part(token), is_first))
        })
    })
}

/// Returns the length of the word at the start of `text`. A placeholder in it can have spaces and braces.
fn word_length(text: &str, punctuation: &[char]) -> usize {
    let mut at = 0;
    while let Some(c) = text[at..].chars().next() {
        let rest = &text[at..];
        let variable = rest
            .starts_with("${")
            .then(|| rest.bytes().take(100).position(|it| it == b'}'));
        let ends = c.is_whitespace() || c == '#' || c == '"' || punctuation.contains(&c);
        at += match placeholder::placeholder_length(rest).or(variable.flatten().map(|end| end + 1))
        {
            Some(length) => length,
            None if ends && at > 0 => break,
            None => c.len_utf8(),
        };
    }
    at
}

/// Returns the length of the string at the start of `text`. One that is not closed takes the whole text.
fn string_length(text: &str, quote: char) -> usize {
    let mut is_escaped = false;
    for (at, c) in text.char_indices().skip(1) {
        if c == quote && !is_escaped {
            return at + 1;
        }
        is_escaped = c == '\\' && !is_escaped;
    }
    text.len()
}

/// Returns whether a token opens a string and does not close it.
pub(super) fn is_unclosed_string(token: Word<'_>) -> bool {
    token.text.starts_with(['"', '\'']) && token.unquoted() == token
}
