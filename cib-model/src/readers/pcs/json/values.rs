//! JSON values with source spans. This is the only file that uses the JSON parser.

use std::borrow::Cow;

use jsonc_parser::ast::{self, Value};
use jsonc_parser::common::Ranged as _;
use jsonc_parser::{CollectOptions, ParseOptions, parse_to_ast};

use crate::readers::draft::{Element, SpannedText};
use crate::text::Span;

/// A JSON object whose values have source spans.
#[derive(Debug, Clone, Copy)]
pub(super) struct Object<'v, 't> {
    object: &'v ast::Object<'t>,
    /// The offset of the JSON document in the source file.
    start: usize,
}

/// Parses a JSON object and passes it to `work`. If parsing fails, returns the span of the document's first line.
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

    fn nested(&self, object: &'v ast::Object<'t>) -> Self {
        Self { object, ..*self }
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.get(name).is_some()
    }

    /// Returns the span of the first key, which is used for findings about the object as a whole.
    pub(super) fn span(&self) -> Span {
        let first = self.object.properties.first();
        first.map_or(Span::NONE, |property| {
            self.absolute_span(property.name.range())
        })
    }

    fn absolute_span(&self, range: jsonc_parser::common::Range) -> Span {
        Span::from_range(&(self.start + range.start..self.start + range.end))
    }

    /// Returns a string, number or boolean as text. Returns `None` if the value is missing, null or empty.
    pub(super) fn text(&self, name: &str) -> Option<SpannedText> {
        self.scalar_text(self.get(name)?)
            .filter(|text| !text.is_empty())
    }

    fn scalar_text(&self, value: &Value<'_>) -> Option<SpannedText> {
        let span = self.absolute_span(value.range());
        match value {
            Value::StringLit(text) => Some(match &text.value {
                Cow::Borrowed(same) => SpannedText::verbatim(same, span.start() as usize + 1),
                Cow::Owned(other) => SpannedText::replaced(other.as_str(), span),
            }),
            Value::NumberLit(number) => Some(SpannedText::replaced(number.value, span)),
            Value::BooleanLit(truth) => Some(SpannedText::replaced(truth.value.to_string(), span)),
            _ => None,
        }
    }

    pub(super) fn texts(&self, name: &str) -> Vec<SpannedText> {
        let array = self.get(name).and_then(Value::as_array);
        let elements = array.iter().flat_map(|array| &array.elements);
        elements
            .filter_map(|value| self.scalar_text(value))
            .collect()
    }

    pub(super) fn object(&self, name: &str) -> Option<Self> {
        let object = self.get(name).and_then(Value::as_object);
        object.map(|object| self.nested(object))
    }

    pub(super) fn objects(&self, name: &str) -> Vec<Self> {
        let array = self.get(name).and_then(Value::as_array);
        let elements = array.iter().flat_map(|array| &array.elements);
        let objects = elements.filter_map(Value::as_object);
        objects.map(|object| self.nested(object)).collect()
    }

    /// Copies the non-empty scalar values to attributes of `element`, except the keys in `without`. Replaces `_` in
    /// keys with `-`.
    pub(super) fn set_attributes(&self, element: &mut Element, without: &[&str]) {
        for property in &self.object.properties {
            let name = property.name.as_str();
            let value = self.scalar_text(&property.value);
            if let Some(value) = value.filter(|_| !without.contains(&name)) {
                let name = match name {
                    "constraint_id" | "set_id" => "id".to_owned(),
                    name => name.replace('_', "-"),
                };
                if !value.is_empty() && crate::value::is_ncname(&name) {
                    element.set(&name, self.absolute_span(property.name.range()), value);
                }
            }
        }
    }
}
