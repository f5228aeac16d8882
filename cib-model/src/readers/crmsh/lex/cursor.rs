//! A cursor over the words of a crm command, with errors for unexpected words.

use crate::readers::draft::SpannedText;
use crate::text::{Span, SyntaxError, quote_value};

/// A cursor over the words of a crm command.
#[derive(Debug, Clone)]
pub(in crate::readers) struct Cursor<'w> {
    words: &'w [SpannedText],
    at: usize,
}

impl<'w> Cursor<'w> {
    pub(in crate::readers) fn new(words: &'w [SpannedText]) -> Self {
        Self { words, at: 0 }
    }

    pub(in crate::readers) fn peek(&self) -> Option<&'w SpannedText> {
        self.words.get(self.at)
    }

    /// Returns the number of remaining words.
    pub(in crate::readers) fn remaining(&self) -> usize {
        self.words.len() - self.at
    }

    /// Returns the text of the next word, or an empty string at the end.
    pub(in crate::readers) fn text(&self) -> &'w str {
        self.peek().map_or("", SpannedText::text)
    }

    /// Returns the span of the next word, or of the last word at the end.
    pub(in crate::readers) fn span(&self) -> Span {
        let word = self.peek().or(self.words.last());
        word.map_or(Span::NONE, SpannedText::span)
    }

    pub(in crate::readers) fn next(&mut self) -> Option<&'w SpannedText> {
        let next = self.peek()?;
        self.at += 1;
        Some(next)
    }

    pub(in crate::readers) fn next_if(
        &mut self,
        wanted: impl FnOnce(&str) -> bool,
    ) -> Option<&'w SpannedText> {
        self.next_if_word(|word| wanted(word.text()))
    }

    pub(in crate::readers) fn next_if_word(
        &mut self,
        wanted: impl FnOnce(&SpannedText) -> bool,
    ) -> Option<&'w SpannedText> {
        let next = self.peek()?;
        wanted(next).then(|| {
            self.at += 1;
            next
        })
    }

    /// Consumes the next word if it equals `keyword`, ignoring case.
    pub(in crate::readers) fn eat_keyword(&mut self, keyword: &str) -> Option<&'w SpannedText> {
        self.next_if(|word| word.eq_ignore_ascii_case(keyword))
    }

    pub(in crate::readers) fn is_keyword(&self, keywords: &[&str]) -> bool {
        let next = self.text();
        keywords.iter().any(|it| next.eq_ignore_ascii_case(it))
    }

    /// Consumes the next word, or returns an error that `what` is missing.
    pub(in crate::readers) fn expect(
        &mut self,
        what: &str,
    ) -> Result<&'w SpannedText, SyntaxError> {
        match self.next() {
            Some(word) => Ok(word),
            None => Err(self.expected_error(what)),
        }
    }

    /// Returns the error for a next word that is missing or is not the `expected` one.
    pub(in crate::readers) fn expected_error(&self, expected: &str) -> SyntaxError {
        let (message, help) = match self.peek() {
            Some(word) => (
                format!("expected {expected}, found {}", quote_value(word.text())),
                format!("write {expected} here, or correct the words before"),
            ),
            None => (
                format!("{expected} is missing at the end"),
                format!("add {expected}"),
            ),
        };
        SyntaxError::new(self.span(), message, help)
    }

    /// Returns an error if any words remain.
    pub(in crate::readers) fn finish(&self) -> Result<(), SyntaxError> {
        let Some(word) = self.peek() else {
            return Ok(());
        };
        let word_shown = quote_value(word.text());
        Err(SyntaxError::new(
            word.span(),
            format!("unexpected word {word_shown}"),
            format!("remove {word_shown}, or correct the words before it"),
        ))
    }
}
