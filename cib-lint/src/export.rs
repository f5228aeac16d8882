//! The resolved model as JSON, version 1. Its schema is `docs/reference/schemas/export-v1.schema.json`.

use std::collections::BTreeMap;

use cib_model::facts::corosync_sections;
use cib_model::facts::is_secret;
use cib_model::internal::without_password;
use cib_model::internal::{hides_node_attributes, sbd_values};
use cib_model::resolved::corosync_values;
use cib_model::resolved::{Model, Object, Origin, Typed, Value, Values};
use serde_json::{Value as Json, json};

use crate::fencing::FencingCheck;
use crate::linter::project::Project;
use crate::report::not_checked::NotChecked;
use crate::text::sanitize::TOOL;

const MASK: &str = "****";

/// Writes the model of a cluster, without its secrets. `not_checked` is usually [`Project::unread`].
pub fn json(
    project: &Project<'_>,
    not_checked: &[NotChecked],
    out: &mut dyn std::io::Write,
) -> std::io::Result<()> {
    #[derive(serde::Serialize)]
    struct Document {
        // These come first, so that a folder search recognizes the file as a report.
        schema: u32,
        tool: Json,
        #[serde(flatten)]
        model: Json,
    }
    let cluster = project.cluster;
    let export = Export { project };
    let model = Model::new(cluster, &|span| project.line(span).is_some());
    let objects =
        |objects: &[Object<'_>]| objects.iter().map(|it| export.object(it)).collect::<Json>();
    let document = Document {
        schema: 1,
        tool: json!({ "name": TOOL.0, "version": TOOL.1 }),
        model: json!({
            "file": project.source.name(),
            "pacemaker": cluster.version.to_string(),
            "complete": {
                "options": cluster.knows_options(),
                "nodes": cluster.nodes().is_some(),
                "node_attributes": cluster.nodes().is_some() && !hides_node_attributes(cluster.parsed()),
                "resources": cluster.knows_resources(),
                "constraints": cluster.knows_constraints(),
            },
            "options": export.values(&model.options),
            "rsc_defaults": export.values(&model.resource_defaults),
            "op_defaults": export.values(&model.operation_defaults),
            "nodes": objects(&model.nodes),
            "resources": objects(&model.resources),
            "constraints": objects(&model.constraints),
            "alerts": objects(&model.alerts),
            "levels": objects(&model.levels),
            "corosync": export.corosync(),
            "sbd": export.sbd(),
            "fencing": FencingCheck::of_project(project).ok().map(|check| export.fencing(&check)),
            "not_checked": not_checked,
        }),
    };
    serde_json::to_writer_pretty(&mut *out, &document)?;
    writeln!(out)
}

struct Export<'e, 'p> {
    project: &'e Project<'p>,
}

impl Export<'_, '_> {
    /// Returns a text from the configuration, with any secret in it masked.
    fn text(&self, text: &str) -> String {
        let mut shown = without_password(text);
        self.project.secrets.hide_in_value(&mut shown);
        shown
    }

    /// Returns the known settings of each `corosync.conf`, each with one text for each section that has it.
    fn corosync(&self) -> Vec<BTreeMap<String, Vec<String>>> {
        let names = corosync_sections().iter().flat_map(|section| {
            section
                .keys
                .iter()
                .map(|key| format!("{}.{}", section.path, key.name))
        });

        let mut files = Vec::new();
        for conf in &self.project.companions.corosync {
            let mut settings: BTreeMap<_, Vec<_>> = BTreeMap::new();
            for name in names.clone() {
                for (_, values) in corosync_values(conf, &name) {
                    if let Some(value) = values.get(&name).first().filter(|value| value.is_known) {
                        let text = if name == "totem.key" {
                            MASK.to_owned()
                        } else {
                            self.text(&value.text)
                        };
                        settings.entry(name.clone()).or_default().push(text);
                    }
                }
            }
            files.push(settings);
        }
        files
    }

    /// Returns the settings of each SBD file.
    fn sbd(&self) -> Vec<BTreeMap<String, String>> {
        let settings = |values: Values<'_>| {
            values
                .entries()
                .filter(|(name, _)| !is_secret(name))
                .map(|(name, all)| (self.text(name), self.text(&all[0].text)))
                .collect()
        };
        self.project
            .hosts
            .sbd
            .iter()
            .map(|config| settings(sbd_values(config)))
            .collect()
    }

    fn object(&self, object: &Object<'_>) -> Json {
        let defined = |name| {
            object
                .definition
                .get(name)
                .first()
                .map(|it| self.text(&it.text))
        };
        let members = || {
            defined("members")
                .unwrap_or_default()
                .split_whitespace()
                .collect::<Json>()
        };
        let parts = |kind| {
            object
                .parts
                .iter()
                .filter(|it| it.kind == kind)
                .map(|it| self.object(it))
                .collect::<Json>()
        };
        let attributes = || {
            let mut attributes = self.values(&object.definition);
            attributes.retain(|name, _| !matches!(&**name, "id" | "members" | "expression"));
            attributes
        };
        let kind = object.kind;
        let params = self.values(&object.params);
        let meta = self.values(&object.meta);
        let mut json = match kind {
            "node" => json!({ "type": defined("type"), "params": params }),
            "alert" => {
                json!({ "attributes": attributes(), "params": params, "meta": meta, "recipients": parts("recipient") })
            }
            "level" | "recipient" => json!({ "attributes": attributes() }),
            "op" => json!({ "name": defined("name"), "params": params, "meta": meta }),
            "set" => json!({ "members": members(), "attributes": attributes() }),
            "rule" => json!({ "expression": defined("expression"), "attributes": attributes() }),
            "location" | "colocation" | "order" | "ticket" => {
                json!({ "kind": kind, "attributes": attributes(), "sets": parts("set"), "rules": parts("rule") })
            }
            _ => json!({
                "kind": kind,
                "agent": defined("agent"),
                "template": defined("template"),
                "parent": defined("parent"),
                "members": members(),
                "params": params,
                "meta": meta,
                "operations": parts("op"),
                "complete": !object.lacks_parts && !object.params.is_partial() && !object.meta.is_partial(),
            }),
        };
        json["id"] = self.text(object.id).into();
        json["line"] = self.project.line(object.span).into();
        json
    }

    fn values(&self, values: &Values<'_>) -> BTreeMap<String, Json> {
        let entries = values.entries().map(|(name, values)| {
            let json = match values {
                [value] if value.rule.is_none() => self.value(name, value),
                _ => {
                    let alternatives: Json = values.iter().map(|it| self.value(name, it)).collect();
                    json!({ "value": null, "known": false, "source": "rule", "line": alternatives[0]["line"], "alternatives": alternatives })
                }
            };
            (self.text(name), json)
        });
        entries.collect()
    }

    fn value(&self, name: &str, value: &Value<'_>) -> Json {
        let text = if is_secret(name) || is_secret(value.name) {
            MASK.to_owned()
        } else {
            self.text(&value.text)
        };
        let is_known = value.is_known && text == value.text;
        let (source, from) = match value.origin {
            Origin::Template(id) => ("template", Some(id)),
            Origin::Parent(id) => ("parent", Some(id)),
            Origin::Defaults(section) => (section, None),
            Origin::Pacemaker => ("default", None),
            Origin::Agent => ("agent", None),
            _ => ("own", None),
        };
        let text = (value.is_known || value.is_configured()).then_some(text);
        let mut json = json!({ "value": text, "known": is_known, "source": source, "line": self.project.line(value.span) });
        let parsed = match value.kind.parse(&value.text).filter(|_| is_known) {
            Some(Typed::Boolean(flag)) => Some(("boolean", flag.into())),
            Some(Typed::Duration(time)) => Some(("milliseconds", time.milliseconds().into())),
            Some(Typed::Number(number)) => Some(("number", number.into())),
            _ => None,
        };
        let texts = [
            ("from", from),
            (
                "written_as",
                (value.name != name)
                    .then_some(value.name)
                    .filter(|_| value.is_configured()),
            ),
            ("rule", value.rule.as_deref()),
        ];

        let texts = texts
            .into_iter()
            .filter_map(|(key, text)| Some((key, self.text(text?).into())));
        for (key, extra) in texts.chain(parsed) {
            json[key] = extra;
        }
        json
    }

    /// Lists, for each node, the devices that fence it and the nodes that can run them.
    fn fencing(&self, check: &FencingCheck) -> Json {
        let report = check.report.for_json();
        let nodes = report.nodes.iter().zip(&check.nodes).map(|(node, judged)| {
            let devices = node.ways.iter().flat_map(|way| {
                way.devices.iter().map(|device| {
                    let host = device
                        .endpoint
                        .as_ref()
                        .and_then(|endpoint| endpoint.host.as_ref());
                    json!({
                        "id": self.text(&device.name),
                        "level": way.level,
                        "usable": device.usable,
                        "runs_on": device.runs_on,
                        "endpoint": host.map(|host| self.text(host)),
                        "plug": device.plug.as_ref().map(|plug| self.text(plug)),
                    })
                })
            });
            json!({
                "node": self.text(&node.name),
                "coverage": node.coverage,
                "verdict": judged.verdict,
                "rules": judged.rules,
                "devices": devices.collect::<Json>(),
            })
        });
        nodes.collect()
    }
}
