//! Writes a diff report as JSON, version 1.

use std::io::{self, Write};

use cib_model::diff::{PropertyKind, TrapKind};
use serde::{Serialize, Serializer};

use super::consequences::gates::ChangeGate;
use super::{DiffGate, DiffReport};
use crate::report::outcome::Outcome;
use crate::text::json::write_pretty;
use crate::text::sanitize::TOOL;

#[derive(Serialize)]
struct Document<'r> {
    schema: u32,
    tool: Tool,
    outcome: Outcome,
    #[serde(flatten)]
    report: &'r DiffReport,
    disruption: bool,
    regression: bool,
}

#[derive(Serialize)]
struct Tool {
    name: &'static str,
    version: &'static str,
}

/// Writes the report as JSON. Its `outcome` is that of the default [`DiffGate`].
pub fn json(report: &DiffReport, out: &mut dyn Write) -> io::Result<()> {
    json_with_gate(report, &DiffGate::default(), out)
}

pub(crate) fn json_with_gate(
    report: &DiffReport,
    gate: &DiffGate,
    out: &mut dyn Write,
) -> io::Result<()> {
    let document = Document {
        schema: 1,
        tool: Tool {
            name: TOOL.0,
            version: TOOL.1,
        },
        outcome: report.outcome(gate),
        report,
        disruption: report.fails(ChangeGate::Disruption),
        regression: report.fails(ChangeGate::Regression),
    };
    write_pretty(&document, out)
}

#[expect(
    clippy::trivially_copy_pass_by_ref,
    reason = "serde passes a reference"
)]
pub(super) fn serialize_property_kind<S: Serializer>(
    kind: &PropertyKind,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(match kind {
        PropertyKind::Parameter => "parameter",
        PropertyKind::Meta => "meta",
        PropertyKind::Utilization => "utilization",
        PropertyKind::Operation => "operation",
        _ => "definition",
    })
}

#[expect(
    clippy::trivially_copy_pass_by_ref,
    reason = "serde passes a reference"
)]
pub(super) fn serialize_trap_kind<S: Serializer>(
    kind: &TrapKind,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(kind.name())
}
