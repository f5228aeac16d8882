//! Decides whether the values of a setting meet a condition: yes, no or unknown.

use std::ops::Range;

use cib_model::input::FileId;
use cib_model::resolved::{Expectation, Origin, Value, ValueType};
use cib_model::secrets::has_secret;
use cib_model::text::quote_value;
use cib_model::value::Duration;
use glob::Pattern;
use regex_lite::Regex;

use super::setting::Reading;

/// The value of a parameter that `cibsecret` stores.
const STORED_SECRET: &str = "lrm://";

/// The demands on one setting. All must be met.
#[derive(Debug, Clone, Default)]
pub(crate) struct Condition {
    pub(crate) expectation: Expectation,
    pub(crate) like: Vec<Pattern>,
    pub(crate) not_like: Vec<Pattern>,
    /// A regular expression as written, and anchored at both ends.
    pub(crate) matches: Option<(String, Regex)>,
    pub(crate) absent: Option<bool>,
    /// Whether the condition is met if the configuration does not set a value.
    pub(crate) optional: bool,
    /// Whether values from parents and defaults count as not set.
    pub(crate) is_own_only: bool,
    /// The byte ranges of the expected values in the settings file, if they may be secrets.
    pub(crate) secrets: Vec<Range<usize>>,
}

pub(super) enum Verdict<'r, 'c> {
    Pass,
    /// The wrong value, or `None` if there is no value.
    Fail(Option<&'r Value<'c>>),
    /// The reason, as the predicate of a sentence.
    Unknown(&'static str),
}

impl Condition {
    /// Returns a pass or a failure only if all values that the setting can have agree.
    pub(super) fn evaluate<'r, 'c>(&self, reading: &'r Reading<'c>) -> Verdict<'r, 'c> {
        let counts = |value: &&Value<'_>| {
            !self.is_own_only || matches!(value.origin, Origin::Own | Origin::Template(_))
        };
        let values: Vec<_> = reading.values.iter().filter(counts).collect();
        if self.absent == Some(true) {
            return match values.iter().find(|it| it.is_configured()) {
                Some(value) => Verdict::Fail(Some(value)),
                None => reading.gap.map_or(Verdict::Pass, Verdict::Unknown),
            };
        }

        let mut results: Vec<_> = values.iter().map(|it| self.accepts(it)).collect();
        if values.last().is_none_or(|it| it.rule.is_some()) {
            let needs_value =
                reading.lacks_operation || self.absent.is_some() || self.names_values();
            results.push(reading.gap.map_or(Ok(self.optional || !needs_value), Err));
        }
        match results.iter().find_map(|it| it.err()) {
            Some(reason) => Verdict::Unknown(reason),
            None if !results.contains(&Ok(false)) => Verdict::Pass,
            None if !results.contains(&Ok(true)) => Verdict::Fail(values.first().copied()),
            None => Verdict::Unknown("depends on a rule"),
        }
    }

    /// Returns whether the condition says what the value must be, and not only what it must not be.
    pub(super) fn names_values(&self) -> bool {
        let Expectation {
            one_of, min, max, ..
        } = &self.expectation;
        !one_of.is_empty()
            || min.is_some()
            || max.is_some()
            || !self.like.is_empty()
            || self.matches.is_some()
    }

    fn accepts(&self, value: &Value<'_>) -> Result<bool, &'static str> {
        let text = &*value.text;
        if !value.is_configured() && (self.optional || self.absent.is_some()) {
            return Ok(self.optional);
        }
        if !self.tests_text()
            || (text == STORED_SECRET && self.expectation.one_of.iter().any(|it| it == text))
        {
            return Ok(true);
        }
        if !value.is_known {
            return Err(if value.is_configured() {
                "is masked or has a placeholder"
            } else {
                "is not set, and its default is not known"
            });
        }
        // "Never" exceeds any maximum. It still fails a minimum, which is usually meant to rule out the 0.
        if value.is_unlimited()
            && self
                .expectation
                .max
                .as_ref()
                .is_some_and(|max| !value.kind.equals(max, "0"))
        {
            return Ok(false);
        }

        Ok(
            (self.like.is_empty() || self.like.iter().any(|it| it.matches(text)))
                && !self.not_like.iter().any(|it| it.matches(text))
                && self
                    .matches
                    .as_ref()
                    .is_none_or(|(_, it)| it.is_match(text))
                && (self.expectation.accepts(text, self.type_for(value)))
                    .ok_or("cannot be compared with the limit")?,
        )
    }

    /// Returns the type of the setting. If that is unknown or does not fit, the expected values imply one.
    fn type_for(&self, value: &Value<'_>) -> ValueType {
        let texts = || self.expectation.texts();
        let fits = |kind: ValueType| texts().all(|it| kind.parse(it).is_some());
        match value.kind {
            kind if kind != ValueType::Text && fits(kind) => kind,
            _ if fits(ValueType::Duration)
                && texts().chain([&*value.text]).all(Duration::is_literal) =>
            {
                ValueType::Duration
            }
            _ if fits(ValueType::Number) => ValueType::Number,
            _ if fits(ValueType::Boolean) => ValueType::Boolean,
            _ => ValueType::Text,
        }
    }

    /// Describes the condition, such as "at least `10s` and at most `60s`".
    pub(crate) fn describe(&self) -> String {
        let mut phrases = self.expectation.phrases();
        for (lead, patterns) in [("like", &self.like), ("not like", &self.not_like)] {
            let patterns: Vec<_> = patterns.iter().map(|it| quote_value(it.as_str())).collect();
            phrases.extend(
                (!patterns.is_empty()).then(|| format!("{lead} {}", patterns.join(" or "))),
            );
        }

        phrases.extend(
            self.matches
                .iter()
                .map(|(text, _)| format!("a match of {}", quote_value(text))),
        );
        match self.absent {
            Some(true) => "not set".to_owned(),
            _ if phrases.is_empty() => "set".to_owned(),
            _ if !self.secrets.is_empty() => "`****`".to_owned(),
            _ => phrases.join(" and "),
        }
    }

    /// Describes a wrong value as the predicate of a sentence, such as "is `0` by default, expected at least `100`".
    pub(super) fn describe_failure(
        &self,
        reading: &Reading<'_>,
        value: Option<&Value<'_>>,
    ) -> String {
        let state = match value {
            None if reading.lacks_operation => return "is missing".to_owned(),
            Some(_) if self.absent == Some(true) => return "is set".to_owned(),
            Some(value) if value.is_configured() || self.absent.is_none() => {
                let is_corosync_number =
                    reading.file != FileId::Cib && value.kind == ValueType::Number;
                let is_secret = !self.secrets.is_empty()
                    || (!is_corosync_number && has_secret(value.name, &value.text));
                let text = quote_value(if is_secret { "****" } else { &value.text });
                let text = if value.is_unlimited() {
                    text + " (never)"
                } else {
                    text
                };
                match (value.is_configured(), value.span.is_none()) {
                    (true, _) => text,
                    (false, true) => format!("{text} by default"),
                    (false, false) => format!("invalid and counts as {text}"),
                }
            }
            _ => "not set".to_owned(),
        };
        if self.secrets.is_empty() && self.tests_text() {
            format!("is {state}, expected {}", self.describe())
        } else {
            format!("is {state}")
        }
    }

    fn tests_text(&self) -> bool {
        self.names_values() || !self.expectation.none_of.is_empty() || !self.not_like.is_empty()
    }
}
