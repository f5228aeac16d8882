//! Values of JSON that know their places. Only this file knows the parser.

use std::borrow::Cow;

use jsonc_parser::ast::{self, Value};
use jsonc_parser::common::Ranged as _;
use jsonc_parser::{CollectOptions, ParseOptions, parse_to_ast};

use crate::input::draft::{Element, Phrase};
use crate::text::Span;

/// An object in a document.
#[derive(Debug, Clone, Copy)]
pub(super) struct Object<'v, 't> {
    object: &'v ast::Object<'t>,
    /// Where the document starts.
    start: usize,
}

/// Reads a document and does something with it. The place of the mistake where it is none.
pub(super) fn with_object(
    text: &str,
    start: usize,
    work: impl FnOnce(&Object<'_, '_>),
) -> Result<(), Span> {
    let parsed = parse_to_ast(text, &CollectOptions::default(), &ParseOptions::default());
    let first = || {
        let line = text.lines().next().unwrap_or_default();
        Span::from_range(&(start..start + line.len()))
    };
    match parsed.map_err(|_| first())?.value {
        Some(Value::Object(object)) => {
            work(&Object {
                object: &object,
                start,
            });
            Ok(())
        }
        _ => Err(first()),
    }
}

impl<'v, 't> Object<'v, 't> {
    fn get(&self, name: &str) -> Option<&'v Value<'t>> {
        let mut properties = self.object.properties.iter();
        let known = properties.find(|property| property.name.as_str() == name);
        known.map(|property| &property.value)
    }

    fn of(&self, object: &'v ast::Object<'t>) -> Self {
        Self { object, ..*self }
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.get(name).is_some()
    }

    /// Where findings about the object as a whole point: its first name.
    pub(super) fn place(&self) -> Span {
        let first = self.object.properties.first();
        first.map_or(Span::NONE, |property| self.span(property.name.range()))
    }

    fn span(&self, range: jsonc_parser::common::Range) -> Span {
        Span::from_range(&(self.start + range.start..self.start + range.end))
    }

    /// A text, number or truth value. None for one that is not set.
    pub(super) fn text(&self, name: &str) -> Option<Phrase> {
        self.phrase(self.get(name)?).filter(|text| !text.is_empty())
    }

    fn phrase(&self, value: &Value<'_>) -> Option<Phrase> {
        let place = self.span(value.range());
        match value {
            Value::StringLit(text) => Some(match &text.value {
                Cow::Borrowed(same) => Phrase::same(same, place.start() as usize + 1),
                Cow::Owned(other) => Phrase::instead(other.as_str(), place),
            }),
            Value::NumberLit(number) => Some(Phrase::instead(number.value, place)),
            Value::BooleanLit(truth) => Some(Phrase::instead(truth.value.to_string(), place)),
            _ => None,
        }
    }

    pub(super) fn texts(&self, name: &str) -> Vec<Phrase> {
        let array = self.get(name).and_then(Value::as_array);
        let elements = array.iter().flat_map(|array| &array.elements);
        elements.filter_map(|value| self.phrase(value)).collect()
    }

    pub(super) fn object(&self, name: &str) -> Option<Self> {
        let object = self.get(name).and_then(Value::as_object);
        object.map(|object| self.of(object))
    }

    pub(super) fn objects(&self, name: &str) -> Vec<Self> {
        let array = self.get(name).and_then(Value::as_array);
        let elements = array.iter().flat_map(|array| &array.elements);
        let objects = elements.filter_map(Value::as_object);
        objects.map(|object| self.of(object)).collect()
    }

    /// Gives an element all values that are set, but for some. JSON has `_` where XML has `-`.
    pub(super) fn give(&self, element: &mut Element, without: &[&str]) {
        for property in &self.object.properties {
            let name = property.name.as_str();
            let value = self.phrase(&property.value);
            if let Some(value) = value.filter(|_| !without.contains(&name)) {
                let name = match name {
                    "constraint_id" | "set_id" => "id".to_owned(),
                    name => name.replace('_', "-"),
                };
                if !value.is_empty() && crate::value::is_ncname(&name) {
                    element.set(&name, self.span(property.name.range()), value);
                }
            }
        }
    }
}
