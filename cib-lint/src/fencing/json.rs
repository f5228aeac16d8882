//! The fencing report as JSON, version 1. Its schema is `docs/reference/schemas/fencing-v1.schema.json`.

use std::io::{self, Write};

use serde::Serialize;

use super::{FencingCheck, FencingReport, Tally, Timeouts};
use crate::linter::core_checks::verdict::NodeVerdict;
use crate::probe::report::ProbeReport;
use crate::report::not_checked::NotChecked;
use crate::report::outcome::Outcome;
use crate::text::sanitize::TOOL;

#[derive(Serialize)]
struct Document<'r> {
    schema: u32,
    tool: Tool,
    #[serde(flatten)]
    report: &'r FencingReport,
    #[serde(skip_serializing_if = "Option::is_none")]
    timeouts: Option<&'r Timeouts>,
    #[serde(skip_serializing_if = "Option::is_none")]
    probe: Option<&'r ProbeReport>,
    #[serde(skip_serializing_if = "Option::is_none")]
    verdicts: Option<&'r [NodeVerdict]>,
    #[serde(skip_serializing_if = "Option::is_none")]
    failures: Option<&'r [&'static str]>,
    #[serde(skip_serializing_if = "Option::is_none")]
    outcome: Option<Outcome>,
    summary: Tally,
    not_checked: &'r [NotChecked],
}

#[derive(Serialize)]
struct Tool {
    name: &'static str,
    version: &'static str,
}

/// Writes the report as JSON.
#[doc(hidden)]
#[deprecated(note = "use `FencingCheck::write_json`, which has the verdicts and the outcome")]
pub fn json(report: &FencingReport, out: &mut dyn Write) -> io::Result<()> {
    write(report, None, None, &[], out)
}

/// Writes the report as JSON, with the parts of the input that were not checked.
#[doc(hidden)]
#[deprecated(note = "use `FencingCheck::write_json`, which has the verdicts and the outcome")]
pub fn json_with_record(
    report: &FencingReport,
    not_checked: &[NotChecked],
    out: &mut dyn Write,
) -> io::Result<()> {
    json_with_timeouts(report, None, not_checked, out)
}

/// Writes a report as JSON, without the verdicts and the outcome that [`FencingCheck::write_json`] has.
pub fn json_with_timeouts(
    report: &FencingReport,
    timeouts: Option<&Timeouts>,
    not_checked: &[NotChecked],
    out: &mut dyn Write,
) -> io::Result<()> {
    write(report, timeouts, None, not_checked, out)
}

/// Like [`json_with_timeouts`], and adds the verdicts and the probe of a check.
pub(super) fn write(
    report: &FencingReport,
    timeouts: Option<&Timeouts>,
    check: Option<&FencingCheck>,
    not_checked: &[NotChecked],
    out: &mut dyn Write,
) -> io::Result<()> {
    let document = Document {
        schema: 1,
        tool: Tool {
            name: TOOL.0,
            version: TOOL.1,
        },
        report: &report.for_json(),
        timeouts,
        probe: check.and_then(|check| check.probe.as_ref()),
        verdicts: check.map(|check| &check.nodes[..]),
        failures: check.map(|check| &check.failures[..]),
        outcome: check.map(|check| check.outcome),
        summary: report.tally(),
        not_checked,
    };
    serde_json::to_writer_pretty(&mut *out, &document)?;
    writeln!(out)
}
