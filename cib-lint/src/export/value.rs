//! The value of a setting in the export, with its origin and its meaning.

use std::collections::BTreeMap;

use cib_model::resolved::{Origin, Typed, Value, Values};
use serde::Serialize;

use super::{Export, MASK};

pub(super) type ExportedValues = BTreeMap<String, ExportedValue>;

#[derive(Default, Serialize)]
pub(super) struct ExportedValue {
    #[serde(skip_serializing_if = "Vec::is_empty")]
    alternatives: Vec<Self>,
    #[serde(skip_serializing_if = "Option::is_none")]
    boolean: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    from: Option<String>,
    known: bool,
    line: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    milliseconds: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    number: Option<i64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    rule: Option<String>,
    source: &'static str,
    value: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    written_as: Option<String>,
}

impl Export<'_, '_> {
    pub(super) fn values(&self, values: &Values<'_>) -> ExportedValues {
        let entries = values.entries().map(|(name, values)| {
            let exported = match values {
                [value] if value.rule.is_none() => self.value(name, value),
                _ => ExportedValue {
                    alternatives: values.iter().map(|value| self.value(name, value)).collect(),
                    line: self.project.line(values[0].span),
                    source: "rule",
                    ..ExportedValue::default()
                },
            };
            (self.text(name), exported)
        });
        entries.collect()
    }

    fn value(&self, name: &str, value: &Value<'_>) -> ExportedValue {
        let is_renamed = value.name != name;
        let text = if self.is_secret(name) || (is_renamed && self.is_secret(value.name)) {
            MASK.to_owned()
        } else {
            self.text(&value.text)
        };
        let known = value.is_known && text == value.text;
        let (source, from) = match value.origin {
            Origin::Template(id) => ("template", Some(id)),
            Origin::Parent(id) => ("parent", Some(id)),
            Origin::Defaults(section) => (section, None),
            Origin::Pacemaker => ("default", None),
            Origin::Agent => ("agent", None),
            _ => ("own", None),
        };
        let mut exported = ExportedValue {
            from: from.map(|id| self.text(id)),
            known,
            line: self.project.line(value.span),
            rule: value.rule.as_deref().map(|rule| self.text(rule)),
            source,
            value: (value.is_known || value.is_configured()).then_some(text),
            written_as: (is_renamed && value.is_configured()).then(|| self.text(value.name)),
            ..ExportedValue::default()
        };

        match value.kind.parse(&value.text).filter(|_| known) {
            Some(Typed::Boolean(flag)) => exported.boolean = Some(flag),
            Some(Typed::Duration(time)) => exported.milliseconds = Some(time.milliseconds()),
            Some(Typed::Number(number)) => exported.number = Some(number),
            _ => {}
        }
        exported
    }
}
