//! The words of a command, one after the other, and what to say where another one is expected.

use crate::input::draft::Phrase;
use crate::text::{Span, SyntaxError, quote_value};

/// Goes through the words of a command.
#[derive(Debug, Clone)]
pub(in crate::input) struct Cursor<'w> {
    words: &'w [Phrase],
    at: usize,
}

impl<'w> Cursor<'w> {
    pub(in crate::input) fn new(words: &'w [Phrase]) -> Self {
        Self { words, at: 0 }
    }

    pub(in crate::input) fn peek(&self) -> Option<&'w Phrase> {
        self.words.get(self.at)
    }

    /// How many words are left.
    pub(in crate::input) fn left(&self) -> usize {
        self.words.len() - self.at
    }

    /// The text of the next word, or nothing at the end.
    pub(in crate::input) fn text(&self) -> &'w str {
        self.peek().map_or("", Phrase::text)
    }

    /// The place of the next word, or of the last one.
    pub(in crate::input) fn place(&self) -> Span {
        let word = self.peek().or(self.words.last());
        word.map_or(Span::NONE, Phrase::place)
    }

    pub(in crate::input) fn next(&mut self) -> Option<&'w Phrase> {
        let next = self.peek()?;
        self.at += 1;
        Some(next)
    }

    pub(in crate::input) fn next_if(
        &mut self,
        wanted: impl FnOnce(&str) -> bool,
    ) -> Option<&'w Phrase> {
        self.next_if_word(|word| wanted(word.text()))
    }

    pub(in crate::input) fn next_if_word(
        &mut self,
        wanted: impl FnOnce(&Phrase) -> bool,
    ) -> Option<&'w Phrase> {
        let next = self.peek()?;
        wanted(next).then(|| {
            self.at += 1;
            next
        })
    }

    /// A word of the language itself, whatever the case of its letters.
    pub(in crate::input) fn keyword(&mut self, keyword: &str) -> Option<&'w Phrase> {
        self.next_if(|word| word.eq_ignore_ascii_case(keyword))
    }

    pub(in crate::input) fn is_keyword(&self, keywords: &[&str]) -> bool {
        let next = self.text();
        keywords.iter().any(|it| next.eq_ignore_ascii_case(it))
    }

    /// The next word, which has to be there.
    pub(in crate::input) fn expect(&mut self, what: &str) -> Result<&'w Phrase, SyntaxError> {
        match self.next() {
            Some(word) => Ok(word),
            None => Err(self.wrong(what)),
        }
    }

    /// What to say if the next word is something else, or is missing.
    pub(in crate::input) fn wrong(&self, expected: &str) -> SyntaxError {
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
        SyntaxError {
            message,
            help,
            span: self.place(),
        }
    }

    /// That nothing is left.
    pub(in crate::input) fn finish(&self) -> Result<(), SyntaxError> {
        let Some(word) = self.peek() else {
            return Ok(());
        };
        let word_shown = quote_value(word.text());
        Err(SyntaxError {
            message: format!("unexpected word {word_shown}"),
            help: format!("remove {word_shown}, or correct the words before it"),
            span: word.place(),
        })
    }
}
