//! Assembles the arguments of a pcs command from variables.

use std::rc::Rc;

use super::diagnostics::Diagnostics;
use crate::readers::calls::pcs_arguments::Arguments;
use crate::readers::draft::SpannedText;
use crate::readers::pcs::{self};
use crate::readers::yaml::Node;
use crate::text::Span;

#[derive(Debug)]
pub(super) struct Command {
    words: Vec<SpannedText>,
    /// The span of the item that the command is for. Keywords map to it.
    span: Span,
}

impl Command {
    pub(super) fn new(keywords: &str, span: Span) -> Self {
        let words = Vec::new();
        Self { words, span }.keywords(keywords)
    }

    pub(super) fn keywords(mut self, keywords: &str) -> Self {
        let words = keywords.split_whitespace();
        let span = self.span;
        self.words
            .extend(words.map(|word| SpannedText::replaced(word, span)));
        self
    }

    pub(super) fn word(mut self, word: SpannedText) -> Self {
        self.words.push(word);
        self
    }

    /// Adds a value, if there is one.
    pub(super) fn value(mut self, value: Option<&Node>) -> Self {
        self.words.extend(value.map(Node::text));
        self
    }

    pub(super) fn values(mut self, values: &[Rc<Node>]) -> Self {
        self.words.extend(values.iter().map(|it| it.text()));
        self
    }

    /// Adds a value with a prefix such as `id=`, if there is one.
    pub(super) fn prefixed(self, prefix: &str, value: Option<&Node>) -> Self {
        let Some(value) = value else { return self };
        let mut word = SpannedText::replaced(prefix, value.span);
        word.push(&value.text());
        self.word(word)
    }

    pub(super) fn pair(self, mut name: SpannedText, value: &SpannedText) -> Self {
        name.push(&SpannedText::replaced("=", name.span()));
        name.push(value);
        self.word(name)
    }

    /// Adds `NAME=VALUE` for each item of a list of `{name, value}`.
    pub(super) fn pairs<'n>(self, pairs: impl IntoIterator<Item = &'n Rc<Node>>) -> Self {
        let pairs = pairs.into_iter().filter_map(|it| name_and_value(it));
        pairs.fold(self, |command, (name, value)| {
            command.pair(name.text(), &value.text())
        })
    }

    /// Adds a keyword and pairs, unless there are no pairs.
    pub(super) fn section(self, keyword: &str, pairs: &[Rc<Node>]) -> Self {
        match pairs.first() {
            Some(first) => self
                .word(SpannedText::replaced(keyword, first.span))
                .pairs(pairs),
            None => self,
        }
    }

    /// Adds a rule expression. If it cannot be read, the pcs reader creates a rule whose result is unknown.
    pub(super) fn rule(self, rule: &Node, diagnostics: &mut Diagnostics) -> Self {
        let word = match rule.as_str() {
            _ if rule.is_unknown() => SpannedText::synthetic("?"),
            text if text.contains('\n') => {
                SpannedText::replaced(text.replace('\n', " "), rule.span)
            }
            _ => rule.text(),
        };
        if !pcs::is_rule(&word) {
            let message = "cannot read the rule: its condition is not checked";
            let help =
                "write the rule without Jinja, in the syntax of `pcs constraint location help`";
            diagnostics.skip(rule.span, message.to_owned(), help);
        }
        self.word(word)
    }

    pub(super) fn arguments(&self) -> Arguments {
        Arguments::new(&self.words)
    }
}

/// Splits a `{name, value}` mapping.
pub(super) fn name_and_value(pair: &Node) -> Option<(&Node, &Node)> {
    Some((pair.get("name")?, &*pair.entry("value")?.value))
}

pub(super) fn name_of(pair: &Node) -> &str {
    pair.get("name").map_or("", Node::as_str)
}

/// Returns the value of the last pair with this name.
pub(super) fn value_named<'n>(pairs: &'n [Rc<Node>], name: &str) -> Option<&'n Node> {
    pairs.iter().rfind(|it| name_of(it) == name)?.get("value")
}

/// Returns the pairs of the first set in a list of `{attrs}`.
pub(super) fn first_set(sets: &[Rc<Node>]) -> &[Rc<Node>] {
    sets.first().map_or(&[], |set| set.list("attrs"))
}
