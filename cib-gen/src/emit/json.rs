//! Writes the plan as JSON, format version 1. Its schema is `docs/reference/schemas/plan-v1.schema.json`.
//!
//! The format is stable and may only gain fields, so these types are separate from the in-memory plan.

use cib_model::Parsed;
use cib_model::cib::Attr;
use cib_model::internal::{Element, ElementPair};
use serde::Serialize;

use crate::diagnostic::message::{Kind, Message};
use crate::diagnostic::safety::Safety;
use crate::generate::output::Generated;
use crate::plan::{Device, Level, Parameter};

/// Renders the plan, its changes and its notes as JSON.
pub(super) fn render_report(
    generated: &Generated,
    base: Option<&Parsed<'_>>,
    changes: &[(&str, ElementPair<'_>)],
    safety: Safety,
    messages: &[Message],
) -> String {
    let plan = &generated.plan;
    let options = plan.options.iter().map(|option| JsonPair {
        name: option.name,
        value: Some(&option.value),
    });
    let report = JsonReport {
        schema: 1,
        tool: JsonTool {
            name: "cib-gen",
            version: env!("CARGO_PKG_VERSION"),
        },
        pacemaker: plan.version.to_string(),
        base: base.map(JsonBase::new),
        devices: plan.devices.iter().map(JsonDevice::new).collect(),
        levels: plan.levels.iter().map(JsonLevel::new).collect(),
        options: options.collect(),
        changes: changes.iter().map(JsonChange::new).collect(),
        safety,
        notes: messages.iter().map(JsonNote::new).collect(),
    };
    // Serialization fails only for non-string map keys and failing `Serialize` impls; neither occurs here.
    let text = serde_json::to_string_pretty(&report).unwrap_or_default();
    text + "\n"
}

#[derive(Serialize)]
struct JsonReport<'a> {
    schema: u32,
    tool: JsonTool,
    pacemaker: String,
    base: Option<JsonBase<'a>>,
    devices: Vec<JsonDevice<'a>>,
    levels: Vec<JsonLevel<'a>>,
    options: Vec<JsonPair<'a>>,
    changes: Vec<JsonChange<'a>>,
    safety: Safety,
    notes: Vec<JsonNote<'a>>,
}

#[derive(Serialize)]
struct JsonTool {
    name: &'static str,
    version: &'static str,
}

#[derive(Serialize)]
struct JsonBase<'a> {
    name: &'a str,
    admin_epoch: Option<&'a str>,
    epoch: Option<&'a str>,
    num_updates: Option<&'a str>,
}

#[derive(Serialize)]
struct JsonDevice<'a> {
    id: &'a str,
    exists: bool,
    owned: bool,
    agent: &'a str,
    targets: Vec<JsonTarget<'a>>,
    parameters: Vec<JsonPair<'a>>,
    monitor: JsonMonitor<'a>,
    bans: &'a [String],
}

#[derive(Serialize)]
struct JsonLevel<'a> {
    id: &'a str,
    exists: bool,
    node: &'a str,
    index: u8,
    devices: &'a [String],
}

#[derive(Serialize)]
struct JsonTarget<'a> {
    node: &'a str,
    domain: &'a str,
}

#[derive(Serialize)]
struct JsonPair<'a> {
    name: &'a str,
    value: Option<&'a str>,
}

#[derive(Serialize)]
struct JsonMonitor<'a> {
    interval: &'a str,
    timeout: &'a str,
}

#[derive(Serialize)]
struct JsonChange<'a> {
    operation: &'static str,
    section: &'a str,
    element: &'a str,
    id: Option<&'a str>,
}

#[derive(Serialize)]
struct JsonNote<'a> {
    severity: &'static str,
    message: &'a str,
    help: Option<&'a str>,
    place: Option<&'a str>,
    rules: &'a [String],
}

impl<'a> JsonBase<'a> {
    fn new(base: &'a Parsed<'_>) -> Self {
        let cib = &base.cib;
        Self {
            name: base.source.name(),
            admin_epoch: cib.admin_epoch.as_ref().map(Attr::as_str),
            epoch: cib.epoch.as_ref().map(Attr::as_str),
            num_updates: cib.num_updates.as_ref().map(Attr::as_str),
        }
    }
}

impl<'a> JsonDevice<'a> {
    fn new(device: &'a Device) -> Self {
        let targets = device.targets.iter().map(|target| JsonTarget {
            node: &target.node,
            domain: &target.domain,
        });
        Self {
            id: &device.id,
            exists: device.exists,
            owned: device.foreign.is_none(),
            agent: &device.agent,
            targets: targets.collect(),
            parameters: device.parameters.iter().map(JsonPair::new).collect(),
            monitor: JsonMonitor {
                interval: &device.monitor.interval,
                timeout: &device.monitor.timeout,
            },
            bans: &device.bans,
        }
    }
}

impl<'a> JsonLevel<'a> {
    fn new(level: &'a Level) -> Self {
        Self {
            id: &level.id,
            exists: level.exists,
            node: &level.node,
            index: level.index,
            devices: &level.devices,
        }
    }
}

impl<'a> JsonPair<'a> {
    fn new(parameter: &'a Parameter) -> Self {
        Self {
            name: &parameter.name,
            value: parameter.redacted_value(),
        }
    }
}

impl<'a> JsonChange<'a> {
    fn new(&(section, pair): &(&'a str, ElementPair<'a>)) -> Self {
        let element = pair.new_or_removed_element();
        Self {
            operation: pair.operation(),
            section,
            element: element.map_or("", Element::tag),
            id: element.and_then(Element::id),
        }
    }
}

impl<'a> JsonNote<'a> {
    fn new(message: &'a Message) -> Self {
        Self {
            severity: if message.kind == Kind::Warning {
                "warning"
            } else {
                "note"
            },
            message: &message.text,
            help: message.help.as_deref(),
            place: message.place.as_deref(),
            rules: &message.rules,
        }
    }
}
