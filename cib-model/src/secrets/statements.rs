//! Finds the secrets in crm and pcs commands, even if their values do not end up in the configuration.

use std::ops::Range;

use super::keywords;
use crate::facts;
use crate::input::Translation;
use crate::text::Span;

/// Returns the byte ranges of the secrets. In a rejected command, everything after a secret name is included.
pub(super) fn secrets(text: &str, translation: &Translation) -> Vec<Range<usize>> {
    let mut errors: Vec<_> = translation
        .unread()
        .iter()
        .chain(translation.ignored())
        .map(|error| error.span.start())
        .collect();
    errors.sort_unstable();
    let is_rejected = |statement: Span| {
        let next = errors.get(errors.partition_point(|at| *at < statement.start()));
        next.is_some_and(|at| *at <= statement.end())
    };

    let mut found = Vec::new();
    for statement in translation.statements() {
        let range = statement.range();
        let written = text.get(range.clone()).unwrap_or_default();
        let mut secrets = assigned_values(written);
        if is_rejected(*statement) {
            secrets.extend(after_secret_name(written).map(|start| start..written.len()));
        }
        found.extend(
            secrets
                .into_iter()
                .map(|it| range.start + it.start..range.start + it.end),
        );
    }
    found
}

/// Returns the offset after the first word that names a secret, or after the option `-p`.
fn after_secret_name(command: &str) -> Option<usize> {
    let mut at = 0;
    command
        .split_inclusive(|c| !keywords::is_word_char(c))
        .find_map(|piece| {
            let word = piece.trim_end_matches(|c| !keywords::is_word_char(c));
            let start = at;
            at += piece.len();
            if word.starts_with("-p") {
                return Some(start + "-p".len());
            }
            (word.len() > 1 && facts::is_secret(word)).then_some(at)
        })
}

/// Returns the values in `password=VALUE`, each to the end of its word as a shell reads it.
fn assigned_values(command: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut quotes = QuoteState::default();
    let mut at = 0;
    while let Some(offset) = keywords::assigned_value_start(&command[at..]) {
        // The quote can open before the name: `'password=a b'`.
        command[at..at + offset]
            .chars()
            .for_each(|c| quotes.advance(c));
        let value = command[at + offset..].trim_start_matches([' ', '\t', '\r', '\n']);
        let start = command.len() - value.len();
        // A backslash can put the value on the next line, after its indentation.
        let mut has_begun = false;
        let end = value.char_indices().find(|(_, c)| {
            let ends = has_begun && c.is_whitespace() && quotes.is_outside();
            has_begun |= !c.is_whitespace() && *c != '\\';
            quotes.advance(*c);
            ends
        });
        at = end.map_or(command.len(), |(end, _)| start + end);
        found.push(start..at);
    }
    found
}

/// Tracks shell quoting, and also accepts typographic quotes.
#[derive(Default)]
struct QuoteState {
    open: Option<char>,
    is_escaped: bool,
}

impl QuoteState {
    fn advance(&mut self, c: char) {
        let quote = match c {
            '"' | '“' | '”' | '„' | '«' | '»' => Some('"'),
            '\'' | '‘' | '’' => Some('\''),
            _ => None,
        };
        if self.is_escaped {
            self.is_escaped = c == '\r';
        } else if c == '\\' && self.open != Some('\'') {
            self.is_escaped = true;
        } else if self.open.is_none() {
            self.open = quote;
        } else if self.open == quote {
            self.open = None;
        }
    }

    fn is_outside(&self) -> bool {
        self.open.is_none() && !self.is_escaped
    }
}
