//! Splits a message into its sentence and the values in it.

use std::collections::BTreeSet;

use foldhash::HashMap;

use crate::linter::periods::{applies_now, split_period};

/// Words that change with the length of a list, while the sentence stays the same.
const VARIABLE_WORDS: [&str; 14] = [
    "a", "an", "and", "are", "do", "does", "has", "have", "is", "it", "more", "or", "them", "they",
];

/// A message, split into its sentence and its values.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Wording {
    /// The words outside of backticks, without numbers and plural endings.
    sentence: String,
    /// The names in backticks, and the numbers with a unit. A bare number counts other objects, and changes with them.
    values: BTreeSet<String>,
    /// The times at which the finding applies, such as `until 2027-01-03 01:00:00Z`. `None` if it always does.
    period: Option<String>,
}

impl Wording {
    pub(super) fn parse(message: &str) -> Self {
        let (message, period) = split_period(message);
        let quoted = message.split('`').skip(1).step_by(2);
        let mut values: BTreeSet<_> = quoted.map(str::to_owned).collect();
        let mut sentence = String::new();
        let prose = message.split('`').step_by(2);
        for word in prose.flat_map(|part| part.split(|c: char| !c.is_alphanumeric())) {
            if word.starts_with(|c: char| c.is_ascii_digit()) {
                if word.ends_with(char::is_alphabetic) {
                    values.insert(word.to_owned());
                }
            } else if !VARIABLE_WORDS.contains(&word) {
                sentence.push_str(word.trim_end_matches('s'));
            }
        }
        Self {
            sentence,
            values,
            period: period.map(str::to_owned),
        }
    }

    /// Gives objects their new ids. Returns whether the message names one of them.
    pub(super) fn rename(&mut self, renames: &HashMap<String, String>) -> bool {
        let old = std::mem::take(&mut self.values);
        self.values = old
            .iter()
            .map(|value| renames.get(value).unwrap_or(value).clone())
            .collect();
        self.values != old
    }

    /// Returns whether the other finding applies at no further time, as far as the periods show. Both are of one moment.
    pub(super) fn covers_period(&self, other: &Self) -> bool {
        match (&self.period, &other.period) {
            (None, _) => true,
            (Some(_), None) => false,
            (Some(own), Some(other)) => own == other || (applies_now(own) && !applies_now(other)),
        }
    }

    pub(super) fn values(&self) -> impl Iterator<Item = &str> {
        self.values.iter().map(String::as_str)
    }

    pub(super) fn has_same_sentence(&self, other: &Self) -> bool {
        self.sentence == other.sentence
    }

    pub(super) fn has_same_values(&self, other: &Self) -> bool {
        self.values == other.values
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn longer_list_keeps_the_sentence() {
        let one = Wording::parse("the parameter `ip` of `vip` is missing");
        let two = Wording::parse("the parameters `ip` and `nic` of `vip` are missing");
        assert!(one.has_same_sentence(&two) && !one.has_same_values(&two));
    }

    #[test]
    fn durations_are_values_and_counts_are_not() {
        let wording = |text| Wording::parse(&format!("`db` waits {text}"));
        assert!(!wording("100s").has_same_values(&wording("100ms")));
        assert_eq!(wording("for `a` and 2 more"), wording("for `a` and 3 more"));
    }
}
