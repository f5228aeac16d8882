//! Reads the condition on one setting, such as `{ max = "120s" }`.

use std::cmp::Ordering;

use cib_model::resolved::ValueType;
use cib_model::secrets::has_secret;
use cib_model::value::Duration;
use regex_lite::Regex;

use super::entry::{Entry, Mistake, unknown_name};
use super::names::Known;
use crate::linter::checks::condition::Condition;

/// The keys that compare a value.
pub(super) const COMPARISONS: [&str; 5] = ["is", "one-of", "not", "min", "max"];
/// The other keys.
pub(super) const MODIFIERS: [&str; 7] = [
    "like", "not-like", "matches", "absent", "optional", "inherit", "custom",
];

pub(super) fn read(entry: Entry<'_>, known: &Known) -> Result<Condition, Mistake> {
    let values = |entry: Entry<'_>| {
        entry
            .items()?
            .into_iter()
            .map(|it| value(it, known))
            .collect::<Result<Vec<_>, _>>()
    };
    let mut condition = Condition::default();
    let expectation = &mut condition.expectation;
    if entry.is_table() {
        entry.reject_other_keys(&[&COMPARISONS[..], &MODIFIERS].concat())?;
    } else {
        expectation.one_of = values(entry)?;
    }

    for part in entry.entries().unwrap_or_default() {
        match part.key() {
            "is" | "one-of" => expectation.one_of.extend(values(part)?),
            "not" => expectation.none_of = values(part)?,
            "min" => expectation.min = Some(limit(part, known)?),
            "max" => expectation.max = Some(limit(part, known)?),
            "like" => condition.like = part.patterns()?,
            "not-like" => condition.not_like = part.patterns()?,
            "matches" => {
                let compile = |text: &str| {
                    Regex::new(text).map_err(|error| {
                        part.mistake(format!("the regular expression is invalid: {error}"))
                    })
                };
                let text = compile(part.text()?)?.as_str().to_owned();
                let whole = compile(&format!("^(?:{text})$"))?;
                condition.matches = Some((text, whole));
            }
            "absent" => condition.absent = Some(part.flag()?),
            "optional" => condition.optional = part.flag()?,
            "inherit" => condition.is_own_only = !part.flag()?,
            _ => drop(part.flag()?),
        }
    }

    let range = expectation.min.as_ref().zip(expectation.max.as_ref());
    let kinds = [known.kind.unwrap_or(ValueType::Number), ValueType::Duration];
    if range.and_then(|(min, max)| kinds.iter().find_map(|it| it.compare(min, max)))
        == Some(Ordering::Greater)
    {
        return Err(entry.mistake("`min` is greater than `max`"));
    }

    let patterns = condition
        .like
        .iter()
        .chain(&condition.not_like)
        .map(glob::Pattern::as_str);
    let regex = condition.matches.iter().map(|(text, _)| text.as_str());
    let texts: Vec<_> = condition
        .expectation
        .texts()
        .chain(patterns)
        .chain(regex)
        .collect();
    match condition.absent {
        None if texts.is_empty() => {
            return Err(entry
                .mistake("the condition is missing; add a key such as `is`, `min` or `absent`"));
        }
        Some(true) if !texts.is_empty() => {
            return Err(
                entry.mistake("a setting that is absent has no value; use `optional = true`")
            );
        }
        Some(_) if condition.optional => {
            return Err(entry.mistake("`absent` and `optional` exclude each other"));
        }
        _ => {}
    }
    // The `token` of corosync is a number of milliseconds.
    if known.kind != Some(ValueType::Number) && texts.iter().any(|it| has_secret(entry.key(), it)) {
        let parts = entry.entries().unwrap_or_else(|_| vec![entry]);
        condition.secrets = parts.into_iter().map(Entry::span).collect();
    }
    Ok(condition)
}

/// Reads a value, and rejects it if the setting cannot have it, or if Pacemaker would read only a part of it.
fn value(entry: Entry<'_>, known: &Known) -> Result<String, Mistake> {
    let text = entry.scalar()?;
    let Some(kind) = known.kind else {
        return Ok(text);
    };
    if !known.values.is_empty() && !known.values.iter().any(|it| kind.equals(it, &text)) {
        return Err(entry.mistake(unknown_name("value", &text, known.values.iter().copied())));
    }

    let is_number = ValueType::Number.parse(&text).is_some();
    let (is_literal, expected) = match kind {
        ValueType::Boolean => (true, "`true` or `false`"),
        ValueType::Duration => (
            Duration::is_literal(&text),
            "a duration such as `90s` or `2min`",
        ),
        ValueType::Integer | ValueType::Score => (
            is_number || text.ends_with("INFINITY"),
            "an integer or `INFINITY`",
        ),
        ValueType::Number => (true, "an integer without a unit"),
        ValueType::Percentage => (true, "a percentage such as `80%`"),
        _ => (true, "a role such as `Started` or `Promoted`"),
    };
    if is_literal && kind.parse(&text).is_some() {
        Ok(text)
    } else {
        Err(entry.mistake(format!("invalid value; expected {expected}")))
    }
}

fn limit(entry: Entry<'_>, known: &Known) -> Result<String, Mistake> {
    let text = value(entry, known)?;
    let implied = if Duration::is_literal(&text) {
        ValueType::Duration
    } else {
        ValueType::Number
    };
    match known
        .kind
        .filter(|it| *it != ValueType::Text)
        .unwrap_or(implied)
        .compare(&text, &text)
    {
        Some(_) => Ok(text),
        None => Err(entry.mistake(format!(
            "`{}` works only with integers and durations",
            entry.key()
        ))),
    }
}
