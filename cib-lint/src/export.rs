//! The resolved model as JSON, version 1. Its schema is `docs/reference/schemas/export-v1.schema.json`.

mod object;
mod value;

use std::cell::RefCell;
use std::collections::BTreeMap;

use cib_model::facts::corosync_sections;
use cib_model::facts::is_secret;
use cib_model::internal::without_password;
use cib_model::internal::{hides_node_attributes, sbd_values};
use cib_model::resolved::corosync_values;
use cib_model::resolved::{Model, Values};
use foldhash::HashMap;
use object::ExportedObject;
use serde::Serialize;
use serde_json::{Value as Json, json};
use value::ExportedValues;

use crate::fencing::FencingCheck;
use crate::linter::project::Project;
use crate::report::not_checked::NotChecked;
use crate::text::json::write_pretty;
use crate::text::sanitize::TOOL;

const MASK: &str = "****";

/// Writes the model of a cluster, without its secrets. `not_checked` is usually [`Project::unread`].
pub fn json(
    project: &Project<'_>,
    not_checked: &[NotChecked],
    out: &mut dyn std::io::Write,
) -> std::io::Result<()> {
    let cluster = project.cluster;
    let export = Export::new(project);
    let model = Model::new(cluster, &|span| project.line(span).is_some());
    let document = Document {
        schema: 1,
        tool: json!({ "name": TOOL.0, "version": TOOL.1 }),
        alerts: export.objects(&model.alerts),
        complete: json!({
            "options": cluster.knows_options(),
            "nodes": cluster.nodes().is_some(),
            "node_attributes": cluster.nodes().is_some() && !hides_node_attributes(cluster.parsed()),
            "resources": cluster.knows_resources(),
            "constraints": cluster.knows_constraints(),
        }),
        constraints: export.objects(&model.constraints),
        corosync: export.corosync(),
        fencing: FencingCheck::of_project(project)
            .ok()
            .map(|check| export.fencing(&check)),
        file: project.source.name(),
        levels: export.objects(&model.levels),
        nodes: export.objects(&model.nodes),
        not_checked: json!(not_checked),
        op_defaults: export.values(&model.operation_defaults),
        options: export.values(&model.options),
        pacemaker: cluster.version.to_string(),
        resources: export.objects(&model.resources),
        rsc_defaults: export.values(&model.resource_defaults),
        sbd: export.sbd(),
    };
    write_pretty(&document, out)
}

#[derive(Serialize)]
struct Document<'e, 'p> {
    // These come first, so that a folder search recognizes the file as a report. All other keys are sorted.
    schema: u32,
    tool: Json,
    alerts: Vec<ExportedObject<'e, 'p>>,
    complete: Json,
    constraints: Vec<ExportedObject<'e, 'p>>,
    corosync: Vec<BTreeMap<String, Vec<String>>>,
    fencing: Option<Json>,
    file: &'e str,
    levels: Vec<ExportedObject<'e, 'p>>,
    nodes: Vec<ExportedObject<'e, 'p>>,
    not_checked: Json,
    op_defaults: ExportedValues,
    options: ExportedValues,
    pacemaker: String,
    resources: Vec<ExportedObject<'e, 'p>>,
    rsc_defaults: ExportedValues,
    sbd: Vec<BTreeMap<String, String>>,
}

/// The results of a function, by its argument.
#[derive(Default)]
struct Cache<T>(RefCell<HashMap<String, T>>);

impl<T: Clone> Cache<T> {
    fn get(&self, text: &str, compute: impl FnOnce(&str) -> T) -> T {
        let mut known = self.0.borrow_mut();
        if let Some(result) = known.get(text) {
            return result.clone();
        }
        known
            .entry(text.to_owned())
            .or_insert(compute(text))
            .clone()
    }
}

/// Converts the parts of a project, and masks their secrets.
struct Export<'e, 'p> {
    project: &'e Project<'p>,
    /// Whether a setting is secret, by its name. Like `masked_texts`, this saves time because a few names occur very often.
    secret_names: Cache<bool>,
    masked_texts: Cache<String>,
}

impl<'e, 'p> Export<'e, 'p> {
    fn new(project: &'e Project<'p>) -> Self {
        Self {
            project,
            secret_names: Cache::default(),
            masked_texts: Cache::default(),
        }
    }

    fn is_secret(&self, name: &str) -> bool {
        self.secret_names.get(name, is_secret)
    }

    /// Returns a text from the configuration, with any secret in it masked.
    fn text(&self, text: &str) -> String {
        self.masked_texts.get(text, |text| {
            let mut shown = without_password(text);
            self.project.secrets.hide_in_value(&mut shown);
            shown
        })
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
