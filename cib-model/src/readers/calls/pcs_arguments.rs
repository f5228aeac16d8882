//! Splits the arguments of a pcs call into positional words and options, which can appear anywhere.

use crate::readers::calls::Program;
use crate::readers::draft::SpannedText;

#[derive(Debug, Default)]
pub(in crate::readers) struct Arguments {
    /// The positional arguments.
    pub(in crate::readers) words: Vec<SpannedText>,
    options: Vec<(SpannedText, Option<SpannedText>)>,
}

impl Arguments {
    pub(in crate::readers) fn new(words: &[SpannedText]) -> Self {
        let mut call = Self::default();
        let mut words = words.iter();
        while let Some(word) = words.next() {
            let text = word.text();
            // `-5` is a score, not an option. A shell variable before the subcommand contains options: `pcs "$@"
            // resource ...`.
            let is_option = text.starts_with("--")
                || text == "-f"
                || (call.words.is_empty() && text.starts_with(['$', '{']));
            let has_pairs = || {
                words
                    .as_slice()
                    .first()
                    .is_some_and(|it| it.text().contains('='))
            };
            let is_create = call.words.get(1).is_some_and(|it| it.text() == "create");
            if matches!(text, "--clone" | "--master") && is_create && has_pairs() {
                // In pcs 0.9, the pairs after this option belong to the clone.
                call.words.push(word.slice("--".len()..text.len()));
            } else if !is_option {
                call.words.push(word.clone());
            } else if let Some((name, value)) = word.split_once('=') {
                call.options.push((name, Some(value)));
            } else {
                let value = Program::Pcs
                    .takes_value(text)
                    .then(|| words.next().cloned());
                call.options.push((word.clone(), value.flatten()));
            }
        }
        call
    }

    /// Returns the names of the options.
    pub(in crate::readers) fn options(&self) -> impl Iterator<Item = &SpannedText> {
        self.options.iter().map(|(name, _)| name)
    }

    pub(in crate::readers) fn has(&self, option: &str) -> bool {
        self.options.iter().any(|(known, _)| known.text() == option)
    }

    pub(in crate::readers) fn value(&self, option: &str) -> Option<&SpannedText> {
        let known = self
            .options
            .iter()
            .find(|(known, _)| known.text() == option);
        known.and_then(|(_, value)| value.as_ref())
    }
}

/// Splits words at keywords. Returns the words before the first keyword, and each keyword with the words after it.
pub(in crate::readers) fn split_at_keywords<'w>(
    words: &'w [SpannedText],
    keywords: &[&str],
) -> (&'w [SpannedText], Vec<(&'w SpannedText, &'w [SpannedText])>) {
    let is_keyword = |word: &SpannedText| keywords.contains(&word.text());
    let length = |words: &[SpannedText]| words.iter().position(is_keyword).unwrap_or(words.len());
    let (first, mut rest) = words.split_at(length(words));
    let mut parts = Vec::new();
    while let [keyword, after @ ..] = rest {
        let (own, others) = after.split_at(length(after));
        parts.push((keyword, own));
        rest = others;
    }
    (first, parts)
}
