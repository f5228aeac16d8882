//! A node, resource or constraint in the export. Each is converted while it is written, so that memory holds only one.

use cib_model::resolved::Object;
use serde::ser::{Serialize, SerializeMap as _, Serializer};

use super::Export;
use super::value::ExportedValues;

pub(super) struct ExportedObject<'e, 'p> {
    export: &'e Export<'e, 'p>,
    object: &'e Object<'e>,
}

impl<'e, 'p> Export<'e, 'p> {
    pub(super) fn objects(
        &'e self,
        objects: impl IntoIterator<Item = &'e Object<'e>>,
    ) -> Vec<ExportedObject<'e, 'p>> {
        let exported = |object| ExportedObject {
            export: self,
            object,
        };
        objects.into_iter().map(exported).collect()
    }
}

/// Returns the keys that an object of this kind has.
fn keys(kind: &str) -> &'static [&'static str] {
    match kind {
        "node" => &["id", "line", "params", "type"],
        "alert" => &["attributes", "id", "line", "meta", "params", "recipients"],
        "level" | "recipient" => &["attributes", "id", "line"],
        "op" => &["id", "line", "meta", "name", "params"],
        "set" => &["attributes", "id", "line", "members"],
        "rule" => &["attributes", "expression", "id", "line"],
        "location" | "colocation" | "order" | "ticket" => {
            &["attributes", "id", "kind", "line", "rules", "sets"]
        }
        _ => &[
            "agent",
            "complete",
            "id",
            "kind",
            "line",
            "members",
            "meta",
            "operations",
            "params",
            "parent",
            "template",
        ],
    }
}

impl Serialize for ExportedObject<'_, '_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { export, object } = self;
        let mut map = serializer.serialize_map(None)?;
        for &key in keys(object.kind) {
            map.serialize_key(key)?;
            match key {
                "attributes" => map.serialize_value(&self.attributes()),
                "complete" => map.serialize_value(&self.is_complete()),
                "id" => map.serialize_value(&export.text(object.id)),
                "kind" => map.serialize_value(object.kind),
                "line" => map.serialize_value(&export.project.line(object.span)),
                "members" => map.serialize_value(&self.members()),
                "meta" => map.serialize_value(&export.values(&object.meta)),
                "operations" => map.serialize_value(&self.parts("op")),
                "params" => map.serialize_value(&export.values(&object.params)),
                "recipients" => map.serialize_value(&self.parts("recipient")),
                "rules" => map.serialize_value(&self.parts("rule")),
                "sets" => map.serialize_value(&self.parts("set")),
                _ => map.serialize_value(&self.defined(key)),
            }?;
        }
        map.end()
    }
}

impl ExportedObject<'_, '_> {
    /// Returns a part of the definition, such as the agent.
    fn defined(&self, name: &str) -> Option<String> {
        let value = self.object.definition.get(name).first()?;
        Some(self.export.text(&value.text))
    }

    /// Returns the parts of the definition that have no key of their own.
    fn attributes(&self) -> ExportedValues {
        let mut attributes = self.export.values(&self.object.definition);
        attributes.retain(|name, _| !matches!(&**name, "id" | "members" | "expression"));
        attributes
    }

    fn is_complete(&self) -> bool {
        let object = self.object;
        !object.lacks_parts && !object.params.is_partial() && !object.meta.is_partial()
    }

    fn members(&self) -> Vec<String> {
        let members = self.defined("members").unwrap_or_default();
        members.split_whitespace().map(str::to_owned).collect()
    }

    fn parts(&self, kind: &str) -> Vec<Self> {
        let parts = self.object.parts.iter();
        self.export.objects(parts.filter(|part| part.kind == kind))
    }
}
