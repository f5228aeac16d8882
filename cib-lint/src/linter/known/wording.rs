//! Matches findings by their messages, for reports that have no [`Mistake`](crate::report::mistake::Mistake). No other comparison reads a message.

use std::collections::BTreeSet;

use crate::report::ReportedFinding;

/// Words that change with the length of a list, while the sentence stays the same.
const VARIABLE_WORDS: [&str; 14] = [
    "a", "an", "and", "are", "do", "does", "has", "have", "is", "it", "more", "or", "them", "they",
];

/// A message, split into its sentence and its values.
#[derive(Debug, Clone)]
pub(crate) struct Wording {
    /// The words outside of backticks, without numbers and plural endings.
    sentence: String,
    /// The names in backticks, and the numbers with a unit. A bare number counts other objects, and changes with them.
    values: BTreeSet<String>,
    /// The length of the wrong value in bytes.
    length: Option<u32>,
    /// The values that are faults, such as missing parameters. `None` for a saved message.
    faults: Option<BTreeSet<String>>,
    /// Whether a saved message has all values that today's message about the same mistake has, whatever its words.
    pub(crate) has_all_values: bool,
}

impl Wording {
    pub(crate) fn parse(message: &str, length: Option<u32>) -> Self {
        // The periods of a saved report have passed, and are not compared.
        let message = without_period(message);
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
            length,
            faults: None,
            has_all_values: false,
        }
    }

    pub(super) fn of_current(finding: &ReportedFinding) -> Self {
        let mut wording = Self::parse(&finding.message, Some(finding.primary.span.len()));
        let faults = finding.mistake.faults.iter().map(|(name, _)| name);
        wording.faults = Some(
            faults
                .filter(|name| wording.values.contains(*name))
                .cloned()
                .collect(),
        );
        wording
    }

    pub(super) fn is_same(&self, other: &Self) -> bool {
        self.sentence == other.sentence && self.values == other.values
    }

    /// Returns whether a current finding is the mistake of this saved one. `same_text` tells whether the fingerprints are equal.
    pub(super) fn covers(&self, current: &Self, same_text: Option<bool>) -> bool {
        let has_same_values = self.values == current.values;
        if self.sentence == current.sentence {
            return same_text != Some(false) && has_same_values;
        }

        // The message was reworded.
        if self.has_all_values && !current.values.is_subset(&self.values) {
            return false;
        }
        // If the old one names one of the faults, it would have named the others too.
        let has_further_fault = current.faults.as_ref().is_some_and(|faults| {
            !faults.is_disjoint(&self.values) && !faults.is_subset(&self.values)
        });
        let has_same_length = self.length.is_none() || self.length == current.length;
        match same_text {
            Some(is_same) => is_same && !has_further_fault,
            // The oldest reports have no fingerprints, and some had one finding for each fault.
            None => (has_same_length && !self.has_replaced_value(current)) || has_same_values,
        }
    }

    /// Returns whether each message has a value that the other lacks, and that is as long as the wrong one: `100s` and `10ms`.
    fn has_replaced_value(&self, current: &Self) -> bool {
        let has_own_value = |one: &Self, other: &Self| {
            let mut own = one.values.difference(&other.values);
            own.any(|value| u32::try_from(value.len()).ok() == self.length)
        };
        has_own_value(self, current) && has_own_value(current, self)
    }
}

/// Removes the period from the end of a message, such as `(until 2027-01-03 01:00:00Z)`.
fn without_period(message: &str) -> &str {
    let parts = message
        .strip_suffix(')')
        .and_then(|rest| rest.rsplit_once(" ("));
    let is_period = |text: &str| {
        let date = text.strip_prefix("from ").or(text.strip_prefix("until "));
        date.is_some_and(|date| date.starts_with(|c: char| c.is_ascii_digit()))
    };
    match parts {
        Some((rest, period)) if is_period(period) => rest,
        _ => message,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn longer_list_keeps_the_sentence() {
        let one = Wording::parse("the parameter `ip` of `vip` is missing", None);
        let two = Wording::parse("the parameters `ip` and `nic` of `vip` are missing", None);
        assert!(one.sentence == two.sentence && !one.covers(&two, Some(true)));
    }

    #[test]
    fn durations_are_values_and_counts_are_not() {
        let wording = |text| Wording::parse(&format!("`db` waits {text}"), None);
        assert!(!wording("100s").is_same(&wording("100ms")));
        assert!(wording("for `a` and 2 more").is_same(&wording("for `a` and 3 more")));
    }
}
