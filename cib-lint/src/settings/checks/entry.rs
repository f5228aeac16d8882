//! A key and value of a TOML document, with errors that point at them.

use std::ops::Range;

use cib_model::internal::StableSort as _;
use cib_model::text::{prose_list, quote_value, suggest};
use glob::Pattern;
use toml::Spanned;
use toml::de::{DeString, DeValue};

use crate::text::sanitize::plain;

/// An error at a byte range. The message never quotes the value of a setting, which may be a secret.
pub(super) struct Mistake {
    pub(super) span: Range<usize>,
    pub(super) message: String,
}

#[derive(Clone, Copy)]
pub(super) struct Entry<'t> {
    key: Option<&'t Spanned<DeString<'t>>>,
    value: &'t Spanned<DeValue<'t>>,
}

/// Returns the message for a name that is not one of the `known` ones.
pub(super) fn unknown_name<'k>(
    noun: &str,
    name: &str,
    known: impl Iterator<Item = &'k str> + Clone,
) -> String {
    /// The maximum number of names that a message lists.
    const MAX_LISTED: usize = 20;
    let hint = match suggest(name, known.clone()) {
        Some(nearest) => format!("; did you mean `{nearest}`?"),
        None if known.clone().count() > MAX_LISTED => String::new(),
        None => format!("; use {}", prose_list(known.map(quote_value), "or")),
    };
    format!("unknown {noun} {}{hint}", quote_value(name))
}

impl<'t> Entry<'t> {
    pub(super) fn root(value: &'t Spanned<DeValue<'t>>) -> Self {
        Self { key: None, value }
    }

    pub(super) fn key(self) -> &'t str {
        self.key.map_or("", |it| it.get_ref())
    }

    pub(super) fn span(self) -> Range<usize> {
        self.value.span()
    }

    /// Creates an error about the value.
    pub(super) fn mistake(self, message: impl Into<String>) -> Mistake {
        Mistake {
            span: self.span(),
            message: message.into(),
        }
    }

    /// Creates an error about the key.
    pub(super) fn key_mistake(self, message: impl Into<String>) -> Mistake {
        Mistake {
            span: self.key.map_or(self.span(), Spanned::span),
            message: message.into(),
        }
    }

    fn wrong_type(self, expected: &str) -> Mistake {
        let actual = self.value.get_ref().type_str();
        self.mistake(format!(
            "invalid type for {}: {actual}, expected {expected}",
            quote_value(self.key())
        ))
    }

    pub(super) fn is_table(self) -> bool {
        self.value.get_ref().is_table()
    }

    /// Returns the entries of a table in the order of the file.
    pub(super) fn entries(self) -> Result<Vec<Self>, Mistake> {
        let table = self
            .value
            .get_ref()
            .as_table()
            .ok_or_else(|| self.wrong_type("a table"))?;
        let mut entries: Vec<_> = table
            .iter()
            .map(|(key, value)| Self {
                key: Some(key),
                value,
            })
            .collect();
        entries.stable_sort_by_key(|entry| entry.span().start);
        if entries.is_empty() && self.key.is_some() {
            return Err(self.mistake(format!("{} is empty", quote_value(self.key()))));
        }
        Ok(entries)
    }

    pub(super) fn get(self, key: &str) -> Option<Self> {
        self.entries().ok()?.into_iter().find(|it| it.key() == key)
    }

    pub(super) fn required(self, key: &str) -> Result<Self, Mistake> {
        self.get(key)
            .ok_or_else(|| self.mistake(format!("the key `{key}` is missing")))
    }

    pub(super) fn reject_other_keys(self, known: &[&str]) -> Result<(), Mistake> {
        match self
            .entries()?
            .into_iter()
            .find(|it| !known.contains(&it.key()))
        {
            Some(entry) => {
                Err(entry.key_mistake(unknown_name("key", entry.key(), known.iter().copied())))
            }
            None => Ok(()),
        }
    }

    /// Returns the tables `[[key]]`.
    pub(super) fn tables(self, key: &str) -> Result<Vec<Self>, Mistake> {
        match self.get(key) {
            Some(entry) if entry.is_table() => {
                Err(entry.key_mistake(format!("write `[[{key}]]`, with two brackets")))
            }
            entry => Ok(entry.and_then(|it| it.items().ok()).unwrap_or_default()),
        }
    }

    /// Returns the items of an array, or else the value itself.
    pub(super) fn items(self) -> Result<Vec<Self>, Mistake> {
        match self.value.get_ref().as_array() {
            Some(items) if items.is_empty() => {
                Err(self.mistake(format!("{} is empty", quote_value(self.key()))))
            }
            Some(items) => Ok(items.iter().map(|value| Self { value, ..self }).collect()),
            None => Ok(vec![self]),
        }
    }

    pub(super) fn text(self) -> Result<&'t str, Mistake> {
        self.value
            .get_ref()
            .as_str()
            .ok_or_else(|| self.wrong_type("a string"))
    }

    /// Returns a text for reports, on one line.
    pub(super) fn prose(self) -> Result<String, Mistake> {
        match self
            .text()?
            .split_whitespace()
            .collect::<Vec<_>>()
            .join(" ")
        {
            text if text.is_empty() => {
                Err(self.mistake(format!("{} is empty", quote_value(self.key()))))
            }
            text => Ok(plain(&text).into_owned()),
        }
    }

    pub(super) fn flag(self) -> Result<bool, Mistake> {
        self.value
            .get_ref()
            .as_bool()
            .ok_or_else(|| self.wrong_type("`true` or `false`"))
    }

    /// Returns a string, integer or boolean as it would be written in a CIB.
    pub(super) fn scalar(self) -> Result<String, Mistake> {
        match self.value.get_ref() {
            DeValue::String(text) => Ok(text.to_string()),
            DeValue::Boolean(flag) => Ok(flag.to_string()),
            DeValue::Integer(number) if number.radix() == 10 => Ok(number.as_str().to_owned()),
            _ => Err(self.wrong_type("a string, a decimal integer or a boolean")),
        }
    }

    pub(super) fn patterns(self) -> Result<Vec<Pattern>, Mistake> {
        let pattern = |item: Self| {
            Pattern::new(item.text()?)
                .map_err(|it| item.mistake(format!("the pattern is invalid: {}", it.msg)))
        };
        self.items()?.into_iter().map(pattern).collect()
    }
}
